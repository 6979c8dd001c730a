package dev.cascade.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.property.GeneratedRun.Check;
import dev.cascade.property.PropertySpec.Mode;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares each temporal operator, from the expression to the verdict, with the rules of
 * docs/reference/scenario/README.md, which are applied here by brute force to a whole generated
 * history.
 */
class OperatorsByDefinitionTest {
  private static final String TRIGGER = "event('leader-lost')";
  private static final int CASES = Boolean.getBoolean("cascade.full") ? 20_000 : 1_000;

  @Tag("incident")
  @ParameterizedTest
  @EnumSource
  void agreesWithTheDefinition(Mode mode) {
    Set<Result> seen = EnumSet.noneOf(Result.class);
    for (int seed = 0; seed < CASES; seed++) {
      Case drawn = new Case(mode, RandomStream.of(seed));
      Result expected = drawn.expected();

      assertThat(drawn.run.judge(drawn.spec).result())
          .as(
              "seed %d: %s%n%s%nrepeat: .ci/long tests OperatorsByDefinitionTest",
              seed, drawn.spec, drawn.run)
          .isEqualTo(expected);
      seen.add(expected);
    }
    assertThat(seen).containsExactlyInAnyOrder(Result.values());
  }

  /** A history and a property. All times are seconds; 0 stands for a key that is absent. */
  private static final class Case {
    private final GeneratedRun run;
    private final Check check;
    private final boolean ofEvent;
    private final int within;
    private final int lasting;
    private final int firstFullTick;
    private final List<Double> triggers;
    private final PropertySpec spec;

    Case(Mode mode, RandomStream random) {
      run = new GeneratedRun(random);
      ofEvent = mode != Mode.ALWAYS && random.chance(0.15);
      check =
          ofEvent
              ? new Check("event('node-ready')", 0, (tick, after) -> List.of(false))
              : run.drawCheck(random);
      Check cause = random.chance(0.2) ? run.drawCheck(random) : null;
      String when = cause != null ? cause.text() : random.chance(0.8) ? TRIGGER : null;
      boolean isSafety = mode == Mode.ALWAYS || mode == Mode.NEVER;
      within =
          mode == Mode.EVENTUALLY || (isSafety && when != null && random.chance(0.5))
              ? 1 + random.nextInt(8)
              : 0;
      lasting = ofEvent || mode == Mode.SOMETIMES || random.chance(0.5) ? 0 : 1 + random.nextInt(4);
      firstFullTick =
          run.warmup + Math.max(1, Math.max(check.window(), cause == null ? 0 : cause.window()));
      triggers =
          when == null
              ? List.of((double) run.warmup)
              : cause == null
                  ? run.triggers.stream().filter(time -> time >= run.warmup).toList()
                  : risingEdges(cause);
      spec =
          new PropertySpec(
              "p",
              null,
              mode == Mode.ALWAYS ? check.text() : null,
              mode == Mode.NEVER ? check.text() : null,
              mode == Mode.EVENTUALLY ? check.text() : null,
              mode == Mode.SOMETIMES ? check.text() : null,
              when,
              duration(within),
              duration(isSafety ? 0 : lasting),
              duration(isSafety ? lasting : 0),
              Severity.ERROR,
              null);
    }

    private static Duration duration(int seconds) {
      return seconds == 0 ? null : Duration.ofSeconds(seconds);
    }

    private List<Double> risingEdges(Check cause) {
      IntPredicate isTrue = t -> t >= firstFullTick && asWritten(cause, t).contains(true);
      return ticksFrom(1)
          .filter(t -> isTrue.test(t) && !isTrue.test(t - 1))
          .mapToObj(t -> (double) t)
          .toList();
    }

    /** A gauge keeps the value that it had in the warm-up; windows begin at its end. */
    private List<Boolean> asWritten(Check condition, int tick) {
      return tick <= run.warmup ? List.of() : condition.truths().in(tick, run.warmup - 0.5);
    }

    Result expected() {
      if (triggers.isEmpty()) {
        return Result.UNKNOWN;
      }
      return switch (spec.mode()) {
        case ALWAYS -> safety(false);
        case NEVER -> safety(true);
        case SOMETIMES -> sometimes(triggers.get(0));
        case EVENTUALLY -> {
          List<Result> each = triggers.stream().map(this::eventually).toList();
          yield each.contains(Result.VIOLATED)
              ? Result.VIOLATED
              : each.contains(Result.UNKNOWN) ? Result.UNKNOWN : Result.HOLDS;
        }
      };
    }

    private boolean isAsked(double from, double to) {
      return triggers.stream()
          .anyMatch(time -> time <= from && (within == 0 || to <= time + within));
    }

    private Result safety(boolean forbidden) {
      IntPredicate isJudged = t -> t >= firstFullTick && isAsked(t - 1, t);
      IntPredicate isBad = isJudged.and(t -> guarded(t).contains(forbidden));
      IntPredicate mayBeBad = isBad.or(isJudged.and(t -> guarded(t).isEmpty()));
      if (ticksFrom(1).anyMatch(t -> all(t - lasting, t, isBad))
          || (ofEvent && run.responses.stream().anyMatch(time -> isAsked(time, time)))) {
        return Result.VIOLATED;
      }
      boolean isOpen =
          ticksFrom(1).noneMatch(isJudged)
              || ticksFrom(1).anyMatch(t -> all(t - lasting, t, mayBeBad))
              || mayBeBad.test(run.ticks)
              || triggers.get(triggers.size() - 1) + within > run.ticks;
      return isOpen ? Result.UNKNOWN : Result.HOLDS;
    }

    /** A gauge's value from before the event that begins a period does not count. */
    private List<Boolean> guarded(int tick) {
      boolean isFirst = TRIGGER.equals(spec.when()) && !isAsked(tick - 1.25, tick);
      return isFirst && check.text().contains("gauge")
          ? check.truths().in(tick, tick - 1)
          : asWritten(check, tick);
    }

    private Result sometimes(double trigger) {
      int own = (int) Math.ceil(trigger);
      IntPredicate isLeftOver =
          t -> t < trigger + 2 * check.window() && all(own - 1, t, this::isTrue);
      List<Truth> truths =
          ticksFrom(firstClearTick(trigger))
              .mapToObj(
                  t -> counted(trigger, t).and(isLeftOver.test(t) ? Truth.UNKNOWN : Truth.TRUE))
              .toList();
      return result(
          truths.contains(Truth.TRUE)
              || (ofEvent && run.responses.stream().anyMatch(time -> time > trigger)),
          truths.isEmpty()
              || truths.contains(Truth.UNKNOWN)
              || (!isTrue(own - 1) && all(own, own + 1, this::isTrue)));
    }

    private Result eventually(double trigger) {
      boolean isCut = trigger + within > run.ticks;
      if (ofEvent) {
        return result(
            run.responses.stream().anyMatch(time -> time > trigger && time <= trigger + within),
            isCut);
      }
      int own = (int) Math.ceil(trigger);
      int clear = firstClearTick(trigger);
      IntFunction<Truth> truth = t -> t > run.ticks ? Truth.UNKNOWN : counted(trigger, t);
      IntPredicate isMet =
          t -> t >= clear && endsResponse(trigger, t, each -> truth.apply(each) == Truth.TRUE);
      int watch =
          Math.min(
              Math.max(within, 2 * check.window()),
              lasting == 0 ? Integer.MAX_VALUE : check.window() + lasting);
      int lastWatched = Math.min(run.ticks, (int) trigger + watch);
      boolean isWatched = run.ticks >= trigger + Math.min(watch, 2 * check.window());
      IntPredicate isFinal = t -> (isWatched && t >= lastWatched) || !all(own - 1, t, this::isTrue);
      IntPredicate mayBeTrue = t -> t > run.warmup && truth.apply(t) != Truth.FALSE;
      boolean mayBeMet =
          IntStream.range(clear, 100).anyMatch(t -> endsResponse(trigger, t, mayBeTrue));
      boolean beganInOwnTick =
          !isTrue(own - 1) && all(own, own + Math.max(1, lasting), t -> t > run.ticks || isTrue(t));
      return result(ticksFrom(1).anyMatch(isMet.and(isFinal)), isCut || mayBeMet || beganInOwnTick);
    }

    /** Whether true ticks that began by the deadline have lasted long enough at a tick. */
    private boolean endsResponse(double trigger, int tick, IntPredicate isTrue) {
      return IntStream.rangeClosed(1, Math.min(tick, (int) trigger + within))
          .anyMatch(from -> tick - Math.max(from, trigger) >= lasting && all(from, tick, isTrue));
    }

    private int firstClearTick(double trigger) {
      return (int) Math.ceil(trigger) + Math.max(1, check.window());
    }

    /** A tick's truth for a trigger: by later data alone, while it has been true all along. */
    private Truth counted(double trigger, int tick) {
      int own = (int) Math.ceil(trigger);
      boolean isOld = tick > own && all(own, tick, this::isTrue);
      Truth truth = truth(isOld ? check.truths().in(tick, trigger) : asWritten(check, tick));
      return isOld && check.text().startsWith("total") ? truth.or(Truth.UNKNOWN) : truth;
    }

    private boolean isTrue(int tick) {
      return truth(asWritten(check, tick)) == Truth.TRUE;
    }

    private Truth truth(List<Boolean> instants) {
      return instants.isEmpty()
          ? Truth.UNKNOWN
          : Truth.of(lasting == 0 ? instants.contains(true) : !instants.contains(false));
    }

    private IntStream ticksFrom(int first) {
      return IntStream.rangeClosed(first, run.ticks);
    }

    private static boolean all(int first, int last, IntPredicate test) {
      return IntStream.rangeClosed(first, last).allMatch(test);
    }

    private static Result result(boolean certainly, boolean perhaps) {
      return certainly ? Result.HOLDS : perhaps ? Result.UNKNOWN : Result.VIOLATED;
    }
  }
}
