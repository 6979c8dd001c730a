package dev.cascade.models.database;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tracking of commits acknowledged by enough replicas. */
class AcknowledgementsTest {
  @Test
  void commitsWaitForAsManyReplicasAsTheyNeed() {
    Acknowledgements<String> two = new Acknowledgements<>(2);
    two.await(1, "first");
    two.await(2, "second");
    two.await(3, "third");

    two.reached("b", 3);
    assertThat(two.release(two.end())).isEmpty();
    two.reached("c", 2);
    assertThat(two.release(two.end())).containsExactly("first", "second");
    two.reached("d", 3);
    assertThat(two.release(two.end())).containsExactly("third");
    assertThat(two.waiting()).isZero();
  }
}
