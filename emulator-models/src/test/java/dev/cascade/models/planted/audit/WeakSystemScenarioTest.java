package dev.cascade.models.planted.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the truth of generated systems without an audit. The system properties {@code
 * cascade.weak} and {@code cascade.pairs} choose the seeds.
 */
@Tag("incident")
class WeakSystemScenarioTest {
  static LongStream seeds() {
    return Sample.of("cascade.weak", "3");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void triggerExposesTheWeaknessUnlessItIsRepaired(long seed) {
    WeakSystem system = WeakSystem.of(seed);

    check(system, system.planted());
    if (system.smaller() != null) {
      check(system, system.smaller());
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void singlePointsHarmOnlyMinorPaths(long seed) {
    WeakSystem system = WeakSystem.of(seed);
    List<String> paths = new ArrayList<>(system.minorPaths());
    paths.add(0, system.planted().victim());

    List<Damage> damages = Damage.of(system.spec(), system.singlePoints(), paths, false);

    assertThat(damages.get(0).worstShare()).as("seed %d", seed).isLessThan(Weakness.HARM);
    assertThat(damages.subList(1, paths.size()))
        .hasSizeGreaterThanOrEqualTo(6)
        .allMatch(damage -> damage.worstShare() == 1);
  }

  static LongStream pairs() {
    return Sample.of("cascade.pairs", "10");
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void neitherWeaknessOfAPairPreventsTheOther(long seed) {
    WeakSystem system = new WeakSystemBuilder(seed, true).buildPair();
    for (Weakness weakness : List.of(system.planted(), Objects.requireNonNull(system.smaller()))) {
      Damage damage = system.damage(weakness, weakness.trigger());
      assertThat(weakness.isExposedBy(weakness.trigger(), damage))
          .as("-Dcascade.pairs=%d, %s: %s", seed, weakness.mechanism(), damage)
          .isTrue();
    }
  }

  private static void check(WeakSystem system, Weakness weakness) {
    List<Blow> trigger = weakness.trigger();
    Damage weak = system.damage(weakness, trigger);
    Damage repaired = system.repaired().damage(weakness, trigger);
    String name =
        "seed %d, %s: %s, %s".formatted(system.seed(), weakness.mechanism(), weak, repaired);

    assertThat(weakness.isExposedBy(trigger, weak)).as(name).isTrue();
    assertThat(weak.worstShare()).as(name).isGreaterThanOrEqualTo(0.5);
    assertThat(weakness.isExposedBy(trigger, repaired)).as("repaired " + name).isFalse();
    if (trigger.size() > 1) {
      for (Blow alone : trigger) {
        assertThat(system.damage(weakness, List.of(alone)).worstShare())
            .as("one fault of " + name)
            .isLessThan(Weakness.HARM);
      }
    }
  }
}
