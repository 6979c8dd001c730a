package dev.cascade.study.audit.reduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.study.audit.Company;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.system.Flow;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("incident")
class SlicesTest {
  private static final String SHOP =
      """
      topology:
        - name: web
          model: service
          config:
            threads: 20
            queue: {capacity: 10}
            endpoints:
              - {name: a, path: /a, calls: [{target: a}]}
              - {name: b, path: /b, hold: 1ms, calls: [{target: b, repeat: 2}]}
              - {name: c, path: /c, calls: [{target: c}]}
        - {name: a, model: service, config: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /, calls: [{target: db}]}]}}
        - {name: b, model: service, config: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /, hold: 7ms}]}}
        - {name: c, model: service, config: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /, calls: [{target: db}]}]}}
        - {name: db, model: database, config: {maxConnections: 9, queries: [{path: /, cpu: 1ms}]}}
      load:
        - {name: users, executor: constant-arrival-rate, target: web, rate: 30/s, paths: [{path: /a}, {path: /b}, {path: /c}]}
      """;

  private static AuditedSystem subject(String text) {
    return AuditedSystem.of(Company.read(text));
  }

  private static AuditedSystem around(String text, String part) {
    AuditedSystem whole = subject(text);
    return whole.other(new Slices(whole).around(List.of(part)).text());
  }

  @Test
  void keepsTheFaultsPathAndAllLoads() {
    AuditedSystem slice = around(new Company(3, 2, 90).text(), "cluster/team2-2");

    assertThat(slice.outline.parts.values())
        .map(Part::label)
        .containsExactlyInAnyOrder("gateway", "auth", "team2-1", "team2-2");
    assertThat(slice.outline.loads()).hasSize(3);
  }

  @Test
  void keepsOtherPathsThatShareAStore() {
    assertThat(around(Company.file(SHOP), "a").outline.parts)
        .containsOnlyKeys("web", "a", "c", "db");
  }

  @Test
  void turnsACutCallIntoAWaitOfItsUsualLength() {
    AuditedSystem slice = around(Company.file(SHOP), "a");

    assertThat(slice.scenario().surroundings().secondsToAnswer("web", "/b")).isEqualTo(0.015);
  }

  @Test
  void keepsAPartThatAPropertyNames() {
    String property =
        "properties: [{name: few, always: \"orElse(gauge('service_queue_length{service=\\\"b\\\"}'), 0.0) < 5\"}]";

    assertThat(around(Company.file(SHOP + property), "a").outline.parts).containsKey("b");
  }

  @Test
  void aChangeElsewhereLeavesTheSliceAsItIs() {
    String changed =
        SHOP.replace("name: b, model: service,", "name: b, model: service, replicas: 4,");

    assertThat(around(Company.file(changed), "a").document().text())
        .isEqualTo(around(Company.file(SHOP), "a").document().text());
  }

  @Test
  void selectsTheExperimentsThatMeetAChange() {
    AuditedSystem now =
        subject(
            Company.file(
                SHOP.replace("name: b, model: service,", "name: b, model: service, replicas: 4,")));

    Predicate<Experiment> meets =
        new Slices(now).meetingChanges(new Slices(subject(Company.file(SHOP))));

    assertThat(now.experiments().all.stream().filter(meets).map(Experiment::parts).distinct())
        .containsExactlyInAnyOrder(List.of("web"), List.of("b"), List.of());
  }

  @Test
  void aRemovedPartMeetsAllExperiments() {
    String scaled =
        SHOP.replace(
            "load:",
            "  - {name: scaler, model: autoscaler, config: {target: b, minReplicas: 1, maxReplicas: 3, averageUtilization: 60%}}\nload:");
    AuditedSystem now = subject(Company.file(SHOP));

    assertThat(now.experiments().all)
        .allMatch(new Slices(now).meetingChanges(new Slices(subject(Company.file(scaled)))));
  }

  /** Sixteen pods request 1.6 of 2 cores, so that a rollout may find no room. */
  @Test
  void keepsAllPodsOfACrowdedCluster() {
    String crowded =
        new Company(3, 2, 90)
            .text()
            .replace("warmStart: true", "warmStart: true\n        node: {allocatableCores: 400m}");

    assertThat(around(crowded, "cluster/team2-2").outline.parts).hasSize(8);
  }

  @Test
  void aChangeOfTheLoadMeetsAllExperiments() {
    AuditedSystem now = subject(Company.file(SHOP.replace("30/s", "60/s")));

    assertThat(now.experiments().all)
        .allMatch(new Slices(now).meetingChanges(new Slices(subject(Company.file(SHOP)))));
  }

  @Test
  void keepsACallWhoseNameServerIsHit() {
    String text = Company.file(SHOP.replace("repeat: 2", "dns: {lookup: {server: c}}"));
    Outline whole = subject(text).outline;
    assertThat(whole.usedBy(whole.calls.get(1))).containsExactly("b", "c", "db");
    assertThat(whole.usedBy(new Flow("users", "/b"))).contains("c", "db");
    assertThat(around(text, "c").outline.parts).containsKey("b");
  }
}
