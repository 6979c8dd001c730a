package dev.cascade.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Files of the releases: their bundled scenarios, and folders that their builds wrote. */
final class Released {
  /** The first release, 0.1. */
  static final String FIRST = "b488426";

  static final String SECOND = "86c48bbb";
  static final String THIRD = "24de5bf0";
  static final String FOURTH = "ff933897";
  static final String FIFTH = "5932608a";
  static final String SIXTH = "b29b13b37";
  static final String SEVENTH = "e24e2a405";
  static final List<String> ALL = List.of(FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH);

  private Released() {}

  /** Copies a folder of a release's archive to {@code parent/release/name}. */
  static Path unpack(String release, String name, Path parent) {
    Path archive = Path.of("src/test/resources/released", release + ".zip");
    try (FileSystem zip = FileSystems.newFileSystem(archive);
        Stream<Path> files = Files.walk(zip.getPath(name))) {
      Path target = Files.createDirectories(parent.resolve(release).resolve(name));
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = target.resolve(zip.getPath(name).relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
      return target;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
