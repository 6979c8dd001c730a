package dev.cascade.models.deployer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.deployer.Deployment.Next;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a deployment's calls are made again, and when it gives up. */
@Tag("incident")
class DeploymentTest {
  private static final CallConfig CALLS =
      new CallConfig(Duration.ofSeconds(10), 3, Duration.ofSeconds(2));

  private final Deployment deployment =
      new Deployment(1, "shop/web", CALLS, Duration.ofSeconds(60), seconds(100));

  private static long seconds(long seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }

  @Test
  void eachCallHasItsOwnTries() {
    assertThat(deployment.failed(seconds(100))).isEqualTo(Next.TRY_AGAIN);
    assertThat(deployment.failed(seconds(100))).isEqualTo(Next.TRY_AGAIN);
    assertThat(deployment.advance()).isTrue();
    assertThat(deployment.failed(seconds(100))).isEqualTo(Next.TRY_AGAIN);
    assertThat(deployment.failed(seconds(100))).isEqualTo(Next.TRY_AGAIN);
    assertThat(deployment.failed(seconds(100))).isEqualTo(Next.OUT_OF_TRIES);
    assertThat(deployment.step()).isEqualTo(Step.CREATE_TOKEN);
  }

  @Test
  void theBudgetBoundsAllCallsTogether() {
    assertThat(deployment.timeout(seconds(149))).isEqualTo(Duration.ofSeconds(10));
    assertThat(deployment.timeout(seconds(155))).isEqualTo(Duration.ofSeconds(5));
    assertThat(deployment.failed(seconds(157))).isEqualTo(Next.TRY_AGAIN);
    assertThat(deployment.failed(seconds(158))).isEqualTo(Next.OUT_OF_BUDGET);
  }

  @Test
  void anInstanceThatIsNotHealthyYetCostsNoTries() {
    for (int i = 0; i < 10; i++) {
      assertThat(deployment.notYet(seconds(100 + i))).isEqualTo(Next.TRY_AGAIN);
    }
    assertThat(deployment.notYet(seconds(158))).isEqualTo(Next.OUT_OF_BUDGET);
  }

  @Test
  void itEndsWithAHealthyInstance() {
    int calls = 1;
    while (deployment.advance()) {
      calls++;
    }
    assertThat(calls).isEqualTo(5);
    assertThat(deployment.step()).isEqualTo(Step.WAIT_HEALTHY);
  }
}
