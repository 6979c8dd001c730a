package dev.cascade.study.story;

import dev.cascade.engine.story.StoryPlan.Mode;
import dev.cascade.run.diagram.FailurePage;
import dev.cascade.text.Markup;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A page without scripts: the diagram of a story's request, with the verdicts at each step. */
final class StoryPage {
  /** The width of a host's lane, and that of all lanes, in pixels. */
  private static final int LANE_MAX = 90;

  private static final int LANES_MAX = 300;

  /** The distance of an arrow from the top of its row. */
  private static final int ARROW_Y = 14;

  private static final String STYLE =
      """
      table { border-collapse: collapse; table-layout: fixed; width: 100%; max-width: 90rem; }
      th, td { padding: 3px .4rem; text-align: left; vertical-align: top; font-size: 13px; overflow-wrap: anywhere; }
      td:first-child { position: relative; padding: 0; height: 28px; }
      thead th { position: sticky; top: 0; z-index: 1; background: Canvas; vertical-align: bottom; }
      thead th:first-child { padding: 0; font-weight: normal; }
      thead b { display: inline-block; vertical-align: bottom; text-align: center; }
      .time { width: 4.6rem; }
      .points { width: 36%; }
      tbody tr:hover { background: #8882; }
      svg { position: absolute; top: 0; left: 0; height: 100%; overflow: visible; font-size: 13px; }
      text { fill: currentColor; text-anchor: middle; }
      line, polyline { stroke: currentColor; fill: none; }
      .lane { stroke: #8886; }
      .reply { opacity: .6; }
      .reply line:not(.lane) { stroke-dasharray: 4 3; }
      .point { display: inline-block; margin: 1px 4px 1px 0; padding: 0 5px; border: 1px solid; border-radius: 4px; }
      .untried { opacity: .6; border-style: dashed; }
      .holds { color: light-dark(#176f2c, #6fd585); }
      .violated { color: light-dark(#b3261e, #ff8a80); font-weight: bold; }
      .inconclusive, .refused { color: light-dark(#8a5a00, #ffc857); font-weight: bold; }
      """;

  private final Map<Point, StoryVerdict.Result> results;
  private final Markup page;
  private final List<String> lanes;
  private final int laneWidth;

  private StoryPage(Markup page, Map<Point, StoryVerdict.Result> results, List<SeenEffect> rows) {
    this.page = page;
    this.results = results;
    this.lanes =
        rows.stream()
            .flatMap(one -> Stream.of(one.sender().name(), one.receiver().name()))
            .distinct()
            .toList();
    this.laneWidth = Math.min(LANE_MAX, LANES_MAX / Math.max(1, lanes.size()));
  }

  /** Returns the page. Points without a verdict have not been tried. */
  static String of(String title, StorySearch search, StoryVerdict verdict) {
    Markup page = FailurePage.begin(title, STYLE);
    page.element(
        "p",
        verdict.headline()
            + ". Each row is a message or a write of the run without a fault. Each verdict is that of one fault there.");
    page.element("pre", String.join("\n", verdict.text()));
    verdict.leak().ifPresent(leak -> page.element("pre", String.join("\n", leak.lines())));
    search
        .listings()
        .forEach(
            (mode, run) -> {
              if (search.listings().size() > 1) {
                page.element(
                    "h2",
                    mode == Mode.SWAPPED ? "The second attempt leads" : "The first attempt leads");
              }
              Map<SeenEffect, List<Point>> points =
                  search.points().stream()
                      .filter(one -> one.mode() == mode)
                      .sorted(Comparator.comparing(Point::kind))
                      .collect(
                          Collectors.groupingBy(
                              Point::write, LinkedHashMap::new, Collectors.toList()));
              List<SeenEffect> rows =
                  Stream.concat(
                          points.keySet().stream(),
                          run.watch.steps().rows().stream()
                              .flatMap(row -> Stream.concat(Stream.of(row), row.reply().stream()))
                              .map(StoryRow::seen))
                      .distinct()
                      .sorted(SeenEffect.ORDER)
                      .toList();
              new StoryPage(page, verdict.results(), rows).table(rows, points);
            });
    verdict.causes.all().forEach(cause -> describe(cause, verdict, page));
    return page.close("body").close("html").toString();
  }

  private static void describe(Causes.Cause cause, StoryVerdict verdict, Markup page) {
    page.element("h2", cause.words().lines().findFirst().orElse(""));
    if (!cause.differences().isEmpty()) {
      page.element("pre", cause.words().substring(cause.words().indexOf('\n') + 1).stripIndent());
    }
    page.open("ul");
    for (Point point : cause.points()) {
      page.element(
          "li",
          "point %d: %s".formatted(point.number(), point.name()),
          "id",
          "point-" + point.number());
    }
    page.close("ul");
    cause.points().stream()
        .map(point -> Objects.requireNonNull(verdict.results().get(point)).message())
        .filter(message -> !message.isEmpty())
        .forEach(message -> page.element("pre", message));
  }

  private void table(List<SeenEffect> rows, Map<SeenEffect, List<Point>> points) {
    page.open("table").open("thead").open("tr");
    page.open("th", "style", "width: %dpx".formatted(laneWidth * lanes.size()));
    lanes.forEach(lane -> page.element("b", lane, "style", "width: %dpx".formatted(laneWidth)));
    page.close("th").element("th", "time", "class", "time").element("th", "step");
    page.element("th", "faults", "class", "points").close("tr").close("thead").open("tbody");
    for (SeenEffect seen : rows) {
      List<Point> own = points.getOrDefault(seen, List.of());
      page.open("tr", "class", own.isEmpty() && seen.isReply() ? "reply" : "step").open("td");
      arrow(seen);
      page.close("td");
      page.element("td", String.format(Locale.ROOT, "%.4fs", seen.timeNanos() / 1e9))
          .element("td", seen.name())
          .open("td");
      own.forEach(this::verdictOf);
      page.close("td").close("tr");
    }
    page.close("tbody").close("table");
  }

  private void arrow(SeenEffect seen) {
    page.open("svg", "width", "" + laneWidth * lanes.size()).element("title", seen.words());
    lanes.forEach(lane -> line(xOf(lane), "0", xOf(lane), "100%", "lane"));
    int from = xOf(seen.sender().name());
    int to = xOf(seen.receiver().name());
    int y = ARROW_Y;
    if (from == to) {
      page.element("text", "\u25A0", "x", "" + from, "y", "" + (y + 4));
    } else {
      int back = to + (from < to ? -8 : 8);
      line(from, "" + y, to, "" + y, "arrow");
      page.element(
          "polyline", "", "points", "%d,%d %d,%d %d,%d".formatted(back, y - 4, to, y, back, y + 4));
    }
    page.close("svg");
  }

  private void line(int x1, String y1, int x2, String y2, String style) {
    page.element("line", "", "x1", "" + x1, "y1", y1, "x2", "" + x2, "y2", y2, "class", style);
  }

  private void verdictOf(Point point) {
    StoryVerdict.Result result = results.get(point);
    String word = result == null ? "untried" : result.outcome().name().toLowerCase(Locale.ROOT);
    String text = "%s: %s".formatted(point.kind().title, result == null ? "not tried" : word);
    String title =
        "point %d: %s%s"
            .formatted(
                point.number(),
                point.lastingName(),
                result == null ? "" : "; judged " + result.judgement().words());
    if (result != null && result.judgement().way().isShared()) {
      text += result.judgement().equal() == null ? " (chain)" : " (equal)";
    }
    if (result == null || !result.outcome().isFailure()) {
      page.element("span", text, "class", "point " + word, "title", title);
    } else {
      page.element(
          "a", text, "class", "point " + word, "title", title, "href", "#point-" + point.number());
    }
  }

  private int xOf(String lane) {
    return laneWidth * lanes.indexOf(lane) + laneWidth / 2;
  }
}
