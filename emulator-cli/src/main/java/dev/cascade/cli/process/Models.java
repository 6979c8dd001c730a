package dev.cascade.cli.process;

import dev.cascade.jvm.classes.JarContents;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.stream.Stream;

/** Loads the models on the class path and in the user's jars, plus the engine's own metrics. */
public final class Models {
  /** The user's jars, as they were given. */
  private static final List<Path> JARS = new ArrayList<>();

  private Models() {}

  public static ModelCatalog catalog() {
    try {
      return ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    } catch (ServiceConfigurationError | IllegalArgumentException broken) {
      throw new UsageException(
          "The models cannot be loaded: %s%s"
              .formatted(
                  broken.getMessage(), JARS.isEmpty() ? "" : " Maybe check --models " + typed()));
    }
  }

  /**
   * Lets this thread, and those that it starts, find models in jars: nothing is loaded from a jar
   * that the user did not name.
   *
   * @param jars files, folders of classes, or folders of jars
   * @return an action that restores the previous class loader
   */
  public static Runnable with(List<Path> jars) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    JARS.clear();
    if (jars.isEmpty()) {
      return () -> {};
    }
    JARS.addAll(jars);
    URL[] urls =
        jars.stream().flatMap(jar -> files(jar).stream()).map(Models::url).toArray(URL[]::new);
    URLClassLoader loader = new URLClassLoader(urls, Models.class.getClassLoader());
    thread.setContextClassLoader(loader);
    return () -> {
      thread.setContextClassLoader(before);
      JARS.clear();
      try {
        loader.close();
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    };
  }

  /** The option that finds the same models again; empty if there was none. */
  public static List<String> arguments() {
    return JARS.isEmpty() ? List.of() : List.of("--models", typed());
  }

  /** A text that changes whenever one of the user's jars or classes does. */
  public static String fingerprint() throws IOException {
    return JarContents.fingerprint(JARS);
  }

  private static String typed() {
    return String.join(",", JARS.stream().map(Path::toString).toList());
  }

  /** A folder is one of classes if it has a META-INF or no jars. */
  private static List<Path> files(Path jar) {
    if (!Files.exists(jar)) {
      throw new UsageException(
          "There is no file (%s) with models. Maybe build it first?".formatted(jar));
    }
    if (!Files.isDirectory(jar) || Files.isDirectory(jar.resolve("META-INF"))) {
      return List.of(jar);
    }
    try (Stream<Path> all = Files.list(jar)) {
      List<Path> found = all.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
      if (found.isEmpty() && !hasClasses(jar)) {
        throw new UsageException(
            "The folder (%s) has neither jars nor classes. Maybe target/classes?".formatted(jar));
      }
      return found.isEmpty() ? List.of(jar) : found;
    } catch (IOException unreadable) {
      throw new UsageException("The folder (%s) cannot be read: %s".formatted(jar, unreadable));
    }
  }

  private static boolean hasClasses(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.map(Path::toString)
          .anyMatch(file -> file.endsWith(".class") || file.endsWith(".conf"));
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
  }

  private static URL url(Path path) {
    try {
      return path.toUri().toURL();
    } catch (MalformedURLException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
