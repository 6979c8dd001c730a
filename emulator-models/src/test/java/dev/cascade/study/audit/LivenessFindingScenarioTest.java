package dev.cascade.study.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.result.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A slow database and a late probe both get a service killed, which is one finding. */
@Slow
class LivenessFindingScenarioTest {
  private static final String SPEC =
      """
      topology:
        - {name: db, model: database, config: {queries: [{name: read, path: /read, cpu: 1ms}]}}
        - name: cluster
          model: kubernetes
          config:
            warmStart: true
            deployments:
              - name: web
                replicas: 1
                nodePorts: [30080]
                preStop: 5s
                readiness: {type: tcp, period: 2s}
                liveness: {path: /live, period: 5s}
                server: {startTime: 5s, threads: 2, queue: {capacity: 500}, endpoints: [{path: /, calls: [{target: db, path: /read, timeout: none}]}, {path: /live}]}
      load: [{name: users, executor: constant-arrival-rate, target: cluster/web, path: /, rate: 3/s, timeout: 10s}]
      """;

  @Test
  void probeIsNamedAndRemedied() {
    List<Finding> findings;
    try (Runner runner = Runner.onAllCores()) {
      findings =
          Audit.of(Company.read(Company.file(SPEC)))
              .only(List.of("web", "db"))
              .budget(70)
              .run(runner)
              .findings();
    }

    assertThat(findings)
        .filteredOn(one -> one.id().equals("liveness/web"))
        .singleElement()
        .satisfies(
            one -> {
              assertThat(one.otherTriggers()).anyMatch(words -> words.startsWith("db "));
              assertThat(String.join(" ", one.sentences()))
                  .contains("latency to its probe", "the liveness probe kills web");
              assertThat(one.remedies())
                  .as(one.remedyNote())
                  .singleElement()
                  .matches(remedy -> remedy.remaining().isEmpty());
            });
    assertThat(findings)
        .filteredOn(one -> one.id().equals("needed/db"))
        .singleElement()
        .matches(one -> one.remedyNote().startsWith("No remedy was tried"));
  }
}
