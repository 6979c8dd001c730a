package dev.cascade.cli.report;

import dev.cascade.random.DurationText;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.result.Results;
import dev.cascade.run.result.Work;
import dev.cascade.scenario.GuessedValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The report's tables: measurements, work, drops, messages, journal and guesses. */
final class RunTables {
  private static final int DROPS_MAX = 100;
  private static final int MILESTONES_MAX = 300;

  private final Html html;

  private final Results results;

  RunTables(Html html, Results results) {
    this.html = html;

    this.results = results;
  }

  /** Writes them all. */
  void write(List<JournalEntry> milestones) {
    numbers();
    work();
    drops();
    messages();
    milestones(milestones);
    guesses();
  }

  private void numbers() {
    Map<String, @Nullable Double> measurements = results.measurements();
    Results.SteadyState steady = results.steadyState();
    if (!measurements.isEmpty()) {
      html.section("measurements", "Measurements");
      html.open("div", "class", "wide").open("table");
      html.head("measurement", "=value");
      measurements.forEach(
          (name, value) -> {
            html.open("tr").element("th", name, "scope", "row");
            html.element("td", Outcomes.measurement(name, value), "class", "number");
            html.close("tr");
          });
      html.close("tbody").close("table").close("div").close("section");
    }
    if (!steady.before().isEmpty() || !steady.after().isEmpty()) {
      html.section("steady-state", "Steady state");
      html.open("div", "class", "wide").open("table");
      html.head("", "probe", "tested", "result", "=measured");
      for (String when : List.of("before", "after")) {
        for (Results.Probe probe : when.equals("before") ? steady.before() : steady.after()) {
          html.open("tr").open("td");
          Marks.write(html, probe.result(), Marks.match(probe.result()));
          html.close("td").element("th", probe.name(), "scope", "row");
          html.element("td", when).element("td", probe.result().word());
          html.element("td", Outcomes.number(probe.measured()), "class", "number");
          html.close("tr");
        }
      }
      html.close("tbody").close("table").close("div").close("section");
    }
  }

  private void work() {
    Work work = results.work();
    if (work != null) { // runs of earlier versions have none
      html.section("work", "Work: whom it served");
      new WorkTable(html, work).write();
      html.close("section");
    }
  }

  private void drops() {
    html.section("drops", "Drops");
    List<Results.Drop> drops = new ArrayList<>(results.drops());
    drops.sort((one, other) -> Long.compare(other.count(), one.count()));
    if (drops.isEmpty()) {
      html.element("p", "No message was dropped.", "class", "quiet").close("section");
      return;
    }
    html.open("div", "class", "wide").open("table");
    html.head("place", "message", "why", "=count");
    for (Results.Drop drop : drops.subList(0, Math.min(DROPS_MAX, drops.size()))) {
      html.open("tr").element("th", drop.place(), "scope", "row");
      html.element("td", drop.type());
      html.element("td", drop.reason());
      html.element("td", Amounts.number(drop.count()), "class", "number");
      html.close("tr");
    }
    html.close("tbody").close("table").close("div");
    if (drops.size() > DROPS_MAX) {
      String more = "and %d more kinds, in results.json".formatted(drops.size() - DROPS_MAX);
      html.element("p", more, "class", "quiet");
    }
    html.close("section");
  }

  private void guesses() {
    List<GuessedValue> guesses = results.guesses();
    if (guesses.isEmpty()) {
      return; // none, or a run of an earlier version
    }
    html.section("guesses", "Guesses");
    html.element(
        "p",
        "Defaults that nobody has measured, and that the scenario leaves as they are. Which of them matter:",
        "class",
        "quiet");
    html.open("p", "class", "repeat");
    html.element("code", "./cascade sensitivity " + results.scenario()).close("p");
    html.open("div", "class", "wide").open("table");
    html.head("key", "value", "guessed from");
    for (GuessedValue guess : guesses) {
      html.open("tr").element("th", guess.path(), "scope", "row");
      html.element("td", guess.value());
      html.element("td", guess.note()).close("tr");
    }
    html.close("tbody").close("table").close("div").close("section");
  }

  private void messages() {
    html.section("messages", "Messages");
    html.element("p", "Message counts by outcome.", "class", "quiet");
    html.open("div", "class", "accounts");
    Results.Messages all = results.messages();
    account("came", List.of("sent", "duplicated"), all.sent(), all.duplicated());
    account(
        "became",
        List.of("handled", "dropped", "lost in crashes", "queued", "in flight"),
        all.handled(),
        all.dropped(),
        all.lostInCrashes(),
        all.queued(),
        all.inFlight());
    html.close("div").close("section");
  }

  private void account(String title, List<String> parts, long... counts) {
    html.open("table").element("caption", title, "class", "unseen").open("tbody");
    for (int i = 0; i < counts.length; i++) {
      html.open("tr").element("th", parts.get(i), "scope", "row");
      html.element("td", Amounts.number(counts[i]), "class", "number").close("tr");
    }
    html.close("tbody").open("tfoot").open("tr").element("th", "together", "scope", "row");
    html.element("td", Amounts.number(Arrays.stream(counts).sum()), "class", "number")
        .close("tr")
        .close("tfoot");
    html.close("table");
  }

  private void milestones(List<JournalEntry> milestones) {
    if (milestones.isEmpty()) {
      return;
    }
    html.section("journal", "Journal");
    html.open("details").element("summary", milestones.size() + " entries, events left out");
    html.open("div", "class", "wide").open("table");
    html.head("=time", "kind", "name", "");
    for (JournalEntry entry : milestones.subList(0, Math.min(MILESTONES_MAX, milestones.size()))) {
      html.open("tr");
      html.element(
          "td", DurationText.instant(Duration.ofNanos(entry.timeNanos())), "class", "number");
      html.element("td", entry.kind().word());
      html.element("th", entry.name(), "scope", "row");
      html.element("td", fields(entry)).close("tr");
    }
    html.close("tbody").close("table").close("div");
    html.element("p", "All of it is in journal.jsonl.", "class", "quiet").close("details");
    html.close("section");
  }

  private static String fields(JournalEntry entry) {
    return entry.fields().entrySet().stream()
        .map(field -> field.getKey() + " " + field.getValue())
        .collect(Collectors.joining(", "));
  }
}
