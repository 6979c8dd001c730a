package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The compact tables hold what a plain array would. */
class CompactTablesTest {
  private static final int MEMBERS = 700;

  /** Zeros free pages, and later steps have values of all sizes and signs. */
  private static int valueAt(int step, Random random) {
    return step / 3_000 % 2 == 1 ? 0 : step < 3_000 ? random.nextInt(1 << 16) : random.nextInt();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void columnAndSmallIntsKeepEachValue(long seed) {
    Random random = new Random(seed);
    Column column = new Column();
    SmallInts small = new SmallInts();
    small.resize(MEMBERS);
    int[] plain = new int[MEMBERS];
    for (int step = 0; step < 15_000; step++) {
      int member = step % 2 == 0 ? random.nextInt(MEMBERS) : step / 2 % MEMBERS;
      plain[member] = valueAt(step, random);
      column.set(member, plain[member]);
      small.set(member, plain[member]);
      if (step % 500 == 0) {
        assertThat(IntStream.range(0, MEMBERS).map(column::get).toArray()).isEqualTo(plain);
        assertThat(IntStream.range(0, MEMBERS).map(small::get).toArray()).isEqualTo(plain);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 100})
  void suspicionsShrinkAndKeepTheirOrder(int step) {
    ProtocolSettings protocol = Lan.PROTOCOL;
    Suspicions suspicions = new Suspicions(protocol, new Cells(new Roster(protocol)));
    List<Integer> left = new ArrayList<>();
    IntStream.range(0, MEMBERS).forEach(member -> suspicions.start(member, 0, MEMBERS, 0));
    for (int member = 0; member < MEMBERS; member++) {
      if (member % step == 0) {
        left.add(member);
      } else {
        suspicions.cancel(member);
      }
    }

    assertThat(suspicions.capacity()).isLessThanOrEqualTo(Math.max(16, 4 * left.size() + 4));
    assertThat(suspicions.due(Long.MAX_VALUE - 1)).isEqualTo(left);
  }
}
