package dev.cascade.study.story;

import dev.cascade.jvm.story.StoryProgram.Mode;
import dev.cascade.run.diagram.FailurePage;
import dev.cascade.search.SeenEffect;
import dev.cascade.search.StoryPoints.Kind;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.study.story.StorySearch.Trial;
import dev.cascade.text.Markup;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A page without scripts: the diagram of a story's request, with the verdicts at each step. */
public final class StoryPage {
  private static final int LANE = 100;
  private static final int ROW = 30;

  private static final String STYLE =
      """
      table { border-collapse: collapse; }
      th, td { padding: 0 .5rem; text-align: left; white-space: nowrap; }
      td:first-child, th:first-child { padding: 0; }
      thead th { position: sticky; top: 0; background: Canvas; font-size: 13px; white-space: normal; }
      tbody tr:hover { background: #8882; }
      td { font-size: 13px; }
      svg { display: block; overflow: visible; font-size: 13px; }
      text { fill: currentColor; text-anchor: middle; }
      line, polyline { stroke: currentColor; fill: none; }
      .lane { stroke: #8886; }
      .reply { opacity: .6; }
      .reply line:not(.lane) { stroke-dasharray: 4 3; }
      .holds { color: light-dark(#176f2c, #6fd585); }
      .violated { color: light-dark(#b3261e, #ff8a80); font-weight: bold; }
      .inconclusive, .refused { color: light-dark(#8a5a00, #ffc857); font-weight: bold; }
      """;

  private final Map<Trial, Verdict> verdicts;
  private final Markup page;

  /**
   * The result of a point.
   *
   * @param message empty if it holds
   */
  public record Verdict(Outcome outcome, String message) {}

  private StoryPage(Markup page, Map<Trial, Verdict> verdicts) {
    this.page = page;
    this.verdicts = verdicts;
  }

  /** Returns the page. Points without a verdict have not been tried. */
  public static String of(
      String test, String headline, StorySearch search, Map<Trial, Verdict> verdicts) {
    Markup page = FailurePage.begin(test.substring(test.lastIndexOf('.') + 1), STYLE);
    page.element(
        "p",
        headline
            + ". Each row is a message or a write of the run without a fault. Each verdict is that of a run with one fault there.");
    search
        .listings()
        .forEach(
            (mode, run) -> {
              if (search.listings().size() > 1) {
                page.element(
                    "h2",
                    mode == Mode.SWAPPED ? "The second attempt leads" : "The first attempt leads");
              }
              new StoryPage(page, verdicts)
                  .table(
                      run.watch().rows(),
                      search.trials().stream().filter(one -> one.mode() == mode).toList());
            });
    verdicts.forEach(
        (trial, verdict) -> {
          if (!verdict.message().isEmpty()) {
            page.element("h2", trial.name(), "id", "point-" + trial.number())
                .element("pre", verdict.message());
          }
        });
    return page.close("body").close("html").toString();
  }

  private void table(List<StoryRow> rows, List<Trial> trials) {
    List<SeenEffect> effects =
        rows.stream()
            .flatMap(row -> Stream.concat(Stream.of(row.seen()), row.reply().stream()))
            .distinct()
            .sorted(SeenEffect.ORDER)
            .toList();
    List<String> lanes =
        effects.stream()
            .flatMap(one -> Stream.of(senderOf(one), receiverOf(one)))
            .distinct()
            .toList();
    List<Kind> kinds = trials.stream().map(one -> one.point().kind()).distinct().sorted().toList();
    page.open("div").open("table").open("thead").open("tr").open("th");
    openRow(lanes);
    lanes.forEach(lane -> page.element("text", lane, "x", "" + xOf(lane, lanes), "y", "24"));
    page.close("svg").close("th").element("th", "time").element("th", "step");
    kinds.forEach(kind -> page.element("th", kind.title));
    page.close("tr").close("thead").open("tbody");
    for (SeenEffect seen : effects) {
      List<Trial> own =
          trials.stream().filter(one -> one.point().step().seen().equals(seen)).toList();
      page.open("tr", "class", own.isEmpty() && seen.isReply() ? "reply" : "step").open("td");
      arrow(seen, lanes);
      page.close("td");
      page.element("td", String.format(Locale.ROOT, "%.4fs", seen.timeNanos() / 1e9))
          .element("td", seen.name());
      kinds.forEach(
          kind -> cell(own.stream().filter(one -> one.point().kind() == kind).findFirst()));
      page.close("tr");
    }
    page.close("tbody").close("table").close("div");
  }

  private void openRow(List<String> lanes) {
    page.open("svg", "width", "" + LANE * lanes.size(), "height", "" + ROW);
  }

  private void arrow(SeenEffect seen, List<String> lanes) {
    openRow(lanes);
    page.element("title", seen.words());
    for (String lane : lanes) {
      line(xOf(lane, lanes), 0, xOf(lane, lanes), ROW, "lane");
    }
    int from = xOf(senderOf(seen), lanes);
    int to = xOf(receiverOf(seen), lanes);
    int y = ROW / 2;
    if (from == to) {
      page.element("text", "\u25A0", "x", "" + from, "y", "" + (y + 4));
    } else {
      int back = to + (from < to ? -8 : 8);
      line(from, y, to, y, "arrow");
      page.element(
          "polyline", "", "points", "%d,%d %d,%d %d,%d".formatted(back, y - 4, to, y, back, y + 4));
    }
    page.close("svg");
  }

  private void line(int x1, int y1, int x2, int y2, String style) {
    page.element(
        "line", "", "x1", "" + x1, "y1", "" + y1, "x2", "" + x2, "y2", "" + y2, "class", style);
  }

  private void cell(Optional<Trial> trial) {
    Verdict verdict = trial.map(verdicts::get).orElse(null);
    page.open(
        "td",
        "title",
        trial.map(one -> "point %d: %s".formatted(one.number(), one.lastingName())).orElse(""));
    if (verdict != null) {
      String word = verdict.outcome().name().toLowerCase(Locale.ROOT);
      if (verdict.message().isEmpty()) {
        page.element("span", word, "class", word);
      } else {
        page.element("a", word, "class", word, "href", "#point-" + trial.orElseThrow().number());
      }
    } else if (trial.isPresent()) {
      page.text("not tried");
    }
    page.close("td");
  }

  private static int xOf(String lane, List<String> lanes) {
    return LANE * lanes.indexOf(lane) + LANE / 2;
  }

  private static String senderOf(SeenEffect seen) {
    return seen.effect().host().name();
  }

  private static String receiverOf(SeenEffect seen) {
    return Objects.requireNonNullElse(seen.effect().receiver(), seen.effect().host()).name();
  }
}
