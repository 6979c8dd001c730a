package dev.cascade.study.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.finding.ConfirmedOutage;
import dev.cascade.study.audit.finding.FindingWords;
import dev.cascade.study.audit.finding.Guess;
import dev.cascade.study.audit.finding.GuessCheck;
import dev.cascade.study.audit.finding.GuessTopic;
import dev.cascade.study.audit.finding.Knowledge;
import dev.cascade.study.audit.finding.Variants;
import dev.cascade.study.audit.result.MessageLoss;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An audit claims only what its runs show, and states what a remedy loses. */
@Tag("incident")
class AuditClaimsScenarioTest {
  private static final String USERS =
      "load: [{name: users, executor: constant-arrival-rate, arrivals: constant, target: web, path: /, rate: 2/s, timeout: 2s}]";

  private final Runner runner = Runner.onAllCores();

  @AfterEach
  void close() {
    runner.close();
  }

  private static AuditedSystem subject(String spec) {
    return AuditedSystem.of(Company.read(Company.file(spec + USERS)));
  }

  private ExperimentRunner experiments(AuditedSystem subject) {
    return new ExperimentRunner(runner, Timetable.of(subject), 1, 20, Long.MAX_VALUE);
  }

  private Effect effect(AuditedSystem subject, String clause) {
    Experiment experiment =
        subject.experiments().all.stream()
            .filter(one -> one.clauses().contains(clause))
            .findFirst()
            .orElseThrow();
    return Objects.requireNonNull(experiments(subject).effect(subject, experiment, 1));
  }

  private Effect moreCalls(String queryCpu) {
    String spec =
        """
        topology:
          - {name: web, model: service, config: {threads: 9, queue: {capacity: 9}, startTime: 101s, endpoints: [{path: /, calls: [{target: db}]}]}}
          - {name: db, model: database, config: {cores: 1, queries: [{path: /, cpu: %s}]}}
        """;
    return effect(subject(spec.formatted(queryCpu)), "each call 3 times");
  }

  @Test
  void restartIsNotBlamedOnExtraCalls() {
    Effect effect = moreCalls("1ms");

    assertThat(effect.isValid()).isTrue();
    assertThat(effect.kind()).isNull();
    assertThat(effect.harms()).isEmpty();
  }

  /** Six queries a second of 300 ms need 1.8 cores. */
  @Test
  void costlyCallsAreFoundAfterALongRestart() {
    assertThat(moreCalls("300ms").kind()).isEqualTo(Kind.DIRECT);
  }

  private Effect slowStart(String settings) {
    String spec =
        """
        topology:
          - name: cluster
            model: kubernetes
            config:
              warmStart: true
              deployments: [{name: app, replicas: 1, nodePorts: [30080], rollingUpdate: {maxSurge: 0, maxUnavailable: 1}, %s,
                server: {threads: 4, queue: {capacity: 9}, endpoints: [{path: /}]}}]
          - {name: web, model: balancer, config: {target: cluster/app, preset: haproxy}}
        """;
    return effect(subject(spec.formatted(settings)), "to start");
  }

  /**
   * With its first probe after 70 s, the only pod is away as long whether it starts in 0 or 60 s.
   */
  @Test
  void slowStartCountsOnlyIfAnOrdinaryRolloutDoesLessHarm() {
    assertThat(slowStart("readiness: {path: /, initialDelay: 70s}").kind()).isNull();
    assertThat(slowStart("readiness: {path: /}").kind()).isEqualTo(Kind.DIRECT);
  }

  private static AuditedSystem guessing(String call) {
    String spec =
        """
        configuration: {guessed-share: 100%%, guessed-probe: 0%%, guessed-timeout: 1s}
        alternatives: {guessed-share: [0%%], guessed-probe: [100%%], guessed-timeout: [500ms, 5s]}
        topology:
          - {name: web, model: service, config: {threads: 9, queue: {capacity: 9}, endpoints: [
             {name: home, path: /, calls: [{target: config, %s}]},
             {name: health, path: /health, calls: [{target: config, timeout: 1s, share: $(guessed-probe)}]}]}}
          - {name: config, model: service, config: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /}]}}
        """;
    return subject(spec.formatted(call));
  }

  private List<String> sentences(AuditedSystem subject, String clause) {
    Effect effect = effect(subject, clause);
    ConfirmedOutage outage =
        new ConfirmedOutage(
            Kind.DIRECT,
            subject.outline.part("config"),
            List.of(effect),
            effect,
            List.of(1L),
            null,
            List.of(),
            true,
            0);
    GuessCheck check = new GuessCheck(outage, new Variants(subject), experiments(subject));
    check.test();
    return new FindingWords(
            outage, subject.outline.flows(), new Knowledge(subject), FindingWords.Size.FULL)
        .text(List.of(), check, true)
        .sentences();
  }

  @Test
  void guessedCallIsAQuestion() {
    AuditedSystem subject = guessing("timeout: $(guessed-timeout), share: $(guessed-share)");

    assertThat(Guess.of(subject))
        .extracting(Guess::topic)
        .containsOnlyOnce(GuessTopic.CALL, GuessTopic.PROBE);
    for (String fault : List.of("config is down", "config returns errors")) {
      assertThat(sentences(subject, fault))
          .startsWith("Does web call config for its requests? If so, this finding applies.")
          .noneMatch(sentence -> sentence.contains("also holds"));
    }
  }

  @Test
  void findingNamesOnlyTheAlternativesThatWereRun() {
    AuditedSystem subject = guessing("timeout: $(guessed-timeout)");

    assertThat(sentences(subject, "config is down"))
        .contains("It also holds with timeout 500ms from web to config.");
    assertThat(sentences(subject.with("configuration.guessed-timeout: 500ms"), "config is down"))
        .noneMatch(sentence -> sentence.contains("also holds"));
  }

  @Test
  void remedyThatDropsFailedMessagesHasALoss() {
    String spec =
        """
        topology:
          - {name: web, model: work-queue, config: {visibilityTimeout: 5s, maxReceives: %d}}
          - {name: senders, model: worker, config: {queue: web, threads: 4, calls: [{target: smtp}]}}
          - {name: smtp, model: service, config: {threads: 4, queue: {capacity: 9}, endpoints: [{path: /}]}}
        """;
    Effect keeping = effect(subject(spec.formatted(1000)), "smtp returns errors");
    Effect dropping = effect(subject(spec.formatted(1)), "smtp returns errors");

    List<MessageLoss> losses = MessageLoss.of(dropping, keeping);

    assertThat(losses).extracting(MessageLoss::shareBefore).containsExactly(0.0);
    assertThat(losses.get(0).share() * dropping.length())
        .isBetween(Timetable.FAULT - 1.0, Timetable.FAULT + 1.0);
    assertThat(MessageLoss.of(dropping, dropping)).isEmpty();
  }
}
