package dev.cascade.importer.draft;

import dev.cascade.text.FileText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A file of a view.
 *
 * @param hasFolder false for a temporary copy, which has no siblings
 */
public record FileInput(String name, Path path, boolean hasFolder, FileView view) implements Input {
  private static final int HEAD_BYTES = 64 << 10;
  private static final int MAX_FILES = 200_000;

  /** A file under its own name. */
  public FileInput(Path path, FileView view) {
    this(path.toString(), path, true, view);
  }

  /** A file that the user named, in a view of its own. */
  public static FileInput named(Path path) {
    return new FileInput(path, FileView.of(path));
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
    InputStream bytes = new BufferedInputStream(view.open(path), HEAD_BYTES);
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
      return hasFolder && view.isFile(file) ? new FileInput(file, view) : null;
    } catch (InvalidPathException noPath) {
      return null;
    }
  }

  @Override
  public Map<String, Input> folder(String other) {
    Map<String, Input> files = new TreeMap<>();
    try {
      Path top = path.resolveSibling(other).normalize();
      if (hasFolder && view.isFolder(top)) {
        addFiles(top, "", files);
      }
    } catch (IOException | InvalidPathException noFolder) {
      return Map.of();
    }
    return files;
  }

  /** Adds the files of a folder, and at the top those of its subfolders. */
  private void addFiles(Path folder, String prefix, Map<String, Input> files) throws IOException {
    for (var entry : view.list(folder).entrySet()) {
      Path file = entry.getKey();
      if (entry.getValue() == FileTree.Kind.FOLDER && prefix.isEmpty()) {
        addFiles(file, file.getFileName() + "/", files);
      } else if (files.size() < MAX_FILES && view.isFile(file)) {
        files.put(prefix + file.getFileName(), new FileInput(file, view));
      }
    }
  }
}
