package dev.cascade.models.postgres;

import dev.cascade.engine.UsedBinaries;
import dev.cascade.linux.LinuxPlatform;
import dev.cascade.models.jvm.HttpBridge;
import dev.cascade.models.program.ContainerStart;
import dev.cascade.models.program.Containerized;
import dev.cascade.models.program.PodBridges;
import dev.cascade.models.program.ProgramKind;
import dev.cascade.models.program.RestartAction;
import dev.cascade.models.program.Supervisor;
import dev.cascade.node.Action;
import dev.cascade.node.EventInfo;
import dev.cascade.node.HostSpec;
import dev.cascade.node.ImmutableValue;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Operation;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Reconfigurable;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.os.net.HostNetwork;
import dev.cascade.os.net.ModelBridge;
import dev.cascade.random.Hash64;
import dev.cascade.run.UnsupportedScenarioException;
import dev.cascade.scenario.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The installed PostgreSQL on the hosts of an entry, or in each pod of a deployment.
 *
 * @param lines a test's consumer of printed lines
 */
@ImmutableValue // a kubelet keeps it on disk, in the settings of its pods
public record PostgresModel(String name, @Nullable Consumer<String> lines)
    implements Containerized<PostgresConfig>, Reconfigurable<PostgresConfig> {
  /** PostgreSQL sizes nothing by them. */
  private static final int CORES = 2;

  /** A guess at a container's start until the server runs; its initdb is not counted. */
  private static final Duration START_TIME = Duration.ofSeconds(1);

  private static final String TEMPLATE = "node";
  private static final ProgramKind KIND = new ProgramKind("postgres", "PostgreSQL", "SIGINT");
  private static final Pattern SETTING = Pattern.compile("[A-Za-z_][\\w.]*");

  /** With other values, the server would not show that it is ready, or serve elsewhere. */
  private static final List<String> OWN_SETTINGS =
      List.of(
          "data_directory",
          "lc_messages",
          "listen_addresses",
          "log_destination",
          "logging_collector",
          "port",
          "unix_socket_directories");

  /** The model of scenario files. */
  public PostgresModel() {
    this("postgres", null);
  }

  /**
   * Returns the folder of the PostgreSQL that runs unless an entry names another.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static Path installation() {
    return Cluster.FINDER.require(null);
  }

  @Override
  public String summary() {
    return "The installed PostgreSQL, unchanged, for JVM programs.";
  }

  @Override
  public Class<PostgresConfig> configType() {
    return PostgresConfig.class;
  }

  @Override
  public void place(Placement<PostgresConfig> placement, @Nullable Surroundings others) {
    PostgresConfig config = placement.config();
    String entry = placement.entry();
    HostNetwork.placeWith(placement, any -> ModelBridge.NONE);
    Replication replication = new Replication(entry, placement.replicas(), config.synchronous());
    if (replication.hosts() > 1) {
      HostNetwork.placeMovingName(placement, replication.primary(0));
    }
    ProcessSpec<Object> process =
        Supervisor.spec(
            KIND,
            entry,
            config.lifecycle(),
            others,
            lines,
            supervisor -> new PostgresServer(supervisor, replication, new Cluster(entry, config)));
    placement.template(
        TEMPLATE,
        HostSpec.cores(CORES).diskSpace(config.diskSpace()),
        boot -> boot.start(entry, process));
    placement.replicas(TEMPLATE);
  }

  @Override
  public ProcessSpec<?> container(PostgresConfig config, ContainerStart start) {
    String name = start.program().replaceFirst(".*[/.]", "");
    return Supervisor.spec(
        KIND,
        config.lifecycle(),
        start,
        supervisor ->
            new PostgresServer(
                supervisor, new Replication(name, 1, false), new Cluster(name, config)));
  }

  @Override
  public void checkPods(PostgresConfig config, int pods) {
    if (config.synchronous()) {
      throw new IllegalArgumentException(
          "Each pod is a server of its own, without a standby. Maybe leave out synchronous, or make it an entry of the topology?");
    } else if (!config.restartAfter().equals(Settings.defaultOf(configType(), "restartAfter"))) {
      throw new IllegalArgumentException(
          "In a pod, the kubelet restarts the server. Maybe leave out its restartAfter?");
    }
  }

  @Override
  public PodBridges bridges(Surroundings others) {
    return HttpBridge.forPods(others);
  }

  @Override
  public @Nullable Integer httpPort(PostgresConfig config) {
    return null;
  }

  @Override
  public boolean hasCosts(PostgresConfig config) {
    return false;
  }

  @Override
  public Duration startTime() {
    return START_TIME;
  }

  @Override
  public void checkCode(PostgresConfig config) {
    var unused = new Cluster("db", config).image();
  }

  @Override
  public void check(String entry, PostgresConfig config, Surroundings others) {
    int hosts = Reference.service(entry) == null ? others.replicas(entry) : 1;
    if (hosts < 1 || hosts > Replication.HOSTS_MAX) {
      others.problem(
          entry,
          "replicas",
          "The entry (%s) must have 1 to %d replicas: a primary and up to %d standbys."
              .formatted(entry, Replication.HOSTS_MAX, Replication.HOSTS_MAX - 1));
    } else if (hosts == 1 && config.synchronous()) {
      others.problem(
          entry,
          "synchronous",
          "The entry (%s) is synchronous, but has no standby. Maybe give it two replicas, in Java by standbys(1)?"
              .formatted(entry));
    }
    for (String key : config.settings().keySet()) {
      refusalOf(key, hosts).ifPresent(refusal -> others.problem(entry, key, refusal));
    }
    try {
      checkCode(config);
    } catch (IllegalArgumentException wrong) {
      others.problem(entry, KIND.prefix(), String.valueOf(wrong.getMessage()));
    }
  }

  /** Says why an entry with this many hosts cannot have a setting. */
  private static Optional<String> refusalOf(String key, int hosts) {
    String plain = key.toLowerCase(Locale.ROOT);
    return !SETTING.matcher(key).matches()
            || OWN_SETTINGS.contains(plain)
            || (hosts > 1 && Replication.OWN_SETTINGS.contains(plain))
        ? Optional.of(
            "The setting (%s) is no name, or is one that Cascade sets itself. Maybe leave it out?"
                .formatted(key))
        : Optional.empty();
  }

  @Override
  public boolean reconfigure(Operation<PostgresConfig> operation, PostgresConfig after) {
    for (String key : Replication.FIXED_SETTINGS) {
      if (operation.hosts().size() > 1
          && !Objects.equals(operation.config().settings().get(key), after.settings().get(key))) {
        throw new UnsupportedScenarioException(
            "The setting (%s) cannot change on a primary and its standbys at once. Maybe configure one host after the other?"
                .formatted(key));
      }
    }
    return false;
  }

  @Override
  public boolean runsJvms() {
    return false;
  }

  @Override
  public boolean showsLines(PostgresConfig config) {
    return lines != null;
  }

  @Override
  public void prepare() {
    LinuxPlatform.require();
  }

  @Override
  public String fingerprint(PostgresConfig config) {
    Cluster cluster = new Cluster("db", config);
    return binary(config).flatMap(UsedBinaries::hashOf).orElse("")
        + Hash64.of(cluster.scripts().toString());
  }

  @Override
  public Optional<String> binary(PostgresConfig config) {
    return Optional.of(new Cluster("db", config).binary());
  }

  @Override
  public List<Action<PostgresConfig, ?>> actions() {
    return List.of(
        new RestartAction<PostgresConfig>(
            KIND, "Shuts the server down in its fast mode, and starts it again."),
        new Replication.Promotion());
  }

  @Override
  public List<MetricInfo> metrics() {
    return KIND.metrics();
  }

  @Override
  public List<EventInfo> events() {
    return KIND.events();
  }
}
