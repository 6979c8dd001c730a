package dev.cascade.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OperationKindTest {
  record Put(int value) {}

  record Call(String object, Object op) implements SequentialOperation<String, String> {
    @Override
    public String initial() {
      return "";
    }

    @Override
    public String next(String state) {
      return state;
    }

    @Override
    public String result(String state) {
      return state;
    }
  }

  @Test
  void argumentsAndFunctionsMakeNoKinds() {
    assertThat(
            Stream.of(new Put(7), "put 7", "read_all", UnaryOperator.identity())
                .map(op -> OperationKind.of(new Call("cart", op)).name()))
        .containsExactly("Call Put", "Call put", "Call read_all", "Call");
  }
}
