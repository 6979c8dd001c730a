package dev.cascade.study.story;

import static dev.cascade.node.MessageEffect.COMMITS;
import static dev.cascade.node.MessageEffect.READS;
import static dev.cascade.node.MessageEffect.STAGES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.Protocol;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.node.Address;
import dev.cascade.node.MessageEffect;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProofsTest {
  private static final String READY = "done Z\0\0\0\5I";

  private final Proofs proofs = new Proofs();

  private void serverWrites(double second, String file, String bytes) {
    Address process = Address.of("db-1", "db");
    proofs.add(
        Math.round(second * 1e9),
        new TurnEffect(
            Cues.Kind.WRITE, file, file, Rows.DB, process, null, "", null, bytes, false, false),
        0);
  }

  private void startServer(Protocol protocol) {
    if (protocol == Protocol.MYSQL) {
      serverWrites(0, "/data/binlog.000001", "\u00febin");
    } else {
      serverWrites(0, "/data/global/pg_control", "");
    }
  }

  /** Its reply comes half a second later. */
  private StoryRow exchange(
      double second, Protocol protocol, MessageEffect effect, boolean isIdle) {
    StoryRow request =
        new StoryRow(
            Rows.write(second, "a", false, "ask", false, protocol, effect), Rows.ACTING, null);
    StoryRow reply =
        new StoryRow(
            Rows.write(second + 0.5, "a", true, READY, false, protocol), Rows.ACTING, request);
    proofs.add(request, isIdle);
    proofs.add(reply, isIdle);
    return request;
  }

  @ParameterizedTest
  @CsvSource({
    "POSTGRES, UNKNOWN, true",
    "MYSQL, READS, true",
    "MYSQL, STAGES, false",
    "MYSQL, COMMITS, false",
    "REDIS, READS, true",
    "REDIS, STAGES, true",
    "REDIS, UNKNOWN, false",
    "REDIS, CHANGES, false",
    "KAFKA, READS, true",
    "KAFKA, STAGES, false",
    "HTTP, READS, false",
    "OTHER, READS, false"
  })
  void onlyAStoreProvesAnything(Protocol protocol, MessageEffect effect, boolean isProven) {
    startServer(protocol);

    assertThat(proofs.leavesNothing(exchange(1, protocol, effect, false))).isEqualTo(isProven);
  }

  @ParameterizedTest
  @CsvSource({"POSTGRES", "MYSQL"})
  void serverWithoutItsLogProvesNothing(Protocol protocol) {
    assertThat(proofs.leavesNothing(exchange(1, protocol, READS, false))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "POSTGRES, /data/base/5/16384, true",
    "POSTGRES, /data/postgresql.auto.conf, false",
    "POSTGRES, /tmp/export.csv, false",
    "MYSQL, /data/binlog.000001, false",
    "MYSQL, /data/db/orders.MYD, false"
  })
  void writeDuringAQueryLastsUnlessACommitGuardsIt(
      Protocol protocol, String file, boolean isProven) {
    startServer(protocol);
    serverWrites(1.2, file, "bytes");

    assertThat(proofs.leavesNothing(exchange(1, protocol, READS, false))).isEqualTo(isProven);
    assertThat(proofs.leavesNothing(exchange(2, protocol, READS, false))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"READS, 3, true", "CHANGES, 3, false", "CHANGES, 0, true", "READS, 4, false"})
  void requestsThatOverlapLeaveNothingIfEachDoes(
      MessageEffect other, int lastPlace, boolean isProven) {
    List<StoryRow> rows = new ArrayList<>();
    for (int place = 0; place < 4; place++) {
      boolean isReply = place >= 2;
      SeenEffect write =
          Rows.write(
              place,
              "" + place % 2,
              isReply,
              "ask",
              false,
              Protocol.REDIS,
              place == 1 ? other : READS);
      write.index = place;
      rows.add(new StoryRow(write, Rows.ACTING, isReply ? rows.get(place - 2) : null));
      proofs.add(rows.getLast(), false);
    }

    assertThat(proofs.leaveNothing(0, lastPlace)).isEqualTo(isProven);
  }

  @Test
  void delayThatEndsEarlyExcusesNoWriteBeforeItsReply() {
    startServer(Protocol.POSTGRES);
    serverWrites(1.2, "/tmp/export.csv", "bytes");
    List<StoryRow> requests =
        List.of(
            exchange(1, Protocol.POSTGRES, READS, false),
            exchange(2, Protocol.POSTGRES, READS, false));
    requests.forEach(one -> one.first().heldUntilNanos = 65_000_000_000L);

    assertThat(requests).map(proofs::leavesNothing).containsExactly(false, true);
  }

  @Test
  void commitThatLooksIdleHarmsOnlyAfterNewWorkInItsTransaction() {
    var unused = exchange(1, Protocol.REDIS, STAGES, false);
    StoryRow ofNewWork = exchange(2, Protocol.REDIS, COMMITS, true);
    unused = exchange(3, Protocol.REDIS, COMMITS, true);

    assertThat(proofs.harmsIn(0, Long.MAX_VALUE, row -> false)).containsExactly(ofNewWork);
  }
}
