package dev.cascade.run;

import dev.cascade.engine.Engine;
import dev.cascade.engine.Inspection;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.check.ProgramModel;
import dev.cascade.engine.host.HostFiles;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.oci.Digests;
import dev.cascade.oci.ImageStore;
import dev.cascade.oci.Layer;
import dev.cascade.oci.LayerCache;
import dev.cascade.os.StopOrder;
import dev.cascade.os.fs.EmptyDirs;
import dev.cascade.os.fs.HostDisk;
import dev.cascade.os.fs.Image;
import dev.cascade.os.fs.ImageFiles;
import dev.cascade.os.fs.LowerFile;
import dev.cascade.os.fs.Volume;
import dev.cascade.random.Hash64;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.TopologyEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The disks that programs from images have after a first start and a stop. They are made once, with
 * a fixed seed, and stay in the cache until an input changes.
 */
final class FirstStart {
  /** Unlike the seeds of runs, which would else draw the very ids that are stored already. */
  private static final long SEED = 0x1f57_57a7_7L;

  /** Its clocks are behind by this, so that it is over before a run begins. */
  private static final Duration LENGTH_MAX = RunningStory.PATIENCE.multipliedBy(2);

  /** No host has this name. */
  private static final String SHARED = "_shared";

  /** Systems whose disks a JVM remembers; a guess. */
  private static final int KEPT_MAX = 4;

  private static final Map<String, FirstStart> KEPT = new LinkedHashMap<>();
  private static final FirstStart NONE = new FirstStart();

  private final Map<String, LowerFile> disks = new TreeMap<>();

  private FirstStart() {}

  /** Returns that of the entries which ask for one, and makes it if need be. */
  static FirstStart of(Scenario scenario, BooleanSupplier isStopped) {
    Map<String, ProgramModel.FirstStart> inputs = new TreeMap<>();
    scenario
        .topology()
        .forEach(one -> inputsOf(one).ifPresent(found -> inputs.put(one.name(), found)));
    dropDependents(inputs);
    if (inputs.isEmpty()) {
      return NONE;
    }
    try {
      return obtain(scenario, inputs, isStopped);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(
          "The first start cannot be kept in " + LayerCache.folder(), unwritable);
    }
  }

  /** Leaves out the programs that need one whose data is not kept. */
  private static void dropDependents(Map<String, ProgramModel.FirstStart> inputs) {
    for (int size = -1; size != inputs.size(); ) {
      size = inputs.size();
      List<String> names = List.copyOf(inputs.keySet());
      inputs.values().removeIf(one -> !names.containsAll(one.needs()));
    }
  }

  private static Scenario systemOf(Scenario scenario, Collection<String> entries) {
    ScenarioBuilder system = Scenario.named("first-start").seed(SEED).duration(LENGTH_MAX);
    for (TopologyEntry<?> entry : scenario.topology()) {
      system = entries.contains(entry.name()) ? system.entry(fromZero(entry)) : system;
    }
    return system.build(ModelCatalog.of(List.of()));
  }

  /** A program that may be a job is left out, as each run would do its work a second time. */
  private static Maker make(
      Scenario scenario, Map<String, ProgramModel.FirstStart> inputs, BooleanSupplier isStopped) {
    Maker maker = new Maker(inputs);
    if (!inputs.isEmpty()) {
      Scenario system = systemOf(scenario, inputs.keySet());
      try (Run run =
          new Run(system, RunOptions.DEFAULT, RunListener.NONE, isStopped, maker, false)) {
        var _ = run.execute();
      }
    }
    if (inputs.keySet().removeAll(maker.jobs)) {
      dropDependents(inputs);
      return make(scenario, inputs, isStopped);
    }
    return maker;
  }

  private static <C> Optional<ProgramModel.FirstStart> inputsOf(TopologyEntry<C> entry) {
    return entry.model() instanceof ProgramModel<C> model
        ? model.firstStart(entry.config())
        : Optional.empty();
  }

  /** Returns an entry whose hosts begin with their image alone. */
  static <C> TopologyEntry<C> fromZero(TopologyEntry<C> entry) {
    return entry.model() instanceof ProgramModel<C> model
        ? new TopologyEntry<>(
            entry.name(),
            model,
            model.fromZero(entry.config()),
            entry.replicas(),
            entry.zones(),
            entry.labels())
        : entry;
  }

  private static synchronized FirstStart obtain(
      Scenario scenario, Map<String, ProgramModel.FirstStart> inputs, BooleanSupplier isStopped)
      throws IOException {
    String settings = systemOf(scenario, inputs.keySet()).hash();
    String key = Digests.of(Version.of() + LayerCache.folder() + settings + inputs);
    if (KEPT.containsKey(key)) {
      return KEPT.get(key);
    }
    LayerCache cache = LayerCache.open();
    Path folder = cache.find(key).orElse(null);
    if (folder == null) {
      ImageStore.tell("making the first start, which is kept until an input changes");
      Maker maker = make(scenario, inputs, isStopped);
      if (isStopped.getAsBoolean()) {
        return NONE;
      } else if (maker.disks.isEmpty() && !inputs.isEmpty()) {
        ImageStore.tell("the first start has failed, so each run begins from zero, and shows why");
      }
      folder = cache.obtain(key, maker::save);
    }
    FirstStart start = read(folder);
    if (KEPT.size() == KEPT_MAX) {
      KEPT.clear();
    }
    KEPT.put(key, start);
    return start;
  }

  private static FirstStart read(Path folder) throws IOException {
    FirstStart start = new FirstStart();
    try (Stream<Path> all = Files.list(folder)) {
      for (Path disk : all.filter(Files::isDirectory).toList()) {
        start.disks.put(String.valueOf(disk.getFileName()), Layer.stack(List.of(disk)));
      }
    }
    return start;
  }

  /** Gives the disks to a run whose programs have yet to start. */
  void installIn(Engine engine, long seed) {
    for (HostInfo host : disks.isEmpty() ? List.<HostInfo>of() : engine.hosts()) {
      LowerFile root = disks.get(host.name());
      if (root != null) {
        Volume disk =
            new Volume(HostDisk.START_NANOS, Hash64.combine(seed, Hash64.of(host.name())));
        ImageFiles.setRoot(disk, root);
        var _ = engine.inspection().disksOf(host.name()).files(null, () -> disk);
      }
    }
    if (disks.containsKey(SHARED)) {
      var _ = engine.inspection().sharedDisk(() -> EmptyDirs.over(disks.get(SHARED)));
    }
  }

  /**
   * Stops the programs once all are ready, each before those it needs, as {@code docker compose
   * stop} does.
   */
  private static final class Maker implements Run.Witness {
    private final Map<String, Image> disks = new TreeMap<>();
    private final Set<String> jobs = new TreeSet<>();
    private final Map<String, ProgramModel.FirstStart> inputs;
    private final Set<Address> ordered = new LinkedHashSet<>();
    private boolean isStopping;

    Maker(Map<String, ProgramModel.FirstStart> inputs) {
      this.inputs = inputs;
    }

    private void stopUnneeded(Engine engine, List<ProgramLife> programs) {
      List<String> needed =
          programs.stream()
              .filter(one -> one.stop() == null)
              .flatMap(one -> Stream.ofNullable(inputs.get(one.shown().process())))
              .flatMap(one -> one.needs().stream())
              .toList();
      for (ProgramLife one : programs) {
        if (!needed.contains(one.shown().process()) && ordered.add(one.shown())) {
          engine.command(one.shown(), new StopOrder(), Duration.ZERO);
        }
      }
    }

    @Override
    public long lookNanos() {
      return 1;
    }

    @Override
    public void look(Engine engine) {
      engine.hosts().forEach(host -> engine.skewClock(host.name(), LENGTH_MAX.negated()));
    }

    @Override
    public boolean onTick(Engine engine, long timeNanos) {
      Inspection inspection = engine.inspection();
      List<ProgramLife> programs = inspection.allPrograms();
      if (!isStopping) {
        programs.stream()
            .filter(ProgramLife::mayBeJob)
            .forEach(one -> jobs.add(one.shown().process()));
        if (!jobs.isEmpty()) {
          return false;
        }
        isStopping = programs.stream().allMatch(one -> one.wasReady() && one.absence().isEmpty());
        if (isStopping) {
          stopUnneeded(engine, programs);
        }
        return timeNanos < RunningStory.PATIENCE.toNanos() && inspection.failingStart().isEmpty();
      } else if (programs.stream().anyMatch(one -> one.stop() == null)) {
        stopUnneeded(engine, programs);
        return true;
      }
      for (ProgramLife one : programs) {
        HostFiles files =
            inspection.disksOf(one.shown().host()).files(null, () -> new Volume(0, 0));
        files.sync();
        disks.put(one.shown().host(), new Image((Volume) files));
      }
      if (inspection.hasSharedDisk()) {
        disks.put(SHARED, ((EmptyDirs) inspection.sharedDisk(EmptyDirs::new)).image());
      }
      return false;
    }

    void save(Path folder) throws IOException {
      for (Map.Entry<String, Image> disk : disks.entrySet()) {
        Layer.save(disk.getValue(), Files.createDirectory(folder.resolve(disk.getKey())));
      }
    }
  }
}
