package dev.cascade.engine.agent;

import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells users' classes from those of Cascade, of Pekko and of the test's tools. */
public final class Origins {
  /** The engine's libraries, the test's tools, and loggers, which only stamp their lines. */
  private static final List<String> UNCHECKED =
      List.of(
          "jdk.", // accessors that reflection generates in the caller's class loader
          "scala.concurrent.impl.FutureConvertersImpl", // AskStages rewrites it
          "shaded.cascade.",
          "org.agrona.",
          "org.objectweb.asm.",
          "org.HdrHistogram", // without a last dot, which would make shading rename it
          "dev.cel.",
          "net.bytebuddy.",
          "org.junit.",
          "org.assertj.",
          "org.jacoco.",
          "org.mockito.", // runs inside mocked classes of the JDK, which link the hooks (ADR 16)
          "io.mockk.",
          "org.apache.maven.",
          "org.gradle.",
          "worker.org.gradle.",
          "com.intellij.",
          "sbt.",
          "org.slf4j.",
          "ch.qos.logback.",
          "org.apache.log4j.",
          "org.apache.logging.");

  /** Parts of Pekko and Scala that read clocks, draw or start tasks on behalf of their caller. */
  private static final List<String> UTILITIES =
      List.of(
          "scala.util.Random",
          "scala.math.package",
          "scala.concurrent.duration.Deadline",
          "scala.concurrent.impl.Promise",
          "org.apache.pekko.pattern.",
          "org.apache.pekko.routing.",
          "org.apache.pekko.actor.typed.internal.routing.");

  /** Libraries that Cascade loads itself; polls in their many loops would only slow the start. */
  private static final List<String> WITHOUT_POLLS =
      List.of(
          "com.fasterxml.jackson.",
          "com.google.common.",
          "com.google.protobuf.",
          "com.google.re2j.",
          "com.typesafe.config.",
          "org.antlr.",
          "org.apache.commons.rng.",
          "org.yaml.",
          "picocli.");

  /** The modules that are present, found by one class of each. */
  private static final List<ProtectionDomain> CASCADE =
      Stream.of(
              Hooks.class.getName(), "dev.cascade.models.code.Host", "dev.cascade.cli.CascadeMain")
          .flatMap(name -> Stream.ofNullable(find(name, Hooks.class.getClassLoader())))
          .map(type -> type.getProtectionDomain())
          .toList();

  /** Marks a model of Cascade's whose processes are a user's. */
  public interface UsersProcesses {}

  /** Marks a class loader of an emulated JVM, whose classes have their own hooks. */
  public interface Isolated {}

  private Origins() {}

  private static boolean isIsolated(@Nullable ClassLoader loader) {
    return loader != null
        && (loader instanceof Isolated
            || isIsolated(loader.getParent())
            || isIsolated(loader.getClass().getClassLoader()));
  }

  /** Whether a model's processes are a user's plain ones. */
  public static boolean runsUsersProcesses(Object model) {
    Class<?> type = model.getClass();
    return model instanceof UsersProcesses
        || !isCascades(type.getName(), type.getProtectionDomain());
  }

  /** Whether a class or method belongs to Pekko or Scala. */
  static boolean isFramework(String name) {
    return name.startsWith("org.apache.pekko.") || name.startsWith("scala.");
  }

  /** Whether it belongs to their part that works for the engine. */
  static boolean isRuntime(String name) {
    return isFramework(name) && !startsWithAny(name, UTILITIES);
  }

  static boolean needsPolls(String name) {
    return !isFramework(name) && !startsWithAny(name, WITHOUT_POLLS);
  }

  static boolean mayCompareTimes(String name) {
    return needsPolls(name)
        || name.equals("scala.concurrent.duration.Deadline")
        || name.equals("com.google.common.base.Stopwatch");
  }

  /** Whether a class is of the user's code, or of one of its libraries. */
  static boolean isUsers(Class<?> type) {
    return !isFramework(type.getName()) && isChecked(type);
  }

  static boolean isChecked(Class<?> type) {
    return isChecked(type.getClassLoader(), type.getName(), type.getProtectionDomain());
  }

  static boolean isChecked(
      @Nullable ClassLoader loader, String name, @Nullable ProtectionDomain domain) {
    return loader != null
        && !isIsolated(loader)
        && !isCascades(name, domain)
        && !startsWithAny(name, UNCHECKED)
        && !isRuntime(name)
        // A loader may hide its parent's classes, as Gradle's does, so it must be asked.
        && find(Hooks.class.getName(), loader) == Hooks.class;
  }

  /** Whether classes come from a build's output, and not from a jar. */
  static boolean isInFolder(@Nullable ProtectionDomain domain) {
    CodeSource source = domain == null ? null : domain.getCodeSource();
    return source != null && String.valueOf(source.getLocation()).matches("file:.*/");
  }

  static boolean isCascades(String name, @Nullable ProtectionDomain domain) {
    return name.startsWith("dev.cascade.") && (domain == null || CASCADE.contains(domain));
  }

  private static boolean startsWithAny(String name, List<String> prefixes) {
    for (String prefix : prefixes) {
      if (name.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  static @Nullable Class<?> find(String name, @Nullable ClassLoader loader) {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException | LinkageError | IllegalStateException hiddenOrClosed) {
      return null;
    }
  }
}
