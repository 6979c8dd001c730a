package dev.cascade.study.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.check.Protocol;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrafficTest {
  private final List<StoryRow> rows = new ArrayList<>();
  private final Traffic traffic = new Traffic(rows::add);

  private void write(double second, boolean isReply, String bytes, boolean isPart) {
    traffic.add(Rows.write(second, "a", isReply, bytes, isPart), Rows.ACTING);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 1000})
  void messageIsOneRowWithAtMostThreeCuts(int writes) {
    for (int i = 1; i <= writes; i++) {
      write(i / 1000.0, false, "PUT x", i < writes);
    }
    traffic.passOn(Long.MAX_VALUE);

    assertThat(rows).hasSize(1);
    assertThat(rows.get(0).cuts())
        .hasSize(Math.min(3, writes))
        .isSortedAccordingTo(SeenEffect.ORDER);
  }

  @Test
  void eachEventOfAnEndlessReplyIsARow() {
    write(0, false, "GET events", false);
    write(0.001, true, "200 head", true);
    write(5, true, "event 1", true);
    write(9, true, "event 2", true);
    traffic.passOn(Long.MAX_VALUE);

    assertThat(rows)
        .map(StoryRow::head)
        .containsExactly("GET events", "200 head", "event 1", "event 2");
    assertThat(rows.subList(1, 4)).allMatch(row -> rows.get(0).equals(row.request));
  }

  @Test
  void roundsOfOneWriteHaveOneReplyOfWhichNoNotificationIsPart() {
    String ready = "Z\0\0\0\5T";
    List<String> writes =
        List.of("BEGIN and SELECT", "BEGIN done" + ready, "SELECT done" + ready, "notification");
    for (int i = 0; i < writes.size(); i++) {
      traffic.add(
          Rows.write(i / 1000.0, "a", i > 0, writes.get(i), false, Protocol.POSTGRES), Rows.ACTING);
    }
    traffic.passOn(Long.MAX_VALUE);

    assertThat(rows).map(StoryRow::writes).containsExactly(1, 2, 1);
    assertThat(rows.get(0).reply()).contains(rows.get(1));
    assertThat(rows.get(2).request).isNull();
  }

  @Test
  void prepareWhoseReplyIsNoEffectDoesNotTakeThatOfItsStatement() {
    write(0, false, "prepare", false);
    write(0.001, false, "INSERT", false);
    write(0.002, true, "INSERT done", false);
    traffic.passOn(Long.MAX_VALUE);

    assertThat(rows.get(0).reply()).isEmpty();
    assertThat(rows.get(1).reply()).contains(rows.get(2));
  }

  @Test
  void pushHasNoRequest() {
    write(0, false, "LISTEN", false);
    write(0.001, true, "done", false);
    write(5, true, "notification", false);
    traffic.passOn(Long.MAX_VALUE);

    assertThat(rows.get(0).reply()).contains(rows.get(1));
    assertThat(rows.get(2).request).isNull();
  }
}
