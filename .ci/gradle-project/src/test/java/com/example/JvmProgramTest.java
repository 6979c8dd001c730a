package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.when;

import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A JVM program repeats its output beside coverage, mocks of the JDK and parallel tests. */
class JvmProgramTest {
  private static List<String> first;

  /** Prints orders that follow identity hashes. */
  static class Orders {
    private static int rounds;

    public static void main(String[] arguments) throws Exception {
      while (rounds++ < 200) {
        Map<Object, Integer> numbers = new HashMap<>();
        for (int i = 0; i < 8; i++) {
          Random random = new Random();
          Object key = random.nextBoolean() ? random : new Object();
          numbers.put(key, key.equals(numbers) ? -1 : i);
        }
        CompletableFuture.runAsync(() -> System.out.println(numbers.values())).get();
      }
    }
  }

  private static List<String> output(JvmConfig.Classes classes) {
    List<String> lines = new CopyOnWriteArrayList<>();
    JvmProgram program = JvmProgram.of("app", 2).main(Orders.class).classes(classes);
    try (Emulation emulation =
        Emulation.of(
            Scenario.named("orders")
                .duration(Duration.ofSeconds(5))
                .entry(program.logging(lines::add).entry()))) {
      assertThat(emulation.run().end().failure()).isNull();
    }
    return lines;
  }

  @BeforeAll
  static void runOnce() {
    first = output(JvmConfig.Classes.FRESH);
    assertThat(first).hasSizeGreaterThanOrEqualTo(2 * 200);
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @CsvSource({"FRESH", "SHARED", "SHARED", "FRESH"})
  void repeatsAfterMocks(JvmConfig.Classes classes) {
    Random mocked = mock(Random.class);
    when(mocked.nextInt()).thenReturn(7);
    mock(Timer.class);
    spy(new ArrayList<>());

    assertThat(output(classes)).isEqualTo(first);
    assertThat(mocked.nextInt()).isEqualTo(7);
  }
}
