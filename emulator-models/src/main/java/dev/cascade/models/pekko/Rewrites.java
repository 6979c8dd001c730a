package dev.cascade.models.pekko;

import dev.cascade.engine.agent.AskStages;
import dev.cascade.engine.agent.Instrumenting;
import dev.cascade.engine.agent.Redirect;
import dev.cascade.jvm.hook.LibraryHooks;
import dev.cascade.models.pekko.adapter.StoreHooks;
import dev.cascade.models.pekko.adapter.SystemHooks;
import dev.cascade.models.pekko.jvm.Differences;
import dev.cascade.models.pekko.jvm.JdkRedirects;
import dev.cascade.models.pekko.jvm.PekkoRedirects;
import dev.cascade.models.pekko.jvm.ThreadRedirects;
import dev.cascade.models.pekko.jvm.WaitRedirects;
import dev.cascade.models.pekko.tcp.NodeNetwork;
import dev.cascade.text.Wrapping;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.apache.pekko.Version;
import org.jspecify.annotations.Nullable;

/** Installs all redirects, if they fit the Pekko on the class path. */
final class Rewrites {
  /** The version that the kit's poms name. */
  static final String KIT_VERSION = "1.7.0";

  /** The versions that .ci/long tests. */
  private static final String TESTED = "1.1.5 or " + KIT_VERSION;

  private static final List<Redirect> ALL =
      Stream.of(
              PekkoRedirects.ALL,
              NodeNetwork.REDIRECTS,
              ConfiguredLoader.REDIRECTS,
              JdkRedirects.ALL,
              WaitRedirects.ALL,
              ThreadRedirects.ALL,
              Differences.ALL)
          .flatMap(List::stream)
          .toList();

  private static final LibraryHooks HOOKS =
      new LibraryHooks(List.of(SystemHooks.class, StoreHooks.class));

  private Rewrites() {}

  /**
   * Checks the classes of a loader, and starts the rewriting.
   *
   * @throws IllegalStateException if a node could not be emulated truly
   */
  static void install(ClassLoader loader) {
    AskStages.install();
    try {
      for (Redirect redirect : ALL) {
        if (redirect.within() != null) {
          check(redirect, redirect.within(), loader);
        }
      }
      misfit(HOOKS.unmatched(name -> fileOf(name, loader)))
          .ifPresent(
              problem -> {
                throw new IllegalStateException(problem);
              });
      checkOneVersion(loader);
      checkOneScala(loader);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    checkStatedVersion();
    Instrumenting.installForNodes(ALL, HOOKS::rewrite);
  }

  static void checkStatedVersion() {
    versionWarning(
            Version.current(),
            System.getProperty("cascade.pekko"),
            System.getProperty("org.gradle.test.worker") != null)
        .ifPresent(warning -> Wrapping.of("warning: " + warning, 2).forEach(System.err::println));
  }

  /** Explains the targets of hooks that a Pekko lacks. */
  static Optional<String> misfit(List<String> unmatched) {
    return unmatched.stream()
        .findFirst()
        .map(
            target ->
                "This Pekko cannot be emulated: it lacks %s. Maybe use Pekko %s?"
                    .formatted(target.replace('/', '.'), TESTED));
  }

  private static byte @Nullable [] fileOf(String name, ClassLoader loader) {
    try (InputStream file = loader.getResourceAsStream(name + ".class")) {
      return file == null ? null : file.readAllBytes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Gradle takes the highest version, and leaves no trace of the one that the project named. */
  static Optional<String> versionWarning(String actual, @Nullable String stated, boolean isGradle) {
    String cure =
        "import pekko-bom as an enforcedPlatform (docs/reference/test-kit/pekko-nodes.md).";
    if (stated != null && !stated.equals(actual)) {
      throw new IllegalStateException(
          "The class path has Pekko %s, but the system property cascade.pekko says %s. In Gradle, %s"
              .formatted(actual, stated, cure));
    }
    return isGradle && stated == null && actual.equals(KIT_VERSION)
        ? Optional.of(
            "The nodes run on Pekko %s, to which Gradle raises older versions for the kit. If it is yours, add systemProperty(\"cascade.pekko\", \"%s\") to the test task. Otherwise %s"
                .formatted(actual, actual, cure))
        : Optional.empty();
  }

  private static void check(Redirect redirect, String type, ClassLoader loader) {
    byte[] file = fileOf(type.replace('.', '/'), loader);
    if (file == null || !redirect.appliesTo(file)) {
      throw new IllegalStateException(
          "Pekko %s cannot be emulated: its class %s has no call of %s to rewrite. Maybe use Pekko %s?"
              .formatted(Version.current(), type, redirect.method(), TESTED));
    }
  }

  private static void checkOneVersion(ClassLoader loader) throws IOException {
    for (URL url : Collections.list(loader.getResources(JarFile.MANIFEST_NAME))) {
      try (InputStream file = url.openStream()) {
        Attributes jar = new Manifest(file).getMainAttributes();
        String module = String.valueOf(jar.getValue(Attributes.Name.IMPLEMENTATION_TITLE));
        String version = jar.getValue(Attributes.Name.IMPLEMENTATION_VERSION);
        if (module.matches(
                "pekko-(actor|stream|cluster|cluster-sharding|persistence|remote|distributed-data|cluster-tools)(-typed)?")
            && !Version.current().equals(version)) {
          throw new IllegalStateException(
              "The class path has %s %s beside pekko-actor %s. Give all of Pekko's modules one version, by importing pekko-bom; in Gradle, as an enforcedPlatform (docs/reference/test-kit/pekko-nodes.md)."
                  .formatted(module, version, Version.current()));
        }
      }
    }
  }

  private static void checkOneScala(ClassLoader loader) throws IOException {
    String jars =
        Collections.list(loader.getResources("org/apache/pekko/Version.class")).toString();
    if (jars.contains("pekko-actor_3") && jars.contains("pekko-actor_2.13")) {
      throw new IllegalStateException(
          "The class path has Pekko for Scala 2.13 and for Scala 3. Maybe exclude org.apache.pekko:* from Cascade's dependencies (docs/reference/test-kit/pekko-nodes.md)?");
    }
  }
}
