package dev.cascade.linux.file;

import dev.cascade.linux.kernel.Capabilities;
import dev.cascade.linux.kernel.Clocks;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.MachineCalls;
import dev.cascade.linux.kernel.Task;
import dev.cascade.os.fs.Inode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of /proc and /sys that describe the machine. Nothing real shows through. */
final class SystemFiles {
  static final String PROC = "/proc";
  private static final String SYS = "/sys";

  static final List<String> FOLDERS = List.of(PROC, SYS);

  /** It agrees with sysinfo(2). */
  private static final String MEMORY =
      String.format(
          Locale.ROOT,
          """
      MemTotal:        %1$d kB
      MemFree:         %2$d kB
      MemAvailable:    %2$d kB
      Buffers:               0 kB
      Cached:                0 kB
      SwapTotal:             0 kB
      SwapFree:              0 kB
      """,
          MachineCalls.MEMORY_BYTES >> 10,
          MachineCalls.MEMORY_BYTES >> 11);

  private final Map<String, Supplier<String>> texts = new TreeMap<>();
  private final Machine machine;
  private final Supplier<String> mounts;

  /** Takes the text of /proc/mounts. */
  SystemFiles(Machine machine, Supplier<String> mounts) {
    this.machine = machine;
    this.mounts = mounts;
    int cores = machine.command.cores();
    texts.put(PROC + "/mounts", mounts);
    texts.put(PROC + "/sys/kernel/cap_last_cap", () -> Capabilities.CAP_LAST_CAP + "\n");
    texts.put(PROC + "/sys/kernel/random/uuid", () -> randomUuid() + "\n");
    texts.put(PROC + "/meminfo", () -> MEMORY);
    texts.put(
        PROC + "/cpuinfo",
        () ->
            IntStream.range(0, cores)
                .mapToObj(core -> describeCore(core, cores))
                .collect(Collectors.joining()));
    texts.put(PROC + "/stat", this::describeActivity);
    texts.put(
        PROC + "/uptime",
        () ->
            "%s %s\n"
                .formatted(
                    seconds(machine.clocks.uptimeNanos() / Clocks.TICK_NANOS),
                    seconds(idleTicks())));
    texts.put(
        PROC + "/loadavg",
        () ->
            "0.00 0.00 0.00 %s/%s %s\n"
                .formatted(running(), machine.tasks.size(), machine.processes.lastId()));
    for (String list : List.of("online", "possible", "present")) {
      texts.put(
          SYS + "/devices/system/cpu/" + list,
          () -> cores == 1 ? "0\n" : "0-" + (cores - 1) + "\n");
    }
  }

  /** The speed is that of the trapped counter, and the flags are those of every x86-64. */
  private static String describeCore(int core, int cores) {
    return String.format(
        Locale.ROOT,
        """
      processor\t: %1$d
      model name\t: Emulated CPU
      cpu MHz\t\t: 1000.000
      physical id\t: 0
      siblings\t: %2$d
      core id\t\t: %1$d
      cpu cores\t: %2$d
      flags\t\t: fpu tsc cx8 cmov mmx fxsr sse sse2 syscall lm

      """,
        core,
        cores);
  }

  static boolean contains(String path) {
    return FOLDERS.stream().anyMatch(folder -> (path + "/").startsWith(folder + "/"));
  }

  @Nullable Inode find(String path) {
    Supplier<String> text = texts.get(path);
    Task caller = machine.caller;
    if (text != null) {
      return KernelFile.ofText(path, text);
    } else if (caller != null && path.equals(PROC + "/self")) {
      return KernelFile.link(path, String.valueOf(caller.process.id));
    } else if (caller != null && path.equals(PROC + "/thread-self")) {
      return KernelFile.link(path, caller.process.id + "/task/" + caller.id);
    } else if (ProcessFiles.isOfProcess(path)) {
      return ProcessFiles.find(machine, path, mounts);
    }
    return namesIn(path).isEmpty() ? null : KernelFile.folder(path, () -> namesIn(path));
  }

  private List<String> namesIn(String folder) {
    Stream<String> processes =
        Stream.concat(
            Stream.of("self", "thread-self"),
            machine.processes.all().stream().map(one -> String.valueOf(one.id)));
    return Stream.concat(
            texts.keySet().stream()
                .filter(path -> path.startsWith(folder + "/"))
                .map(path -> path.substring(folder.length() + 1).replaceFirst("/.*", ""))
                .distinct(),
            folder.equals(PROC) ? processes : Stream.empty())
        .toList();
  }

  /** The time for which a core was idle. All calls count for the first one. */
  private long idleTicks(int core) {
    return (machine.clocks.uptimeNanos() - (core == 0 ? machine.cpuNanos : 0)) / Clocks.TICK_NANOS;
  }

  private long idleTicks() {
    return IntStream.range(0, machine.command.cores()).mapToLong(this::idleTicks).sum();
  }

  private long running() {
    return machine.tasks.stream().filter(Task::isRunnable).count();
  }

  private String describeActivity() {
    String times = "cpu%s %d 0 0 %d 0 0 0 0 0 0\n";
    long busy = machine.cpuNanos / Clocks.TICK_NANOS;
    return String.format(Locale.ROOT, times, " ", busy, idleTicks())
        + IntStream.range(0, machine.command.cores())
            .mapToObj(
                core ->
                    String.format(Locale.ROOT, times, core, core == 0 ? busy : 0, idleTicks(core)))
            .collect(Collectors.joining())
        + String.format(
            Locale.ROOT,
            "intr 0\nctxt 0\nbtime %d\nprocesses %d\nprocs_running %d\nprocs_blocked 0\n",
            machine.clocks.bootSeconds(),
            machine.processes.lastId(),
            running());
  }

  /** The version 4 of RFC 9562. */
  private UUID randomUuid() {
    return new UUID(
        (machine.random.nextLong() & ~0xf000L) | 0x4000,
        machine.random.nextLong() >>> 2 | Long.MIN_VALUE);
  }

  private static String seconds(long ticks) {
    return BigDecimal.valueOf(ticks, 2).toPlainString();
  }
}
