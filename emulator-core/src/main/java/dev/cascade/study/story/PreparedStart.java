package dev.cascade.study.story;

import dev.cascade.engine.Engine;
import dev.cascade.engine.Inspection;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.check.RunsStories;
import dev.cascade.engine.host.Disks;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.os.StopOrder;
import dev.cascade.run.Run;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunOptions;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The disks of a system that has started once, from which runs can begin. Its services are killed:
 * what they save only at a clean stop, a point's kill would lose.
 */
final class PreparedStart implements Run.Witness {
  private final StoryTerms terms;
  private final Map<String, Disks.Saved> disks = new TreeMap<>();
  private boolean isStopping;
  private Duration age = Duration.ZERO;
  private @Nullable String problem = "the system did not start and stop with another seed.";

  private PreparedStart(StoryTerms terms) {
    this.terms = terms;
  }

  /**
   * Makes the run, in this thread.
   *
   * @param idle its seed must differ from that of later runs, or they would draw the stored ids
   */
  static PreparedStart of(Scenario idle, StoryTerms terms, BooleanSupplier isStopped) {
    PreparedStart start = new PreparedStart(terms);
    try (Run run = new Run(idle, RunOptions.DEFAULT, RunListener.NONE, isStopped, start, false)) {
      var unused = run.execute();
    }
    return start;
  }

  /** Says why no run can begin from it. */
  Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  @Override
  public void onStart(Engine engine) {
    engine.inspection().story().mustBeginWithin(RunningStory.PATIENCE);
  }

  @Override
  public boolean onTick(Engine engine, long timeNanos) {
    Inspection inspection = engine.inspection();
    if (inspection.story().phase() == RunningStory.Phase.STARTING) {
      return true;
    }
    List<ProgramLife> programs =
        inspection.allPrograms().stream()
            .filter(one -> !RunsStories.isOwn(one.shown().process()))
            .toList();
    for (ProgramLife one : programs) {
      if (inspection.hasSharedDisk()) {
        problem = "its hosts share a volume.";
        return false;
      } else if (inspection.programAt(one.shown()).isEmpty()) {
        problem = "%s is a pod, whose files end with it.".formatted(one.shown().host());
        return false;
      } else if (one.stop() == ProgramLife.Stop.KILLED) {
        problem = "%s does not stop at its signal.".formatted(one.shown().host());
        return false;
      }
    }
    if (!isStopping) {
      isStopping = true;
      programs.forEach(one -> stop(one, engine));
      return true;
    }
    List<ProgramLife> left =
        programs.stream().filter(one -> isServer(one) && one.stop() == null).toList();
    if (left.isEmpty()) {
      programs.forEach(
          one -> disks.put(one.shown().host(), inspection.disksOf(one.shown().host()).saved()));
      age = Duration.ofNanos(timeNanos);
      problem = null;
    }
    return !left.isEmpty();
  }

  private void stop(ProgramLife program, Engine engine) {
    if (isServer(program)) {
      engine.command(program.shown(), new StopOrder(), Duration.ZERO);
    } else {
      engine.crashProcess(program.shown());
    }
  }

  /** Whether it is ready-made, and no point kills it. */
  private boolean isServer(ProgramLife program) {
    Address shown = program.shown();
    return program.isInfrastructure() && !terms.names(shown.process(), shown.host());
  }

  /** Gives a run that has just begun the disks, and the clocks that go with them. */
  void installIn(Engine engine) {
    for (HostInfo host : engine.hosts()) {
      engine.skewClock(host.name(), age);
      Disks.Saved saved = disks.get(host.name());
      if (saved != null) {
        engine.inspection().disksOf(host.name()).restore(saved);
      }
    }
  }
}
