package dev.cascade.linux.file;

import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ESRCH;

import dev.cascade.linux.kernel.Capabilities;
import dev.cascade.linux.kernel.Clocks;
import dev.cascade.linux.kernel.Credentials;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.GuestProcess;
import dev.cascade.linux.kernel.Limits;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Signals;
import dev.cascade.linux.kernel.Task;
import dev.cascade.os.fs.Inode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The folders of processes and threads in /proc, in the formats of proc(5). */
final class ProcessFiles {

  private static final long VIRTUAL_KIB = 64 << 10;
  private static final int PAGE_KIB = 4;

  /** The id of a process, that of a thread, and the name below them. */
  private static final Pattern PATH =
      Pattern.compile("/proc/([1-9]\\d{0,8})(?:/task/([1-9]\\d{0,8}))?(?:/(.+))?");

  private static final List<String> NAMES =
      List.of(
          "cmdline comm cwd environ exe fd limits mounts net root stat statm status".split(" "));

  /** The name and the unit of each resource of getrlimit(2). */
  private static final List<String> RESOURCES =
      """
      cpu time:seconds
      file size:bytes
      data size:bytes
      stack size:bytes
      core file size:bytes
      resident set:bytes
      processes:processes
      open files:files
      locked memory:bytes
      address space:bytes
      file locks:locks
      pending signals:signals
      msgqueue size:bytes
      nice priority:
      realtime priority:
      realtime timeout:us
      """
          .lines()
          .toList();

  private final Machine machine;
  private final GuestProcess process;
  private final Task thread;

  /** Whether the folder is that of one thread. */
  private final boolean isOfThread;

  private ProcessFiles(Task thread, boolean isOfThread, Machine machine) {
    this.machine = machine;
    this.process = thread.process;
    this.thread = thread;
    this.isOfThread = isOfThread;
  }

  static boolean isOfProcess(String path) {
    return PATH.matcher(path).matches();
  }

  /** Takes the text of /proc/mounts. */
  static @Nullable Inode find(Machine machine, String path, Supplier<String> mounts) {
    Matcher parts = PATH.matcher(path);
    if (!parts.matches()) {
      return null;
    }
    String own = parts.group(2);
    String name = parts.group(3) == null ? "" : parts.group(3);
    return machine
        .processes
        .threadWith(Integer.parseInt(parts.group(1)))
        .flatMap(
            first ->
                own == null
                    ? Optional.of(first)
                    : machine
                        .processes
                        .threadWith(Integer.parseInt(own))
                        .filter(one -> one.process.equals(first.process)))
        .flatMap(
            thread ->
                Optional.ofNullable(
                        new ProcessFiles(thread, own != null, machine).find(path, name, mounts))
                    .map(file -> file.ownedBy(thread.credentials.forFiles())))
        .orElse(null);
  }

  private @Nullable KernelFile find(String path, String name, Supplier<String> mounts) {
    return switch (name) {
      case "" -> KernelFile.folder(path, this::names);
      case "task" ->
          isOfThread
              ? null
              : numbers(path, () -> process.shownThreads().stream().map(one -> one.id).toList());
      case "fd" -> numbers(path, process.descriptors::numbers);
      case "net" -> KernelFile.folder(path, () -> List.of("netstat"));
      case "net/netstat" ->
          text(
              path,
              () ->
                  format(
                      "IpExt: InOctets OutOctets\nIpExt: %d %d\n",
                      machine.receivedBytes, machine.sentBytes));
      case "stat" -> text(path, this::stat);
      case "statm" -> text(path, this::pages);
      case "status" -> text(path, this::status);
      case "limits" -> text(path, this::limits);
      case "mounts" -> text(path, mounts);
      case "cgroup" -> machine.command.image() == null ? null : text(path, () -> "0::/\n");
      case "comm" -> KernelFile.writable(path, () -> thread.name + "\n", this::rename);
      case "cmdline" -> KernelFile.ofBytes(path, this::commandLine);
      case "environ" ->
          KernelFile.ofBytes(path, () -> memory(process.stack.environment(), process.stack.end()));
      case "exe" -> link(path, process.binary);
      case "cwd" -> link(path, Description.nameOf(process.folder));
      case "root" -> link(path, "/");
      default -> {
        Description open =
            name.matches("fd/(0|[1-9]\\d{0,8})")
                ? process.descriptors.find(Integer.parseInt(name.substring("fd/".length())))
                : null;
        yield open == null ? null : link(path, open.name());
      }
    };
  }

  private List<String> names() {
    return Stream.of(
            Stream.of("cgroup").filter(_ -> machine.command.image() != null),
            NAMES.stream(),
            Stream.of("task").filter(_ -> !isOfThread))
        .flatMap(some -> some)
        .toList();
  }

  private static KernelFile numbers(String path, Supplier<List<Integer>> all) {
    return KernelFile.folder(path, () -> all.get().stream().map(String::valueOf).toList());
  }

  private @Nullable KernelFile link(String path, String target) {
    return process.hasEnded() ? null : KernelFile.link(path, target);
  }

  /** A file can stay open after its process is gone. */
  private KernelFile text(String path, Supplier<String> text) {
    return KernelFile.ofText(
        path,
        () -> {
          ESRCH.failIf(machine.processes.threadWith(thread.id).isEmpty());
          return text.get();
        });
  }

  private static String format(String form, Object... values) {
    return String.format(Locale.ROOT, form, values);
  }

  /** pthread_setname_np does this for another thread. */
  private void rename(byte[] name) {
    EINVAL.failIf(machine.caller == null || !machine.caller.process.equals(process));
    int length = Math.min(endOfText(name, 0), Task.NAME_LENGTH_MAX);
    thread.name = new String(name, 0, length, StandardCharsets.UTF_8);
  }

  private static int endOfText(byte[] bytes, int from) {
    return IntStream.range(from, bytes.length)
        .filter(i -> bytes[i] == 0)
        .findFirst()
        .orElse(bytes.length);
  }

  private byte[] memory(long from, long to) {
    return thread.hasEnded || from == to ? new byte[0] : thread.memory.get(from, (int) (to - from));
  }

  /** A title that has overwritten the last argument's zero may go on in the environment. */
  private byte[] commandLine() {
    byte[] texts = memory(process.stack.arguments(), process.stack.environment());
    if (texts.length == 0 || texts[texts.length - 1] == 0) {
      return texts;
    }
    byte[] all = memory(process.stack.arguments(), process.stack.end());
    return Arrays.copyOf(all, Math.min(all.length, endOfText(all, 0) + 1));
  }

  private String state() {
    if (thread.hasEnded) {
      return "Z (zombie)";
    }
    return process.isStopped ? "T (stopped)" : thread.wait == null ? "R (running)" : "S (sleeping)";
  }

  private long ifAlive(long value) {
    return thread.hasEnded ? 0 : value;
  }

  private static long signals(IntPredicate isMember) {
    return IntStream.rangeClosed(1, Signals.COUNT)
        .filter(isMember)
        .mapToLong(signal -> 1L << (signal - 1))
        .sum();
  }

  private long ignored() {
    return signals(one -> process.actions[one].ignores());
  }

  private long caught() {
    return signals(one -> !process.actions[one].ignores() && !process.actions[one].isDefault());
  }

  /** As for the clocks, a thread has the CPU time of its process. No page ever faults. */
  private String stat() {
    GuestProcess.Stack stack = process.stack;
    return format(
        "%d (%s) %c %d %d %d 0 -1 0 0 0 0 0 %d 0 %d 0 %d %d %d 0 %d %d %d 18446744073709551615"
            + " 0 0 %d 0 0 %d %d %d %d 0 0 0 %d 0 0 0 0 0 0 0 0 0 %d %d %d %d %d\n",
        thread.id,
        thread.name,
        state().charAt(0),
        process.parentId(),
        process.group,
        process.session,
        process.cpuNanos / Clocks.TICK_NANOS,
        process.childrenCpuNanos / Clocks.TICK_NANOS,
        20 + thread.niceness,
        thread.niceness,
        process.shownThreads().size(),
        thread.startNanos / Clocks.TICK_NANOS,
        ifAlive(VIRTUAL_KIB << 10),
        ifAlive(GuestProcess.RESIDENT_KIB / PAGE_KIB),
        ifAlive(stack.start()),
        signals(thread.pending::containsKey) & Integer.MAX_VALUE,
        thread.mask & Integer.MAX_VALUE,
        ignored() & Integer.MAX_VALUE,
        caught() & Integer.MAX_VALUE,
        thread.id == process.id ? Signals.SIGCHLD : -1,
        ifAlive(stack.arguments()),
        ifAlive(stack.environment()),
        ifAlive(stack.environment()),
        ifAlive(stack.end()),
        process.hasEnded() ? process.status : 0);
  }

  private String pages() {
    return format(
        "%d %2$d 0 0 0 %2$d 0\n",
        ifAlive(VIRTUAL_KIB / PAGE_KIB), ifAlive(GuestProcess.RESIDENT_KIB / PAGE_KIB));
  }

  private String status() {
    Capabilities capabilities = thread.credentials.capabilities();
    String memory =
        format(
            """
            VmPeak:\t%1$8d kB
            VmSize:\t%1$8d kB
            VmHWM:\t%2$8d kB
            VmRSS:\t%2$8d kB
            VmData:\t%2$8d kB
            VmSwap:\t       0 kB
            """,
            VIRTUAL_KIB, GuestProcess.RESIDENT_KIB);
    return format(
        """
        Name:\t%s
        State:\t%s
        Tgid:\t%d
        Pid:\t%d
        PPid:\t%d
        TracerPid:\t0
        Uid:%s
        Gid:%s
        Groups:\t%s
        %sThreads:\t%d
        SigPnd:\t%016x
        ShdPnd:\t%016x
        SigBlk:\t%016x
        SigIgn:\t%016x
        SigCgt:\t%016x
        CapInh:\t%016x
        CapPrm:\t%016x
        CapEff:\t%016x
        """,
        thread.name,
        state(),
        process.id,
        thread.id,
        process.parentId(),
        idsOf(thread.credentials.user()),
        idsOf(thread.credentials.group()),
        thread.credentials.groups().stream()
            .map(group -> group + " ")
            .collect(Collectors.joining()),
        thread.hasEnded ? "" : memory,
        process.shownThreads().size(),
        signals(thread.pending::containsKey),
        signals(process.pending::containsKey),
        thread.mask,
        ignored(),
        caught(),
        capabilities.inheritable(),
        capabilities.permitted(),
        capabilities.effective());
  }

  private static String idsOf(Credentials.Ids ids) {
    return format("\t%d\t%d\t%d\t%d", ids.real(), ids.effective(), ids.saved(), ids.forFiles());
  }

  private String limits() {
    return IntStream.range(0, RESOURCES.size())
        .mapToObj(
            resource -> {
              String[] words = RESOURCES.get(resource).split(":", -1);
              Limits.Limit limit = process.limits.of(resource);
              List<String> limits =
                  Stream.of(limit.soft(), limit.hard())
                      .map(one -> one < 0 ? "unlimited" : String.valueOf(one))
                      .toList();
              return row("Max " + words[0], limits.get(0), limits.get(1), words[1]);
            })
        .collect(Collectors.joining("", row("Limit", "Soft Limit", "Hard Limit", "Units"), ""));
  }

  private static String row(String name, String soft, String hard, String unit) {
    return format(
        "%-25s %-20s %-20s %s\n", name, soft, hard, unit.isEmpty() ? "" : format("%-10s", unit));
  }
}
