package dev.cascade.models.deployer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Spinnaker's limitConcurrent: a pipeline runs once at a time, and others need not wait for it. */
@Tag("incident")
class DeploymentQueueTest {
  @Test
  void aClusterWaitsForItsOwnDeploymentAndLetsOthersPass() {
    DeploymentQueue queue = new DeploymentQueue(2, 10);
    queue.offer("shop/web");
    queue.offer("shop/web");
    queue.offer("shop/cart");

    assertThat(queue.start()).isEqualTo("shop/web");
    assertThat(queue.start()).isEqualTo("shop/cart");
    assertThat(queue.start()).isNull();
    queue.ended("shop/cart");
    assertThat(queue.start()).isNull();
    queue.ended("shop/web");
    assertThat(queue.start()).isEqualTo("shop/web");
  }

  @Test
  void noMoreRunThanTheLimitAndNoMoreWaitThanThereIsRoomFor() {
    DeploymentQueue queue = new DeploymentQueue(1, 1);
    assertThat(queue.offer("a/1")).isTrue();
    assertThat(queue.start()).isEqualTo("a/1");

    assertThat(queue.offer("b/1")).isTrue();
    assertThat(queue.offer("c/1")).isFalse();
    assertThat(queue.start()).isNull();
    assertThat(queue.running()).isEqualTo(1);
    assertThat(queue.waiting()).isEqualTo(1);
  }
}
