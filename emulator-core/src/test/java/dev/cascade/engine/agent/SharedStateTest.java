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
  void hashesTheCodeBehindALambda() {
    Supplier<Integer> code = Counter::next;

    assertThat(new SharedState(List.of(code)).codeHash())
        .isNotEqualTo(new SharedState(List.of()).codeHash());
  }

  @Test
  void findsAStaticFieldOfAClassThatTheCodeNames() {
    Supplier<Integer> code = Counter::next;

    assertThat(new SharedState(List.of(code)).find(false)).contains("the field Counter.count");
    assertThat(ObjectGraph.isInitialized(Counter.class)).isFalse();
    assertThat(new SharedState(List.of(code)).find(true)).as("a class of a program").isEmpty();
    assertThat(code.get()).isOne();
    assertThat(new SharedState(List.of(code)).find(true)).as("a class of an invariant").isPresent();
  }
}
