package dev.cascade.models.pekko.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FrameLabelTest {
  @Test
  void namesTheCaseOfAScalaEnum() {
    Object stop =
        new scala.Tuple1<>(0) {
          @Override
          public String productPrefix() {
            return "Stop";
          }
        };

    assertThat(FrameLabel.nameOf(stop)).isEqualTo("Stop");
  }
}
