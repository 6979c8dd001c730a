package dev.cascade.models.recount;

import static dev.cascade.models.recount.Mismatch.require;
import static dev.cascade.models.recount.Mismatch.requireAny;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.models.recount.Printed.Unit;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.scenario.MethodStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recounts the lines of triggers and cuts. Counts of seeds, the impact that is left and the harm
 * with a cut come from runs that no folder stores, so they are only compared with the trials.
 */
record TriggerCheck(StoredRun run, Episode episode) {
  /** A step's time is in the journal, and its numbers are its settings or what it drew. */
  static void step(StoredRun run, Duration at, Printed text) {
    List<JournalEntry> done = new ArrayList<>(run.journal);
    done.removeIf(
        one ->
            one.kind() != JournalEntry.Kind.STEP
                || !text.names(one.name())
                || one.timeNanos() != at.toNanos());
    require(!done.isEmpty(), "the journal has no such step at %s", at);
    JournalEntry entry = done.get(0);
    String drawn = entry.fields().getOrDefault("target", "");
    Matcher many = Pattern.compile("\\((\\d+)\\)$").matcher(drawn);
    text.expectBefore(
        "of them", many.find() ? Integer.parseInt(many.group(1)) : drawn.split(",", -1).length);
    text.expectBefore(
        "times in all",
        run.steps().stream().filter(one -> one.name().equals(entry.name())).toList().size());
    if (text.says(" until \\d")) {
      text.expect(run.times(JournalEntry.Kind.UNDO, entry.name()).getFirst());
    }
    if (text.says("and again from")) {
      require(
          run.steps().stream()
              .filter(one -> one.timeNanos() > at.toNanos())
              .anyMatch(one -> text.accept(Duration.ofNanos(one.timeNanos()))),
          "no step follows then");
    }
    settings(run, entry.name()).forEach(text::quote);
    text.requireNoneOpen();
  }

  /** A step's values as written, the lengths of its lists, and its values with all defaults. */
  private static List<String> settings(StoredRun run, String name) {
    List<String> settings = new ArrayList<>();
    for (JsonNode step : run.spec.path("method")) {
      if (step.path("name").asText().equals(name)) {
        for (JsonNode value : step.<ObjectNode>deepCopy().remove(List.of("at", "description"))) {
          settings.add(value.isArray() ? value.size() + " " + value : value.toString());
        }
      }
    }
    for (MethodStep step : run.scenario.method()) {
      if (step.name().equals(name) && step.deed() instanceof MethodStep.Operate<?, ?> operate) {
        settings.add(
            operate.parameters().toString().replaceAll("=(PT)?", " ").toLowerCase(Locale.ROOT));
      }
    }
    return settings;
  }

  private Period period() {
    return new Period(episode.from(), episode.to());
  }

  void trigger(Line line, List<Line> incident) {
    Printed figure = new Printed(line.figure());
    figure.accept(
        Unit.PLAIN, episode.trials().stream().mapToInt(Episode.Trial::seeds).max().orElse(0));
    figure.requireNoneOpen();
    Printed text = new Printed(line.text());
    Episode.LoadRise rise = episode.loadRise();
    if (line.at() != null) {
      step(run, line.at(), text);
    } else if (text.says("seeds")) {
      requireAny(episode.trials(), trial -> seeds(trial, new Printed(line.text())));
      return;
    } else if (text.says("^without")) {
      withoutCauses(text);
    } else if (rise != null && text.has(Unit.RATE)) {
      risen(new Requests(run, List.of(rise.load()), null), text);
    } else {
      List<String> untold = new ArrayList<>(episode.causes());
      for (Line other : incident) {
        if (other.label() == Label.TRIGGER && other.at() != null) {
          untold.removeIf(new Printed(other.text())::names);
        }
      }
      if (text.has(Unit.PLAIN)) {
        text.expect(Unit.PLAIN, untold.size());
      }
      if (text.says("^not ruled out")) {
        text.expect(Collections.min(untold.stream().map(this::timeOf).toList()));
      }
    }
    text.requireNoneOpen();
  }

  /** A step's last run up to the episode's start, or else its first. */
  private Duration timeOf(String step) {
    List<Duration> times = run.times(JournalEntry.Kind.STEP, step);
    return times.stream()
        .filter(time -> time.compareTo(episode.from().plus(run.tick())) <= 0)
        .reduce(times.getFirst(), (_, later) -> later);
  }

  private static void seeds(Episode.Trial trial, Printed text) {
    require(text.names().equals(trial.without()), "the trial is without %s", trial.without());
    text.expect(Unit.PLAIN, trial.harmedWith());
    text.expect(Unit.PLAIN, trial.seeds());
    text.expect(Unit.PLAIN, trial.harmed());
    text.requireNoneOpen();
  }

  private void withoutCauses(Printed text) {
    List<Episode.Trial> trials = new ArrayList<>(episode.trials());
    trials.removeIf(one -> one.without().isEmpty() || !episode.causes().containsAll(one.without()));
    require(!trials.isEmpty(), "no trial leaves out its causes");
    double most = 0;
    for (Episode.Trial trial : trials) {
      require(
          text.says("^without ``")
              ? text.names().subList(0, 1).equals(trial.without())
              : episode.causes().size() > 1,
          "the trial is without %s",
          trial.without());
      most =
          Math.max(
              most,
              text.says("fail") ? failedShare(run.without(trial.without())) : trial.harmLeft());
    }
    if (episode.kind() == Episode.Kind.VIOLATION) {
      require(text.says("mostly") == (most > 0), "%s of the violation is left", most);
    } else {
      text.expectShare(most);
    }
  }

  private double failedShare(StoredRun in) {
    return new Requests(in, episode.loads(), null).failedShare(period());
  }

  private void risen(Requests load, Printed text) {
    Period start =
        new Period(
            episode.from(), Collections.min(List.of(episode.to(), episode.from().plusSeconds(15))));
    text.expect(start.from());
    text.expect(start.to());
    text.expect(Unit.RATE, load.sentRate(start));
    requireAny(
        new Calm(run, episode).periods(),
        calm -> {
          Duration end =
              Collections.min(List.of(calm.to(), run.tickAt(calm.from().plusSeconds(30))));
          text.expect(Unit.RATE, load.sentRate(new Period(calm.from(), end)));
        });
  }

  void cut(Episode.Cut cut, Line line) {
    require(line.text().contains(cut.change()), "it is another cut");
    Printed text = new Printed(line.text() + " " + line.figure());
    Unit unit = text.has(Unit.SHARE) ? Unit.SHARE : Unit.PLAIN;
    text.expect(unit, text.says("\\bfail\\b") ? failedShare(run) : cut.harm());
    text.expect(unit, cut.harmLeft());
    text.accept(Unit.PLAIN, cut.relieved());
    text.accept(Unit.PLAIN, cut.seeds());
    text.requireNoneOpen();
  }
}
