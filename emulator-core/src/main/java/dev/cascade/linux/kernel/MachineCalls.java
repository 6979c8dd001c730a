package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EFAULT;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EPERM;

import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Register;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.Tmpfs;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The calls that describe the machine, the user and the limits. Nothing real shows through. */
public final class MachineCalls {
  public static final long MEMORY_BYTES = Tmpfs.BYTES_MAX;

  // Options of prctl(2) and arch_prctl(2)
  private static final int SET_PARENT_DEATH_SIGNAL = 1;
  private static final int SET_NAME = 15;
  private static final int GET_NAME = 16;
  private static final int READ_CAPABILITY = 23;
  private static final int GET_SECURE_BITS = 27;
  private static final int SET_CHILD_SUBREAPER = 36;
  private static final int GET_CHILD_SUBREAPER = 37;
  private static final int SET_NO_NEW_PRIVILEGES = 38;
  private static final int GET_NO_NEW_PRIVILEGES = 39;
  private static final int SET_NO_HUGE_PAGES = 41;
  private static final int GET_NO_HUGE_PAGES = 42;
  private static final int AMBIENT_CAPABILITY = 47;
  private static final int SET_FS = 0x1002;
  private static final int GET_FS = 0x1003;

  /** The first option of arch_prctl(2) after Linux 4.4. */
  private static final int GET_CPUID = 0x1011;

  /** PR_SET_DUMPABLE is harmless, as no core is written. */
  private static final int SET_DUMPABLE = 4;

  /** PR_CAP_AMBIENT_RAISE. */
  private static final int RAISE = 2;

  /** Linux 4.4 has neither PR_SET_VMA nor PR_GET_AUXV. */
  private static final List<Integer> LATER = List.of(0x53564d41, 0x41555856);

  /** CAP_LAST_CAP of Linux 4.4. */
  private static final int CAPABILITY_MAX = 37;

  private static final List<Integer> CAPABILITY_VERSIONS =
      List.of(0x19980330, 0x20071026, 0x20080522);

  private static final int UNAME_FIELD_BYTES = 65;
  private static final int RANDOM_BYTES_MAX = (32 << 20) - 1;

  /** GRND_NONBLOCK and GRND_RANDOM, which are harmless, as the bytes never run out. */
  private static final int RANDOM_FLAGS = 3;

  private final Machine machine;

  MachineCalls(Machine machine) {
    this.machine = machine;
  }

  void register(Calls calls) {
    calls.on(task -> Machine.USER, Call.GETUID, Call.GETEUID, Call.GETGID, Call.GETEGID);
    calls.onDone(Call.GETRESUID, MachineCalls::putIds);
    calls.onDone(Call.GETRESGID, MachineCalls::putIds);
    calls.on(Call.GETGROUPS, this::putGroups);
    calls.on(task -> setIds(task, 1), Call.SETUID, Call.SETGID);
    calls.on(task -> setIds(task, 2), Call.SETREUID, Call.SETREGID);
    calls.on(task -> setIds(task, 3), Call.SETRESUID, Call.SETRESGID);
    calls.on(Call.SETGROUPS, task -> -EPERM.number);
    calls.on(task -> Machine.USER, Call.SETFSUID, Call.SETFSGID);
    calls.onDone(Call.CAPSET, MachineCalls::setCapabilities);
    calls.onDone(Call.CAPGET, MachineCalls::putCapabilities);
    calls.onDone(Call.UNAME, this::putNames);
    calls.onDone(
        Call.SYSINFO,
        task ->
            task.memory.put(
                task.argument(0),
                Struct.ofLongs(
                    TimeUnit.NANOSECONDS.toSeconds(machine.clocks.read(task, Clocks.MONOTONIC)),
                    0,
                    0,
                    0,
                    MEMORY_BYTES,
                    MEMORY_BYTES / 2,
                    0,
                    0,
                    0,
                    0,
                    machine.tasks.size(),
                    0,
                    0,
                    1)));
    calls.on(Call.GETRANDOM, this::putRandom);
    calls.on(
        Call.SCHED_YIELD,
        task -> {
          machine.idle(task);
          long until = machine.nowNanos + Machine.CALL_NANOS;
          return machine.await(task, new Wait(() -> Wait.GOES_ON, until, () -> 0, () -> 0));
        });
    Limits.register(calls, machine);
    calls.on(Call.PRCTL, MachineCalls::control);
    calls.onDone(Call.ARCH_PRCTL, MachineCalls::controlCpu);
  }

  private static void putIds(Task task) {
    IntStream.range(0, 3).forEach(i -> task.memory.putInt(task.argument(i), Machine.USER));
  }

  /** A size of 0 only asks for their number. */
  private long putGroups(Task task) {
    List<Integer> groups = machine.host.volume().groups();
    int size = task.intArgument(0);
    Errno.EINVAL.failIf(size != 0 && size < groups.size());
    for (int i = 0; i < Math.min(size, groups.size()); i++) {
      task.memory.putInt(task.argument(1) + (long) i * Integer.BYTES, groups.get(i));
    }
    return groups.size();
  }

  private static long setIds(Task task, int count) {
    return IntStream.range(0, count)
            .map(task::intArgument)
            .allMatch(id -> id == -1 || id == Machine.USER)
        ? 0
        : -EPERM.number;
  }

  /** It has none. A caller with an unknown version is told the newest. */
  private static void putCapabilities(Task task) {
    int version = CAPABILITY_VERSIONS.indexOf(task.memory.getInt(task.argument(0)));
    if (version < 0) {
      task.memory.putInt(task.argument(0), CAPABILITY_VERSIONS.get(2));
    }
    if (task.argument(1) != 0) {
      EINVAL.failIf(version < 0);
      int id = task.memory.getInt(task.argument(0) + Integer.BYTES);
      UnsupportedCall.refuseIf(
          id != 0 && id != task.id && id != task.process.id, "the capabilities of another process");
      task.memory.put(task.argument(1), new byte[(version == 0 ? 3 : 6) * Integer.BYTES]);
    }
  }

  private void putNames(Task task) {
    List<String> names = List.of("Linux", machine.host.name(), "4.4.0", "#1", "x86_64", "(none)");
    ByteBuffer all = Struct.ofSize(names.size() * UNAME_FIELD_BYTES);
    for (String name : names) {
      all.put(Arrays.copyOf(Struct.ofText(name), UNAME_FIELD_BYTES - 1)).put((byte) 0);
    }
    task.memory.put(task.argument(0), Struct.bytesOf(all));
  }

  private long putRandom(Task task) {
    EINVAL.failIf((task.intArgument(2) & ~RANDOM_FLAGS) != 0);
    EFAULT.failIf(task.argument(1) < 0);
    int count = (int) Math.min(task.argument(1), RANDOM_BYTES_MAX);
    task.memory.put(task.argument(0), machine.randomBytes(count));
    return count;
  }

  private static long control(Task task) {
    int option = task.intArgument(0);
    switch (option) {
      case SET_PARENT_DEATH_SIGNAL -> {
        EINVAL.failIf(task.argument(1) < 0 || task.argument(1) > Signals.COUNT);
        task.process.parentDeathSignal = task.intArgument(1);
      }
      case SET_NAME -> {
        String name = task.textAt(task.argument(1));
        task.name = name.substring(0, Math.min(name.length(), Task.NAME_LENGTH_MAX));
      }
      case GET_NAME -> task.memory.put(task.argument(1), Struct.ofText(task.name));
      case READ_CAPABILITY -> EINVAL.failIf(task.argument(1) > CAPABILITY_MAX);
      case SET_NO_NEW_PRIVILEGES -> task.process.refusesPrivileges = true;
      case GET_NO_NEW_PRIVILEGES -> {
        return task.process.refusesPrivileges ? 1 : 0;
      }
      case AMBIENT_CAPABILITY -> EPERM.failIf(task.argument(1) == RAISE);
      case SET_NO_HUGE_PAGES -> task.process.declinesHugePages = task.argument(1) != 0;
      case GET_NO_HUGE_PAGES -> {
        return task.process.declinesHugePages ? 1 : 0;
      }
      case SET_CHILD_SUBREAPER -> task.process.adoptsOrphans = task.argument(1) != 0;
      case GET_CHILD_SUBREAPER ->
          task.memory.put(
              task.argument(1), new byte[] {(byte) (task.process.adoptsOrphans ? 1 : 0), 0, 0, 0});
      case GET_SECURE_BITS, SET_DUMPABLE -> {}
      default -> {
        EINVAL.failIf(LATER.contains(option));
        throw new UnsupportedCall("the option " + option);
      }
    }
    return 0;
  }

  private static void controlCpu(Task task) {
    int option = task.intArgument(0);
    EINVAL.failIf(option >= GET_CPUID);
    switch (option) {
      case SET_FS -> task.real.set(Register.FS_BASE, task.argument(1));
      case GET_FS ->
          task.memory.put(task.argument(1), Struct.ofLongs(task.real.get(Register.FS_BASE)));
      default -> throw new UnsupportedCall("the option " + option);
    }
  }

  /** A process has none, and can only keep it so. */
  private static void setCapabilities(Task task) {
    EINVAL.failIf(task.argument(1) == 0);
    for (byte bits : task.memory.get(task.argument(1), 12)) {
      EPERM.failIf(bits != 0);
    }
  }
}
