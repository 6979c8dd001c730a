package dev.cascade.models;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.analysis.AnswerSearch;
import dev.cascade.analysis.words.MechanismLines;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.Line.Rank;
import dev.cascade.run.result.LineLayout;
import dev.cascade.run.result.ResultMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The labelled lines of small runs. */
class LinesScenarioTest {
  private static Answer answer(String... steps) {
    return AnswerSearch.of(run(steps));
  }

  private static RunResult run(String... steps) {
    String spec =
        """
        duration: 3m
        topology:
          - {name: app, model: service, config: {threads: 50, queue: {capacity: 10}, endpoints: [{path: /, hold: 10ms}]}}
        load: [{name: users, executor: constant-arrival-rate, target: app, path: /, rate: 5/s, timeout: 5s}]
        method: [{%s}]
        """;
    return Scenarios.start(spec.replace("%s", String.join("}, {", steps))).runToEnd();
  }

  private static List<String> texts(Answer answer, Label label) {
    return answer.lines().stream().filter(line -> line.label() == label).map(Line::text).toList();
  }

  @Test
  void laterSlownessDoesNotDiluteAShortTotalOutage() {
    Answer answer =
        answer(
            "name: down, at: 30s, action: crash, target: app/server, duration: 10s",
            "name: lag, at: 30s, action: latency, target: app, direction: from, latency: 900ms");

    assertThat(answer.lines().get(0).label()).isEqualTo(Label.OUTAGE);
    assertThat(answer.lines().get(0).text())
        .matches("(all|[89]\\d % of) requests fail from 3.s to 4.s");
    assertThat(texts(answer, Label.SLOW)).singleElement().asString().endsWith("with no recovery");
    assertThat(answer.lines())
        .filteredOn(line -> line.label() == Label.SLOW)
        .extracting(Line::figure)
        .allMatch(figure -> figure.matches("median .* → 9\\d\\dms"));
  }

  @Test
  void totalOutageOfALoadThatStopsKeepsTheHeadline() {
    RunResult result =
        Scenarios.start(
                """
        duration: 3m
        topology:
          - {name: app, model: service, config: {threads: 50, queue: {capacity: 10}, endpoints: [{path: /}]}}
        load:
          - {name: senders, executor: constant-arrival-rate, target: app, path: /, rate: 20/s, timeout: 1s}
          - {name: users, executor: constant-arrival-rate, target: app, path: /, rate: 50/s, timeout: 5s}
        method:
          - {name: lag, at: 30s, action: delay, target: app, latency: 1100ms, duration: 35s}
          - {name: flaky, at: 30s, action: error, target: app, share: 5%}
          - {name: give-up, at: 1m, action: change-rate, target: senders, rate: 0/s}
        """)
            .runToEnd();

    Answer answer = AnswerSearch.of(result);

    assertThat(answer.lines().get(0).text())
        .isEqualTo("all requests of `senders` time out from 31s to 1m1s");
    assertThat(texts(answer, Label.ERRORS))
        .singleElement()
        .asString()
        .endsWith("of `users` fail from 31s, with no recovery");
  }

  @Test
  void totalOutageNamesTheLaterStepWithWhichItBegan() {
    Answer answer =
        answer(
            "name: flaky, at: 30s, action: error, target: app, share: 40%",
            "name: reboot, at: 90s, action: crash, target: app/server, duration: 20s");

    assertThat(texts(answer, Label.OUTAGE).get(0))
        .startsWith("all requests fail from 1m")
        .endsWith(", right after `reboot`");
  }

  @Test
  void factsShowTheirTimesAndOnlyTheirOwnCauses() {
    List<Fact> facts =
        List.of(
            fact("a", List.of()),
            fact("b", List.of(new Fact.Cause(0, Fact.Evidence.MESSAGE))),
            fact("c", List.of(new Fact.Cause(0, Fact.Evidence.WAIT))));

    assertThat(LineLayout.ASCII.rows(MechanismLines.of(facts, step -> true), 0))
        .containsExactly(
            "CHAIN    by time; <- means fed by",
            "     0s  1 a",
            "     0s  2 b <-1",
            "     0s  3 c <-1");
  }

  private static Fact fact(String text, List<Fact.Cause> causes) {
    return new Fact(
        Fact.Kind.EVENT,
        Fact.Part.CHAIN,
        "app",
        text,
        Duration.ZERO,
        text,
        "",
        causes,
        null,
        false,
        0,
        null);
  }

  @Test
  void totalOutageThatOperatorsBeginIsNoHeadline() {
    Answer answer =
        answer(
            "name: flaky, at: 30s, action: error, target: app, share: 40%",
            "name: close, at: 150s, action: configure, target: app, set: {endpoints.0.errorRate: 100%}");

    assertThat(texts(answer, Label.OUTAGE))
        .satisfiesExactly(
            headline ->
                assertThat(headline).matches("\\d+ % of requests fail from 3.s, with no recovery"),
            later -> assertThat(later).endsWith("right after `close`"));
  }

  @Test
  void episodesOfOneRepeatingStepAreOneIncident() {
    Answer answer =
        answer(
            "name: flap, when: seconds() > 30.0, after: 0s, times: 3, cooldown: 40s, action: crash, target: app/server, duration: 5s");

    assertThat(answer.episodes()).hasSize(3);
    assertThat(answer.lines().get(0).episodes()).containsExactly(0, 1, 2);
    assertThat(texts(answer, Label.OUTAGE)).last().asString().contains("worst of 3 episodes");
    assertThat(texts(answer, Label.TRIGGER))
        .containsExactly("`flap` crashed app/server, 3 times in all");
  }

  @Test
  void episodesOfDifferentStepsStayApart() {
    Answer answer =
        answer(
            "name: blip, at: 30s, action: crash, target: app/server, duration: 5s",
            "name: long, at: 2m, action: crash, target: app/server, duration: 20s");

    assertThat(texts(answer, Label.TRIGGER))
        .containsExactly("`long` crashed app/server", "`blip` crashed app/server");
    assertThat(answer.linesOf(answer.episodes().get(1)))
        .noneMatch(line -> line.text().contains("`long`"));
  }

  @Test
  void violationEndsAfterTheStepsDuringIt() {
    RunResult result =
        Scenarios.start(
                """
        duration: 2m
        topology:
          - {name: app, model: service, config: {threads: 50, queue: {capacity: 10}, endpoints: [{path: /}]}}
        load: [{name: users, executor: constant-arrival-rate, target: app, path: /, rate: 5/s, timeout: 5s}]
        method:
          - {name: rush, at: 30s, action: change-rate, target: users, rate: 50/s}
          - {name: throttle, at: 1m, action: change-rate, target: users, rate: 5/s}
        properties: [{name: few, always: "sum(rate('http_server_requests_total', '5s')) < 25"}]
        """)
            .runToEnd();

    assertThat(texts(AnswerSearch.of(result), Label.END))
        .containsExactly("it ends after `throttle`");
  }

  @Test
  void stepThatNeverRanIsACaveat() {
    assertThat(answer("name: react, when: success() < 50%, action: restart, target: app").lines())
        .contains(Line.of(Label.NOTE, Rank.CAVEAT, "Not reached in this run: the step `react`."));
  }

  @Test
  void answerIsReadBackWithOrWithoutItsLines() throws IOException {
    Answer answer = answer("name: blip, at: 30s, action: crash, target: app/server, duration: 5s");
    ObjectNode json = ResultMapper.tree(answer);
    assertThat(ResultMapper.read(json.toString(), Answer.class).lines()).isEqualTo(answer.lines());

    json.remove("lines");
    assertThat(ResultMapper.read(json.toString(), Answer.class).lines()).isEmpty();
  }

  @Test
  void failedAssertionShowsTheLines() {
    RunResult result = run("name: blip, at: 30s, action: crash, target: app/server, duration: 5s");

    assertThatThrownBy(() -> assertThat(result).doesNoHarm())
        .hasMessageContainingAll(
            "  OUTAGE   ", "  TRIGGER  30s  `blip` crashed app/server (recorded)");
  }
}
