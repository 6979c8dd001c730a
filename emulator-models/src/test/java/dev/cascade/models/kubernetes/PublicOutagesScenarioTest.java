package dev.cascade.models.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.property.Result;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Public outages emerge from their reported triggers, and their reported fixes remove them. */
class PublicOutagesScenarioTest {
  @Slow
  @ParameterizedTest
  @CsvSource({
    "slow-replay, comes-back",
    "descheduled-duplicates, fast-again",
    "volume-limit, servers-start-in-time",
    "leaking-hub, launches-work",
    "cordoned-ingress, reachable",
    "unlimited-memory, tools-work at-most-one-node-is-lost",
    "hung-webhook, tenants-are-served nodes-stay",
    "blocked-loop, chats-work no-restart",
  })
  void outageEmergesAndItsFixHolds(String name, String properties) throws IOException {
    String text;
    try (InputStream file = getClass().getResourceAsStream("outages/" + name + ".yaml")) {
      text = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
    }

    // Checked, so that every message is serialized.
    RunResult base = Clusters.of(text).options(RunOptions.DEFAULT.checked(true)).run();
    RunResult fixed = Clusters.of(text).withMitigation("fix").run();

    assertThat(base.end().failure()).isNull();
    for (String property : properties.split(" ", -1)) {
      assertThat(base.property(property).result().result()).as(property).isEqualTo(Result.VIOLATED);
      assertThat(fixed.property(property).result().result()).as(property).isEqualTo(Result.HOLDS);
    }
  }
}
