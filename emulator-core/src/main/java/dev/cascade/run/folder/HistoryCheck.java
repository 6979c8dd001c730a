package dev.cascade.run.folder;

import dev.cascade.engine.Engine;
import dev.cascade.engine.RunFailure;
import dev.cascade.property.Result;
import dev.cascade.random.DurationText;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.Replay;
import dev.cascade.run.Run;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.Version;
import dev.cascade.run.result.RunInfo;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the repeat of a saved run with the checkpoints in its folder. Another build, other
 * models or an edited scenario may give another history, which says nothing about the saved one.
 */
public final class HistoryCheck implements Run.Check {
  private final RunFolder folder;
  private final Scenario scenario;
  private final Replay.Comparer comparer;

  private HistoryCheck(RunFolder folder, Scenario scenario) {
    this.folder = folder;
    this.scenario = scenario;
    this.comparer = new Replay.Comparer(folder.checkpoints());
  }

  /**
   * Repeats a saved run as far as it was recorded, which costs one run.
   *
   * @param scenario the scenario read from the folder
   * @throws OtherHistoryException if the repeat differs
   * @throws RunFolderException if the run followed the wall clock, or a file cannot be read
   */
  public static void require(RunFolder folder, Scenario scenario) {
    Scenario seeded = folder.asRun(scenario);
    HistoryCheck check = of(folder, seeded);
    Run.Witness toTheEnd = (engine, timeNanos) -> !check.comparer.isThrough();
    try (Run run =
        new Run(seeded, RunOptions.DEFAULT, RunListener.NONE, () -> false, toTheEnd, false)) {
      run.execute(check);
    }
  }

  /**
   * Returns a check for one repeat that the caller makes anyway.
   *
   * @param scenario the scenario read from the folder, with the run's seed
   * @throws OtherHistoryException if the scenario was edited
   * @throws RunFolderException if the run followed the wall clock, or a file cannot be read
   */
  public static HistoryCheck of(RunFolder folder, Scenario scenario) {
    folder.requireRepeatable();
    HistoryCheck check = new HistoryCheck(folder, scenario);
    // An edited property changes no checkpoint. A new comment or mitigation changes no run.
    if (folder.isEdited() && !scenario.hash().equals(folder.about().scenarioHash())) {
      throw check.refusal("Its scenario is no longer the one that was run.");
    }
    return check;
  }

  @Override
  public void onTick(Engine engine, long timeNanos) {
    comparer.onTick(engine, timeNanos);
    Replay.Parting parting = comparer.parting();
    if (parting != null) {
      throw refusal(
          "The repeat has another history: it differs between %s and %s."
              .formatted(
                  DurationText.format(Duration.ofNanos(parting.fromNanos())),
                  DurationText.format(Duration.ofNanos(parting.toNanos()))));
    }
  }

  @Override
  public void onEnd(RunResult repeat) {
    RunFailure failure = repeat.end().failure();
    if (failure != null && !comparer.isThrough()) {
      throw refusal("The repeat has another history. It fails: " + failure.message());
    }
    // Checkpoints cover messages, but not the metrics that properties are judged by.
    Map<String, Duration> recorded = folder.firstViolations();
    for (PropertyVerdict property : repeat.findings().properties()) {
      Duration then = recorded.get(property.name());
      if (then == null || then.compareTo(repeat.end().virtualTime()) > 0) {
        continue;
      }
      Duration now = property.result().firstViolation();
      if (now == null ? property.result().result() == Result.HOLDS : !now.equals(then)) {
        throw refusal(
            "In the repeat, %s is not first violated at %s."
                .formatted(property.name(), DurationText.instant(then)));
      }
    }
  }

  private OtherHistoryException refusal(String difference) {
    RunInfo about = folder.about();
    List<String> lines = new ArrayList<>();
    lines.add("The run (%s) cannot be repeated.".formatted(folder.argument()));
    lines.add(difference);
    lines.add("made by     " + folder.build());
    lines.add("this build  " + Version.of());
    Optional<String> otherBinaries = OtherBinaries.of(folder, scenario);
    if (folder.isEdited()) {
      lines.add("Its scenario.yaml was changed after the run. Maybe undo the change?");
    } else if (otherBinaries.isPresent()) {
      lines.add(otherBinaries.get());
      lines.add("Maybe install those of its run.json, or run it anew:");
      lines.add("  " + about.command());
    } else if (folder.build().equals(Version.of())) {
      lines.add("Maybe a model of --models has changed, or is not deterministic. See:");
      lines.add("  ./cascade replay " + folder.argument());
    } else {
      lines.add("Maybe use the build that made it, or run it anew:");
      lines.add("  " + about.command());
    }
    return new OtherHistoryException(String.join("\n  ", lines));
  }
}
