package dev.cascade.study.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeenEffectTest {
  @ParameterizedTest
  @CsvSource({
    "/data/log.17, /data/log.N",
    "/tmp/upload-0b9e52ac-71fd-4c3e-9a1b-d2c47e80f6a3.tmp, /tmp/upload-N.tmp",
    "/data/objects/9fc3a07be1, /data/objects/N"
  })
  void lastingNameOfAFileHasNoRandomPart(String file, String lasting) {
    HostInfo host = new HostInfo("shop-1", "a", "shop", "", List.of());
    TurnEffect write =
        new TurnEffect(
            Cues.Kind.WRITE,
            file,
            file,
            host,
            Address.of("shop-1", "shop"),
            null,
            "",
            null,
            "",
            false,
            false);

    assertThat(new SeenEffect(0, write, List.of(), 0, "", null).lastingName())
        .isEqualTo("write of " + lasting);
  }
}
