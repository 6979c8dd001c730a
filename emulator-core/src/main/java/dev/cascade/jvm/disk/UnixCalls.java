package dev.cascade.jvm.disk;

import static dev.cascade.jvm.disk.ProcessFiles.done;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Internals;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.Inode;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Translates between the file system and sun.nio.fs, whose constants differ between platforms. */
final class UnixCalls {
  static final String UNIX = "sun/nio/fs/UnixNativeDispatcher.";

  private static final MethodHandle EXCEPTION =
      Internals.method("sun/nio/fs/UnixException", "<init>", int.class);
  private static final Map<String, Integer> CONSTANTS = constants();

  private UnixCalls() {}

  private static Map<String, Integer> constants() {
    Class<?> type = Internals.type("sun/nio/fs/UnixConstants");
    UNSAFE.ensureClassInitialized(type);
    Map<String, Integer> all = new TreeMap<>();
    for (Field field : type.getDeclaredFields()) {
      if (field.getType() == int.class) {
        all.put(
            field.getName(),
            UNSAFE.getInt(UNSAFE.staticFieldBase(field), UNSAFE.staticFieldOffset(field)));
      }
    }
    return all;
  }

  static boolean has(int flags, String constant) {
    int bits = CONSTANTS.getOrDefault(constant, 0);
    return bits != 0 && (flags & bits) == bits;
  }

  static int numberOf(Errno errno) {
    // For a missing extended attribute, macOS has another error than ENODATA.
    String name = errno == Errno.ENODATA ? "XATTR_NOT_FOUND" : errno.name();
    return CONSTANTS.getOrDefault(name, errno.number);
  }

  /** Throws a UnixException; never returns. */
  static Error fail(Errno errno) {
    throw Internals.rethrow((Throwable) Internals.call(EXCEPTION, numberOf(errno)));
  }

  static <T> T call(Function<ProcessFiles, T> call) {
    try {
      return ProcessFiles.call(call);
    } catch (Errno.Failure failure) {
      throw fail(failure.errno);
    }
  }

  static void run(Consumer<FileTree> call) {
    var unused = call(done(files -> call.accept(files.tree)));
  }

  /** Returns the number of the call's error, or 0. */
  static int errorOf(Consumer<FileTree> call) {
    try {
      var unused = ProcessFiles.call(done(files -> call.accept(files.tree)));
      return 0;
    } catch (Errno.Failure failure) {
      return numberOf(failure.errno);
    }
  }

  /** Reads a string of C. */
  static String text(long address) {
    int length = 0;
    while (UNSAFE.getByte(null, address + length) != 0) {
      length++;
    }
    byte[] bytes = new byte[length];
    UNSAFE.copyMemory(null, address, bytes, Internals.BYTES, length);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Reads a path that begins in an open folder; a negative descriptor is the working folder. */
  static String pathAt(int folder, long address) throws IOException {
    String path = text(address);
    if (folder < 0 || path.startsWith("/")) {
      return path;
    } else if (nodeOf(folder).linkCount() == 0) {
      throw fail(Errno.ENOENT);
    }
    return nodeOf(folder).path() + "/" + path;
  }

  static Inode nodeOf(int descriptor) throws IOException {
    return FileHandle.of(descriptor).file.node;
  }

  static void setLong(Object target, String field, long value) {
    UNSAFE.putLong(target, UNSAFE.objectFieldOffset(target.getClass(), field), value);
  }

  static void setInt(Object target, String field, int value) {
    UNSAFE.putInt(target, UNSAFE.objectFieldOffset(target.getClass(), field), value);
  }

  static void setText(Object target, String field, String value) {
    UNSAFE.putReference(target, UNSAFE.objectFieldOffset(target.getClass(), field), bytes(value));
  }
}
