package dev.cascade.models.shipper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.shipper.Backlog.Position;
import org.junit.jupiter.api.Test;

/** A backlog of lines computed from elapsed time. */
class BacklogTest {
  private static final long SECOND = 1_000_000_000;
  private static final Position NONE = new Position(0, 0, 0);

  @Test
  void linesWaitUntilTheyAreDelivered() {
    Backlog backlog = new Backlog(5, 0, Backlog.UNBOUNDED, NONE);

    assertThat(backlog.waiting(10 * SECOND)).isEqualTo(50);
    assertThat(backlog.take(30, 10 * SECOND)).isEqualTo(30);
    assertThat(backlog.take(30, 10 * SECOND)).isEqualTo(20);
    backlog.delivered(30);
    backlog.returned(20); // to be sent again

    assertThat(backlog.waiting(10 * SECOND)).isEqualTo(20);
    assertThat(backlog.waiting(11 * SECOND)).isEqualTo(25);
  }

  @Test
  void metricsComeAtMultiplesOfTheirInterval() {
    Backlog backlog =
        new Backlog(10, 10 * SECOND, Backlog.UNBOUNDED, new Position(7 * SECOND, 0, 0));

    assertThat(backlog.waiting(10 * SECOND - 1)).isZero();
    assertThat(backlog.waiting(10 * SECOND)).isEqualTo(100);
    assertThat(backlog.waiting(39 * SECOND)).isEqualTo(300);
  }

  @Test
  void aFullBufferDropsTheOldest() {
    Backlog backlog = new Backlog(10, 0, 100, NONE);

    assertThat(backlog.trim(10 * SECOND)).isZero();
    assertThat(backlog.trim(15 * SECOND)).isEqualTo(50);
    assertThat(backlog.waiting(15 * SECOND)).isEqualTo(100);
  }

  @Test
  void nothingIsWrittenWhileTheHostIsDown() {
    Backlog before = new Backlog(10, 0, Backlog.UNBOUNDED, NONE);
    Position after = before.rebooted(10 * SECOND, 60 * SECOND);

    Backlog backlog = new Backlog(10, 0, Backlog.UNBOUNDED, after);
    assertThat(backlog.waiting(61 * SECOND)).isEqualTo(110);
  }
}
