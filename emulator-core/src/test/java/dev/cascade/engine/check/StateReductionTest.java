package dev.cascade.engine.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Address;
import dev.cascade.node.Invariant;
import dev.cascade.node.World;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StateReductionTest {
  record Stored(int id) {}

  record Acked(int id) {}

  record Link(int id, int parent) {}

  private final PublishedStates states = new PublishedStates();
  private long nowNanos;

  /** Each value has a process of its own. */
  private InvariantWatch watch(Invariant invariant, Object... values) {
    InvariantWatch watch = new InvariantWatch(invariant);
    for (Object value : values) {
      var state = new PublishedState(++nowNanos, Address.of("node-" + nowNanos, "node"), value);
      states.add(state, () -> true);
      watch.test(states, nowNanos, state);
    }
    return watch;
  }

  private Evidence evidence(Predicate<World> condition, Object... values) {
    return watch(Invariant.eventually("it", condition), values).openLapse().orElseThrow().shown();
  }

  private static List<Object> values(List<PublishedState> states) {
    return states.stream().map(PublishedState::value).toList();
  }

  private static boolean isDistinct(World world) {
    return world.ever(Integer.class).stream().distinct().count()
        == world.ever(Integer.class).size();
  }

  private static boolean acksAreStored(World world) {
    return world.ever(Acked.class).stream()
        .allMatch(ack -> world.ever(Stored.class).contains(new Stored(ack.id())));
  }

  @Test
  void findsAnOldStateAndCostsNothingUntilAsked() {
    AtomicInteger tests = new AtomicInteger();
    Object[] values = IntStream.concat(IntStream.range(0, 999), IntStream.of(7)).boxed().toArray();
    InvariantWatch watch =
        watch(
            Invariant.always("it", world -> tests.incrementAndGet() > 0 && isDistinct(world)),
            values);

    assertThat(tests).hasValue(values.length);
    assertThat(values(watch.openLapse().orElseThrow().shown().guilty())).containsExactly(7, 7);
    assertThat(tests).hasValueLessThan(values.length + 200);
  }

  @Test
  void blamesOnlyTheStateWhosePartnerIsMissing() {
    Evidence found =
        evidence(
            StateReductionTest::acksAreStored,
            new Stored(1),
            new Acked(1),
            new Acked(2),
            new Stored(3),
            new Acked(3));

    assertThat(values(found.guilty())).containsExactly(new Acked(2));
    assertThat(values(found.context())).containsExactly(new Stored(1), new Stored(3));
  }

  @Test
  void doesNotOrphanAnInnocentState() {
    Predicate<World> hasParents =
        world ->
            world.current(Link.class).stream()
                .allMatch(
                    link ->
                        world.current(Link.class).stream()
                            .anyMatch(one -> one.id() == link.parent()));

    assertThat(
            values(evidence(hasParents, new Link(1, 1), new Link(2, 9), new Link(3, 1)).guilty()))
        .containsExactly(new Link(2, 9));
  }

  @Test
  void keepsAllTermsOfASum() {
    Predicate<World> isWhole =
        world -> world.current(Integer.class).stream().mapToInt(one -> one).sum() == 100;

    assertThat(values(evidence(isWhole, 30, 70, 5).guilty())).containsExactly(30, 70, 5);
  }

  @Test
  void keepsTheAssertionThatFailed() {
    Predicate<World> asserts =
        world -> {
          assertThat(world.ever(Integer.class)).contains(1);
          assertThat(world.ever(Integer.class)).doesNotContain(3);
          return true;
        };

    assertThat(values(evidence(asserts, 1, 2, 3, 4).guilty())).containsExactly(1, 3);
  }

  @Test
  void takesNoExceptionForTheViolation() {
    assertThat(
            values(
                evidence(
                        world -> world.ever(Integer.class).get(0) > 0 && isDistinct(world),
                        1,
                        2,
                        2,
                        3)
                    .guilty()))
        .containsExactly(2, 2);
  }

  @Test
  void showsWhatAConditionWithAMemoryRead() {
    AtomicInteger tests = new AtomicInteger();

    assertThat(
            values(
                evidence(world -> isDistinct(world) && tests.incrementAndGet() < 3, 1, 2, 3)
                    .guilty()))
        .containsExactly(1, 2, 3);
  }

  @Test
  void judgesAPastLapseByItsOwnStates() {
    InvariantWatch watch =
        watch(
            Invariant.eventually("it", StateReductionTest::acksAreStored),
            new Acked(1),
            new Stored(2),
            new Acked(2),
            new Stored(1));

    assertThat(values(watch.lapses().get(0).shown().guilty())).containsExactly(new Acked(1));
  }

  @Test
  void countsTheGuiltyStatesThatItOmits() {
    Evidence found =
        evidence(
            world -> world.ever(Integer.class).size() < 20,
            IntStream.range(0, 20).boxed().toArray());

    assertThat(found.words("")).contains("earlier states not shown: 12");
  }
}
