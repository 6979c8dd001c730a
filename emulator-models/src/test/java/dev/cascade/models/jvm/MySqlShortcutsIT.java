package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.platform.engine.TestExecutionResult.Status;

/** MySQL's proof sees a query that writes to a table in memory. */
@EnabledIf("dev.cascade.models.linux.MySql#isAvailable")
@Tag("long")
class MySqlShortcutsIT extends StoryLaunches {
  @AfterEach
  void forgetQuirks() {
    System.clearProperty(CheckoutStories.QUIRKS);
  }

  @Test
  void eachPointHasTheVerdictThatItGetsAlone() {
    System.setProperty(CheckoutStories.QUIRKS, "hides");
    launch(CheckoutStories.class, "onMySql");
    List<String> failed = namesWith(Status.FAILED);
    assertThat(ways.values()).contains("in a chain").anyMatch(way -> way.startsWith("as equal"));

    results.clear();
    settings.put("cascade.alone", "true");
    launch(CheckoutStories.class, "onMySql");

    assertThat(failed).isEqualTo(namesWith(Status.FAILED)).contains("kill before SELECT prices #8");
  }
}
