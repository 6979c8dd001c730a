package dev.cascade.jvm.disk;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.os.Errno;
import org.jspecify.annotations.Nullable;

/**
 * Gives Linux's results for the file calls that only the JDK of macOS makes, and refuses the real
 * keychain. The targets are in src/java.base/macosx/classes of openjdk/jdk.
 */
@Confines("apple/security/KeychainStore")
@SuppressWarnings("DoNotCallSuggester") // rewritten code calls the hooks that always throw
public final class MacHooks {
  private static final String BSD = "sun/nio/fs/BsdNativeDispatcher.";

  private MacHooks() {}

  /** After this error, BsdFileSystem copies the bytes and attributes as on Linux. */
  @Hook(at = INSTEAD, of = BSD + "clonefile0", isOptional = true)
  public static int cloneFile() {
    throw UnixCalls.fail(Errno.EXDEV);
  }

  /** BsdFileAttributeViews sets only the creation time with these, which Linux ignores. */
  @Hook(
      at = INSTEAD,
      of = {BSD + "setattrlist0", BSD + "fsetattrlist0"},
      isOptional = true)
  public static void setCreationTime() {}

  /** The real answer depends on the Mac's applications. The JDK then uses its own table. */
  @Hook(at = INSTEAD, of = "sun/nio/fs/UTIFileTypeDetector.probe0", isOptional = true)
  public static @Nullable String contentType() {
    return null;
  }
}
