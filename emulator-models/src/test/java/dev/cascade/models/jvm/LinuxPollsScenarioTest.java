package dev.cascade.models.jvm;

import static dev.cascade.models.jvm.StoryPrograms.call;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** A Linux program's messages have no place in its code that would tell a poll from a query. */
@EnabledIf("hasPython")
@Tag("long")
class LinuxPollsScenarioTest extends StoryLaunches {
  private static final String PYTHON = "/usr/bin/python3";

  private static final String SHOP =
      """
      import http.server, threading, time, urllib.request

      def get(name):
          urllib.request.urlopen("http://ledger/get?" + name, b"").read()

      def poll():
          while True:
              time.sleep(7)
              get("jobs")

      class Shop(http.server.BaseHTTPRequestHandler):
          def do_POST(self):
              get("stock")
              self.send_response(204)
              self.end_headers()

      threading.Thread(target=poll).start()
      http.server.HTTPServer(("", 80), Shop).serve_forever()
      """;

  static boolean hasPython() {
    return LinuxProgram.isAvailable() && Files.isExecutable(Path.of(PYTHON));
  }

  @Test
  void queryOfARequestIsNoPollThatHasFoundWork() {
    launch(Lookup.class, "looksUpTheStock");

    assertThat(results.keySet())
        .anyMatch(name -> name.startsWith("delay of") && name.contains("POST /get"))
        .noneMatch(name -> name.startsWith("delay of the reply"));
  }

  static class Lookup {
    static ScenarioBuilder system() {
      return Scenario.named("shop")
          .entry(LinuxProgram.of("shop", 1).command(PYTHON, "-c", SHOP).waitingForPort(80).entry())
          .entry(
              JvmProgram.of("ledger", 1)
                  .main(StoryPrograms.Ledger.class)
                  .waitingForPort(80)
                  .entry());
    }

    @AtEachStep(of = "shop", faults = AtEachStep.Fault.DELAY, lookAhead = "0s")
    void looksUpTheStock(Story story) throws IOException {
      assertThat(call("ledger/add?stock")).isEqualTo("1");
      story.attempt(() -> call("shop/orders"));
      story.settle();
      assertThat(StoryPrograms.count("stock")).isOne();
    }
  }
}
