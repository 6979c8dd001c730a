package dev.cascade.cli.report;

import dev.cascade.random.DurationText;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Line;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Writes labelled lines, with their causal graph beside them. */
public final class LineList {
  private LineList() {}

  /** Writes the lines of one incident or finding; the graph may be empty. */
  public static void write(Html html, List<Line> lines, List<Fact> graph) {
    html.open("div", "class", "incident").open("dl", "class", "labelled");
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      if (i == 0 || !line.sharesLabelWith(lines.get(i - 1))) {
        String style =
            line.label().isHarm() ? "harm" : line.label().name().toLowerCase(Locale.ROOT);
        html.open("div", "class", "line-" + style).element("dt", line.label().name());
      }
      html.open("dd");
      Duration at = line.at();
      html.sentence(
          (at != null && line.label() == Line.Label.TRIGGER
                  ? "at " + DurationText.rounded(at) + ", "
                  : "")
              + line.text().replace(" %", "\u00A0%"));
      if (!line.figure().isEmpty()) {
        html.text(" ").element("small", line.figure());
      }
      html.close("dd");
      if (i + 1 == lines.size() || !line.sharesLabelWith(lines.get(i + 1))) {
        html.close("div");
      }
    }
    html.close("dl");
    if (GraphDrawing.isWorthDrawing(graph)) {
      String harm =
          lines.stream()
              .filter(line -> line.label().isHarm())
              .map(Line::text)
              .findFirst()
              .orElse("the finding");
      new GraphDrawing(html, graph, harm).write();
    }
    html.close("div");
  }
}
