package dev.cascade.jvm.disk;

import static dev.cascade.jvm.disk.ProcessFiles.done;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.Outside;
import dev.cascade.os.fs.Inode;
import java.io.FileDescriptor;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The native methods of mapped files. The real collector must never unmap their memory. */
public final class MappingHooks {
  private static final String MEMORY = "java/nio/MappedMemoryUtils.";
  private static final String ARENA = "java/lang/foreign/Arena";

  /** Modes of FileChannelImpl. */
  private static final int READ_WRITE = 1;

  private static final int PRIVATE = 2;

  private MappingHooks() {}

  @Hook(at = INSTEAD, of = FileChannelHooks.UNIX + "map0")
  public static long map(FileDescriptor descriptor, int mode, long at, long length, boolean isSync)
      throws IOException {
    if (isSync) {
      throw new IOException("map with mode MAP_SYNC unsupported");
    }
    Inode node = FileHandle.of(descriptor).file.node;
    return ProcessFiles.callIo(
        files -> files.mappings.map(node, at, length, mode != PRIVATE, mode == READ_WRITE));
  }

  @Hook(at = INSTEAD, of = FileChannelHooks.UNIX + "unmap0")
  public static int unmap(long address, long length) {
    if (!GuestJvm.current().isDead()) { // an error in a cleaner would end the JVM
      var unused = ProcessFiles.call(done(files -> files.mappings.unmap(address, length)));
    }
    return 0;
  }

  @Hook(
      at = BEFORE,
      of = {"sun/nio/ch/Util.newMappedByteBuffer", "sun/nio/ch/Util.newMappedByteBufferR"})
  public static @Nullable Runnable unmapper(
      int size, long address, Object descriptor, @Nullable Runnable unmapper) {
    return unmapper == null
        ? null
        : () -> {
          if (Outside.isEmulated()) {
            unmapper.run();
          }
        };
  }

  /** Replaces an automatic arena, which only the collector closes. */
  @Hook(
      at = BEFORE,
      of = FileChannelHooks.CHANNEL + "map(Ljava/nio/channels/FileChannel$MapMode;JJL" + ARENA)
  public static Object arena(Object channel, Object mode, long at, long length, Object arena) {
    Object scope = Internals.call(Internals.method(ARENA, "scope"), arena);
    return Internals.type("jdk/internal/foreign/ImplicitSession").isInstance(scope)
        ? Internals.call(Internals.method(ARENA, "global"))
        : arena;
  }

  @Hook(at = INSTEAD, of = MEMORY + "force0")
  public static void force(Object descriptor, long address, long length) throws IOException {
    ProcessFiles.sync(files -> files.mappings.sync(address, length));
  }

  @Hook(at = INSTEAD, of = MEMORY + "isLoaded0")
  public static boolean isLoaded() {
    return true;
  }

  @Hook(at = INSTEAD, of = MEMORY + "load")
  public static void load(long address, boolean isSync, long length) {
    MappedAccessHooks.accessMemory(null, address, length);
  }

  @Hook(at = INSTEAD, of = MEMORY + "unload")
  public static void advise() {}
}
