package dev.cascade.jvm.classes;

import dev.cascade.node.Suggestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Lists jars and folders of classes. */
public final class JarContents {
  private JarContents() {}

  /**
   * Returns the manifest of a jar that has a main class.
   *
   * @throws IllegalArgumentException for any other file
   */
  public static Attributes ofExecutable(Path path) {
    try (JarFile jar = new JarFile(path.toFile())) {
      Manifest manifest = jar.getManifest();
      if (manifest == null
          || !manifest.getMainAttributes().containsKey(Attributes.Name.MAIN_CLASS)) {
        throw new IllegalArgumentException(
            "The jar (%s) names no Main-Class. Maybe it is the plain jar, and not the repackaged one?"
                .formatted(path));
      }
      return manifest.getMainAttributes();
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(
          "The jar (%s) cannot be read. Maybe build it first? Maven packages it only after the phase test."
              .formatted(path.toAbsolutePath()),
          unreadable);
    }
  }

  /** Returns a question for a user who has named a class that they lack. */
  public static String adviceFor(String type, List<Path> jars) {
    List<String> classes =
        files(jars, ".class").stream()
            .map(file -> file.substring(0, file.lastIndexOf('.')).replace('/', '.'))
            .toList();
    if (classes.contains("BOOT-INF.classes." + type)) {
      return "Maybe unzip the jar, and pass its BOOT-INF/classes and BOOT-INF/lib?";
    }
    String simpleName = "." + type.substring(type.lastIndexOf('.') + 1);
    return classes.stream()
        .filter(name -> name.endsWith(simpleName))
        .findFirst()
        .or(() -> Suggestion.nearest(type, classes))
        .map(name -> "Maybe \"" + name + "\"?")
        .orElse("Maybe add its jar?");
  }

  /** Returns the paths in them that have an ending. */
  public static List<String> files(List<Path> jars, String ending) {
    return jars.stream()
        .flatMap(jar -> filesIn(jar).stream())
        .filter(file -> file.endsWith(ending))
        .distinct()
        .toList();
  }

  /** A text that changes whenever one of their files does. */
  public static String fingerprint(List<Path> jars) throws IOException {
    StringBuilder text = new StringBuilder();
    for (Path jar : jars) {
      try (Stream<Path> files = Files.walk(jar)) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          text.append(List.of(file, Files.size(file), Files.getLastModifiedTime(file)));
        }
      }
    }
    return text.toString();
  }

  private static List<String> filesIn(Path place) {
    try {
      if (Files.isDirectory(place)) {
        try (Stream<Path> files = Files.walk(place)) {
          return files
              .map(file -> place.relativize(file).toString().replace('\\', '/'))
              .sorted()
              .toList();
        }
      }
      try (ZipFile jar = new ZipFile(place.toFile())) {
        return jar.stream().map(ZipEntry::getName).toList();
      }
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(
          "The jar (%s) cannot be read: %s. Maybe build it again?"
              .formatted(place, unreadable.getMessage()),
          unreadable);
    }
  }
}
