package dev.cascade.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.analysis.words.MechanismLines;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Fact.Cause;
import dev.cascade.run.result.Fact.Evidence;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.Line.Rank;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The drawing of a causal graph. */
class GraphDrawingTest {
  private static Fact fact(Fact.Kind kind, Fact.Part part, String text, Cause... causes) {
    return new Fact(
        kind,
        part,
        "db",
        "x",
        Duration.ZERO,
        text,
        "",
        List.of(causes),
        kind == Fact.Kind.LIMIT ? Evidence.WAIT : kind == Fact.Kind.EVENT ? Evidence.STATE : null,
        false,
        0,
        null);
  }

  private static String drawn(Fact... facts) {
    Html html = new Html();
    LineList.write(
        html, List.of(Line.of(Label.OUTAGE, Rank.ESSENTIAL, "all fail")), List.of(facts));
    return html.toString();
  }

  @Test
  void drawsEachLinkAndDashesTheInferredOne() {
    String page =
        drawn(
            fact(Fact.Kind.STEP, Fact.Part.CHAIN, "<burst>"),
            fact(
                Fact.Kind.LIMIT,
                Fact.Part.LOOP,
                "no CPU",
                new Cause(0, Evidence.STATE),
                new Cause(2, Evidence.WAIT)),
            fact(Fact.Kind.LOAD, Fact.Part.LOOP, "retries", new Cause(1, Evidence.MESSAGE)));

    assertThat(page)
        .containsOnlyOnce("cause-back")
        .containsOnlyOnce("<path class=\"cause-inferred\"")
        .contains("inferred from state", "&lt;burst")
        .doesNotContain("<burst>");
    assertThat(Pattern.compile("<path class").matcher(page).results())
        .as("three causes and the harm")
        .hasSize(4);
  }

  @Test
  void stepsAloneAreNotDrawn() {
    assertThat(drawn(fact(Fact.Kind.STEP, Fact.Part.CHAIN, "burst")))
        .contains("all fail")
        .doesNotContain("<svg");
  }

  @Test
  void dashesAnInferredLinkToTheHarm() {
    assertThat(drawn(fact(Fact.Kind.EVENT, Fact.Part.CHAIN, "sealed")))
        .containsOnlyOnce("<path class=\"cause-inferred\"");
  }

  @Test
  void foldsMinorLinesAndKeepsALinkThroughThemInferred() {
    List<Fact> graph =
        List.of(
            fact(Fact.Kind.LOAD, Fact.Part.CHAIN, "retries"),
            new Fact(
                Fact.Kind.CALL,
                Fact.Part.CHAIN,
                "db",
                "x",
                Duration.ZERO,
                "calls are refused",
                "",
                List.of(new Cause(0, Evidence.STATE)),
                Evidence.MESSAGE,
                true,
                0,
                null),
            fact(Fact.Kind.LOAD, Fact.Part.CHAIN, "reconnects", new Cause(1, Evidence.MESSAGE)));
    Html html = new Html();
    LineList.write(html, MechanismLines.of(graph, step -> true), graph);
    String[] parts = html.toString().split("<details", -1);

    assertThat(parts[0]).contains("retries", "reconnects").doesNotContain("refused");
    assertThat(parts[1]).contains("All 4 lines", "calls are refused");
    assertThat(ShortGraph.of(graph).get(0).harmLink()).isEqualTo(Evidence.STATE);
    assertThat(ShortGraph.of(graph).get(1).causes()).containsExactly(new Cause(0, Evidence.STATE));
  }

  @Test
  void aLongAccountFoldsItsNotesButNoCaveat() {
    List<Line> lines =
        new ArrayList<>(Collections.nCopies(20, Line.of(Label.NOTE, Rank.MAJOR, "a symptom")));
    lines.add(Line.of(Label.NOTE, Rank.CAVEAT, "a doubt"));

    assertThat(LineList.mainLines(lines)).map(Line::text).containsExactly("a doubt");
  }
}
