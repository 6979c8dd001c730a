package dev.cascade.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes files that belong together: all of them whole, or none, and then the earlier ones stay.
 * Each is written to a temporary file beside its target, and renamed when all are complete.
 *
 * <p>A symbolic link stays, and the file behind it is replaced. A replaced file keeps its
 * permissions and, where the user may set them, its owner and group. Devices, pipes and {@code
 * /dev/stdout} cannot be replaced, so they are written directly.
 */
public final class WholeFiles {
  /** The way out for the commands that save below the folder of all runs. */
  public static final String OTHER_OUT = "choose another with --out";

  /** The way out for the commands that add files to the folder of a run. */
  public static final String COPY_RUN = "copy the run's folder to another place";

  private static final String TEMPORARY = ".cascade-" + ProcessHandle.current().pid() + "-";

  /** Linux follows as many links, and then takes them for a loop. */
  private static final int LINKS_MAX = 40;

  /** The bytes of a file. */
  public interface Bytes {
    /** Writes them; it may close the stream. */
    void write(OutputStream out) throws IOException;
  }

  /** The text of a file. */
  public interface Text {
    /** Writes it. */
    void write(Writer out) throws IOException;
  }

  private final String wayOut;
  private final Map<Path, Bytes> contents = new LinkedHashMap<>();
  private boolean makesFolders;
  private boolean mayReplace = true;

  /**
   * Begins an empty set of files.
   *
   * @param wayOut how the user can write elsewhere, to follow "Maybe" in an error
   */
  public WholeFiles(String wayOut) {
    this.wayOut = wayOut;
  }

  /** Creates the folders that are missing, and removes them again if a write fails. */
  public WholeFiles makingFolders() {
    makesFolders = true;
    return this;
  }

  /** Fails if one of the files exists. */
  public WholeFiles neverReplacing() {
    mayReplace = false;
    return this;
  }

  /** Adds a file with a text, in UTF-8. */
  public WholeFiles add(Path file, String text) {
    return addBytes(file, out -> out.write(text.getBytes(UTF_8)));
  }

  /** Adds a file with a text that is too long to be held in memory. */
  public WholeFiles addText(Path file, Text text) {
    return addBytes(
        file,
        out -> {
          Writer writer = new BufferedWriter(new OutputStreamWriter(out, UTF_8));
          text.write(writer);
          writer.flush();
        });
  }

  /** Adds a binary file. */
  public WholeFiles addBytes(Path file, Bytes bytes) {
    contents.put(file, bytes);
    return this;
  }

  /**
   * Writes the files.
   *
   * @throws WriteException if one cannot be written
   */
  public void write() {
    Deque<Path> made = new ArrayDeque<>(); // the newest first, so a folder after its files
    try {
      List<Move> moves = new ArrayList<>();
      contents.forEach((file, bytes) -> attempt(file, () -> prepare(file, bytes, made, moves)));
      // A new name may need space and can be taken back; a replacement needs none and cannot.
      for (Move move : moves.stream().filter(one -> !one.replaces()).toList()) {
        attempt(move.file(), () -> made.push(rename(move, made)));
      }
      for (Move move : moves.stream().filter(Move::replaces).toList()) {
        attempt(move.file(), () -> rename(move, made));
      }
      made.clear();
    } finally {
      made.forEach(WholeFiles::remove);
    }
  }

  /**
   * A complete temporary file and its place.
   *
   * @param file the path as the user knows it
   * @param target that path after its links
   */
  private record Move(Path file, Path temporary, Path target, boolean replaces) {}

  private interface Step {
    void take() throws IOException;
  }

  private void attempt(Path file, Step step) {
    try {
      step.take();
    } catch (UncheckedIOException failed) {
      throw new WriteException("file", file, Objects.requireNonNull(failed.getCause()), wayOut);
    } catch (IOException failed) {
      throw new WriteException("file", file, failed, wayOut);
    }
  }

  private void prepare(Path file, Bytes bytes, Deque<Path> made, List<Move> moves)
      throws IOException {
    if (!mayReplace && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(file.toString());
    }
    if (makesFolders) {
      makeFolder(folderOf(file), made);
    }
    Path target = target(file);
    boolean exists = Files.exists(target);
    if (exists && (!Files.isRegularFile(target) || isOpenFile(target))) {
      fill(Files.newOutputStream(target, StandardOpenOption.APPEND), bytes);
      return;
    }
    if (exists && !Files.isWritable(target)) {
      throw new AccessDeniedException(target.toString());
    }
    Path temporary = temporaryBeside(target, Files::createFile);
    made.push(temporary);
    if (exists) {
      copyPermissions(target, temporary);
    }
    fill(Files.newOutputStream(temporary), bytes);
    if (exists && Files.size(target) > 0) {
      // Or a power cut could leave the new name without its content, and the old content gone.
      try (FileOutputStream written = new FileOutputStream(temporary.toFile(), true)) {
        written.getFD().sync();
      }
    }
    moves.add(new Move(file, temporary, target, exists));
  }

  private static void fill(OutputStream file, Bytes bytes) throws IOException {
    try (file) {
      OutputStream out = new BufferedOutputStream(file);
      bytes.write(out);
      out.flush();
    }
  }

  private Path rename(Move move, Deque<Path> made) throws IOException {
    if (mayReplace) {
      Files.move(move.temporary(), move.target(), StandardCopyOption.ATOMIC_MOVE);
    } else {
      Files.move(move.temporary(), move.target());
    }
    made.remove(move.temporary()); // another thread may take this name now
    return move.target();
  }

  private static Path folderOf(Path file) {
    return Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
  }

  private static void makeFolder(Path folder, Deque<Path> made) throws IOException {
    if (!Files.isDirectory(folder)) {
      makeFolder(folderOf(folder), made);
      if (!Files.isDirectory(folder)) { // a path that ends in .. is one by now
        made.push(Files.createDirectories(folder));
      }
    }
  }

  /** The end of a chain of symbolic links, which need not exist. */
  private static Path target(Path file) throws IOException {
    Path target = file;
    for (int links = 0; Files.isSymbolicLink(target) && !isOpenFile(target); links++) {
      if (links == LINKS_MAX) {
        throw new FileSystemException(file.toString(), null, "Too many levels of symbolic links");
      }
      target = target.resolveSibling(Files.readSymbolicLink(target));
    }
    return target;
  }

  /** Whether a path stands for a file descriptor, which would lose its file by a rename. */
  private static boolean isOpenFile(Path path) throws IOException {
    Path folder = folderOf(path).toRealPath();
    return folder.startsWith("/dev/fd") || (folder.startsWith("/proc") && folder.endsWith("fd"));
  }

  private interface Creation {
    Path at(Path path) throws IOException;
  }

  private static Path temporaryBeside(Path target, Creation creation) throws IOException {
    for (int number = 1; ; number++) {
      try {
        Path temporary = creation.at(target.resolveSibling(TEMPORARY + number + ".partial"));
        temporary.toFile().deleteOnExit(); // for Ctrl-C
        return temporary;
      } catch (FileAlreadyExistsException taken) {
        // another file of this folder is being written: try the next number
      }
    }
  }

  private static void copyPermissions(Path from, Path to) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
    if (view == null) {
      return;
    }
    PosixFileAttributes before = Files.readAttributes(from, PosixFileAttributes.class);
    if (!view.readAttributes().permissions().equals(before.permissions())) {
      view.setPermissions(before.permissions());
    }
    try {
      view.setGroup(before.group());
      view.setOwner(before.owner());
    } catch (FileSystemException notPermitted) {
      // only root may give a file away
    }
  }

  private static void remove(Path path) {
    try {
      Files.deleteIfExists(path);
    } catch (IOException kept) {
      // the failure that led here is the one to report
    }
  }

  /** Whether a file is the temporary one of a process that was killed while it wrote. */
  public static boolean isAbandoned(Path file) {
    Matcher name =
        Pattern.compile("\\.cascade-(\\d{1,18})-\\d+\\.partial")
            .matcher(String.valueOf(file.getFileName()));
    return name.matches() && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty();
  }

  /**
   * Adds lines to the end of a file: all of them, or none.
   *
   * @throws IOException if they cannot be written
   */
  public static void append(Path file, String lines) throws IOException {
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      long length = out.length();
      try {
        out.seek(length);
        out.write(lines.getBytes(UTF_8));
      } catch (IOException torn) {
        out.setLength(length);
        throw torn;
      }
    }
  }

  /** Gives a folder its final name, once all its files are written. */
  public static void renameFolder(Path partial, Path whole) throws IOException {
    Files.move(partial, whole, StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Points a symbolic link at a file beside it. Where no link can be made, it removes the earlier
   * one, which would mislead.
   *
   * @throws WriteException if the earlier link can be neither replaced nor removed
   */
  public static void link(Path link, Path sibling, String wayOut) {
    Optional<Path> fresh = temporaryLink(sibling);
    try {
      if (fresh.isPresent()) {
        Files.move(fresh.get(), link, StandardCopyOption.ATOMIC_MOVE);
      } else {
        Files.deleteIfExists(link);
      }
    } catch (IOException failed) {
      fresh.ifPresent(WholeFiles::remove);
      throw new WriteException("link", link, failed, wayOut);
    }
  }

  private static Optional<Path> temporaryLink(Path target) {
    // Windows wants a privilege for a link, and its rename does not replace a link to a folder.
    if (!target.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          temporaryBeside(target, path -> Files.createSymbolicLink(path, target.getFileName())));
    } catch (UnsupportedOperationException | IOException noLinks) { // as on FAT
      return Optional.empty();
    }
  }
}
