package dev.cascade.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class EarlyReferencesTest {
  private static final class Clocks {
    static final Supplier<Instant> CLOCK = Instant::now;
    static final Supplier<Double> EARLY = Math::random;
    static final Supplier<Supplier<UUID>> LATER = () -> UUID::randomUUID;
  }

  @Test
  void namesOnlyReferencesThatMayExistAlready() throws IOException {
    try (InputStream file = getClass().getResourceAsStream("EarlyReferencesTest$Clocks.class")) {
      EarlyReferences early = new EarlyReferences();
      early.add(Clocks.class, file.readAllBytes());
      assertThat(early.warnings())
          .singleElement()
          .asString()
          .startsWith("Math::random in " + Clocks.class.getName() + ".<clinit>");
      assertThat(early.redirects()).hasSize(1);
    }
  }
}
