package dev.cascade.study.explore;

import dev.cascade.engine.agent.ClockOrigins;
import dev.cascade.engine.agent.Instrumenting;
import dev.cascade.engine.agent.RealThreads;
import dev.cascade.engine.check.Usage;
import dev.cascade.run.Design;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that plain processes which passed did not depend on real times or threads. A comparison
 * with a real time shows by its effect: the run changes when its clocks begin on the other side of
 * the real ones.
 */
public final class OutsideCheck implements AutoCloseable {
  /** The name for {@code env.allow} that spares the repeats. */
  private static final String CLOCKS = "clocks";

  /** Further repeats on each side; a coin that the clock seeds passes them once in 4^6 times. */
  private static final int CONTROLS = 6;

  private final Search search;
  private final @Nullable RealThreads threads;

  /** The parts that change with any origin, as time stamps do, and so prove nothing. */
  private final Set<Part> unsteady = EnumSet.noneOf(Part.class);

  private enum Part {
    MESSAGES,
    RESULTS,
    STATES;

    boolean differs(SearchRun one, SearchRun other) {
      return switch (this) {
        case MESSAGES -> !one.traceHash().equals(other.traceHash());
        case RESULTS -> one.contents().resultsHash() != other.contents().resultsHash();
        case STATES -> one.contents().statesHash() != other.contents().statesHash();
      };
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Begins to watch threads; create it before the runs. */
  public OutsideCheck(Search search) {
    this.search = search;
    this.threads = watch(search.scenario());
  }

  private static @Nullable RealThreads watch(Scenario scenario) {
    if (scenario.faults() == null || Design.ownEntries(scenario).isEmpty()) {
      return null;
    }
    Instrumenting.installForPlainProcesses();
    return Instrumenting.warnings().isEmpty()
        ? RealThreads.watch(
            scenario.topology().stream().<Class<?>>map(entry -> entry.model().getClass()).toList())
        : null;
  }

  /** Returns the warnings for a single run. It is not repeated, as its test may count effects. */
  public List<String> warningsOf(RunResult run) {
    List<String> allowed = subjects(run, Usage.Topic.ALLOWED);
    List<String> warnings = ofThreads(allowed);
    if (!allowed.contains(CLOCKS)) {
      for (String place : subjects(run, Usage.Topic.CLOCK)) {
        warnings.add(
            "A process reads a JDK clock%s. One run cannot show whether that is compared with a real time; holdsIn checks it. If that gives no warning, call env.allow(\"%s\")."
                .formatted(place, CLOCKS));
      }
    }
    return warnings;
  }

  private static List<String> subjects(RunResult run, Usage.Topic topic) {
    return run.findings().checks().usage().stream()
        .filter(one -> one.topic() == topic)
        .map(Usage::subject)
        .toList();
  }

  /** Adds its warnings to a search that found nothing. The condition can end the repeats early. */
  void judge(Search.Outcome outcome, BooleanSupplier mustEnd) {
    if (outcome.tally().hits().isEmpty()
        && (outcome.end() == Search.End.RUNS || outcome.end() == Search.End.TIME)) {
      Coverage coverage = outcome.coverage();
      List<String> allowed = coverage.subjects(Usage.Topic.ALLOWED);
      ofThreads(allowed).forEach(coverage::warn);
      if (!allowed.contains(CLOCKS) && !coverage.clockReaders().isEmpty()) {
        ofClocks(coverage, mustEnd).ifPresent(coverage::warn);
      }
    }
  }

  private List<String> ofThreads(List<String> allowed) {
    List<String> warnings = new ArrayList<>();
    if (threads != null) {
      threads
          .places()
          .forEach(
              (method, place) -> {
                if (!allowed.contains(method)) {
                  warnings.add(
                      "A real thread runs your code (%s), whose work the search does not test. If a process feeds it, use a child actor. If it cannot affect the result, call env.allow(\"%s\")."
                          .formatted(place, method));
                }
              });
      threads
          .sharing(search.scenario().topology(), allowed)
          .forEach(
              (type, thread) ->
                  warnings.add(
                      "A real thread (%s) shares a %s with your code, and the search does not test its work. If a process feeds it, use a child actor. If it cannot affect the result, call env.allow(\"%s\")."
                          .formatted(thread, type, type)));
    }
    return warnings;
  }

  private Optional<String> ofClocks(Coverage coverage, BooleanSupplier mustEnd) {
    int repeated = 0;
    for (SearchRun run : coverage.clockReaders()) {
      String change = changeOf(run);
      if (change != null) {
        return Optional.of(
            "The run with %s has %s if the JDK's clocks begin at another time. Maybe a reading%s is compared with a real time, from a static field or the test? Read both times inside the process. If it is intended, as with a fixed date, call env.allow(\"%s\")."
                .formatted(
                    run.plan().words(),
                    change,
                    coverage.subjects(Usage.Topic.CLOCK).get(0),
                    CLOCKS));
      }
      repeated++;
      // A repeat of whole programs needs fresh classes, and so costs many runs.
      if (mustEnd.getAsBoolean() || Design.runsPrograms(search.scenario())) {
        break;
      }
    }
    coverage.note(
        new Coverage.Line(
            "clocks",
            "%d of %d runs that read them also hold with other origins"
                .formatted(repeated, coverage.clockRuns())));
    if (!unsteady.isEmpty()) {
      coverage.note(
          new Coverage.Line(
              "not checked",
              "whether a real time affects the %s, which change with any origin of the clocks"
                  .formatted(String.join(" and ", unsteady.stream().map(Part::word).toList()))));
    }
    return Optional.empty();
  }

  private @Nullable String changeOf(SearchRun run) {
    SearchRun moved = repeat(run, ClockOrigins.onOtherSide(0));
    if (moved.isHit() || moved.failed() != null) {
      return "another verdict";
    }
    for (Part part : Part.values()) {
      if (!unsteady.contains(part) && part.differs(run, moved)) {
        if (dependsOnSide(run, part)) {
          return "other " + part.word();
        }
        unsteady.add(part);
      }
    }
    return null;
  }

  private boolean dependsOnSide(SearchRun run, Part part) {
    return IntStream.rangeClosed(1, CONTROLS)
        .allMatch(
            steps ->
                !part.differs(run, repeat(run, ClockOrigins.onUsualSide(steps)))
                    && part.differs(run, repeat(run, ClockOrigins.onOtherSide(steps))));
  }

  private SearchRun repeat(SearchRun run, ClockOrigins origins) {
    return SearchRun.of(
        origins.apply(() -> search.repeat(run.plan())), run.plan(), search.properties());
  }

  @Override
  public void close() {
    if (threads != null) {
      threads.close();
    }
  }
}
