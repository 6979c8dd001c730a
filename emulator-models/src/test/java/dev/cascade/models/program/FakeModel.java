package dev.cascade.models.program;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.ProgramModel;
import dev.cascade.engine.host.FileTable;
import dev.cascade.engine.host.HostFiles;
import dev.cascade.node.Action;
import dev.cascade.node.EventInfo;
import dev.cascade.node.HostInfo;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Surroundings;
import dev.cascade.node.World;
import dev.cascade.os.Timers;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A kind of program without any JVM: each step of it takes a second. */
public final class FakeModel implements ProgramModel<FakeModel.Config> {
  public static final FakeModel INSTANCE = new FakeModel();

  private static final ProgramKind KIND = new ProgramKind("fake", "A fake", "SIGINT");
  private static final long STEP_NANOS = 1_000_000_000;
  private static final int PORT = 5432;

  /** Its defect. */
  public enum Flaw {
    NONE,
    IGNORES_SIGNAL,
    STARTS_ONCE
  }

  /** Its settings. */
  public record Config(boolean infrastructure, Flaw flaw, List<String> dependsOn)
      implements ProgramConfig {
    @Override
    public Lifecycle lifecycle() {
      return new Lifecycle(
          new ReadyWhen(PORT, null, infrastructure),
          null,
          Duration.ofSeconds(1),
          Duration.ofSeconds(3),
          dependsOn,
          false);
    }
  }

  public static Config infrastructure() {
    return new Config(true, Flaw.NONE, List.of());
  }

  public static Config server(String... dependsOn) {
    return new Config(false, Flaw.NONE, List.of(dependsOn));
  }

  private static final class Files implements HostFiles.Own {
    private final List<String> names = new ArrayList<>();

    @Override
    public Supplier<Own> frozen() {
      return () -> {
        Files copy = new Files();
        copy.names.addAll(names);
        return copy;
      };
    }

    @Override
    public void sync() {}

    @Override
    public void slow(long latencyNanos, long nowNanos) {}

    @Override
    public List<FileTable.LostWrites> crash(RandomStream random, long nowNanos) {
      return List.of();
    }
  }

  private record Fake(Supervisor supervisor, Flaw flaw, Timers timers) implements Guest {
    @Override
    public String name() {
      return "fake";
    }

    @Override
    public Optional<String> setUp() {
      return Optional.of("init");
    }

    @Override
    public void launchSetUp() {
      files().add("data");
      timers.after(STEP_NANOS, () -> supervisor.exited(0));
    }

    @Override
    public void launch() {
      timers.after(STEP_NANOS, this::serve);
    }

    private void serve() {
      supervisor.printed("finds " + files());
      if (flaw == Flaw.STARTS_ONCE && files().contains("lock")) {
        supervisor.exited(1);
      } else {
        files().add("lock");
        supervisor.listens(PORT);
      }
    }

    private List<String> files() {
      return ((Files) ((LowLevel) supervisor.env()).storage().files(Files::new)).names;
    }

    @Override
    public void terminate() {
      if (flaw != Flaw.IGNORES_SIGNAL) {
        timers.cancelAll();
        timers.after(STEP_NANOS, () -> supervisor.exited(0));
      }
    }

    @Override
    public void kill() {
      timers.cancelAll();
    }

    @Override
    public void syncFiles() {
      supervisor.printed("syncs");
    }
  }

  @Override
  public String name() {
    return "fake";
  }

  @Override
  public String summary() {
    return "A program that only pretends.";
  }

  @Override
  public Class<Config> configType() {
    return Config.class;
  }

  @Override
  public void place(Placement<Config> placement) {
    place(placement, null);
  }

  @Override
  public void place(Placement<Config> placement, @Nullable Surroundings others) {
    Config config = placement.config();
    ProcessSpec<Object> process =
        Supervisor.spec(
            KIND,
            placement.entry(),
            config.lifecycle(),
            others,
            null,
            supervisor -> new Fake(supervisor, config.flaw(), new Timers(supervisor.env())));
    placement.template("node", HostSpec.cores(1), boot -> boot.start(placement.entry(), process));
    placement.replicas("node");
  }

  @Override
  public void check(String entry, Config config, Surroundings others) {
    new Dependencies(entry, config.lifecycle(), others).check();
  }

  @Override
  public List<Action<Config, ?>> actions() {
    return List.of(new RestartAction<Config>(KIND, "Restarts one fake after the other."));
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
  public Optional<BiPredicate<HostInfo, World>> readiness() {
    return Optional.of(Supervisor::isReady);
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
