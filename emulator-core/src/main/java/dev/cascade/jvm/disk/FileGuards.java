package dev.cascade.jvm.disk;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.GuestJvm;
import java.nio.file.WatchService;

/** Refuses every native file call of the JDK that has no hook, on Linux and on macOS. */
@Confines(
    value = {
      "java/io/FileCleanable",
      "java/io/FileDescriptor",
      "java/io/FileInputStream",
      "java/io/FileOutputStream",
      "java/io/RandomAccessFile",
      "java/io/UnixFileSystem",
      "java/nio/MappedMemoryUtils",
      "java/util/prefs/FileSystemPreferences",
      "java/util/prefs/MacOSXPreferencesFile",
      "com/sun/management/internal/HotSpotDiagnostic",
      "sun/nio/ch/FileChannelImpl",
      "sun/nio/ch/FileDispatcherImpl",
      "sun/nio/ch/FileKey",
      "sun/nio/ch/UnixFileDispatcherImpl",
      "sun/nio/fs/BsdFileSystem",
      "sun/nio/fs/BsdNativeDispatcher",
      "sun/nio/fs/LinuxNativeDispatcher",
      "sun/nio/fs/LinuxWatchService",
      "sun/nio/fs/MacOSXNativeDispatcher",
      "sun/nio/fs/UnixFileSystem",
      "sun/nio/fs/UnixNativeDispatcher"
    },
    harmless = {
      "allocationGranularity0",
      "canTransferToFromOverlappedMap0",
      "fchmodatNoFollowSupported0",
      "getAppend",
      "getHandle",
      "initIDs",
      "maxDirectTransferSize0",
      "normalizepath"
    })
@SuppressWarnings("DoNotCallSuggester") // rewritten code calls the hooks that always throw
public final class FileGuards {
  private FileGuards() {}

  @Hook(
      at = INSTEAD,
      of = {
        "sun/nio/fs/LinuxFileSystem.newWatchService",
        "sun/nio/fs/BsdFileSystem.newWatchService"
      })
  public static WatchService watch() {
    throw GuestJvm.current()
        .refuse(
            "The program watches files with a WatchService, which is not emulated. Maybe a setting turns its reloading off?");
  }
}
