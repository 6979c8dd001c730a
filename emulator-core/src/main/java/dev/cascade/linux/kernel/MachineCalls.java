package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EFAULT;
import static dev.cascade.os.Errno.EINVAL;

import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Register;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.fs.Tmpfs;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The calls that describe the machine and a process. Nothing real shows through. */
public final class MachineCalls {
  public static final long MEMORY_BYTES = Tmpfs.BYTES_MAX;

  // Options of prctl(2) and arch_prctl(2)
  private static final int SET_PARENT_DEATH_SIGNAL = 1;
  private static final int PR_GET_PDEATHSIG = 2;
  private static final int PR_GET_SECCOMP = 21;
  private static final int SET_NAME = 15;
  private static final int GET_NAME = 16;
  private static final int SET_CHILD_SUBREAPER = 36;
  private static final int GET_CHILD_SUBREAPER = 37;
  private static final int SET_NO_HUGE_PAGES = 41;
  private static final int GET_NO_HUGE_PAGES = 42;
  private static final int SET_FS = 0x1002;
  private static final int GET_FS = 0x1003;

  /** The first option of arch_prctl(2) after Linux 4.4. */
  private static final int GET_CPUID = 0x1011;

  /** PR_SET_DUMPABLE is harmless, as no core is written. */
  private static final int SET_DUMPABLE = 4;

  /** Linux 4.4 has neither PR_SET_VMA nor PR_GET_AUXV. */
  private static final List<Integer> LATER = List.of(0x53564d41, 0x41555856);

  private static final int UNAME_FIELD_BYTES = 65;
  private static final int RANDOM_BYTES_MAX = (32 << 20) - 1;

  /** GRND_NONBLOCK and GRND_RANDOM, which are harmless, as the bytes never run out. */
  private static final int RANDOM_FLAGS = 3;

  private final Machine machine;

  MachineCalls(Machine machine) {
    this.machine = machine;
  }

  void register(Calls calls) {
    CredentialCalls.register(calls);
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

  private void putNames(Task task) {
    Command.InImage image = machine.command.image();
    String host = image == null ? machine.host.name() : image.hostname();
    List<String> names = List.of("Linux", host, "4.4.0", "#1", "x86_64", "(none)");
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
      case SET_NO_HUGE_PAGES -> task.process.declinesHugePages = task.argument(1) != 0;
      case GET_NO_HUGE_PAGES -> {
        return task.process.declinesHugePages ? 1 : 0;
      }
      case SET_CHILD_SUBREAPER -> task.process.adoptsOrphans = task.argument(1) != 0;
      case GET_CHILD_SUBREAPER ->
          task.memory.put(
              task.argument(1), new byte[] {(byte) (task.process.adoptsOrphans ? 1 : 0), 0, 0, 0});
      case PR_GET_PDEATHSIG -> task.memory.putInt(task.argument(1), task.process.parentDeathSignal);
      case SET_DUMPABLE, PR_GET_SECCOMP -> {}
      default -> {
        EINVAL.failIf(LATER.contains(option));
        return CredentialCalls.control(task);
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
}
