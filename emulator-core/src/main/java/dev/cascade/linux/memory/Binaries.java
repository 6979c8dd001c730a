package dev.cascade.linux.memory;

import static dev.cascade.os.Errno.EACCES;
import static dev.cascade.os.Errno.ELOOP;
import static dev.cascade.os.Errno.ENOEXEC;

import dev.cascade.linux.file.Disk;
import dev.cascade.linux.file.SharedFiles;
import dev.cascade.linux.kernel.AddressSpace;
import dev.cascade.linux.kernel.Calls;
import dev.cascade.linux.kernel.Closing;
import dev.cascade.linux.kernel.Credentials;
import dev.cascade.linux.kernel.GuestProcess;
import dev.cascade.linux.kernel.Limits;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Signals;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Elf;
import dev.cascade.linux.ptrace.Exec;
import dev.cascade.linux.ptrace.Register;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.OpenFile;
import dev.cascade.os.fs.RealFile;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the binary or the interpreter of a program, and starts it in a process. */
public final class Binaries {
  /** Linux's BINPRM_BUF_SIZE, MAX_ARG_STRLEN, and its limit for scripts that name scripts. */
  private static final int HEAD_BYTES = 256;

  private static final int TEXT_BYTES_MAX = 128 << 10;
  private static final int INTERPRETERS_MAX = 4;

  private static final Pattern INTERPRETER = Pattern.compile("#![ \t]*(\\S+)[ \t]*(.*?)[ \t]*\n");

  /**
   * No trap catches the instructions RDRAND and RDSEED, so OpenSSL must not learn of them; see
   * OPENSSL_ia32cap(3).
   */
  private static final String CPU_MASK = "OPENSSL_ia32cap=";

  private static final String WITHOUT_REAL_CHANCE = CPU_MASK + "~0x4000000000000000:~0x40000";

  private final Machine machine;
  private final Disk disk;

  public Binaries(Disk disk) {
    this.machine = disk.machine;
    this.disk = disk;
  }

  public void register(Calls calls) {
    calls.on(Call.EXECVE, task -> machine.host.withDisk(() -> replace(task)));
  }

  /** Gives a new process its program. */
  public void start(Task task, String path, List<String> arguments, List<String> variables) {
    var _ = run(task, path, bytesOf(arguments.stream()), bytesOf(variables.stream()));
  }

  private static List<byte[]> bytesOf(Stream<String> texts) {
    return texts.map(text -> text.getBytes(StandardCharsets.UTF_8)).toList();
  }

  /** Handles execve(2). */
  private long replace(Task task) {
    return run(
        task,
        task.textAt(task.argument(0)),
        textsAt(task, task.argument(1)),
        textsAt(task, task.argument(2)));
  }

  private static List<byte[]> textsAt(Task task, long list) {
    List<byte[]> texts = new ArrayList<>();
    long bytes = 0;
    for (long at = list; list != 0 && task.memory.getLong(at) != 0; at += Long.BYTES) {
      byte[] text = textAt(task, task.memory.getLong(at));
      texts.add(text);
      bytes += text.length + Long.BYTES;
      UnsupportedCall.refuseIf(bytes > Exec.STACK_BYTES / 8, "arguments of over 1 MiB");
    }
    return texts;
  }

  private static byte[] textAt(Task task, long at) {
    try {
      return task.memory.getText(at, TEXT_BYTES_MAX);
    } catch (Errno.Failure failure) {
      UnsupportedCall.refuseIf(failure.errno == Errno.ENAMETOOLONG, "an argument of over 128 KiB");
      throw failure;
    }
  }

  private long run(Task caller, String given, List<byte[]> arguments, List<byte[]> environment) {
    List<byte[]> all = new ArrayList<>(arguments);
    String path = given;
    Inode file = executable(caller, path);
    for (int level = 0; !headOf(file).startsWith("\177ELF"); level++) {
      Matcher line = INTERPRETER.matcher(headOf(file));
      ENOEXEC.failIf(!line.lookingAt());
      ELOOP.failIf(level == INTERPRETERS_MAX);
      all.subList(0, Math.min(1, all.size())).clear();
      all.addAll(
          0, bytesOf(Stream.of(line.group(1), line.group(2), path).filter(one -> !one.isEmpty())));
      path = line.group(1);
      file = executable(caller, path);
    }
    String real = realPathOf(file);
    Exec.Mapped mapped = null;
    if (!(file instanceof RealFile)) {
      Elf elf = elfOf(file);
      if (elf.loader().isPresent()) {
        Inode loader = executable(caller, elf.loader().orElseThrow());
        ENOEXEC.failIf(elfOf(loader).loader().isPresent());
        mapped = new Exec.Mapped(elf, real);
        real = realPathOf(loader);
      }
    }
    List<byte[]> variables = masked(environment);
    Task task = machine.processes.keepOnly(caller);
    Credentials ids = task.credentials.afterExec(file.attributes());
    task.credentials = ids;
    long result =
        Exec.run(
            task.real,
            new Exec.Start(
                real,
                mapped,
                given,
                all,
                variables,
                List.of(
                    ids.user().real(),
                    ids.user().effective(),
                    ids.group().real(),
                    ids.group().effective()),
                machine.randomBytes(16)));
    if (result < 0) {
      throw new UnsupportedCall(
          "a binary (%s) that the real Linux refuses with errno %d".formatted(path, -result));
    }
    String name = given.substring(given.lastIndexOf('/') + 1);
    task.name = name.substring(0, Math.min(name.length(), Task.NAME_LENGTH_MAX));
    task.process.binary =
        file.isMounted() ? disk.mounts.installed.withoutLinks(file.path()) : file.path();
    task.process.arguments = all;
    task.process.stack = stackOf(task, all, variables);
    if (task.process.limits.stackBytes() != Exec.STACK_BYTES) {
      Limits.resizeStack(task.process);
    }
    reset(task);
    return Closing.of(task, task.process.descriptors.removeForExec(), 0);
  }

  /** The stack begins with a count and two lists of addresses, of which the second is not empty. */
  private static GuestProcess.Stack stackOf(
      Task task, List<byte[]> arguments, List<byte[]> variables) {
    long start = task.real.get(Register.RSP);
    long middle = task.memory.getLong(start + (arguments.size() + 2L) * Long.BYTES);
    return new GuestProcess.Stack(
        start, middle - sizeOf(arguments), middle, middle + sizeOf(variables));
  }

  private static long sizeOf(List<byte[]> texts) {
    return texts.stream().mapToLong(text -> text.length + 1L).sum();
  }

  /** Each environment gets the mask, even that of env -i. */
  private static List<byte[]> masked(List<byte[]> environment) {
    List<String> masks =
        environment.stream()
            .map(one -> new String(one, StandardCharsets.ISO_8859_1))
            .filter(one -> one.startsWith(CPU_MASK))
            .toList();
    UnsupportedCall.refuseIf(
        !masks.stream().allMatch(WITHOUT_REAL_CHANCE::equals), "its own OPENSSL_ia32cap");
    List<byte[]> all = new ArrayList<>(environment);
    if (masks.isEmpty()) {
      all.add(WITHOUT_REAL_CHANCE.getBytes(StandardCharsets.ISO_8859_1));
    }
    return all;
  }

  private Inode executable(Task task, String path) {
    String absolute = disk.absolute(task, Disk.CURRENT_FOLDER, path);
    Inode file = disk.tree.find(absolute);
    EACCES.failIf(file.kind != Inode.Kind.FILE);
    disk.tree.access(absolute, 1);
    if (file instanceof RealFile real) {
      machine.host.uses(real.realPath());
    }
    return file;
  }

  private String realPathOf(Inode file) {
    String real = file.realPath();
    UnsupportedCall.refuseIf(file instanceof SharedFiles.Content, "a binary in /dev/shm");
    return real != null ? real : disk.copies.pathOf(file, false, false);
  }

  private Elf elfOf(Inode file) {
    return new Elf((at, length) -> read(file, at, length));
  }

  private String headOf(Inode file) {
    return new String(read(file, 0, HEAD_BYTES), StandardCharsets.UTF_8) + "\n";
  }

  /** An exec needs no right to read. */
  private byte[] read(Inode file, long at, int length) {
    OpenFile open = disk.tree.hold(file);
    try {
      return open.read(at, length);
    } finally {
      open.close();
    }
  }

  private static void reset(Task task) {
    GuestProcess process = task.process;
    process.space = new AddressSpace();
    process.hasExecuted = true;
    process.timers.clear();
    Arrays.setAll(
        process.actions,
        signal ->
            process.actions[signal].ignores() ? Signals.Action.IGNORE : Signals.Action.DEFAULT);
    task.signalStack = 0;
    task.signalStackBytes = 0;
    task.idAddress = 0;
    task.robustList = 0;
    task.real.set(Register.RAX, 0);
  }
}
