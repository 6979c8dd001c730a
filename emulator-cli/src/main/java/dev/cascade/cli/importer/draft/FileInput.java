package dev.cascade.cli.importer.draft;

import dev.cascade.scenario.config.FileText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * An input on disk.
 *
 * @param hasFolder false for a temporary copy, which has no siblings
 */
public record FileInput(String name, Path path, boolean hasFolder) implements Input {
  private static final int HEAD_BYTES = 64 << 10;
  private static final int MAX_FILES = 200_000;

  /** A file under its own name. */
  public FileInput(Path path) {
    this(path.toString(), path, true);
  }

  /** The start of the text, which tells what the file is. */
  public String head() throws IOException {
    try (InputStream bytes = open()) {
      return FileText.ofStart(bytes.readNBytes(HEAD_BYTES));
    }
  }

  @Override
  public String folderName() {
    Path folder = path.toAbsolutePath().normalize().getParent();
    return hasFolder && folder != null ? Objects.toString(folder.getFileName(), "") : "";
  }

  @Override
  public InputStream open() throws IOException {
    InputStream bytes = new BufferedInputStream(Files.newInputStream(path), HEAD_BYTES);
    try {
      bytes.mark(2);
      boolean isPacked = (bytes.read() | bytes.read() << 8) == GZIPInputStream.GZIP_MAGIC;
      bytes.reset();
      return isPacked ? new GZIPInputStream(bytes, HEAD_BYTES) : bytes;
    } catch (IOException unreadable) {
      bytes.close();
      throw unreadable;
    }
  }

  @Override
  public @Nullable Input sibling(String other) {
    try {
      Path file = path.resolveSibling(other).normalize();
      return hasFolder && Files.isRegularFile(file)
          ? new FileInput(file.toString(), file, true)
          : null;
    } catch (InvalidPathException noPath) {
      return null;
    }
  }

  @Override
  public Map<String, Input> folder(String other) {
    Map<String, Input> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(path.resolveSibling(other).normalize(), 2)) {
      Path top = path.resolveSibling(other).normalize();
      all.limit(hasFolder ? MAX_FILES : 0)
          .filter(file -> !file.equals(top) && Files.isRegularFile(file))
          .forEach(
              file ->
                  files.put(
                      top.relativize(file).toString().replace('\\', '/'),
                      new FileInput(file.toString(), file, true)));
    } catch (IOException | UncheckedIOException | InvalidPathException noFolder) {
      return Map.of();
    }
    return files;
  }
}
