package dev.cascade.models.code;

import dev.cascade.node.Env;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import org.jspecify.annotations.Nullable;

/** Rewrites the classes of users and their libraries, both loaded ones and later ones. */
final class Instrumenting implements ClassFileTransformer {
  /** The engine's libraries, the test's tools, and loggers, which only stamp their lines. */
  private static final List<String> UNCHECKED =
      List.of(
          "jdk/", // accessors that reflection generates in the caller's class loader
          "org/apache/pekko/",
          "scala/",
          "org/agrona/",
          "org/HdrHistogram/",
          "dev/cel/",
          "net/bytebuddy/",
          "org/junit/",
          "org/assertj/",
          "org/jacoco/",
          "org/apache/maven/",
          "org/slf4j/",
          "ch/qos/logback/",
          "org/apache/log4j/",
          "org/apache/logging/");

  private static boolean isInstalled;
  private static volatile @Nullable String gap; // a class that could not be rewritten, and why

  private final List<ProtectionDomain> cascade =
      List.of(Env.class.getProtectionDomain(), Host.class.getProtectionDomain());

  private Instrumenting() {}

  /**
   * Starts the rewriting, once in a JVM.
   *
   * @throws IllegalStateException if that is impossible
   */
  static synchronized void install() {
    if (isInstalled) {
      return;
    }
    try {
      Instrumenting transformer = new Instrumenting();
      transformer.isConcerned(Instrumenting.class); // loads what transform() needs
      transformer.install(Agent.load());
      isInstalled = true;
    } catch (IOException
        | JMException
        | ReflectiveOperationException
        | UnmodifiableClassException
        | RuntimeException
        | LinkageError failed) {
      throw unable("this JVM (" + failed + ")", failed);
    }
  }

  private void install(Instrumentation jvm) throws IOException, UnmodifiableClassException {
    jvm.addTransformer(this, true);
    List<Class<?>> concerned = new ArrayList<>();
    for (Class<?> type : jvm.getAllLoadedClasses()) {
      if (jvm.isModifiableClass(type)
          && isChecked(type.getClassLoader(), fileOf(type), type.getProtectionDomain())
          && isConcerned(type)) {
        concerned.add(type);
      }
    }
    jvm.retransformClasses(concerned.toArray(Class<?>[]::new));
  }

  /** Throws if a class could not be rewritten. */
  static void checkComplete() {
    String seen = gap;
    if (seen != null) {
      throw unable(seen, null);
    }
  }

  private static IllegalStateException unable(String where, @Nullable Throwable cause) {
    return new IllegalStateException(
        ("Calls to the real clock, randomness and threads cannot be detected in %s. The"
                + " detection needs net.bytebuddy:byte-buddy, which AssertJ brings, in a version"
                + " that reads your classes, and a JVM that loads agents"
                + " (-XX:+EnableDynamicAgentLoading). JavaCode.withoutDetection() runs without it.")
            .formatted(where),
        cause);
  }

  private static String fileOf(Class<?> type) {
    return type.getName().replace('.', '/');
  }

  /** To read a class's file is much cheaper than to have the JVM transform the class. */
  private boolean isConcerned(Class<?> type) throws IOException {
    try (InputStream file = type.getResourceAsStream("/" + fileOf(type) + ".class")) {
      return file != null && CallRewriter.concerns(file.readAllBytes());
    }
  }

  private boolean isChecked(@Nullable ClassLoader loader, String name, ProtectionDomain domain) {
    if (!seesHooks(loader) || (name.startsWith("dev/cascade/") && cascade.contains(domain))) {
      return false;
    }
    for (String prefix : UNCHECKED) {
      if (name.startsWith(prefix)) {
        return false;
      }
    }
    return true;
  }

  private static boolean seesHooks(@Nullable ClassLoader loader) {
    return loader != null
        && (loader.equals(Hooks.class.getClassLoader()) || seesHooks(loader.getParent()));
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> loaded,
      ProtectionDomain domain,
      byte[] bytes) {
    try {
      return name != null && isChecked(loader, name, domain) && CallRewriter.concerns(bytes)
          ? CallRewriter.rewrite(bytes)
          : null;
    } catch (RuntimeException | LinkageError failed) { // the JVM would ignore it
      gap = "%s (%s)".formatted(name, failed);
      return null;
    }
  }
}
