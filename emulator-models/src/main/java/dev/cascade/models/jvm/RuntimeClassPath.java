package dev.cascade.models.jvm;

import dev.cascade.jvm.classes.TestClassPath;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a project's runtime class path, which only its build knows, from a system property. */
final class RuntimeClassPath {
  static final String PROPERTY = "cascade.runtimeClassPath";

  /** Without a text before it, Maven would hand over the list itself, on which Surefire fails. */
  private static final String MAVEN = "maven:";

  private static final String MISSING =
      """
      The runtime class path is unknown: the system property cascade.runtimeClassPath
      names no jar or folder that exists. Maybe add this to the configuration of
      maven-surefire-plugin, and let your IDE run the test with the build?
        <systemPropertyVariables>
          <cascade.runtimeClassPath>
            maven:${project.runtimeClasspathElements}
          </cascade.runtimeClassPath>
        </systemPropertyVariables>
      With Gradle, to the task test:
        systemProperty("cascade.runtimeClassPath",
            sourceSets["main"].runtimeClasspath.asPath)""";

  private RuntimeClassPath() {}

  /** Takes a class path, or a list as Maven prints it. Builds also name folders that they lack. */
  static List<Path> parse(@Nullable String text) {
    String list = text == null ? "" : text.strip();
    String[] names =
        list.startsWith(MAVEN + "[") && list.endsWith("]")
            ? list.substring(MAVEN.length() + 1, list.length() - 1).split(", (?=/)", -1)
            : list.split(File.pathSeparator, -1);
    List<Path> paths =
        Stream.of(names)
            .filter(name -> !name.isEmpty())
            .map(Path::of)
            .filter(path -> Files.isDirectory(path) || TestClassPath.isJar(path))
            .toList();
    if (paths.isEmpty()) {
      throw new IllegalStateException(MISSING);
    }
    return paths;
  }
}
