package dev.cascade.jvm.disk;

import static dev.cascade.jvm.disk.ProcessFiles.done;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;
import static dev.cascade.os.Errno.EEXIST;
import static dev.cascade.os.Errno.ENOENT;
import static dev.cascade.os.Errno.ENOTDIR;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.OpenFile.Flag;
import java.io.File;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The calls of {@link File}, and the folders in which relative and temporary paths begin. */
public final class FileHooks {
  private static final String ANY = "java/io/FileSystem.";
  private static final String UNIX = "java/io/UnixFileSystem.";
  private static final long PATH = UNSAFE.objectFieldOffset(File.class, "path");

  /** Constants of java.io.FileSystem. */
  private static final int EXISTS = 1;

  private static final int REGULAR = 2;
  private static final int DIRECTORY = 4;
  private static final int TOTAL_SPACE = 0;

  private FileHooks() {}

  /** Reads the field as native code does: a subclass may override the getter. */
  private static String pathOf(File file) {
    String path = (String) Objects.requireNonNull(UNSAFE.getReference(file, PATH));
    return path.isEmpty() ? "." : path; // the empty path names the working folder
  }

  private static <T> Optional<T> attempt(Function<ProcessFiles, T> call) {
    try {
      return Optional.of(ProcessFiles.call(call));
    } catch (Errno.Failure failure) {
      return Optional.empty();
    }
  }

  private static <T> Optional<T> ask(File file, Function<Inode, T> question) {
    return attempt(files -> question.apply(files.tree.find(pathOf(file))));
  }

  private static boolean succeeds(Consumer<FileTree> call) {
    return attempt(done(files -> call.accept(files.tree))).isPresent();
  }

  private static boolean set(File file, UnaryOperator<Inode.Attributes> change) {
    return succeeds(tree -> tree.setAttributes(tree.find(pathOf(file)), change));
  }

  @Hook(at = INSTEAD, of = UNIX + "resolve(Ljava/io/File;)")
  public static String absolute(Object system, File file) {
    return file.isAbsolute() ? file.getPath() : "/" + file.getPath();
  }

  @Hook(at = INSTEAD, of = "sun/nio/fs/UnixFileSystem.defaultDirectory")
  public static byte[] workingFolder() {
    return new byte[] {'/'};
  }

  @Hook(at = INSTEAD, of = "jdk/internal/util/StaticProperty.javaIoTmpDir")
  public static String temporaryFolder() {
    return GuestJvm.current().launch().properties().getOrDefault("java.io.tmpdir", "/tmp");
  }

  /** Resolves the longest start of the path that exists. */
  @Hook(at = INSTEAD, of = UNIX + "canonicalize")
  public static String canonical(Object system, String path) throws IOException {
    for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
      String start = path.substring(0, end);
      try {
        return FileTree.normal(
            ProcessFiles.call(files -> files.tree.realPath(start)) + path.substring(end));
      } catch (Errno.Failure failure) {
        if (end < path.length() && failure.errno != ENOENT && failure.errno != ENOTDIR) {
          throw new IOException(failure.errno.text);
        }
      }
    }
    return FileTree.normal(path);
  }

  @Hook(at = INSTEAD, of = UNIX + "getBooleanAttributes0")
  public static int kind(Object system, File file) {
    return ask(
            file,
            node ->
                switch (node.kind) {
                  case FILE -> EXISTS | REGULAR;
                  case FOLDER -> EXISTS | DIRECTORY;
                  case LINK, SOCKET, PIPE, DEVICE -> EXISTS;
                })
        .orElse(0);
  }

  @Hook(at = INSTEAD, of = ANY + "checkAccess")
  public static boolean access(Object system, File file, int bits) {
    return succeeds(tree -> tree.access(pathOf(file), bits));
  }

  @Hook(at = INSTEAD, of = ANY + "getLastModifiedTime")
  public static long modified(Object system, File file) {
    return ask(file, node -> TimeUnit.NANOSECONDS.toMillis(node.attributes().modifiedNanos()))
        .orElse(0L);
  }

  @Hook(at = INSTEAD, of = ANY + "setLastModifiedTime")
  public static boolean setModified(Object system, File file, long millis) {
    return set(
        file, old -> old.withTimes(old.accessedNanos(), TimeUnit.MILLISECONDS.toNanos(millis)));
  }

  @Hook(at = INSTEAD, of = ANY + "getLength")
  public static long length(Object system, File file) {
    return ask(file, Inode::size).orElse(0L);
  }

  @Hook(at = INSTEAD, of = ANY + "setPermission")
  public static boolean permit(
      Object system, File file, int bit, boolean isOn, boolean isForOwner) {
    int bits = bit * (isForOwner ? 0100 : 0111);
    return set(file, old -> old.withMode(isOn ? old.mode() | bits : old.mode() & ~bits));
  }

  @Hook(at = INSTEAD, of = ANY + "setReadOnly")
  public static boolean protect(Object system, File file) {
    return set(file, old -> old.withMode(old.mode() & ~0222));
  }

  @Hook(at = INSTEAD, of = ANY + "createFileExclusively")
  public static boolean create(Object system, String path) throws IOException {
    try {
      return ProcessFiles.call(
          done(files -> files.tree.open(path, EnumSet.of(Flag.CREAT, Flag.EXCL), 0666).close()));
    } catch (Errno.Failure failure) {
      if (failure.errno != EEXIST) {
        throw new IOException(failure.errno.text);
      }
      return false;
    }
  }

  @Hook(at = INSTEAD, of = UNIX + "delete0")
  public static boolean delete(Object system, File file) {
    String path = pathOf(file);
    return succeeds(tree -> tree.remove(path, tree.find(path, false).kind == Inode.Kind.FOLDER));
  }

  @Hook(at = INSTEAD, of = ANY + "list")
  public static String @Nullable [] list(Object system, File file) {
    return attempt(files -> files.tree.list(files.tree.find(pathOf(file))).toArray(String[]::new))
        .orElse(null);
  }

  @Hook(at = INSTEAD, of = ANY + "createDirectory")
  public static boolean makeFolder(Object system, File file) {
    return succeeds(tree -> tree.makeFolder(pathOf(file), 0777));
  }

  @Hook(at = INSTEAD, of = UNIX + "rename0")
  public static boolean rename(Object system, File source, File target) {
    return succeeds(tree -> tree.rename(pathOf(source), pathOf(target)));
  }

  @Hook(at = INSTEAD, of = ANY + "getSpace")
  public static long space(Object system, File file, int which) {
    return kind(system, file) == 0
        ? 0
        : ProcessFiles.call(
            files ->
                which == TOTAL_SPACE
                    ? files.disk.sizeBytesAt(files.tree.find(pathOf(file)))
                    : files.disk.freeBytesAt(files.tree.find(pathOf(file))));
  }

  @Hook(at = INSTEAD, of = UNIX + "getNameMax0")
  public static long longestName() {
    return FileTree.NAME_BYTES_MAX;
  }
}
