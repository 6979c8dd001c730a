package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.process.GuestJvm;

/**
 * Refuses the calls that would leave the emulation. That guards against accidents, and is no
 * sandbox.
 */
public final class RefusalHooks {
  private RefusalHooks() {}

  @Hook(at = ENTRY)
  public static void refuseNative(String method) {
    throw GuestJvm.current()
        .refuse(
            "The program calls %s, which is not emulated. Maybe a setting turns that feature off?"
                .formatted(method.replace('/', '.')));
  }

  @Hook(at = BEFORE, of = "java/lang/ProcessImpl.start")
  public static void startProcess(String[] command) {
    throw GuestJvm.current()
        .refuse(
            "The program starts a process (%s), which is not emulated. Maybe a setting turns that off?"
                .formatted(command[0]));
  }

  /** Libraries with a fallback in Java take it. */
  @Hook(
      at = BEFORE,
      of = {"java/lang/Runtime.load0", "java/lang/Runtime.loadLibrary0"})
  public static void loadLibrary(Runtime runtime, Class<?> caller, String name) {
    if (!JdkClasses.contains(caller.getModule())) {
      throw new UnsatisfiedLinkError("Native code (%s) is not emulated.".formatted(name));
    }
  }

  @Hook(
      at = INSTEAD,
      of = {"java/lang/Thread.stop0", "java/lang/Thread.suspend0", "java/lang/Thread.resume0"},
      until = 17)
  public static void controlThread() {
    refuseNative("Thread.stop, suspend or resume");
  }
}
