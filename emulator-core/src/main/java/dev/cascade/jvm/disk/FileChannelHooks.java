package dev.cascade.jvm.disk;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;
import static dev.cascade.os.fs.Volume.BLOCK_BYTES;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.Descriptor;
import dev.cascade.jvm.process.Descriptors;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.os.fs.Inode;
import java.io.FileDescriptor;
import java.io.IOException;

/** The native methods of file channels, apart from mappings and those that sockets share. */
public final class FileChannelHooks {
  static final String CHANNEL = "sun/nio/ch/FileChannelImpl.";
  static final String UNIX = "sun/nio/ch/UnixFileDispatcherImpl.";
  private static final String FILE = "sun/nio/ch/FileDispatcherImpl.";

  /** Codes of sun.nio.ch.FileDispatcher and IOStatus. */
  private static final int LOCKED = 0;

  private static final int UNSUPPORTED_CASE = -6;

  /** The capacity of the pipe through which Linux's sendfile copies. */
  private static final int TRANSFER_BYTES = 64 << 10;

  private FileChannelHooks() {}

  public static boolean isEmulated(FileDescriptor descriptor) {
    return Descriptors.isEmulated(Descriptors.numberOf(descriptor));
  }

  @Hook(at = INSTEAD, of = UNIX + "pread0", when = "isEmulated")
  public static int read(FileDescriptor descriptor, long address, int length, long at)
      throws IOException {
    return FileHandle.of(descriptor).read(at, null, address, length);
  }

  @Hook(at = INSTEAD, of = UNIX + "pwrite0")
  public static int write(FileDescriptor descriptor, long address, int length, long at)
      throws IOException {
    return FileHandle.of(descriptor).write(at, null, address, length);
  }

  /** macOS has a method of its own. */
  @Hook(
      at = INSTEAD,
      of = {FILE + "force0", UNIX + "force0"})
  public static int force(FileDescriptor descriptor, boolean withAttributes) throws IOException {
    FileHandle.of(descriptor).sync(withAttributes);
    return 0;
  }

  @Hook(at = INSTEAD, of = UNIX + "seek0", when = "isEmulated")
  public static long seek(FileDescriptor descriptor, long to) throws IOException {
    if (to >= 0) {
      FileStreamHooks.seek(descriptor, to);
    }
    return FileStreamHooks.position(descriptor);
  }

  @Hook(at = INSTEAD, of = UNIX + "truncate0")
  public static int resize(FileDescriptor descriptor, long size) throws IOException {
    FileHandle.of(descriptor).run(file -> file.resize(size));
    return 0;
  }

  @Hook(at = INSTEAD, of = UNIX + "size0", when = "isEmulated")
  public static long size(FileDescriptor descriptor) throws IOException {
    return FileStreamHooks.length(descriptor);
  }

  @Hook(at = INSTEAD, of = UNIX + "isOther0", when = "isEmulated")
  public static boolean isDevice(FileDescriptor descriptor) throws IOException {
    return FileHandle.of(descriptor).file.node.kind == Inode.Kind.DEVICE;
  }

  /** Direct writes are as unsafe as others until a sync, since the disk has a cache too. */
  @Hook(at = INSTEAD, of = UNIX + "setDirect0")
  public static int directAlignment() {
    return BLOCK_BYTES;
  }

  /** A host runs one JVM at a time, and the JDK itself checks the locks within that. */
  @Hook(at = INSTEAD, of = UNIX + "lock0")
  public static int lock() {
    return LOCKED;
  }

  @Hook(at = INSTEAD, of = UNIX + "release0")
  public static void unlock() {}

  @Hook(at = INSTEAD, of = "sun/nio/ch/FileKey.create")
  public static Object key(FileDescriptor descriptor) throws IOException {
    Object key = UNSAFE.allocateInstance(Internals.type("sun/nio/ch/FileKey"));
    Inode node = FileHandle.of(descriptor).file.node;
    ProcessFiles.callIo(ProcessFiles.done(files -> files.disk.volume.claim(node)));
    UnixCalls.setLong(key, "st_ino", node.serial());
    return key;
  }

  @Hook(at = INSTEAD, of = FILE + "transferTo0")
  public static long transfer(FileDescriptor source, long at, long count, FileDescriptor target)
      throws IOException {
    return send(Descriptors.numberOf(source), at, count, Descriptors.numberOf(target));
  }

  /** Acts as sendfile: returns the bytes that the target took, or else its code or error. */
  private static long send(int source, long at, long count, int target) throws IOException {
    FileHandle from = FileHandle.of(source);
    Descriptor to = GuestJvm.current().descriptors().get(target);
    byte[] buffer = new byte[(int) Math.min(count, TRANSFER_BYTES)];
    long done = 0;
    try {
      while (done < count) {
        int read =
            from.read(
                at + done, buffer, Internals.BYTES, (int) Math.min(count - done, buffer.length));
        int written = read < 0 ? 0 : to.write(buffer, Internals.BYTES, read);
        if (written != read) {
          return done == 0 ? written : done + Math.max(0, written);
        }
        done += written;
      }
    } catch (IOException failed) {
      if (done == 0) {
        throw failed;
      }
    }
    return done;
  }

  /** The JDK then copies by itself. Only Linux has the target. */
  @Hook(at = INSTEAD, of = FILE + "transferFrom0", isOptional = true)
  public static long transferFrom() {
    return UNSUPPORTED_CASE;
  }
}
