package dev.cascade.linux;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.Watchdog;
import dev.cascade.linux.kernel.Command;
import dev.cascade.linux.kernel.GuestProcess;
import dev.cascade.linux.kernel.Host;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Signals;
import dev.cascade.linux.ptrace.Tracer;
import dev.cascade.node.Alarm;
import dev.cascade.node.Env;
import dev.cascade.os.Step;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.HostDisk;
import dev.cascade.os.fs.Volume;
import dev.cascade.os.net.HostNetwork;
import dev.cascade.os.net.IpSocket;
import dev.cascade.os.net.NetworkNamespace;
import dev.cascade.os.net.OpenSockets;
import dev.cascade.random.RandomStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * One start of a Linux program in a process of the engine, whose actor must run each {@link Step}.
 */
public final class LinuxLaunch {
  /** Learns what the program does, in its process's turns. */
  public interface Observer {
    /** Takes a line of the standard output, or of the standard error. */
    void printed(String line, boolean isError);

    /** Takes a line of the log of system calls. */
    default void called(String line) {}

    /** Takes the arguments of the process that has opened it. */
    void listens(int port, List<String> arguments);

    /** Takes the status as a shell reports it. All its processes have ended then. */
    void exited(int status);
  }

  private final Env<Object> env;
  private final Observer observer;
  private final HostDisk disk;
  private final OpenSockets sockets;
  private final Alarm alarm;
  private final Tracer tracer = new Tracer();
  private final Linux linux;
  private final Machine machine;
  private final Runnable cancelCleanUp;
  private final Runnable ignoreClockSteps;

  /** Work for the tracer's thread in the next turn, and for the actor's after the present one. */
  private final List<Runnable> unstarted = new ArrayList<>();

  private final List<Runnable> results = new ArrayList<>();

  private boolean isOver;

  /**
   * Starts it in a later turn. A host without files first gets those of an image, and then some
   * texts by their absolute paths.
   */
  public LinuxLaunch(
      Env<Object> env,
      DiskImages.Recipe image,
      Map<String, String> files,
      Command command,
      Observer observer) {
    this(
        env,
        installing(DiskImages.of(image, () -> Watchdog.noteProgress(env)), files, env),
        command,
        observer);
  }

  private static Consumer<HostDisk> installing(
      DiskImages.Made made, Map<String, String> files, Env<?> env) {
    return disk -> {
      if (disk.isNew()) {
        made.files().installOn(disk.volume);
        DiskImages.add(disk.volume, files);
        made.binaries().forEach(((LowLevel) env)::noteBinary);
      }
    };
  }

  /** The same after an action that gives the host's disk its files. */
  public LinuxLaunch(
      Env<Object> env, Consumer<HostDisk> installation, Command command, Observer observer) {
    this.env = env;
    this.observer = observer;
    this.disk = new HostDisk(env);
    disk.advance();
    installation.accept(disk);
    disk.claimSpace();
    OnEngine host = new OnEngine();
    this.sockets = new OpenSockets(env, host);
    sockets.onListen(port -> observer.listens(port, argumentsOfCaller()));
    ((LowLevel) env).life().connectsBy(sockets::connections);
    disk.nameRequestsWith(sockets::requestOfCaller);
    this.linux = new Linux(host, tracer, command, RandomStream.of(env.random("linux").nextLong()));
    this.machine = linux.machine;
    unstarted.add(() -> linux.launcher.start(command));
    this.cancelCleanUp = ((LowLevel) env).onRunEnd(this::killRealProcesses);
    this.ignoreClockSteps = ((LowLevel) env).onClockStep(machine.clocks::followStep);
    ((LowLevel) env).markProgramHost();
    this.alarm = env.alarm(new Step(this::turn));
    host.wake();
  }

  private List<String> argumentsOfCaller() {
    return Objects.requireNonNull(machine.caller).process.arguments.stream()
        .map(one -> new String(one, StandardCharsets.UTF_8))
        .toList();
  }

  /** Reads a small file as the present call's thread would, whatever its rights. */
  public Optional<String> textOf(String path) {
    return linux.disk.textOf(path);
  }

  private void turn() {
    if (isOver) {
      return;
    }
    long nextNanos =
        tracer.call(
            () -> {
              unstarted.forEach(Runnable::run);
              unstarted.clear();
              return linux.turn();
            });
    if (machine.processes.hasEnded()) {
      kill();
      observer.exited(machine.processes.exitStatus());
    } else {
      alarm.ringAt(nextNanos);
      List<Runnable> due = List.copyOf(results);
      results.clear();
      due.forEach(Runnable::run);
    }
  }

  /** Makes its first process, which has yet to start, PID 1 of a container. */
  public void runAsInit() {
    machine.processes.startsInit = true;
  }

  /** Tells its observer of each system call. That changes no run. */
  public void logCalls() {
    machine.log.isOn = true;
  }

  /** Sends a signal, other than SIGKILL, to its first process. */
  public void signal(int number) {
    turn();
    if (!isOver) {
      machine.signals.send(
          machine.processes.first(), Signals.info(number, Signals.SI_USER, null, 0));
    }
  }

  /** Runs a further command beside the first, in a later turn, as {@code docker exec} does. */
  public void startBeside(Command command) {
    inNextTurn(() -> linux.launcher.start(command));
  }

  /**
   * Runs a health check, a probe or a hook in the same way. Its output goes to no log, and an
   * action takes its status unless the program ends first. Returns what kills it.
   */
  public Runnable check(Command command, Consumer<String> lines, IntConsumer onEnd) {
    AtomicReference<GuestProcess> started = new AtomicReference<>();
    inNextTurn(
        () ->
            started.set(
                linux.launcher.startCheck(
                    command, lines, status -> results.add(() -> onEnd.accept(status)))));
    return () -> {
      if (started.get() == null || !started.get().hasEnded()) {
        inNextTurn(
            () -> machine.processes.end(Objects.requireNonNull(started.get()), Signals.SIGKILL));
      }
    };
  }

  private void inNextTurn(Runnable work) {
    if (!isOver) {
      unstarted.add(work);
      alarm.ringAt(env.monotonicNanos());
    }
  }

  /** Makes all files of the host safe at once. */
  public void syncFiles() {
    disk.volume.sync();
  }

  /** Ends all its processes as SIGKILL does, and reports nothing. */
  public void kill() {
    if (!isOver) {
      cancelCleanUp.run();
      ignoreClockSteps.run();
      killRealProcesses();
      sockets.closeAll();
    }
  }

  private void killRealProcesses() {
    isOver = true;
    try {
      tracer.run(linux::killAll);
    } finally {
      tracer.close();
    }
  }

  private final class OnEngine implements Host, OpenSockets.Caller {
    private final Set<String> binaries = new TreeSet<>();

    @Override
    public String name() {
      return ((LowLevel) env).programHost().name();
    }

    @Override
    public long monotonicNanos() {
      return env.monotonicNanos();
    }

    @Override
    public long wallNanos() {
      return disk.wallNanos();
    }

    @Override
    public void countClockReading() {
      ((LowLevel) env).countClockReading();
    }

    @Override
    public boolean isHalted() {
      return ((LowLevel) env).isHalted();
    }

    @Override
    public boolean isFrozen() {
      return ((LowLevel) env).isFrozen();
    }

    @Override
    public void wake() {
      if (!isOver) {
        alarm.ringAt(env.monotonicNanos());
      }
    }

    @Override
    public void printed(String line, boolean isError) {
      if (!isOver) {
        ((LowLevel) env).requireInRepeat(line); // it may hold numbers from RDRAND
        observer.printed(line, isError);
      }
    }

    @Override
    public void called(String line) {
      observer.called(line);
    }

    @Override
    public void uses(String binary) {
      if (binaries.add(binary)) {
        ((LowLevel) env).noteBinary(binary);
      }
    }

    @Override
    public Volume volume() {
      return disk.volume;
    }

    @Override
    public FileTree.Host disk() {
      return disk;
    }

    @Override
    public long diskBytes() {
      return disk.sizeBytes();
    }

    /** The next start settles the space of the files that a kill closes. */
    @Override
    public long withDisk(LongSupplier call) {
      disk.advance();
      if (isOver) {
        return call.getAsLong();
      }
      long result;
      try {
        result = call.getAsLong();
      } finally {
        disk.settle();
      }
      String refusal = disk.volume.refusal();
      if (refusal != null) {
        throw Machine.refusal(refusal);
      }
      return result;
    }

    @Override
    public void sync(Volume.Sync sync, Runnable whenSafe) {
      disk.sync(sync, new Step(whenSafe));
    }

    @Override
    public int ip() {
      return HostNetwork.ofProcess(env).namespace().ip();
    }

    @Override
    public IpSocket openSocket(boolean isStream) {
      NetworkNamespace namespace = HostNetwork.ofProcess(env).namespace();
      return isStream ? sockets.openTcp(namespace) : sockets.openUdp(namespace);
    }

    @Override
    public void deliverOwnPackets() {
      sockets.deliverOwnPackets();
    }

    @Override
    public String threadName() {
      return machine.caller == null ? "" : machine.caller.name;
    }

    @Override
    public long threadId() {
      return machine.caller == null ? 0 : machine.caller.id;
    }
  }
}
