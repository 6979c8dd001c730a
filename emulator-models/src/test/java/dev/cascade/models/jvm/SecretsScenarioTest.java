package dev.cascade.models.jvm;

import static dev.cascade.models.jvm.StoryPrograms.call;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** A failing story shows neither the build's token, nor a program's values, nor escape codes. */
@OnLinux
@Tag("incident")
@EnabledIfEnvironmentVariable(named = "MARKED_TOKEN", matches = "marked-.*") // set in pom.xml
class SecretsScenarioTest extends StoryLaunches {
  private static final String RUNS = "cascade.runs";
  private static final String CLEAR_SCREEN = "\033[2J";

  static final class Notifier {
    public static void main(String[] none) throws IOException {
      StoryPrograms.serve(
          (_, _) -> {
            Files.writeString(Path.of("/tmp/note" + CLEAR_SCREEN), "sent");
            call("ledger/" + System.getenv("HOOK") + "?a");
            call("ledger/" + "long/".repeat(20) + System.getenv("HOOK") + "?a");
            call("ledger/logins/" + System.getProperty("db.login") + "?a");
            return System.getenv("HOOK");
          });
    }
  }

  static class Notifying {
    static ScenarioBuilder system() {
      return Scenario.named("hooks")
          .entry(
              JvmProgram.of("ledger", 1)
                  .main(StoryPrograms.Ledger.class)
                  .waitingForPort(80)
                  .entry())
          .entry(
              JvmProgram.of("shop", 1)
                  .main(Notifier.class, "marked-argument")
                  .environment("HOOK", System.getenv("MARKED_TOKEN"))
                  .property("db.login", "marked-property-1")
                  .file("/etc/key", "marked-file")
                  .waitingForPort(80)
                  .entry());
    }

    @AtEachStep(of = "shop", only = "loss of the reply to POST /***")
    void fails(Story story) throws Exception {
      boolean confirmed = story.attempt(() -> call("shop-1/notify"));
      story.settle();
      assertThat(confirmed).as(call("shop-1/notify") + CLEAR_SCREEN).isTrue();
    }
  }

  @AfterEach
  void forgetFolder() {
    System.clearProperty(RUNS);
  }

  @Test
  void namesMessagesAndFilesAreSafeToUpload(@TempDir Path runs) throws IOException {
    System.setProperty(RUNS, runs.toString());

    StringWriter shown = new StringWriter().append(outputOf(Notifying.class, "fails"));

    results.forEach(
        (name, result) -> {
          shown.append(name);
          result.getThrowable().ifPresent(one -> one.printStackTrace(new PrintWriter(shown)));
        });
    assertThat(shown.toString())
        .contains("POST /***", "***?[2J", "note?[2J", "only = \"loss of the reply to POST /***\"")
        .doesNotContain("marked-", "\033");
    try (Stream<Path> all = Files.walk(runs)) {
      assertThat(all.filter(Files::isRegularFile).toList())
          .anyMatch(file -> file.endsWith("failure.html"))
          .filteredOn(file -> !file.endsWith("programs.log"))
          .allSatisfy(file -> assertThat(file).content(ISO_8859_1).doesNotContain("marked-"));
    }
  }
}
