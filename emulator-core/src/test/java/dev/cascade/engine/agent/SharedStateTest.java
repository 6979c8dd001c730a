package dev.cascade.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SharedStateTest {
  private static final class Counter {
    private static int count;

    static int next() {
      return ++count;
    }
  }

  @Test
  void findsAStaticFieldOfAClassThatTheCodeNames() {
    Supplier<Integer> code = Counter::next;

    assertThat(SharedState.of(List.of(code), true)).contains("the field Counter.count");
  }
}
