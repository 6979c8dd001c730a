package dev.cascade.models.linux;

import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.testkit.AtEachStep.Fault.KILL;
import static dev.cascade.testkit.AtEachStep.Fault.LOST_REPLY;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.Story;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * A shop in each language debits and then credits at a ledger, so a kill between these loses money.
 */
@EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
@Tag("long")
class OtherLanguagesScenarioTest {
  private static final String PYTHON =
      """
      import http.server, urllib.request

      class Shop(http.server.BaseHTTPRequestHandler):
          def do_POST(self):
              for step in "debit", "credit":
                  urllib.request.urlopen("http://ledger/" + step, b"", timeout=3).read()
              self.send_response(204)
              self.end_headers()

      http.server.ThreadingHTTPServer(("", 80), Shop).serve_forever()
      """;

  private static final String JAVASCRIPT =
      """
      require("http").createServer(async (request, response) => {
        try {
          for (const step of ["debit", "credit"]) {
            await (await fetch(`http://ledger/${step}`, {method: "POST"})).text();
          }
          response.writeHead(204).end();
        } catch {
          response.writeHead(503).end();
        }
      }).listen(80);
      """;

  private static final String GO =
      """
      package main

      import "net/http"

      func main() {
        http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
          for _, step := range []string{"debit", "credit"} {
            reply, err := http.Post("http://ledger/"+step, "", nil)
            if err != nil {
              w.WriteHeader(503)
              return
            }
            reply.Body.Close()
          }
          w.WriteHeader(204)
        }))
      }
      """;

  /** JUnit's launcher passes no argument to a story's system. */
  private static LinuxProgram shop = LinuxProgram.of("shop", 1);

  private static LinuxProgram shopIn(String language, Path folder)
      throws IOException, InterruptedException {
    String variable = "CASCADE_" + language.toUpperCase(Locale.ROOT);
    Optional<Path> installation = ServerFinder.of(variable, "", language).find(System.getenv());
    assumeTrue(installation.isPresent(), language + " is not installed");
    LinuxProgram program = LinuxProgram.of("shop", 1).app(folder.toString()).waitingForPort(80);
    if (!language.equals("go")) {
      Files.writeString(folder.resolve("shop"), language.equals("node") ? JAVASCRIPT : PYTHON);
      return program.software(installation.get().toString()).command(language, "/app/shop");
    }
    Files.writeString(folder.resolve("shop.go"), GO);
    Process build =
        new ProcessBuilder(installation.get() + "/bin/go", "build", "shop.go")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(build.waitFor()).as(output).isZero();
    return program.command("/app/shop");
  }

  private static ScenarioBuilder systemWith(LinuxProgram program) {
    return Scenario.named("shop")
        .entry(program.entry())
        .entry(JvmProgram.of("ledger", 1).main(Ledger.class).waitingForPort(80).entry());
  }

  @ParameterizedTest
  @ValueSource(strings = {"python3", "node", "go"})
  void storyFindsTheStepsBetweenTwoWrites(String language, @TempDir Path folder) throws Exception {
    shop = shopIn(language, folder);
    Map<TestExecutionResult.Status, List<String>> names = new TreeMap<>();
    List<Throwable> failures = new ArrayList<>();

    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(Transfer.class))
                .build(),
            new TestExecutionListener() {
              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                names
                    .computeIfAbsent(result.getStatus(), any -> new ArrayList<>())
                    .add(test.getDisplayName().replaceAll(" \\(.*\\)", ""));
                result.getThrowable().ifPresent(failures::add);
              }
            });

    assertThat(names.get(TestExecutionResult.Status.FAILED))
        .as(failures::toString)
        .contains("kill before POST /credit", "loss of the reply to POST /debit")
        .doesNotContain("kill before POST /debit", "loss of the reply to POST /credit");
    assertThat(names.values()).noneMatch(some -> some.toString().contains("DNS"));
    assertThat(failures).noneMatch(one -> one.getMessage().contains("inconclusive"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"python3", "node", "go"})
  void searchFindsTheKillBetweenTwoWrites(String language, @TempDir Path folder) throws Exception {
    LinuxProgram client =
        LinuxProgram.of("client", 1)
            .script("curl -fsS -m 3 -d '' shop || exit 75")
            .asClient(ofSeconds(4));
    LinuxProgram check =
        LinuxProgram.of("check", 1).script("test $(curl -s ledger/sum) = 0").asLastCheck();
    ScenarioBuilder system =
        systemWith(shopIn(language, folder))
            .duration(ofSeconds(40))
            .entry(client.entry())
            .entry(check.entry());

    assertThat(
            EmulationAssertions.assertThat(Emulation.of(system))
                .under(kills("shop"))
                .failsIn(40)
                .violated())
        .isEqualTo("the last check");
  }

  static class Transfer {
    static ScenarioBuilder system() {
      return systemWith(shop);
    }

    @AtEachStep(
        of = "shop",
        faults = {KILL, LOST_REPLY})
    void keepsTheSum(Story story) throws IOException {
      story.attempt(
          () -> {
            var http = (HttpURLConnection) URI.create("http://shop").toURL().openConnection();
            http.setRequestMethod("POST");
            http.setDoOutput(true);
            http.setFixedLengthStreamingMode(0); // or else it repeats a request
            return http.getResponseCode();
          });
      story.settle();
      assertThat(URI.create("http://ledger/sum").toURL().openStream()).hasContent("0");
    }
  }

  static final class Ledger {
    private static int sum;

    public static void main(String[] none) throws IOException {
      HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
      server.createContext(
          "/",
          exchange -> {
            String path = exchange.getRequestURI().getPath();
            sum += path.equals("/debit") ? -1 : path.equals("/credit") ? 1 : 0;
            byte[] body = Integer.toString(sum).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
          });
      server.start();
    }
  }
}
