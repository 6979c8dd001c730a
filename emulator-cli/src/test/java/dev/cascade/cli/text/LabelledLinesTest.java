package dev.cascade.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.Line.Rank;
import dev.cascade.run.result.LineLayout;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rows of labelled lines, and which of them get room on a screen. */
class LabelledLinesTest {
  private static final List<Line> LINES =
      List.of(
          Line.of(Label.TRIGGER, Rank.ESSENTIAL, "a burst")
              .withTime(Duration.ofSeconds(30))
              .withFigure("proved"),
          Line.of(Label.CHAIN, Rank.MINOR, "an aside ".repeat(10).strip()),
          Line.of(Label.CHAIN, Rank.MAJOR, "jobs pile up"),
          Line.of(Label.LOOP, Rank.ESSENTIAL, "db is out of CPU"),
          Line.of(Label.LOOP, Rank.ESSENTIAL, "calls time out").withFigure("151ms → 3s"),
          Line.of(Label.LOOP, Rank.ESSENTIAL, "jobs return"));

  private static List<String> fit(int rows) {
    Digest digest = new Digest();
    digest.section(2, LINES, Digest::priority, new Paint(false));
    digest.omit("details");
    return digest.fit(rows);
  }

  @Test
  void minorLineGoesFirstAndLeavesItsLabelToTheNext() {
    assertThat(fit(7))
        .containsExactly(
            "  TRIGGER  30s  a burst (proved)",
            "  CHAIN    jobs pile up",
            "  LOOP  ┌> db is out of CPU",
            "%-70s151ms → 3s".formatted("        │  calls time out"),
            "        └─ jobs return",
            "",
            "  omitted  1 line, details (-v shows all)");
  }

  @Test
  void loopIsShownEvenWithoutRoom() {
    assertThat(String.join("\n", fit(2)))
        .contains("┌>", "│", "└─", "2 lines")
        .doesNotContain("CHAIN");
  }

  @Test
  void asciiLayoutHasNoOtherCharacters() {
    assertThat(LineLayout.ASCII.rows(LINES, 2)).allMatch(row -> row.matches("[ -~]{1,80}"));
  }

  @Test
  void controlCharactersOfNamesAreReplaced() {
    assertThat(LineLayout.UNICODE.rows(List.of(Line.of(Label.NOTE, Rank.MAJOR, "a\u001b[31m")), 0))
        .containsExactly("NOTE     a?[31m");
  }
}
