package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fault that only delays a recovery is named for its end. */
class DelayedRecoveryTest {
  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: held}
      spec:
        duration: 100s
        topology:
          - name: cluster
            model: kubernetes
            config:
              warmStart: true
              apiServer: {server: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /create/*}]}}
              deployments: [{name: web, replicas: 1, nodePorts: [30080], server: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /}]}}]
        load: [{name: users, executor: constant-arrival-rate, rate: 5/s, timeout: 2s, target: cluster/web, path: /}]
        method:
          - {name: refuse, at: 30s, action: error, target: cluster/apiserver, path: /create/web, duration: 40s}
          - {name: delete, at: 35s, action: delete-pods, target: cluster/web}
      """;

  @Tag("incident")
  @Test
  void recoveryFollowsTheEndOfTheFaultThatMadeItWorse(@TempDir Path folder) {
    Cli cli = new Cli(folder);
    Cli.Said said = cli.keeping("run", cli.file("held.yaml", SCENARIO), "--no-report");

    assertThat(said.out().replaceAll("\\s+", " "))
        .containsPattern("`refuse` [^`]* \\(makes it worse\\)")
        .contains("after `refuse` is over");
  }
}
