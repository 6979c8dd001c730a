package dev.cascade.models.deployer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.Entry;
import dev.cascade.models.world.Entries;
import dev.cascade.models.world.TestWorld;
import dev.cascade.node.Address;
import dev.cascade.scenario.ScenarioException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deployments with Consul, Vault and five nodes: their results and failure causes. */
@Tag("incident")
class DeployerScenarioTest {
  private static final String TOPOLOGY =
      """
      - {name: consul, model: consul, replicas: 3, config: {server: {raftMultiplier: 1}, gossip: {joins: [vault, nodes]}}}
      - {name: vault, model: vault, config: {consul: consul}}
      - {name: nodes, model: consul-agent, replicas: 5, config: {servers: consul, services: [docker]}}
      - {name: deployer, model: deployer, config: {consul: consul, vault: vault, backends: docker, clusters: [shop/web]}}
      """;

  private static final Address DEPLOYER = Address.of("deployer-1", DeployerModel.PROCESS);

  /** Vault may need a second attempt at the lock, and agents register their services in 3 s. */
  private static final Duration STARTED = Duration.ofSeconds(20);

  /** Five seconds for the instance to start, two until its second check. */
  private static final Duration DEPLOYED = Duration.ofSeconds(8);

  /** Three tries with pauses of 2 s between them, when each fails at once. */
  private static final Duration GIVEN_UP = Duration.ofSeconds(5);

  private static TestWorld world(String... settings) {
    TestWorld world = TestWorld.start(1, Entries.read(TOPOLOGY, settings).toArray(Entry[]::new));
    world.runFor(STARTED);
    return world;
  }

  private static void deploy(TestWorld world, Duration time) {
    world.engine().command(DEPLOYER, new Deployer.Deploy("shop/web"), Duration.ZERO);
    world.runFor(time);
  }

  @Test
  void aNewInstanceTakesThePlaceOfTheOldOne() {
    try (TestWorld world = world()) {
      for (int i = 1; i <= 4; i++) {
        deploy(world, DEPLOYED);

        assertThat(world.count("deployments_succeeded_total")).isEqualTo(i);
        assertThat(world.gauge("consul_healthy_instances", "of=\"shop/web\"")).isEqualTo(3);
      }
    }
  }

  @Test
  void theReasonOfAFailureIsTheCallThatGaveUp() {
    try (TestWorld world = world("topology.vault.sealed=true")) {
      deploy(world, GIVEN_UP);
      assertThat(world.count("deployments_failed_total", "reason=\"create-token\"")).isEqualTo(1);

      for (int i = 1; i <= 3; i++) {
        world.engine().crashHost("consul-" + i);
      }
      deploy(world, Duration.ofSeconds(3 * 10 + 2 * 2 + 1));
      assertThat(world.count("deployments_failed_total", "reason=\"find-backends\"")).isEqualTo(1);
      assertThat(world.count("deployments_failed_total")).isEqualTo(2);
    }
  }

  /** The agent takes the instance in, but the catalog hears nothing of it. */
  @Test
  void anInstanceThatNeverGetsHealthyEndsWithTheBudget() {
    try (TestWorld world = world("topology.deployer.budget=20s")) {
      world.engine().command(DEPLOYER, new Deployer.Deploy("shop/web"), Duration.ZERO);
      world.runFor(Duration.ofSeconds(4)); // the instance is starting
      for (int i = 1; i <= 3; i++) {
        world.engine().crashHost("consul-" + i);
      }
      world.runFor(Duration.ofSeconds(17));

      assertThat(world.count("deployments_failed_total", "reason=\"wait-healthy\"")).isEqualTo(1);
    }
  }

  @Test
  void deploymentsArriveAtTheRate() {
    try (TestWorld world = world("topology.deployer.rate=1/s")) {
      world.runFor(Duration.ofSeconds(400).minus(STARTED));

      // Poisson: a standard deviation is the square root of 400.
      assertThat(world.count("deployments_requested_total"))
          .isBetween(400L - 3 * 20, 400L + 3 * 20);
    }
  }

  @Test
  void clustersHaveAnApplication() {
    assertThatThrownBy(() -> Entries.read(TOPOLOGY, "topology.deployer.clusters=[web]"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("The cluster (web) must be application/cluster. Maybe shop/main?");
  }
}
