package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Import and the gate see the files of .cascade, and say what these hide (issue 67). */
@Tag("incident")
class CommittedCorrectionsTest {
  private static final String FACTS = ".cascade/system.yaml";
  private static final String VALUES = ".cascade/values.yaml";
  private static final String CALLS = "topology.web.endpoints.request.calls";
  private static final String TIMEOUT = "services: {web: {calls: [prices: {timeout: %s}]}}";
  private static final String SHOP =
      """
      services:
        web:
          image: shop/web
          ports: ['80:80']
          environment:
            PRICES_URL: http://prices
            %s
        prices: {image: shop/prices, expose: [80]}
        stock: {image: shop/stock, ports: ['81:80']}
      """;

  @TempDir Path folder = Path.of("");

  private WorkTree shop(String variable) throws IOException {
    return new WorkTree(folder.resolve("shop")).write("compose.yaml", SHOP.formatted(variable));
  }

  private String said(String command, String... options) {
    Cli.Said said =
        new Cli(folder)
            .keeping(
                Stream.concat(
                        Stream.of(command, folder.resolve("shop").toString()), Stream.of(options))
                    .toArray(String[]::new));
    return (said.out() + said.err()).replaceAll("\\s+", " ");
  }

  private String gate() {
    return said("audit", "--baseline", "HEAD");
  }

  @Test
  void changedFactIsJudgedAndNeverPatched() throws Exception {
    shop("")
        .write(FACTS, TIMEOUT.formatted("5s"))
        .commit()
        .write(FACTS, TIMEOUT.formatted("200ms") + "\nremove: [gone]");

    assertThat(gate())
        .contains("shorter-timeout/web/prices", "system.yaml:2: No service")
        .doesNotContain(".patch");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void boundVariableIsJudgedWithOldOrNewFacts(boolean areOld) throws Exception {
    String facts = TIMEOUT.formatted("$PATIENCE ms");
    shop("PATIENCE: 5000").write(FACTS, areOld ? facts : "").commit();
    shop("PATIENCE: 200").write(FACTS, facts);

    assertThat(gate())
        .contains("compose.yaml:7, timeout of web for prices: 200ms → 5s")
        .doesNotContain("Not judged");
  }

  @Test
  void eachSideHasItsOwnValues() throws Exception {
    shop("PRICES_TIMEOUT_MS: 5000").write(VALUES, CALLS + ".prices.timeout: 2s").commit();
    shop("PRICES_TIMEOUT_MS: 200").write(VALUES, CALLS + ".prices.timeout: 1s");

    assertThat(gate()).contains("shorter-timeout/web/prices", "2s → 1s");
  }

  @Test
  void importRunsTheCommittedValuesAndKeepsTheUsersStarter() throws IOException {
    shop("")
        .write("../runs/system.yaml", "# mine")
        .write(
            VALUES,
            CALLS
                + """
        : [{target: stock, path: /request, timeout: 1us}]
        load: [{name: mine, executor: constant-arrival-rate, target: web, path: /request, rate: 2/s, timeout: 1s}]
        """);

    assertThat(said("import", "-v"))
        .contains(
            "NOT healthy",
            "removes the imported calls to prices",
            "The diagram and the notes lack");
    assertThat(folder.resolve("runs/scenario.yaml"))
        .content()
        .contains("requests-succeed")
        .doesNotContain("users-succeed");
    assertThat(folder.resolve("runs/system.yaml")).hasContent("# mine");
  }
}
