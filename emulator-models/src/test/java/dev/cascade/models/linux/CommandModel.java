package dev.cascade.models.linux;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.linux.DiskImages;
import dev.cascade.linux.LinuxLaunch;
import dev.cascade.linux.kernel.Command;
import dev.cascade.models.program.Guest;
import dev.cascade.models.program.Lifecycle;
import dev.cascade.models.program.ProgramKind;
import dev.cascade.models.program.Supervisor;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.EventInfo;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.os.net.HostNetwork;
import dev.cascade.os.net.ModelBridge;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs any Linux command on each host of an entry, and hands over the lines that it prints. */
final class CommandModel implements ProgramModel<CommandModel.Config> {
  private static final ProgramKind KIND = new ProgramKind("command", "A command");
  private static final Lifecycle LIFECYCLE =
      new Lifecycle(null, null, Duration.ofSeconds(1), Duration.ofSeconds(3), List.of(), false);
  private static final int SIGTERM = 15;

  /** Its settings. */
  public record Config(@Nullable DiskSpace diskSpace) {}

  private final Command command;
  private final Consumer<String> lines;

  CommandModel(Command command, Consumer<String> lines) {
    this.command = command;
    this.lines = lines;
  }

  private final class Program implements Guest, LinuxLaunch.Observer {
    private final Supervisor supervisor;
    private @Nullable LinuxLaunch running;

    Program(Supervisor supervisor) {
      this.supervisor = supervisor;
    }

    @Override
    public String name() {
      return "command";
    }

    @Override
    public void launch() {
      Command nothing = new Command(List.of("/bin/sh", "-c", ":"), Map.of(), command.software(), 1);
      running =
          new LinuxLaunch(
              supervisor.env(),
              new DiskImages.Recipe(null, Map.of(), nothing),
              Map.of(),
              command,
              this);
    }

    @Override
    public void terminate() {
      Objects.requireNonNull(running).signal(SIGTERM);
    }

    @Override
    public void kill() {
      if (running != null) {
        running.kill();
      }
    }

    @Override
    public void syncFiles() {
      Objects.requireNonNull(running).syncFiles();
    }

    @Override
    public void printed(String line, boolean isError) {
      lines.accept(line);
    }

    @Override
    public void listens(int port, List<String> arguments) {}

    @Override
    public void exited(int status) {
      supervisor.exited(status);
    }
  }

  @Override
  public String name() {
    return "command";
  }

  @Override
  public String summary() {
    return "Any Linux program.";
  }

  @Override
  public Class<Config> configType() {
    return Config.class;
  }

  @Override
  public void place(Placement<Config> placement) {
    HostNetwork.placeWith(placement, any -> ModelBridge.NONE);
    ProcessSpec<Object> process =
        Supervisor.spec(KIND, placement.entry(), LIFECYCLE, null, null, Program::new);
    placement.template(
        "node",
        HostSpec.cores(command.cores()).diskSpace(placement.config().diskSpace()),
        boot -> boot.start(placement.entry(), process));
    placement.replicas("node");
  }

  @Override
  public List<MetricInfo> metrics() {
    return KIND.metrics();
  }

  @Override
  public List<EventInfo> events() {
    return KIND.events();
  }

  @Override
  public boolean runsJvms() {
    return false;
  }

  @Override
  public void prepare() {}

  @Override
  public String fingerprint(Config config) {
    return "";
  }
}
