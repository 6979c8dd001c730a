package dev.cascade.engine.census;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.mesh.InBytes;
import dev.cascade.mesh.OutBytes;
import dev.cascade.node.Address;
import dev.cascade.node.Purpose;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Lineages and the limits of a census. */
class TalliesTest {
  private final Tallies tallies = new Tallies(CensusPlan.BARE);
  private final Tallies.OfHost host = new Tallies.OfHost();

  private @Nullable Lineage ask(String subject, @Nullable Lineage cause) {
    Address to = Address.of("db-1", "server");
    return tallies
        .ofMessage(
            host, Sign.What.ASKED, Address.of("web-1", "server"), to, subject, Purpose.REQUEST)
        .sent(cause, 5, "web-1", to);
  }

  @Test
  void lineageEndsWithTheNextRoundAlsoInAnotherJvm() {
    OutBytes out = new OutBytes();
    Lineage.write(ask("/work", ask("/take", Lineage.of(7, 3))), out);
    Lineage read = Lineage.read(new InBytes(out.take()));

    assertThat(ask("/done", read)).extracting("sign", "sinceNanos").containsExactly(7L, 3L);
    assertThat(ask("/take", read)).isNull();
  }

  private Tally tally(Tallies.OfHost sender, String from, String to, String subject) {
    return tallies.ofMessage(
        sender, Sign.What.SENT, Address.parse(from), Address.parse(to), subject, Purpose.REQUEST);
  }

  @Test
  void subjectsWithOneHashCodeAreCountedApart() {
    Tally first = tally(host, "web-1/main", "db-1/main", "/Aa");
    Tally second = tally(host, "web-1/main", "db-1/main", "/BB");

    assertThat(second).isNotSameAs(first);
    assertThat(tally(host, "web-1/main", "db-1/main", "/Aa")).isSameAs(first);
    assertThat(tally(host, "web-1/main", "db-1/main", "/BB")).isSameAs(second);
  }

  @Test
  void fullHostGainsNoKindFromAnotherHostOfItsShard() {
    Tallies.OfHost other = new Tallies.OfHost();
    Tally ping = tally(other, "web-2/main", "db-1/main", "ping");
    for (int key = 0; key < 1_024; key++) {
      tally(host, "web-1/main", "db-1/main", "k" + key);
    }
    Tally others = tally(host, "web-1/main", "db-1/main", "further");

    for (int round = 0; round < 2; round++) {
      assertThat(tally(host, "web-1/main", "db-1/main", "ping")).isSameAs(others);
      assertThat(tally(other, "web-2/main", "db-1/main", "ping"))
          .isSameAs(ping)
          .isNotSameAs(others);
    }
  }

  @Test
  void alternatingSendersReceiversSubjectsAndCausesStayApart() {
    int rows = 2 * 3 * 5 * 37;
    for (int i = 0; i < 3 * rows; i++) {
      String to = "db-" + i + "/p" + (i % 3);
      tally(host, "web-1/p" + (i % 2), to, "k" + (i % 37))
          .sent(Lineage.of(1L + (i % 5), 0), 5, "web-1", Address.parse(to));
    }

    assertThat(tallies.census().rows())
        .hasSize(rows)
        .allMatch(row -> row.bins().get(0).count() == 3);
  }

  @Test
  void numberedKeysAreOneKind() {
    IntStream.range(0, 5_000).forEach(key -> ask("lease/" + key, null));

    assertThat(tallies.census().rows())
        .extracting(row -> row.sign().subject())
        .containsExactly("lease/*");
  }

  @Test
  void kindsBeyondTheLimitAreCountedTogether() {
    IntStream.range(0, 5_000).forEach(key -> ask("k" + key, null));

    List<Census.Row> rows = tallies.census().rows();
    assertThat(rows).hasSize(1_024 + 1);
    assertThat(rows.stream().mapToLong(row -> row.bins().get(0).count()).sum()).isEqualTo(5_000);
  }
}
