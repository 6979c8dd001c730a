package dev.cascade.cli.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.SearchOptions;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Paint;
import dev.cascade.property.ClopperPearson;
import dev.cascade.run.result.ResultMapper;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Scenario;
import dev.cascade.schedule.Schedule;
import dev.cascade.study.explore.Coverage;
import dev.cascade.study.explore.Search;
import dev.cascade.study.explore.SearchRun;
import dev.cascade.study.explore.SearchVerdict;
import dev.cascade.study.explore.Tally;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Result of a search over seeds or schedules.
 *
 * @param scenario the scenario that was run
 * @param schedule the schedule shared by all runs, without the per-run seed
 * @param tally statistics over all runs
 * @param coverage their faults and checks
 * @param end how it ended
 * @param wall how long it took
 * @param command command that repeats the first deviating run; empty if none deviated
 */
public record SearchAnswer(
    Scenario scenario,
    Schedule schedule,
    Tally tally,
    Coverage coverage,
    Search.End end,
    Duration wall,
    String command,
    SearchVerdict verdict) {

  /**
   * The answer and its files.
   *
   * @param first the first deviating run; null if none was saved
   * @param shrunk the shrunk scenario; null if there is none
   * @param smallest its run; null if none was saved
   * @param messages path of the message diagram; null if none was drawn
   */
  public ObjectNode json(
      SearchOptions asked,
      @Nullable SavedRun first,
      @Nullable ShrunkFile shrunk,
      @Nullable SavedRun smallest,
      @Nullable Path messages) {
    ObjectNode json = RunJson.MAPPER.createObjectNode();
    json.put("scenario", scenario.metadata().name());
    json.put("strategy", asked.strategy.word());
    json.put("schedule", schedule.toString());
    json.put("ended", end.word());
    json.put("runs", tally.runs());
    json.put("deviations", tally.hits().size());
    json.put("unjudged", tally.unjudged());
    ClopperPearson interval = tally.interval();
    json.putObject("rate")
        .put("estimate", tally.rate())
        .put("low", interval.low())
        .put("high", interval.high())
        .put("confidence", 0.95)
        .put("runs", tally.samples());
    ObjectNode violated = json.putObject("properties");
    byProperty().forEach(violated::put);
    json.put("schedules", tally.schedules());
    json.put("choices", tally.choices());
    json.put("messages", tally.messages());
    ObjectNode faults = json.putObject("faults");
    coverage.faults().forEach((kind, count) -> faults.put(kind.toString(), count));
    json.set("operations", ResultMapper.tree(coverage.operations()));
    coverage.decided().forEach(json.putObject("checked")::put);
    gaps().forEach(json.putArray("gaps")::add);
    warnings().forEach(json.putArray("warnings")::add);
    ObjectNode effects = json.putObject("effects");
    coverage.effects().forEach((kind, count) -> effects.put(kind.toString(), count));
    json.put("secondsPerRun", tally.secondsPerRun());
    json.put("wallSeconds", wall.toNanos() / 1e9);
    SearchRun hit = tally.hits().isEmpty() ? null : tally.hits().get(0);
    if (hit != null) {
      json.put("firstSeed", hit.seed());
      hit.plan().branches().stream().map(Object::toString).forEach(json.putArray("branches")::add);
      json.put("command", command);
    }
    json.put("runFolder", first == null ? null : first.folder());
    if (messages != null) {
      json.put("messagesDiagram", messages.toString());
    }
    if (shrunk != null) {
      json.set(
          "shrunk", shrunk.json().put("runFolder", smallest == null ? null : smallest.folder()));
    }
    return json;
  }

  private Map<String, Integer> byProperty() {
    Map<String, Integer> counts = new LinkedHashMap<>();
    tally.hits().forEach(hit -> hit.hits().forEach(name -> counts.merge(name, 1, Integer::sum)));
    return counts;
  }

  /** Prints the answer as text, without its files. */
  public void print(SearchOptions asked, OutputOptions output) {
    PrintWriter out = output.screen().out();
    Paint paint = output.paint();
    ClopperPearson interval = tally.interval();
    out.println(
        "  %s  %s  %s"
            .formatted(
                paint.bold("EXPLORED"),
                scenario.metadata().name(),
                paint.dim(schedule.toString())));
    String found = "in %d of %s".formatted(tally.hits().size(), Figures.count(tally.runs(), "run"));
    String rate =
        "%s (95 %%: %s to %s)"
            .formatted(percent(tally.rate()), percent(interval.low()), percent(interval.high()));
    print(
        "deviates",
        tally.samples() == tally.runs()
            ? found + ": " + rate
            : tally.samples() == 0
                ? found
                : "%s; of the %d independent ones in %s".formatted(found, tally.samples(), rate),
        out);
    byProperty().forEach((name, count) -> out.println("      %s in %d".formatted(name, count)));
    out.println("    ended        " + ended(asked));
    out.println(
        "    time         %s a run, %s in all"
            .formatted(
                Figures.seconds(tally.secondsPerRun()), Figures.seconds(wall.toMillis() / 1e3)));
    out.println(
        "    schedules    %d differ; %s choices among %s messages a run"
            .formatted(
                tally.schedules(),
                perRun(tally.choices(), tally.runs()),
                perRun(tally.messages(), tally.runs())));
    coverage.lines().forEach(line -> print(line.label(), line.text(), out));
    warnings().forEach(warning -> print("warning", warning, out));
    gaps().forEach(gap -> print(tally.hits().isEmpty() ? "inconclusive" : "warning", gap, out));
    if (tally.unjudged() > 0) {
      out.println("    not judged   " + Figures.count(tally.unjudged(), "run"));
    }
    if (tally.runs() == 0) {
      out.println("    inconclusive No run finished. Maybe allow more --time?");
    } else if (!variedSomething() && tally.hits().isEmpty()) {
      print(
          "inconclusive",
          tally.choices() == 0
              ? "There was nothing to choose: no two messages are in flight at once, or their links allow only one order. Maybe give links a jitter?"
              : "All runs had the same schedule: the choices made no difference.",
          out);
    }
    SearchRun hit = tally.hits().isEmpty() ? null : tally.hits().get(0);
    if (hit != null) {
      out.println(
          "    first seed   "
              + hit.seed()
              + (hit.plan().branches().isEmpty() ? "" : ", with branches"));
      out.println("    repeat       " + command);
    }
    out.flush();
  }

  private static void print(String label, String text, PrintWriter out) {
    Wrapping.of("    %-12s %s".formatted(label, text.replace('\n', ' ')), 17, 80)
        .forEach(out::println);
  }

  private List<String> warnings() {
    List<String> all = new ArrayList<>(coverage.unused());
    if (tally.hits().isEmpty()) {
      all.addAll(coverage.warnings());
    }
    return all;
  }

  private List<String> gaps() {
    return verdict.repeatProblem() == null ? verdict.gaps() : List.of(verdict.repeatProblem());
  }

  /** Whether the runs differed in a fault or in the order of messages. */
  public boolean variedSomething() {
    return coverage.drawn() > 0 || tally.controlledSomething();
  }

  /**
   * Prints the folder of the first deviating run, and the page of the shrunk run if there is one.
   */
  public static void printPlaces(
      @Nullable SavedRun first,
      @Nullable SavedRun smallest,
      @Nullable Path messages,
      PrintWriter out) {
    if (first != null && first.folder() != null) {
      out.println("  results  " + first.folder());
      if (messages != null) {
        out.println("  messages " + messages);
      }
      Objects.requireNonNullElse(smallest, first).printLog(out);
      String report = Objects.requireNonNullElse(smallest, first).report();
      if (report != null) {
        out.println("  report   " + report);
      }
    }
    out.flush();
  }

  private static String perRun(long sum, int runs) {
    return Figures.of(runs == 0 ? 0 : (double) sum / runs);
  }

  private static String percent(double share) {
    return Figures.of(100 * share) + " %";
  }

  private String ended(SearchOptions asked) {
    return switch (end) {
      case FOUND ->
          asked.deviations == 1
              ? "with the first run that deviates"
              : "with " + asked.deviations + " runs that deviate";
      case RUNS -> "with the last run";
      case TIME -> "by --time, " + asked.time;
      case INTERRUPTED -> "early, by Ctrl-C";
      case FAILED -> "by a run that failed";
    };
  }
}
