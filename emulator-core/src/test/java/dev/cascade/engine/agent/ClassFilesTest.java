package dev.cascade.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class ClassFilesTest {
  interface Stopwatch {
    default boolean isPast(long deadlineNanos) {
      return System.nanoTime() > deadlineNanos;
    }
  }

  private static byte[] withVersion(byte[] file, int version) {
    ByteBuffer.wrap(file).putShort(6, (short) version);
    return file;
  }

  private static byte[] rewritten(byte[] file) {
    return LoopRewriter.rewrite(ComparisonRewriter.rewrite("", CallRewriter.rewrite(file)), true);
  }

  @Test
  void classOfALaterJavaGetsTheSameHooksAndKeepsItsVersion() throws IOException {
    byte[] file = ClassFiles.of(Stopwatch.class).orElseThrow();
    byte[] expected = withVersion(rewritten(file), 99);

    assertThat(rewritten(withVersion(file, 99))).isEqualTo(expected).isNotEqualTo(file);
  }
}
