package dev.cascade.study.story;

import dev.cascade.engine.check.RunsStories;
import dev.cascade.engine.story.StoryPlan;
import dev.cascade.jvm.story.StoryProgram;
import dev.cascade.node.Model;
import dev.cascade.node.Suggestion;
import dev.cascade.run.Design;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.schedule.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A user's system, with the program that tells its story. */
public final class StorySystem {
  /** The longest run: an hour of settling, an hour of looking ahead, and the waits around them. */
  public static final Duration RUN_MAX = Duration.ofHours(3);

  private final Emulation system;
  private final Function<StoryPlan, TopologyEntry<?>> teller;

  /** Takes a function that returns the story's entry for each run. */
  private StorySystem(Emulation system, Function<StoryPlan, TopologyEntry<?>> teller) {
    this.system = system;
    this.teller = teller;
  }

  /** A Java method tells it. Takes those arguments of {@link StoryProgram} that follow the plan. */
  public static StorySystem ofMethod(ScenarioBuilder built, List<String> arguments) {
    return told(Emulation.of(built.duration(RUN_MAX)), arguments);
  }

  /** The same for the system of a scenario file, which must last {@link #RUN_MAX}. */
  public static StorySystem of(Emulation system, List<String> arguments) {
    return told(system, arguments);
  }

  /**
   * Checks the entries of a user's system, and the names of the programs that get faults.
   *
   * @throws IllegalArgumentException if they do not fit
   */
  public static void check(List<TopologyEntry<?>> entries, List<String> programs) {
    List<String> names = new ArrayList<>();
    for (TopologyEntry<?> entry : entries) {
      if (RunsStories.isOwn(entry.name())) {
        throw new IllegalArgumentException(
            "The name of an entry (%s) belongs to the test's own host. Maybe choose another?"
                .formatted(entry.name()));
      } else if (Design.runsProgram(entry)) {
        names.add(entry.name());
        IntStream.rangeClosed(1, entry.replicas()).forEach(i -> names.add(entry.name() + "-" + i));
      }
    }
    if (programs.isEmpty()) {
      throw new IllegalArgumentException("It names no program whose steps get faults.");
    }
    for (String name : programs) {
      if (!names.contains(name)) {
        throw new IllegalArgumentException(
            "Its system has no program (%s).%s".formatted(name, Suggestion.maybe(name, names)));
      }
    }
  }

  @SuppressWarnings("rawtypes") // of the class literal
  private static StorySystem told(Emulation system, List<String> arguments) {
    RunsStories<?> model =
        ServiceLoader.load(Model.class).stream()
            .filter(one -> RunsStories.class.isAssignableFrom(one.type()))
            .map(one -> (RunsStories<?>) one.get())
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "A story needs the dependency dev.cascade:emulator-models."));
    return new StorySystem(system, tellerOf(model, arguments));
  }

  /** The model is made at once, as it takes the class path of the calling thread. */
  private static <C> Function<StoryPlan, TopologyEntry<?>> tellerOf(
      RunsStories<C> runner, List<String> arguments) {
    Model<C> model = runner.program(RunsStories.ENTRY, StoryProgram.class, arguments).model();
    return plan -> {
      List<String> all = Stream.concat(Stream.of(plan.text()), arguments.stream()).toList();
      C config = runner.program(RunsStories.ENTRY, StoryProgram.class, all).config();
      return new TopologyEntry<>(RunsStories.ENTRY, model, config, 1, List.of(), new TreeMap<>());
    };
  }

  /** The user's own entries. */
  public List<TopologyEntry<?>> entries() {
    return system.scenario().topology();
  }

  /** The scenario of a run without a fault. */
  public Scenario plain() {
    return scenarioOf(StoryPlan.of(StoryPlan.Mode.AS_WRITTEN, false), List.of());
  }

  synchronized Scenario scenarioOf(StoryPlan plan, List<Point.Trigger> faults) {
    Emulation plain = system.with(teller.apply(plan));
    Scenario scenario =
        (faults.isEmpty()
                ? plain
                : plain.with(DrawnSteps.adding(faults.stream().map(Point.Trigger::yaml).toList())))
            .scenario()
            .schedule(Schedule.RANDOM);
    return plan.isOfFirstStart() ? Design.fromZero(scenario) : scenario;
  }
}
