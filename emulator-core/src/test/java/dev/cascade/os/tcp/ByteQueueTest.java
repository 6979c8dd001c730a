package dev.cascade.os.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ByteQueueTest {
  @Test
  void peekCrossesPartsAndKeepsTheBytes() {
    ByteQueue queue = new ByteQueue();
    queue.add("abc");
    queue.add("");
    queue.add("def");
    assertThat(queue.take(1)).containsExactly('a');

    assertThat(queue.peek(3)).containsExactly('b', 'c', 'd');
    assertThat(queue.peek(9)).containsExactly('b', 'c', 'd', 'e', 'f');
    assertThat(queue.take(9)).containsExactly('b', 'c', 'd', 'e', 'f');
  }
}
