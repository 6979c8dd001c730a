package dev.cascade.jvm.disk;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;
import static dev.cascade.os.Errno.EISDIR;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.Descriptors;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.Outside;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.OpenFile.Flag;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;

/**
 * The native methods of file streams and {@link RandomAccessFile}. A stream that the JDK has opened
 * outside the emulation can still be read.
 */
public final class FileStreamHooks {
  private static final String IN = "java/io/FileInputStream.";
  private static final String OUT = "java/io/FileOutputStream.";
  private static final String RANDOM = "java/io/RandomAccessFile.";
  private static final String DESCRIPTOR = "java/io/FileDescriptor.";
  private static final long APPENDS = UNSAFE.objectFieldOffset(FileDescriptor.class, "append");

  /** The bits of RandomAccessFile's mode. */
  private static final int WRITES = 2;

  private static final int SYNCS = 4;
  private static final int SYNCS_DATA = 8;

  private FileStreamHooks() {}

  private static FileDescriptor descriptorOf(Object stream) throws IOException {
    if (stream instanceof FileInputStream in) {
      return in.getFD();
    } else if (stream instanceof FileOutputStream out) {
      return out.getFD();
    }
    return stream instanceof RandomAccessFile file ? file.getFD() : (FileDescriptor) stream;
  }

  private static int numberOf(Object stream) throws IOException {
    int number = Descriptors.numberOf(descriptorOf(stream));
    if (number < 0) {
      throw new IOException("Stream Closed");
    }
    return number;
  }

  private static FileHandle handleOf(Object stream) throws IOException {
    return FileHandle.of(numberOf(stream));
  }

  public static boolean isEmulated(Object stream) throws IOException {
    return Descriptors.isEmulated(Descriptors.numberOf(descriptorOf(stream)));
  }

  private static void open(Object stream, String path, Set<Flag> flags) throws IOException {
    try {
      int number =
          ProcessFiles.call(
              files -> {
                EISDIR.failIf(flags.isEmpty() && files.tree.find(path).kind == Inode.Kind.FOLDER);
                return files.add(files.tree.open(path, flags, 0666));
              });
      Descriptors.setNumber(descriptorOf(stream), number);
      UNSAFE.putBoolean(descriptorOf(stream), APPENDS, flags.contains(Flag.APPEND));
    } catch (Errno.Failure failure) {
      throw new FileNotFoundException(path + " (" + failure.errno.text + ")");
    }
  }

  @Hook(at = INSTEAD, of = IN + "open0")
  public static void openInput(Object stream, String path) throws IOException {
    open(stream, path, Collections.emptySet());
  }

  @Hook(at = INSTEAD, of = OUT + "open0")
  public static void openOutput(Object stream, String path, boolean appends) throws IOException {
    open(
        stream,
        path,
        Outside.get(() -> EnumSet.of(Flag.WRONLY, Flag.CREAT, appends ? Flag.APPEND : Flag.TRUNC)));
  }

  @Hook(at = INSTEAD, of = RANDOM + "open0")
  public static void openRandom(Object stream, String path, int mode) throws IOException {
    Flag sync = (mode & SYNCS) != 0 ? Flag.SYNC : (mode & SYNCS_DATA) != 0 ? Flag.DSYNC : Flag.RDWR;
    open(
        stream,
        path,
        (mode & WRITES) == 0
            ? Collections.emptySet()
            : Outside.get(() -> EnumSet.of(Flag.RDWR, Flag.CREAT, sync)));
  }

  @Hook(
      at = INSTEAD,
      of = {IN + "read0", RANDOM + "read0"},
      when = "isEmulated")
  public static int readByte(Object stream) throws IOException {
    byte[] one = new byte[1];
    return read(stream, one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Hook(
      at = INSTEAD,
      of = {IN + "readBytes", RANDOM + "readBytes", RANDOM + "readBytes0"},
      when = "isEmulated")
  public static int read(Object stream, byte[] into, int from, int length) throws IOException {
    Objects.checkFromIndexSize(from, length, into.length);
    return length == 0
        ? 0
        : GuestJvm.current()
            .descriptors()
            .get(numberOf(stream))
            .read(into, Internals.BYTES + from, length);
  }

  @Hook(
      at = INSTEAD,
      of = {OUT + "write(IZ)", RANDOM + "write0"})
  public static void writeByte(Object stream, int value) throws IOException {
    write(stream, new byte[] {(byte) value}, 0, 1);
  }

  @Hook(
      at = INSTEAD,
      of = {OUT + "writeBytes", RANDOM + "writeBytes([B"})
  public static void write(Object stream, byte[] data, int from, int length) throws IOException {
    Objects.checkFromIndexSize(from, length, data.length);
    for (int done = 0; done < length; ) {
      done +=
          GuestJvm.current()
              .descriptors()
              .get(numberOf(stream))
              .write(data, Internals.BYTES + from + done, length - done);
    }
  }

  @Hook(
      at = INSTEAD,
      of = {IN + "length0", RANDOM + "length", RANDOM + "length0"},
      when = "isEmulated")
  public static long length(Object stream) throws IOException {
    return handleOf(stream).file.node.size();
  }

  @Hook(
      at = INSTEAD,
      of = {IN + "position0", RANDOM + "getFilePointer"},
      when = "isEmulated")
  public static long position(Object stream) throws IOException {
    return handleOf(stream).file.position();
  }

  @Hook(at = INSTEAD, of = RANDOM + "seek0", when = "isEmulated")
  public static void seek(Object stream, long to) throws IOException {
    handleOf(stream).run(file -> file.seek(to));
  }

  @Hook(at = INSTEAD, of = IN + "skip0", when = "isEmulated")
  public static long skip(Object stream, long count) throws IOException {
    seek(stream, position(stream) + count);
    return count;
  }

  @Hook(
      at = INSTEAD,
      of = {IN + "available0", "sun/nio/ch/UnixFileDispatcherImpl.available0"},
      when = "isEmulated")
  public static int available(Object stream) throws IOException {
    return (int) Math.max(0, Math.min(Integer.MAX_VALUE, length(stream) - position(stream)));
  }

  @Hook(at = INSTEAD, of = IN + "isRegularFile0", when = "isEmulated")
  public static boolean isRegular(Object stream) throws IOException {
    return handleOf(stream).file.node.kind == Inode.Kind.FILE;
  }

  @Hook(at = INSTEAD, of = RANDOM + "setLength")
  public static void resize(Object stream, long size) throws IOException {
    handleOf(stream)
        .run(
            file -> {
              file.resize(size);
              file.seek(Math.min(size, file.position()));
            });
  }

  @Hook(at = INSTEAD, of = DESCRIPTOR + "sync")
  public static void sync(FileDescriptor descriptor) throws SyncFailedException {
    try {
      FileHandle.of(descriptor).sync(true);
    } catch (IOException failed) {
      throw new SyncFailedException("sync failed");
    }
  }

  @Hook(at = INSTEAD, of = DESCRIPTOR + "close0", when = "isEmulated")
  public static void close(FileDescriptor descriptor) throws IOException {
    int number = numberOf(descriptor);
    Descriptors.setNumber(descriptor, -1);
    GuestJvm.current().descriptors().close(number);
  }

  /** The real collector must close nothing. */
  @Hook(at = INSTEAD, of = "java/io/FileCleanable.register")
  public static void register() {}
}
