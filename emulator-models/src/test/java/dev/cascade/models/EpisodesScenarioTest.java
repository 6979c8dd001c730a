package dev.cascade.models;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.models.world.Slow;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Episode.End;
import dev.cascade.run.result.Episode.Kind;
import dev.cascade.run.result.Episode.Needs;
import dev.cascade.run.result.Episode.Sustainer;
import dev.cascade.run.result.FailingCall;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Resource;
import dev.cascade.study.cause.Ablation;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The answer for small systems whose episodes, causes and bottlenecks follow from arithmetic. */
@Slow
class EpisodesScenarioTest {
  /** A database that serves 50 requests a second, at 20; nobody calls the wiki. */
  private static final String SHOP =
      """
      duration: 4m
      topology:
        - name: web
          model: service
          config:
            threads: 100
            queue: {capacity: 100}
            endpoints: [{path: /page, cpu: 1ms, calls: [{target: db, path: /q, timeout: 2s}]}]
        - name: db
          model: service
          config: {threads: 200, cores: 1, queue: {capacity: 100}, endpoints: [{path: /q, cpu: 20ms}]}
        - {name: wiki, model: service, config: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /}]}}
      """;

  private static final String USERS =
      "load: [{name: users, target: web, path: /page, timeout: 5s, executor: constant-arrival-rate, rate: 20/s}]\n";

  /** One core that serves 20 requests a second, at 10. */
  private static final String APP =
      """
      duration: 3m
      topology:
        - {name: app, model: service, config: {cores: 1, threads: 4, queue: {capacity: 100}, endpoints: [{path: /, cpu: 50ms}]}}
        - {name: wiki, model: service, config: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /}]}}
      load: [{name: users, executor: constant-arrival-rate, target: app, path: /, rate: 10/s, timeout: 5s}]
      """;

  /** Five threads that serve 10 requests a second, at 3. */
  private static final String POOL =
      """
      duration: 2m
      topology:
        - {name: api, model: service, config: {threads: 5, queue: {capacity: 5, overflow: reject}, endpoints: [{path: /, hold: 500ms}]}}
      load: [{name: users, executor: constant-arrival-rate, target: api, path: /, rate: 3/s, timeout: 2s}]
      """;

  private static final String DECOY =
      SHOP
          + USERS
          + method(
              "stop-db, at: 1m, action: pause, target: db/server, duration: 1m",
              "restart-wiki, at: 1m1s, action: crash, target: wiki, duration: 5s");

  private static final String TOGETHER =
      SHOP
          + USERS
          + method(
              "backup, at: 30s, action: cpu, target: db, percent: 40%, duration: 2m",
              "campaign, at: 90s, action: change-rate, target: users, rate: 36/s");

  private static String method(String... steps) {
    return Stream.of(steps)
        .map(step -> "  - {name: " + step + "}\n")
        .collect(Collectors.joining("", "method:\n", ""));
  }

  private static RunResult run(String spec, String... settings) {
    return Scenarios.start(spec, settings).runToEnd();
  }

  private static Answer answer(String spec, String... settings) {
    return Ablation.answer(run(spec, settings), Ablation.DEFAULT_BUDGET);
  }

  private static Episode only(Answer answer) {
    assertThat(answer.episodes()).as(text(answer)).hasSize(1);
    return answer.episodes().get(0);
  }

  private static String text(Answer answer) {
    return String.join(" ", answer.sentences());
  }

  private static String trigger(Answer answer) {
    return Objects.requireNonNull(answer.trigger()).step();
  }

  @Test
  void blamesThePausedDatabaseAndNotTheLaterCrashOfABystander() {
    Answer answer = answer(DECOY);

    Episode episode = only(answer);
    assertThat(episode.proved()).isTrue();
    assertThat(episode.causes()).containsExactly("stop-db");
    assertThat(episode.resource()).as("a pause exhausts nothing").isNull();
    assertThat(trigger(answer)).isEqualTo("stop-db");
    assertThat(text(answer))
        .contains(
            "It ends 8s after `stop-db` is over", "Without `stop-db`, none of these requests fail")
        .doesNotContain("wiki");
  }

  @Test
  void listsOnlyCandidatesOnThePathWithoutABudget() {
    RunResult result = run(DECOY);
    Answer answer = Ablation.answer(result, 3 * result.recording().events());

    assertThat(answer).isEqualTo(AnswerSearch.of(result));
    assertThat(only(answer).proved()).isFalse();
    assertThat(only(answer).causes()).containsExactly("stop-db");
    assertThat(answer.hasUntestedCauses()).isTrue();
    assertThat(text(answer)).containsPattern("Trigger at \\w+: `stop-db` [^.]* \\(not tested\\)");
  }

  @Test
  void namesTheCpuThatThreadsWaitFor() {
    Answer answer =
        answer(
            APP
                + method(
                    "neighbour, at: 1m, action: cpu, target: app, percent: 70%, duration: 1m",
                    "wiki-restarts, at: 1m1s, action: crash, target: wiki, duration: 2s"));

    assertThat(only(answer).causes()).containsExactly("neighbour");
    assertThat(only(answer).resource()).isEqualTo(new Resource("app", Resource.Kind.CPU, null));
    assertThat(text(answer)).contains("14s after `neighbour` is over");
    assertThat(ChainText.of(answer)).doesNotContain("threads");
  }

  @Test
  void namesTheCpuWhereThereAreAsManyThreadsAsCores() {
    Answer answer =
        answer(
            APP + method("crowd, at: 1m, action: change-rate, target: users, rate: 40/s"),
            "topology.app.threads=1");

    assertThat(only(answer).resource()).isEqualTo(new Resource("app", Resource.Kind.CPU, null));
  }

  @Test
  void namesThreadsWhereMoreOfThemHelp() {
    RunResult result =
        run(POOL + method("crowd, at: 30s, action: change-rate, target: users, rate: 30/s"));

    assertThat(result).isCausedBy("crowd").runsOutOf(Resource.Kind.THREADS, "api");
  }

  @Test
  void followsWaitingThreadsToALockInTheDatabase() {
    Answer answer =
        answer(
            """
            duration: 110s
            warmup: 10s
            topology:
              - name: db
                model: database
                config:
                  queries:
                    - {name: read, path: /read, hold: 2ms, lock: {table: parent, keys: 1}}
                    - {name: report, path: /report, hold: 16s, lock: {table: parent, keys: 1}}
              - {name: api, model: service, replicas: 2, config: {threads: 20, queue: {capacity: 100}, endpoints: [{path: /, cpu: 1ms, calls: [{target: db, path: /read, timeout: 30s}]}]}}
            load:
              - {name: users, executor: constant-arrival-rate, target: api, path: /, rate: 50/s, timeout: 2s}
              - {name: analyst, executor: constant-vus, vus: 1, thinkTime: 60s, target: db, path: /report}
            """);

    assertThat(only(answer).resource()).isEqualTo(new Resource("db", Resource.Kind.LOCK, null));
    assertThat(only(answer).proved()).isTrue();
    assertThat(only(answer).causes()).isEmpty();
  }

  @Test
  void tellsTwoOutagesSeparatelyAndTheWorseFirst() {
    Answer answer =
        answer(
            SHOP
                + USERS
                + method(
                    "blip, at: 30s, action: crash, target: db/server, duration: 5s",
                    "long-outage, at: 2m30s, action: crash, target: db/server, duration: 1m"));

    assertThat(answer.episodes())
        .extracting(Episode::from, Episode::to, Episode::causes, one -> one.end().name())
        .containsExactly(
            tuple(ofSeconds(150), ofSeconds(210), List.of("long-outage"), "long-outage"),
            tuple(ofSeconds(30), ofSeconds(35), List.of("blip"), "blip"));
    assertThat(answer.paragraphs()).hasSize(3);
    assertThat(answer.lasted()).isEqualTo(ofSeconds(65));
    assertThat(Objects.requireNonNull(answer.harm()).failedShare()).isEqualTo(1);
  }

  @Test
  void separatesOutagesThatAreSecondsApart() {
    Answer answer =
        answer(
            APP
                + method(
                    "first, at: 30s, action: crash, target: app/server, duration: 20s",
                    "second, at: 57s, action: crash, target: app/server, duration: 10s"),
            "duration=90s");

    assertThat(answer.episodes())
        .extracting(Episode::causes)
        .containsExactly(List.of("first"), List.of("second"));
  }

  @Tag("long")
  @Test
  void tellsSlowMinutesApartFromLaterErrors() {
    Answer answer =
        answer(
            SHOP
                + USERS
                + method(
                    "slow-link, at: 30s, action: latency, target: db, direction: from, latency: 1500ms, duration: 2m",
                    "blip, at: 3m20s, action: crash, target: db/server, duration: 2s"));

    assertThat(answer.episodes())
        .extracting(Episode::kind, Episode::causes)
        .containsExactly(
            tuple(Kind.ERRORS, List.of("blip")), tuple(Kind.LATENCY, List.of("slow-link")));
    assertThat(answer.episodes().get(0).from()).isEqualTo(ofSeconds(200));
    assertThat(text(answer)).containsPattern("median \\S+ → 1\\.5");
  }

  @Test
  void namesBothStepsThatHarmOnlyTogether() {
    Answer answer = answer(TOGETHER);

    assertThat(only(answer).causes()).containsExactly("backup", "campaign");
    assertThat(only(answer).needs()).isEqualTo(Needs.ALL);
    assertThat(trigger(answer)).isEqualTo("campaign");
    assertThat(text(answer)).contains("It ends 16s after `backup` is over");
  }

  @Test
  void namesEitherOfTwoStepsOfOneInstant() {
    RunResult result =
        run(
            POOL
                + method(
                    "crash, at: 30s, action: crash, target: api/server, duration: 20s",
                    "cut, at: 30s, action: partition, target: api, duration: 20s"));

    assertThat(result).isCausedByAnyOf("crash", "cut");
    assertThatThrownBy(() -> assertThat(result).isCausedBy("crash", "cut"))
        .hasMessageContaining("Expected the cause (crash and cut), but the answer is:")
        .hasMessageContaining("repeat:");
    assertThat(only(AnswerSearch.of(result)).causes()).containsExactlyInAnyOrder("crash", "cut");
  }

  @Test
  void blamesNoStepWhereTheLoadOutgrowsTheDatabase() {
    Answer answer =
        answer(
            SHOP
                + "load: [{name: users, target: web, path: /page, timeout: 5s, executor: ramping-arrival-rate, startRate: 10/s, stages: [{target: 70/s, duration: 3m}]}]\n"
                + method("restart-wiki, at: 20s, action: crash, target: wiki, duration: 5s"));

    Episode episode = only(answer);
    assertThat(episode.from()).as("50/s are reached at 2m").isGreaterThan(ofSeconds(120));
    assertThat(episode.slowFrom()).isLessThan(episode.from());
    assertThat(episode.proved()).isTrue();
    assertThat(episode.causes()).isEmpty();
    assertThat(answer.trigger()).isNull();
    assertThat(ChainText.of(answer)).contains("The CPU of db ran out");
    assertThat(text(answer))
        .containsPattern("The load `users` is \\d+/s from ")
        .doesNotContain("wiki");
  }

  @Test
  void steadyErrorsAreNoEpisodeWithAnySeed() {
    for (int seed = 1; seed <= 5; seed++) {
      Answer answer =
          answer(
              """
              duration: 20m
              topology:
                - {name: app, model: service, config: {threads: 3, queue: {capacity: 0, overflow: reject}, endpoints: [{path: /, hold: 100ms}]}}
              load: [{name: users, executor: constant-arrival-rate, target: app, path: /, rate: 3/s}]
              method: [{name: nudge, at: 5m, action: latency, target: app, latency: 1ms, duration: 1m}]
              """,
              "seed=" + seed);

      assertThat(answer.episodes()).as("seed %d: %s", seed, text(answer)).isEmpty();
      assertThat(answer.trigger()).isNull();
      // Erlang's B for 3 servers at a load of 0.3; 3,600 requests have a deviation of 0.001.
      assertThat(Objects.requireNonNull(answer.harm()).failedShare())
          .isCloseTo(0.0033, within(0.003));
    }
  }

  @Test
  void namesTheFailingCallWhereNoStepCameFirst() {
    Answer answer =
        answer(
            SHOP + USERS,
            "duration=30s",
            "topology.db.endpoints.0.cpu=0s",
            "topology.db.endpoints.0.hold=3s");

    assertThat(answer.episodes()).isEmpty();
    assertThat(Objects.requireNonNull(answer.steady()).failingCall())
        .isEqualTo(new FailingCall("web", "db", "/q", "timeout", 1));
    assertThat(text(answer)).contains("The failing call: web to db /q");
  }

  @Test
  void namesTheAutoscalerThatEndedAnOverload() {
    Answer answer =
        answer(
            """
            duration: 4m
            warmup: 20s
            topology:
              - {name: app, model: service, replicas: 2, config: {cores: 1, threads: 4, queue: {capacity: 20, overflow: reject}, endpoints: [{path: /, cpu: 100ms}]}}
              - {name: scaler, model: autoscaler, config: {target: app, minReplicas: 2, maxReplicas: 8, averageUtilization: 50%}}
            load: [{name: users, executor: constant-arrival-rate, target: app, path: /, rate: 8/s}]
            method: [{name: crowd, at: 1m, action: change-rate, target: users, rate: 26/s}]
            """);

    assertThat(only(answer).end().kind()).isEqualTo(End.Reason.AUTOSCALER);
    assertThat(text(answer))
        .contains("to 26/s", "15s after scaler raises app from 2 to 4 replicas");
    assertThat(only(answer).end().at()).isEqualTo(ofSeconds(105));
  }

  @Test
  void provesAFaultOfTheWarmUpAsTheCauseOfAViolation() {
    Answer answer =
        answer(
            """
            duration: 1m
            warmup: 5s
            topology: [{name: api, model: service, config: {cores: 1, threads: 10, queue: {capacity: 10}, endpoints: [{path: /, cpu: 30ms}]}}]
            load: [{name: users, executor: constant-vus, vus: 1, thinkTime: 1s, target: api, path: /}]
            method: [{name: limit, at: 0s, action: cpu, target: api, cores: 0.6}]
            properties:
              - name: full-speed
                symptom: requests took up to {} on average
                always: mean('http_client_request_duration_seconds', '10s') < 0.035
            """);

    assertThat(only(answer).kind()).isEqualTo(Kind.VIOLATION);
    assertThat(only(answer).proved()).isTrue();
    assertThat(trigger(answer)).isEqualTo("limit");
    assertThat(text(answer))
        .as("30 ms on 0.4 cores, and the network")
        .containsPattern("took up to 7[56]");
  }

  @Test
  void episodeOfAViolationLastsAsLongAsThoseThatFollowIt() {
    Answer answer =
        answer(
            """
            duration: 5m
            topology: [{name: api, model: service, config: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /}]}}]
            load: [{name: users, executor: constant-arrival-rate, target: api, path: /, rate: 5/s}]
            properties:
              - {name: first, always: seconds() < 20 || seconds() > 40}
              - {name: follows, always: seconds() < 50 || seconds() > 120}
              - {name: apart, always: seconds() < 200 || seconds() > 220}
              - {name: for-good, always: "total('http_client_requests_total') < 300"}
            """);

    assertThat(only(answer).property()).isEqualTo("first");
    assertThat(only(answer).to().toSeconds()).isBetween(120L, 121L);
    assertThat(only(answer).lastsToEnd()).isFalse();
  }

  @Test
  void findsASecondEpisodeAfterACalmOfFewRequests() {
    Answer answer =
        answer(
            POOL
                + method(
                    "early, at: 3s, action: crash, target: api/server, duration: 30s",
                    "rush, at: 2m, action: change-rate, target: users, rate: 14/s",
                    "calm, at: 150s, action: change-rate, target: users, rate: 3/s"),
            "duration=4m",
            "warmup=1s");

    assertThat(answer.episodes())
        .as("14/s of 10/s lose 29 %%: %s", text(answer))
        .extracting(Episode::kind, Episode::causes)
        .containsExactly(tuple(Kind.ERRORS, List.of("early")), tuple(Kind.ERRORS, List.of("rush")));
  }

  @Test
  void joinsATailOfFailuresToALongOutage() {
    String spec =
        """
        duration: 33m
        topology:
          - {name: api, model: service, config: {threads: 5, queue: {capacity: 5, overflow: reject}, endpoints: [{path: /, hold: 500ms}]}}
        load:
          - name: users
            executor: ramping-arrival-rate
            target: api
            path: /
            timeout: 2s
            startRate: 1/s
            stages:
              - {target: 1/s, duration: 31m12s}
              - {target: 30/s, duration: 0s}
              - {target: 30/s, duration: 10s}
              - {target: 1/s, duration: 0s}
        """
            + method("stop, at: 1m, action: crash, target: api/server, duration: 30m");

    assertThat(only(Ablation.answer(run(spec), 0)).to())
        .as("a calm of 12 s is under 1 % of half an hour")
        .isGreaterThanOrEqualTo(ofSeconds(31 * 60 + 21));
  }

  @Test
  void givesNoEndToASymptomThatThePropertyStoppedLookingFor() {
    Answer answer =
        answer(
            POOL
                + method("stop, at: 20s, action: crash, target: api/server")
                + """
                properties:
                  - {name: early, symptom: it was down, always: "seconds() > 60 || success() > 50%"}
                """);

    assertThat(text(answer)).containsPattern("to at least 1m(1s)?, it was down");
  }

  @Test
  void turningTheLoadOffIsNoRecovery() {
    Answer answer =
        answer(
            POOL
                + method(
                    "crash, at: 30s, action: crash, target: api/server",
                    "lock-out, at: 1m, action: change-rate, target: users, rate: 0/s"));

    assertThat(only(answer).end().kind()).isEqualTo(End.Reason.LOAD_STOPPED);
    assertThat(answer.ended()).isNull();
    assertThat(answer.lasted()).isNull();
    assertThat(answer.lines())
        .filteredOn(line -> line.label() == Line.Label.END)
        .extracting(Line::text)
        .singleElement()
        .asString()
        .isEqualTo("no recovery at 1m: the requests stop after `lock-out`");
    assertThat(answer.lines().getFirst().text()).endsWith("from 30s until none is sent");
  }

  @Test
  void creditsTheStepThatStoppedTheLoadAndNotItsReturn() {
    Answer answer =
        answer(
            POOL
                + method(
                    "crash, at: 30s, action: crash, target: api/server, duration: 20s",
                    "lock-out, at: 40s, action: change-rate, target: users, rate: 0/s",
                    "readmit, at: 70s, action: change-rate, target: users, rate: 5/s"));

    assertThat(only(answer).end().name()).isEqualTo("lock-out");
    assertThat(answer.lines())
        .extracting(Line::text)
        .anyMatch(text -> text.matches(".* from 1m1\\ds, after `readmit`")); // not before it
  }

  @Test
  void creditsTheRepairAndNotALaterStepThatChangedNothing() {
    Answer answer =
        answer(
            APP
                + method(
                    "neighbour, at: 30s, action: cpu, target: app, percent: 70%, duration: 1m",
                    "same-rate, at: 95s, action: change-rate, target: users, rate: 10/s"));

    assertThat(only(answer).end().kind()).isEqualTo(End.Reason.FAULT_ENDED);
  }

  @Test
  void namesRetriesThatKeepAnOverloadUp() {
    Answer answer =
        answer(
            APP + method("stall, at: 30s, action: pause, target: app/server, duration: 15s"),
            "topology.app.queue.capacity=1000",
            "load.users.timeout=1s",
            "load.users.retries={max: 3}");

    assertThat(only(answer).lastsToEnd()).isTrue();
    assertThat(only(answer).sustainedBy()).containsExactly(Sustainer.RETRIES);
  }

  @Test
  void blamesNoHarmlessStepForABurstThatChanceMade() {
    String spec =
        POOL
            + method(
                "nudge, at: 10s, action: loss, target: api, loss: 0.1%",
                "same, at: 12s, action: change-rate, target: users, rate: 8/s");
    for (int seed = 1; seed <= 8; seed++) {
      Answer answer = answer(spec, "seed=" + seed, "load.users.rate=8/s");

      assertThat(answer.episodes())
          .as("seed %d: %s", seed, text(answer))
          .noneMatch(episode -> episode.proved() && !episode.causes().isEmpty());
    }
  }

  private static Answer quickAnswer(RunResult result) {
    try (Runner runner = Runner.inCallingThread()) {
      return Ablation.quick(result, Ablation.DEFAULT_BUDGET).answer(runner);
    }
  }

  @Test
  void testsAClearCutOutageWithOneSeedAndSaysSo() {
    RunResult result =
        run(
            APP + method("down, at: 2m, action: crash, target: app, duration: 40s"),
            "load.users.timeout=1s");

    Answer quick = quickAnswer(result);
    Answer full = Ablation.answer(result, Ablation.UNLIMITED);

    assertThat(only(quick).proved()).isTrue();
    assertThat(only(quick).causes()).containsExactly("down").isEqualTo(only(full).causes());
    assertThat(only(quick).trials()).map(Episode.Trial::seeds).containsExactly(1);
    assertThat(only(full).trials()).map(Episode.Trial::seeds).containsExactly(3);
    assertThat(text(quick)).contains("(1 seed)");
    assertThat(text(full)).doesNotContain("(1 seed)");
  }

  @Test
  void testsSeveralSeedsIfTheOutageComesLateOrNeverEnds() {
    for (String step :
        List.of(
            "slow, at: 30s, action: cpu, target: app, percent: 60%, duration: 100s",
            "down, at: 2m, action: crash, target: app")) {
      assertThat(only(quickAnswer(run(APP + method(step)))).trials())
          .as(step)
          .isNotEmpty()
          .allMatch(trial -> trial.seeds() >= 3);
    }
  }

  @Tag("long")
  @Test
  void answerIsTheSameOnOneThreadAndOnSeveral() {
    RunResult result = run(TOGETHER, "duration=2m");
    try (Runner runner = Runner.onAllCores()) {
      assertThat(new Ablation(result, Ablation.DEFAULT_BUDGET).answer(runner))
          .isEqualTo(Ablation.answer(result, Ablation.DEFAULT_BUDGET));
    }
  }
}
