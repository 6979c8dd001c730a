package dev.cascade.models.linux;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.OutputExcerpt;
import dev.cascade.history.Invocation;
import dev.cascade.history.RecordedOperation;
import dev.cascade.linux.LinuxLaunch;
import dev.cascade.linux.kernel.Command;
import dev.cascade.models.program.Guest;
import dev.cascade.models.program.Supervisor;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.os.Timers;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a host's Linux program for its supervisor: once, or for a client in rounds. No API. */
public class LinuxProcess implements Guest, LinuxLaunch.Observer {
  /**
   * The file in which a last check finds what the clients have printed in rounds that succeeded.
   */
  static final String CONFIRMED = Command.HOME + "/confirmed.txt";

  /** EX_TEMPFAIL of sysexits.h. */
  private static final int UNAVAILABLE = 75;

  /** With these a shell reports a command that it cannot start. */
  private static final List<Integer> NOT_STARTED = List.of(126, 127);

  /** The characters that a round may print; a guess that keeps a history small. */
  private static final int ROUND_OUTPUT_MAX = 1 << 16;

  /** A count that outlasts a reboot, and that the program does not see. */
  private static final String ROUNDS = "linux-rounds";

  /** The result of a round that has succeeded. */
  record Printed(List<String> lines) {
    @Override
    public String toString() {
      return lines.isEmpty() ? "ok" : lines.get(0) + (lines.size() > 1 ? " ..." : "");
    }
  }

  protected final Supervisor supervisor;
  final Env<Object> env;
  final LinuxConfig config;
  private final Timers timers;
  private final List<String> output = new ArrayList<>();

  /** The lines of the round's output that are not on its standard error. */
  private final List<String> results = new ArrayList<>();

  private int outputLength;
  private @Nullable HostCommands commands;
  protected @Nullable LinuxLaunch running;
  private @Nullable Invocation<Object> round;
  private @Nullable String assertion;

  protected LinuxProcess(Supervisor supervisor, LinuxConfig config) {
    this.supervisor = supervisor;
    this.env = supervisor.env();
    this.config = config;
    this.timers = new Timers(env);
  }

  private HostCommands commands() {
    if (commands == null) {
      commands =
          refusing(() -> HostCommands.of(config, supervisor.hostName(), supervisor.podAddress()));
    }
    return commands;
  }

  /** Ends the run without a verdict if a setting does not fit this machine. */
  final <T> T refusing(Supplier<T> work) {
    try {
      return work.get();
    } catch (IllegalArgumentException | UncheckedIOException wrong) {
      throw supervisor.refusal(String.valueOf(wrong.getMessage()));
    }
  }

  static LinuxProcess of(Supervisor supervisor, LinuxConfig config) {
    return config.image() == null
        ? new LinuxProcess(supervisor, config)
        : new ImageProcess(supervisor, config);
  }

  @Override
  public String name() {
    return config.script() != null ? "its script" : commands().program().replaceFirst(".*/", "");
  }

  @Override
  public void launch() {
    Map<String, String> variables = new TreeMap<>();
    variables.put("HOSTNAME", supervisor.hostName());
    Map<String, String> files = new TreeMap<>();
    if (config.lastCheck()) {
      files.put(CONFIRMED, confirmedLines());
    } else if (config.client() != null) {
      if (env.isEnding()) {
        timers.after(0, () -> supervisor.exited(0));
        return;
      }
      variables.put("ROUND", Integer.toString(beginRound()));
    }
    running = start(variables, files);
    if (config.logCalls()) {
      running.logCalls();
    }
  }

  /** Takes variables and files beside those of the settings. */
  LinuxLaunch start(Map<String, String> variables, Map<String, String> texts) {
    Map<String, String> files = commands().files();
    files.putAll(texts);
    LinuxLaunch launch =
        new LinuxLaunch(env, commands().image(), files, commands().command(variables), this);
    if (supervisor.podAddress() != null) {
      launch.runAsInit();
    }
    return launch;
  }

  /** Returns a further command with the program's user and variables. */
  Command commandOf(List<String> arguments) {
    return commands()
        .command(arguments, Collections.singletonMap("HOSTNAME", supervisor.hostName()));
  }

  LinuxConfig.StopSignal signal() {
    return config.stopSignalOrUsual();
  }

  private int beginRound() {
    Disk marks = env.disk(Disk.Lifetime.MACHINE);
    int number = marks.read(ROUNDS, Integer.class).orElse(0) + 1;
    marks.write(ROUNDS, number);
    output.clear();
    results.clear();
    outputLength = 0;
    round = env.invoke(env.host().entry());
    return number;
  }

  private String confirmedLines() {
    return ((LowLevel) env)
        .history().stream()
            .map(RecordedOperation::result)
            .flatMap(
                result ->
                    result instanceof Printed printed ? printed.lines.stream() : Stream.empty())
            .map(line -> line + "\n")
            .collect(Collectors.joining());
  }

  @Override
  public void exec(List<String> command, Duration timeout, IntConsumer onEnd) {
    Runnable kill = Objects.requireNonNull(running).check(commandOf(command), _ -> {}, onEnd);
    timers.after(timeout.toNanos(), kill);
  }

  @Override
  public void terminate() {
    if (running != null) {
      running.signal(signal().number);
    } else {
      timers.cancelAll();
      timers.after(0, () -> supervisor.exited(0));
    }
  }

  @Override
  public void kill() {
    if (running != null) {
      running.kill();
      running = null;
    }
  }

  @Override
  public void syncFiles() {
    Objects.requireNonNull(running).syncFiles();
  }

  @Override
  public Optional<String> takeAssertion() {
    return Optional.ofNullable(assertion);
  }

  @Override
  public void printed(String line, boolean isError) {
    supervisor.printed(line);
    if (round != null) {
      output.add(line);
      if (!isError) {
        results.add(line);
      }
      outputLength += line.length() + 1;
      if (outputLength > ROUND_OUTPUT_MAX) {
        throw supervisor.refusal(
            "A round of the client prints over %d characters. Maybe let it print only what the last check needs?"
                .formatted(ROUND_OUTPUT_MAX));
      }
    }
  }

  @Override
  public void called(String line) {
    supervisor.note(line);
  }

  @Override
  public void listens(int port, List<String> arguments) {
    supervisor.listens(port);
  }

  @Override
  public void exited(int status) {
    running = null;
    Invocation<Object> ended = round;
    round = null;
    if ((ended != null || config.lastCheck()) && NOT_STARTED.contains(status)) {
      throw supervisor.refusal(
          "A command cannot start, as the status %d shows. Maybe install it, or name its installation in software?"
              .formatted(status));
    } else if (ended != null) {
      endRound(ended, status);
      return;
    } else if (config.lastCheck() && status != 0 && status != UNAVAILABLE) {
      assertion = supervisor.withOutput("It exited with status %d.".formatted(status));
    }
    supervisor.exited(status);
  }

  private void endRound(Invocation<Object> ended, int status) {
    if (status == 0) {
      ended.ok(new Printed(List.copyOf(results)));
    } else if (status == UNAVAILABLE || supervisor.isTerminating()) {
      ended.unknown();
    } else {
      OutputExcerpt excerpt = new OutputExcerpt();
      output.forEach(excerpt::add);
      throw new AssertionError(
          excerpt.after(
              "A round of the client on %s exited with status %d. If it only got no answer, let it exit with %d."
                  .formatted(env.host().name(), status, UNAVAILABLE)));
    }
    if (supervisor.isTerminating()) {
      supervisor.exited(0);
    } else {
      timers.after(Objects.requireNonNull(config.client()).pause().toNanos(), this::launch);
    }
  }
}
