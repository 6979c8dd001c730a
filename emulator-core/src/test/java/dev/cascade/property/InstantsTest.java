package dev.cascade.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.mesh.InBytes;
import dev.cascade.mesh.OutBytes;
import dev.cascade.metrics.Readings;
import dev.cascade.metrics.RegistryWire;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.random.RandomStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Conditions are judged by gauge values that existed together (issue 82). */
class InstantsTest {
  private static final String SUM = "sum(gauge('threads'))";

  /** A state has the threads of both hosts, and then the queue of the first. */
  static Stream<Arguments> quantities() {
    return Stream.of(
        quantity(SUM, state -> state[0] + state[1]),
        quantity("avg(gauge('threads'))", state -> (state[0] + state[1]) / 2.0),
        quantity("min(gauge('threads'))", state -> Math.min(state[0], state[1])),
        quantity(
            "max(gauge('threads')) - min(gauge('threads'))",
            state -> Math.abs(state[0] - state[1])),
        quantity(SUM + " - gauge('queue_length')", state -> state[0] + state[1] - state[2]));
  }

  private static Arguments quantity(String text, ToDoubleFunction<int[]> value) {
    return Arguments.of(text, value);
  }

  @ParameterizedTest
  @MethodSource("quantities")
  void agreesWithEveryStateOfDrawnHistories(String text, ToDoubleFunction<int[]> value) {
    RandomStream random = RandomStream.of(82);
    Expression condition = Expression.condition(text + " < 5", Emulated.VOCABULARY);
    for (int history = 0; history < 60; history++) {
      Emulated run = new Emulated(0).watching(PropertySpec.always("low", condition.toString()));
      var gauges =
          List.of(run.a.gauge("threads"), run.b.gauge("threads"), run.a.gauge("queue_length"));
      gauges.forEach(gauge -> gauge.set(0));
      run.tick();
      int[] state = new int[3];
      double greatest = 0;
      for (; run.nanos < 5; run.nanos++) {
        for (int i = 0; i < state.length; i++) {
          state[i] = random.chance(0.4) ? random.nextInt(7) : state[i];
          gauges.get(i).set(state[i]);
        }
        greatest = Math.max(greatest, value.applyAsDouble(state));
      }
      run.tick();

      assertThat(run.finish().measured()).isEqualTo(greatest);
      assertThat(run.finish().result()).isEqualTo(greatest < 5 ? Result.HOLDS : Result.VIOLATED);
      assertThat(condition.judge(run.readings, 1).worst())
          .as("a stored tick may be unknown, but never wrong")
          .isIn(Truth.of(greatest < 5), Truth.UNKNOWN);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, VIOLATED, HOLDS", "2, HOLDS, HOLDS", "3, HOLDS, VIOLATED"})
  void handoverWithinATickShowsItsGapOrOverlap(long endNanos, Result some, Result single) {
    Emulated run =
        new Emulated(0)
            .watching(
                PropertySpec.always("some", SUM + " >= 1"),
                PropertySpec.always("single", SUM + " <= 1"));
    run.a.gauge("threads").set(1);
    run.tick().nanos = endNanos;
    run.a.close();
    run.nanos = 2;
    run.b.gauge("threads").set(1);

    assertThat(run.tick().results())
        .extracting(PropertyResult::result)
        .containsExactly(some, single);
    assertThat(
            Expression.condition(SUM + " >= 1", Emulated.VOCABULARY).judge(run.readings, 1).worst())
        .as("a stored tick cannot rule out a gap")
        .isEqualTo(Truth.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void storedTickCannotRuleOutTheGapOfARestart(boolean isRemote) {
    Emulated run = new Emulated(0).watching(PropertySpec.always("both", SUM + " >= 2"));
    Emulated source = isRemote ? new Emulated(0) : run;
    RegistryWire sender = new RegistryWire(source.registry);
    RegistryWire receiver = new RegistryWire(run.registry);
    source.b.gauge("threads").set(1);
    for (int tick = 0; tick < 3; tick++) {
      if (tick == 1) {
        source.a.close();
        source.nanos++;
      }
      source.a.gauge("threads").set(1);
      if (isRemote) {
        OutBytes bytes = new OutBytes();
        sender.write(bytes);
        receiver.read(new InBytes(bytes.take()));
      }
      run.tick();
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    SeriesFile.write(run.store, List.of(), file);
    Readings stored =
        new Readings(SeriesFile.read(new ByteArrayInputStream(file.toByteArray())).store(), 0);
    Expression both = Expression.condition(SUM + " >= 2", Emulated.VOCABULARY);

    assertThat(run.finish().result()).isEqualTo(Result.VIOLATED);
    assertThat(Stream.of(0, 1, 2).map(tick -> both.judge(stored, tick).worst()))
        .containsExactly(Truth.TRUE, Truth.UNKNOWN, Truth.TRUE);
  }

  @Test
  void changesKeepTheirOrderBetweenJvms() {
    Emulated far = new Emulated(0);
    Emulated near = new Emulated(0).watching(PropertySpec.always("low", SUM + " < 8"));
    RegistryWire sender = new RegistryWire(far.registry);
    RegistryWire receiver = new RegistryWire(near.registry);
    for (int[] state : new int[][] {{0, 0}, {5, 1}, {2, 5}, {0, 0}}) {
      far.nanos++;
      far.a.gauge("threads").set(state[0]);
      far.b.gauge("threads").set(state[1]);
      OutBytes bytes = new OutBytes();
      sender.write(bytes);
      receiver.read(new InBytes(bytes.take()));
    }

    assertThat(near.tick().finish().measured()).isEqualTo(7);
  }
}
