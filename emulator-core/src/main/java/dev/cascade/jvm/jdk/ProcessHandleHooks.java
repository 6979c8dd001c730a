package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.Launch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The identity of a process. As in a container, it sees no other one. */
@Confines({"java/lang/ProcessHandleImpl", "java/lang/ProcessHandleImpl$Info"})
public final class ProcessHandleHooks {
  private static final String HANDLE = "java/lang/ProcessHandleImpl.";
  private static final long NONE = -1;

  /** Linux's RESERVED_PIDS, and its default pid_max. */
  private static final int PID_MIN = 300;

  private static final int PID_MAX = 32_768;

  private ProcessHandleHooks() {}

  @Hook(
      at = INSTEAD,
      of = {HANDLE + "getCurrentPid0", "sun/management/VMManagementImpl.getProcessId"})
  public static long pid() {
    return PID_MIN + (long) Math.floorMod(GuestJvm.current().seed(), PID_MAX - PID_MIN);
  }

  @Hook(at = INSTEAD, of = HANDLE + "isAlive0")
  public static long startMillisOf(long pid) {
    return pid == pid() ? ManagementHooks.startMillis() : NONE;
  }

  @Hook(at = INSTEAD, of = HANDLE + "parent0")
  public static long parent() {
    return NONE;
  }

  /** Lists the children of a process, or for 0 all processes; returns their number. */
  @Hook(at = INSTEAD, of = HANDLE + "getProcessPids0")
  public static int list(long parent, long[] pids, long @Nullable [] parents, long[] startMillis) {
    pids[0] = pid();
    startMillis[0] = ManagementHooks.startMillis();
    return parent == 0 ? 1 : 0;
  }

  @Hook(at = INSTEAD, of = "java/lang/ProcessHandleImpl$Info.info0")
  public static void describe(Object info) {
    Launch launch = GuestJvm.current().launch();
    List<String> arguments = new ArrayList<>(List.of(ManagementHooks.options()));
    arguments.add(launch.mainClass());
    arguments.addAll(launch.arguments());
    UNSAFE.putReference(
        info, offset(info, "command"), System.getProperty("java.home") + "/bin/java");
    UNSAFE.putReference(info, offset(info, "arguments"), arguments.toArray(String[]::new));
    UNSAFE.putReference(info, offset(info, "user"), "root");
    UNSAFE.putLong(info, offset(info, "startTime"), ManagementHooks.startMillis());
    UNSAFE.putLong(info, offset(info, "totalTime"), ManagementHooks.cpuNanos());
  }

  @Hook(at = INSTEAD, of = "com/sun/security/auth/module/UnixSystem.getUnixInfo")
  public static void describeUser(Object user) {
    Class<?> type = Internals.type("com/sun/security/auth/module/UnixSystem");
    UNSAFE.putReference(user, UNSAFE.objectFieldOffset(type, "username"), "root");
    UNSAFE.putReference(user, UNSAFE.objectFieldOffset(type, "groups"), new long[] {0});
  }

  private static long offset(Object owner, String field) {
    return UNSAFE.objectFieldOffset(owner.getClass(), field);
  }
}
