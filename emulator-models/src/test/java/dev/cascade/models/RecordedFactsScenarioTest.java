package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Reading;
import dev.cascade.study.cause.Ablation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outages whose screens once had a guessed link, merged failures or a poor baseline (issue 87). */
@Slow
class RecordedFactsScenarioTest {
  private static RunResult run(String name, long seed) throws IOException {
    return Emulation.of(OutageMechanismsScenarioTest.read("mechanisms/" + name))
        .withSeed(seed)
        .run();
  }

  private static Episode worst(String name) throws IOException {
    return AnswerSearch.of(run(name, 1)).episodes().get(0);
  }

  private static Fact shown(Episode episode, String words) {
    List<Fact> main = episode.mechanism().stream().filter(one -> !one.minor()).toList();
    assertThat(main).map(Fact::text).anyMatch(text -> text.contains(words));
    return main.stream().filter(one -> one.text().contains(words)).findFirst().orElseThrow();
  }

  private static List<String> causes(Episode episode, Fact effect) {
    return effect.causes().stream().map(one -> episode.mechanism().get(one.fact()).text()).toList();
  }

  @Test
  void rebalanceIsToldFromItsStartAndBlamesNoThreads() throws IOException {
    Episode episode = worst("rolling-consumers");
    Fact rebalance = shown(episode, "rebalances");

    assertThat(rebalance.at()).isLessThan(shown(episode, "processes fewer records").at());
    assertThat(causes(episode, rebalance)).noneMatch(text -> text.contains("threads"));
    assertThat(episode.resource()).isNull();
    assertThat(causes(episode, shown(episode, "places a new pod")))
        .containsExactly("a rollout replaces the pods of billing");
    assertThat(episode.mechanism())
        .filteredOn(fact -> fact.text().contains("stop a deleted pod"))
        .singleElement()
        .extracting(stop -> causes(episode, stop))
        .isEqualTo(List.of("a rollout replaces the pods of billing"));
  }

  @Test
  void rejectionsDoNotExplainABacklog() throws IOException {
    Episode backlog = AnswerSearch.of(run("full-redis", 1)).episodes().get(1);

    assertThat(backlog.kind()).isEqualTo(Episode.Kind.BACKLOG);
    assertThat(shown(backlog, "rejects messages").harms()).isFalse();
    assertThat(shown(backlog, "db is out of CPU").at()).isLessThan(backlog.from());
  }

  @Test
  void pauseThatEndsInAKillComesFirstAndRefusalsFollowTheRestart() throws IOException {
    Episode episode = worst("large-lease");
    Fact refusals = shown(episode, "/put are refused");

    assertThat(shown(episode, "etcd pauses").at()).isLessThan(episode.from());
    assertThat(refusals.at()).isGreaterThanOrEqualTo(shown(episode, "restarted etcd").at());
    assertThat(causes(episode, refusals)).containsExactly("restarted etcd/server");
    assertThat(causes(episode, shown(episode, "threads of apiserver")))
        .noneMatch(text -> text.contains("refused"));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 3, 4})
  void rareCallsThatTheCalmMissedAreNoSurge(long seed) throws IOException {
    RunResult result = run("rare-path", seed);

    for (Answer answer :
        List.of(AnswerSearch.of(result), Ablation.answer(result, Ablation.DEFAULT_BUDGET))) {
      Episode episode = answer.episodes().get(0);
      assertThat(episode.mechanism())
          .noneMatch(fact -> fact.text().contains("calls go from writers"));
      Reading threads = Objects.requireNonNull(shown(episode, "threads of web").reading());
      assertThat(Objects.requireNonNull(threads.baseline()).without())
          .isEqualTo(episode.proved() ? List.of("hang") : List.of());
    }
  }

  @Test
  void callsThatNeverArriveAreNotBlamedOnTheServersQueue() throws IOException {
    Episode episode = worst("two-callers");

    assertThat(causes(episode, shown(episode, "from far to api / time out")))
        .containsExactly("cut the links between far and api");
    assertThat(causes(episode, shown(episode, "from app to api / time out")))
        .containsExactly("the threads of api (2) run out");
  }

  @Test
  void harmInTheLastPartialBinIsTold() {
    String spec =
        """
        duration: 1h0m3s
        topology: [{name: api, model: service, config: {threads: 2, queue: {capacity: 9}, endpoints: [{path: /}]}}]
        load: [{name: users, executor: constant-arrival-rate, target: api, path: /, rate: 6/s, timeout: 1s}]
        method: [{name: down, at: 1h, action: crash, target: api}]
        """;
    Episode episode = AnswerSearch.of(Scenarios.start(spec).runToEnd()).episodes().get(0);

    assertThat(shown(episode, "time out").at()).isGreaterThan(Duration.ofHours(1));
  }

  @Test
  void failedJobsAreABacklogWhileTheyAreHidden() {
    String spec =
        """
        duration: 2m
        topology:
          - {name: jobs, model: work-queue, config: {visibilityTimeout: 30s}}
          - {name: workers, model: worker, config: {queue: jobs, threads: 8, calls: [{target: api, path: /}]}}
          - {name: api, model: service, config: {threads: 8, queue: {capacity: 9}, endpoints: [{path: /}]}}
        load: [{name: users, executor: constant-arrival-rate, target: jobs, path: /, rate: 2/s, timeout: 1s}]
        method: [{name: broken, at: 30s, action: error, target: api}]
        """;
    Episode episode = AnswerSearch.of(Scenarios.start(spec).runToEnd()).episodes().get(0);

    assertThat(episode.kind()).isEqualTo(Episode.Kind.BACKLOG);
    assertThat(episode.causes()).containsExactly("broken");
  }

  @Test
  void callsThatWaitForAConnectionSaySo() throws IOException {
    Episode episode = worst("slow-query");
    Fact wait =
        episode.mechanism().stream()
            .filter(one -> one.text().startsWith("app waits for db /read"))
            .findFirst()
            .orElseThrow();

    assertThat(wait.text()).endsWith("mostly at its own pool");
    assertThat(wait.causes()).anyMatch(cause -> cause.share() > 0.5);
    assertThat(causes(episode, wait)).anyMatch(text -> text.contains("the pool `main`"));
  }

  @Test
  void pendingPodsAreToldWithTheirReason() throws IOException {
    assertThat(shown(worst("no-room"), "ingester is pending").text())
        .endsWith("no node has enough CPU");
  }

  @Test
  void killsAndRetriesFormARecordedLoop() throws IOException {
    Episode episode = worst("edge-oom");

    assertThat(List.of(shown(episode, "is killed"), shown(episode, "apps retries")))
        .allMatch(fact -> fact.part() == Fact.Part.LOOP);
  }

  @Test
  void cutsConfirmRetriesAndRefuteThreads() throws IOException {
    Answer answer = Ablation.thorough(run("retries", 1)).answer(Runner.inCallingThread());
    Episode episode = answer.episodes().get(0);

    assertThat(shown(episode, "app retries").harmLink()).isEqualTo(Fact.Evidence.CUT);
    assertThat(shown(episode, "threads of api").harmLink()).isNull();
    assertThat(answer.lines())
        .anyMatch(line -> line.label() == Line.Label.LOOP && line.figure().equals("tested"));
    assertThat(answer.lines())
        .filteredOn(line -> line.label() == Line.Label.TESTED)
        .map(Line::text)
        .contains("with more threads for api: 100 % → 100 % of the requests fail");
  }

  /** Nothing records that an unhealthy host's requests go to the others. */
  @Tag("long")
  @Test
  void cutProvesHarmOfHealthChecksWithoutGuessingALoop() throws IOException {
    Episode episode =
        Ablation.thorough(run("shifted-load", 1))
            .answer(Runner.inCallingThread())
            .episodes()
            .get(0);

    assertThat(episode.mechanism())
        .noneMatch(fact -> fact.part() == Fact.Part.LOOP)
        .anyMatch(
            fact ->
                fact.text().startsWith("health checks from frontend")
                    && fact.harmLink() == Fact.Evidence.CUT);
  }
}
