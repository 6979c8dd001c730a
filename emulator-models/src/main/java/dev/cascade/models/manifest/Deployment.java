package dev.cascade.models.manifest;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.jvm.StandaloneProgram;
import dev.cascade.models.kubernetes.ClusterConfig;
import dev.cascade.models.kubernetes.KubernetesModel;
import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.models.load.LoadConfig;
import dev.cascade.models.load.LoadModel;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.node.Resources;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.Withholding;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordBinder;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.config.YamlWriter;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A Kubernetes Deployment from the user's manifest, whose containers are real programs. Immutable.
 *
 * <pre>{@code
 * Deployment web = Deployment.fromManifest("k8s/web.yaml").image("shop/web", program);
 * Scenario.named("shop").entry(web.entry()).entry(web.load("/orders", 20))
 * }</pre>
 */
public final class Deployment {
  private static final String CLUSTER = "cluster";
  private static final Location HERE = Location.of("Deployment");
  private static final int NODES = 3;

  /** The cores of a node by default. */
  private static final int CORES_MIN = 2;

  /** The start of Kubernetes' range. */
  private static final int FIRST_NODE_PORT = 30_000;

  /** The keys that a scenario would have. */
  private final Mapping keys;

  private Deployment(Mapping keys) {
    this.keys = keys;
  }

  /**
   * Reads the files with a Deployment and its Services, ConfigMaps and Secrets.
   *
   * @throws dev.cascade.scenario.ScenarioException if one is missing, or is no manifest
   */
  public static Deployment fromManifest(String file, String... more) {
    Problems problems = new Problems();
    List<Tree> objects = new ArrayList<>();
    Stream.concat(Stream.of(file), Stream.of(more))
        .map(Path::of)
        .forEach(
            path -> {
              objects.addAll(Manifest.objectsOf(ScenarioSource.file(path), problems));
              Withholding.noteSource(path);
            });
    problems.throwIfAny();
    return new Deployment(
        Tree.emptyMapping(HERE).with(ManifestKeys.MANIFEST, HERE, new Sequence(HERE, objects)));
  }

  /** Chooses one of several Deployments in the files. */
  public Deployment named(String name) {
    return with(name, "name");
  }

  /**
   * Says which program stands for an image, named with or without its tag. The program's own
   * variables, properties and files override those of the manifest.
   *
   * @throws IllegalArgumentException if the program has several hosts, or is {@code logging}
   */
  public Deployment image(String image, JvmProgram program) {
    var entry = program.entry();
    return image(image, ProgramModel.NAME, entry, StandaloneProgram.of(entry));
  }

  /** The same for a Linux program. Without a command or a script, it has the manifest's command. */
  public Deployment image(String image, LinuxProgram program) {
    var entry = program.entry();
    return image(image, "linux", entry, entry.config());
  }

  /**
   * The same for PostgreSQL, as {@code model: postgres}. The manifest names its database, and has
   * its initial scripts unless it has a {@code schema}.
   *
   * @throws IllegalArgumentException if it has standbys, or is {@code logging}
   */
  public Deployment image(String image, Postgres server) {
    var entry = server.entry();
    if (entry.replicas() != 1) {
      throw new IllegalArgumentException(
          "The PostgreSQL (%s) has standbys, but each pod is a server of its own. Maybe add its entry() to the scenario?"
              .formatted(entry.name()));
    }
    return image(image, "postgres", entry, entry.config());
  }

  private <C extends Record> Deployment image(
      String image, String model, TopologyEntry<C> entry, C config) {
    if (entry.replicas() != 1) {
      throw new IllegalArgumentException(
          "The program (%s) has %d hosts, but the manifest sets the number of pods. Maybe of(\"%s\", 1)?"
              .formatted(entry.name(), entry.replicas(), entry.name()));
    } else if (((ProgramModel<C>) entry.model()).showsLines(config)) {
      throw new IllegalArgumentException(
          "The program (%s) cannot be logging in a pod. Maybe read the lines in the result's recording().log()?"
              .formatted(entry.name()));
    }
    Mapping all = RecordWriter.record(config);
    Mapping usual = RecordWriter.record(Settings.defaults(config.getClass()));
    Mapping changed =
        all.without(
            all.entries().keySet().stream()
                .filter(key -> Objects.equals(all.get(key), usual.get(key)))
                .toList());
    Mapping program = Tree.emptyMapping(HERE).with("model", HERE, Trees.at(HERE, model));
    Mapping images =
        Trees.below(keys, "images").with(image, HERE, program.with("config", HERE, changed));
    return new Deployment(keys.with("images", HERE, images));
  }

  /** Lets each container for which no program stands run its own image. */
  public Deployment runningImages() {
    return with(true, "runsImages");
  }

  /** Gives one key of a Secret a value, in plain text. */
  public Deployment secret(String name, String key, String value) {
    return with(Objects.requireNonNull(value, key), "secrets", name, key);
  }

  /**
   * Leaves out parts of the pod.
   *
   * @param parts each a container's name, {@code NAME.postStart} or {@code NAME.command}
   */
  public Deployment without(String... parts) {
    List<Tree> all = new ArrayList<>(Trees.items(keys, "without"));
    Stream.of(parts).forEach(part -> all.add(Trees.at(HERE, part)));
    return with(new Sequence(HERE, all), "without");
  }

  /**
   * Overrides the manifest with keys of a scenario's deployment; null removes a setting.
   *
   * @param yaml such as {@code preStop: 5s} or {@code {replicas: 4, liveness: null}}
   * @throws dev.cascade.scenario.ScenarioException if it is no mapping
   */
  public Deployment with(String yaml) {
    Problems problems = new Problems();
    Tree tree = YamlParser.parse(new ScenarioSource("with", yaml), problems);
    if (tree != null && !(tree instanceof Mapping)) {
      problems.error(tree.location(), tree.mismatch("keys with values, such as preStop: 5s"));
    }
    problems.throwIfAny();
    Mapping more = (Mapping) Objects.requireNonNull(tree);
    Mapping all = Trees.merged(keys, more);
    return new Deployment(
        more.get("sidecars") instanceof Sequence added
            ? all.with("sidecars", added.location(), sidecarsWith(added))
            : all);
  }

  private Deployment with(Object value, String... path) {
    Tree tree = Trees.at(HERE, value);
    for (int i = path.length - 1; i >= 0; i--) {
      tree = Tree.emptyMapping(HERE).with(path[i], HERE, tree);
    }
    return new Deployment(Trees.merged(keys, (Mapping) tree));
  }

  private Sequence sidecarsWith(Sequence added) {
    List<Tree> all = new ArrayList<>(Trees.items(keys, "sidecars"));
    for (Tree item : added.items()) {
      int index = new Sequence(HERE, all).indexOf(Node.of(item).text("name"));
      if (index >= 0 && item instanceof Mapping more) {
        all.set(index, Trees.merged((Mapping) all.get(index), more));
      } else {
        all.add(item);
      }
    }
    return new Sequence(added.location(), all);
  }

  /**
   * Returns the entry {@code cluster}: three nodes with room for a rollout, on which the pods of
   * this Deployment and of the others run from the start. It prints the warnings about them:
   * settings that have no effect, and a guessed start time.
   *
   * @throws dev.cascade.scenario.ScenarioException if a part of a manifest cannot be emulated
   */
  public TopologyEntry<ClusterConfig> entry(Deployment... others) {
    Problems problems = new Problems();
    List<Tree> written =
        Stream.concat(Stream.of(this), Stream.of(others))
            .<Tree>map(one -> one.named(one.name()).keys)
            .toList();
    Mapping cluster =
        ManifestShorthand.inCluster(
            Tree.emptyMapping(HERE).with("deployments", HERE, new Sequence(HERE, written)),
            Wording.JAVA,
            problems);
    problems.throwIfAny();
    List<Tree> deployments = new ArrayList<>();
    for (Tree item : Trees.items(cluster, "deployments")) {
      Mapping one = (Mapping) item;
      Tree ports = Trees.at(HERE, List.of(FIRST_NODE_PORT + deployments.size()));
      boolean needsPort = one.at("config.httpPort") != null && one.get("nodePorts") == null;
      deployments.add(needsPort ? one.with("nodePorts", HERE, ports) : one);
    }
    int cores = cores(deployments);
    Mapping node =
        Tree.emptyMapping(HERE)
            .with("cores", HERE, Trees.at(HERE, cores))
            .with("allocatableCores", HERE, Trees.at(HERE, cores));
    Optional<ClusterConfig> config =
        new RecordBinder(problems)
            .bind(
                cluster
                    .with("deployments", HERE, new Sequence(HERE, deployments))
                    .with("warmStart", HERE, Trees.at(HERE, true))
                    .with("node", HERE, node),
                ClusterConfig.class);
    problems.throwIfAny();
    problems.notices().forEach(System.err::println);
    TopologyEntry<ClusterConfig> entry =
        new TopologyEntry<>(
            CLUSTER,
            new KubernetesModel(),
            config.orElseThrow(),
            NODES,
            List.of(),
            new TreeMap<>());
    ClusterWarnings.of(entry).forEach(warning -> System.err.println("warning: " + warning));
    return entry;
  }

  /** Cores with which the nodes take twice the most pods, however these are spread. */
  private static int cores(List<Tree> deployments) {
    double all = 0;
    double largest = 0;
    for (Tree item : deployments) {
      Node deployment = Node.of(item);
      double pod =
          Stream.concat(Stream.of(deployment), deployment.items("sidecars").stream())
              .flatMap(container -> Stream.ofNullable(container.get("resources").tree()))
              .flatMap(
                  tree -> new RecordBinder(new Problems()).bind(tree, Resources.class).stream())
              .mapToDouble(Resources::cpuRequestCores)
              .sum();
      all += 2 * pod * deployment.get("hpa", "maxReplicas").or(deployment.get("replicas")).count(1);
      largest = Math.max(largest, pod);
    }
    return Math.max(CORES_MIN, (int) Math.ceil(all / NODES + largest));
  }

  /**
   * Returns the load {@code <name>-users}, which sends requests to the pods' {@code httpPort} at
   * random times, each on a new connection, and repeats none.
   *
   * @param path may begin with a method: {@code POST /orders}
   */
  public TopologyEntry<LoadConfig> load(String path, double perSecond) {
    String yaml =
        "{executor: constant-arrival-rate, target: %s/%s, path: %s, rate: %s/s}"
            .formatted(
                CLUSTER,
                name(),
                YamlWriter.inFlow(path),
                BigDecimal.valueOf(perSecond).toPlainString());
    return new TopologyEntry<>(
        name() + "-users",
        new LoadModel(),
        Settings.of(LoadConfig.class, yaml),
        1,
        List.of(),
        new TreeMap<>());
  }

  private String name() {
    String chosen = keys.text("name");
    List<String> names =
        new Manifest(Trees.items(keys, ManifestKeys.MANIFEST))
            .deployments().stream().map(Manifest::name).toList();
    if (chosen == null && names.size() != 1) {
      throw new IllegalStateException(
          names.isEmpty()
              ? "The manifest has no Deployment. Other kinds, such as a StatefulSet, are not read. Maybe add the file that has it?"
              : "The manifest has several Deployments (%s). Maybe named(\"%s\")?"
                  .formatted(String.join(", ", names), names.get(0)));
    }
    return chosen == null ? names.get(0) : chosen;
  }
}
