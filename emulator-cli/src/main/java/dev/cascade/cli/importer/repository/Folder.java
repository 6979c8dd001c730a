package dev.cascade.cli.importer.repository;

import dev.cascade.cli.importer.draft.ImportException;
import dev.cascade.run.Shell;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The files below a folder that the user named.
 *
 * @param root as it was typed, so that places are
 * @param files sorted
 * @param unreadable folders that cannot be listed, such as the data of a container
 */
record Folder(Path root, List<Path> files, List<Path> unreadable) {
  private static final int MAX_FILES = 200_000;
  private static final Pattern SKIPPED =
      Pattern.compile(
          "node_modules|site-packages|\\.(?!(k8s|kubernetes|helm|deploy|docker|infra|github)$).*");

  /** Lists a folder without its hidden files, and without one file of import's own. */
  static Folder list(Path typed, Path own) throws IOException {
    Path start = typed.resolve(".");
    List<Path> files = new ArrayList<>();
    Set<Path> unreadable = new TreeSet<>();
    Files.walkFileTree(
        start,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFileFailed(Path path, IOException failed) throws IOException {
            if (path.equals(start)) {
              throw failed;
            }
            unreadable.add(path.normalize());
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return !folder.equals(start) && SKIPPED.matcher(fileName(folder)).matches()
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (!fileName(file).startsWith(".")
                && Files.isRegularFile(file)
                && !file.toAbsolutePath().normalize().equals(own)) {
              files.add(file.normalize());
            }
            if (files.size() > MAX_FILES) {
              throw new ImportException(
                  typed.toString(),
                  "It has more than %d files. Maybe name a part of it?",
                  MAX_FILES);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return new Folder(typed.normalize(), files.stream().sorted().toList(), List.copyOf(unreadable));
  }

  /** The path from the root, with slashes; a period for the root. */
  String name(Path path) {
    return shown(root.toAbsolutePath().normalize().relativize(path.toAbsolutePath().normalize()))
        .replace('\\', '/');
  }

  List<Path> named(Pattern name) {
    return files.stream().filter(file -> name.matcher(fileName(file)).matches()).toList();
  }

  static String shown(Path path) {
    return path.toString().isEmpty() ? "." : path.toString();
  }

  /** The path as a word of a command. */
  static String word(Path path) {
    return Shell.quoted(shown(path));
  }

  static String fileName(Path path) {
    return Objects.toString(path.getFileName(), "");
  }

  static Path parent(Path path) {
    return path.resolve("..").normalize();
  }

  static boolean isIn(Path path, Path folder) {
    return path.toAbsolutePath().normalize().startsWith(folder.toAbsolutePath().normalize());
  }

  /** The path that a text of a file means. One that cannot be a path gives a missing file. */
  static Path resolve(Path folder, String text) {
    try {
      return folder.resolve(text).normalize();
    } catch (InvalidPathException noPath) {
      return folder.resolve("(no path)");
    }
  }
}
