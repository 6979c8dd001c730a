package dev.cascade.os.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.random.RandomStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PiecesTest {
  @Test
  void prefaceOfHttp2IsNeverCut() {
    String preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    RandomStream random = RandomStream.of(1);

    assertThat(IntStream.range(0, 1000).map(_ -> Pieces.drawCut(preface + "frames", random)))
        .allMatch(cut -> cut == 0 || cut >= preface.length())
        .anyMatch(cut -> cut > 0);
  }
}
