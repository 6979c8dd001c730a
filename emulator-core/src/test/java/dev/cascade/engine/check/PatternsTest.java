package dev.cascade.engine.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PatternsTest {
  record Replica(int term, List<String> log) {}

  private static List<Long> of(Object... states) {
    Patterns patterns = new Patterns(0, 10);
    for (int i = 0; i < states.length; i++) {
      Object state = states[i];
      patterns.changed(1, "node-" + i, "state", () -> state);
    }
    return patterns.sightings().stream().map(Sighting::pattern).sorted().toList();
  }

  private static Replica replica(int term, String... log) {
    return new Replica(term, List.of(log));
  }

  @Test
  void dependsOnRelationsAndNotOnValuesOrHosts() {
    assertThat(of(replica(1, "a"), replica(2, "a", "b")))
        .isEqualTo(of(replica(9, "x", "y", "z"), replica(4, "x")))
        .isNotEqualTo(of(replica(2, "a"), replica(1, "a", "b")))
        .isNotEqualTo(of(replica(1, "c"), replica(2, "a", "b")));
  }

  record Vote(int term, boolean granted) {}

  /** Each vote is stored, and sent once for each term, in a turn of its own. */
  private static List<Long> ofTurns(Vote... votes) {
    Patterns patterns = new Patterns(0, 10);
    for (Vote vote : votes) {
      patterns.handling(1, "node-1", 1, "ask");
      patterns.changed(1, "node-1", "vote", () -> vote);
      for (int i = 0; i < vote.term(); i++) {
        patterns.sent("Vote", vote);
      }
    }
    return patterns.sightings().stream()
        .filter(one -> one.source() == Sighting.Source.TURNS)
        .map(Sighting::pattern)
        .sorted()
        .toList();
  }

  @Test
  void turnsDifferByFlagsAndOrderAndNotByNumbersOrRepeats() {
    assertThat(ofTurns(new Vote(1, true), new Vote(2, false)))
        .as("two turns and their pair")
        .hasSize(3)
        .isEqualTo(ofTurns(new Vote(7, true), new Vote(3, false)))
        .isNotEqualTo(ofTurns(new Vote(1, false), new Vote(2, true)));
  }

  @Test
  void linesOfOneStatementHaveOneKind() {
    assertThat(Patterns.kindOf("12:00:01 WARN Session 0x1af expired"))
        .isEqualTo(Patterns.kindOf("13:30:59 WARN Session 0xbeef expired"))
        .isNotEqualTo(Patterns.kindOf("12:00:01 WARN Session 0x1af closed"));
  }

  @Test
  void notesTheFirstMomentWithinItsPeriod() {
    Patterns patterns = new Patterns(2, 6);
    List.of(2, 3, 4).forEach(time -> patterns.cued(time, "node-" + time, "Vote"));
    patterns.cued(6, "node-1", "Late");

    assertThat(patterns.sightings()).map(Sighting::host).containsExactly("node-3");
  }
}
