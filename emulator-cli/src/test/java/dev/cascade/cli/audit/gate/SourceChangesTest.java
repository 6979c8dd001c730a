package dev.cascade.cli.audit.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each side has its own facts and values, and these hide no change (issue 68). */
@Tag("incident")
class SourceChangesTest {
  private static final String FACTS = "== .cascade/system.yaml\n";
  private static final String VALUES = "== .cascade/values.yaml\n";
  private static final String SHOP =
      """
  == compose.yaml
  services:
    web:
      image: shop/web
      command: gunicorn app --threads 4
      ports: [80]
      deploy: {replicas: 6}
      environment: {PRICES_URL: 'http://prices', DATABASE_URL: 'postgres://db/a', %s}
    prices: {image: shop/prices, expose: [80]}
    db: {image: postgres}
  """;

  @TempDir Path folder = Path.of("");

  private static String stating(String statement) {
    return SHOP.formatted("A: b")
        + (statement.startsWith("web.")
            ? VALUES + statement.replace("web.", "\ntopology.web.")
            : FACTS + "services: {web: {%s}}".formatted(statement));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
  threads: 8     | threads: 2, replicas: 1        | threads of web: 8 → 2
  web.threads: 8 | web.threads: 2 web.replicas: 1 | threads of web: 8 → 2
  threads: 8     | replicas: 1                    | threads of web: 8 → 4
  web.threads: 8 | web.replicas: 1                | threads of web: 8 → 4
  calls: [db]    | onlyCalls: [db: {timeout: 1s, breaker: {}}] | ''
  threads: 8     | threads: 8, neverCalls: [db], paths: {/a: {rate: 1/s}} | ''
  calls: [db: {timeout: 5s}] | onlyCalls: {db: {timeout: 1s}} | timeout of web for db: 5s → 1s
  calls: [prices]      | neverCalls: [prices]    | web has other calls.
  neverCalls: [prices] | calls: [prices]         | web has other calls.
  onlyCalls: [db]      | onlyCalls: [db, prices] | web has other calls.
  """)
  void onlyANewStatementCorrectsBothSides(String old, String now, String expected)
      throws IOException {
    assertThat(Compared.of(folder, stating(old), stating(now)).all()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
  replicas: 6     | replicas of web: 6 → 1
  web.replicas: 6 | replicas of web: 6 → 1
  replicas: 9     | topology.web.replicas: a fact in .cascade/system.yaml replaces the changed setting.
  web.replicas: 9 | topology.web.replicas: your values replace the changed setting.
  """)
  void changeUnderAStatementIsJudgedOrListed(String statement, String expected) throws IOException {
    String old = stating(statement);

    assertThat(Compared.of(folder, old, old.replaceFirst("replicas: 6", "replicas: 1")).all())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "location /a {, location /b {",
    "server {, server {",
    "[a], [b]",
    "- to: a, - to: b",
    "- to: a1, - to: a2"
  })
  void listsValuesThatTwoBlocksSwap(String one, String other) throws IOException {
    String files = SHOP.formatted("A: b") + "== a.conf\n%s\n  burst %d\n%s\n  burst %d\n";

    assertThat(
            Compared.of(
                    folder, files.formatted(one, 1, other, 9), files.formatted(one, 9, other, 1))
                .all())
        .contains("burst");
  }

  @Test
  void newVariableWithItsFactIsJudged() throws IOException {
    String now = stating("calls: [db: {timeout: $WAIT}]").replace("A: b", "WAIT: 1s");

    assertThat(Compared.of(folder, SHOP.formatted(""), now).all()).contains("→ 1s");
  }

  @Test
  void listsTheMinimumOfARange() throws IOException {
    String old = SHOP.formatted("A: b").replace("gunicorn app --threads 4", "puma -t 2:8");

    assertThat(Compared.of(folder, old, old.replace("2:8", "1:4")).all())
        .isEqualTo("threads of web: 8 → 4\ncommand minimum of web: not emulated.");
  }

  @Test
  void valueOfAProbeStaysWithItsPath() throws IOException {
    String files =
        """
  == web.yaml
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    template:
      spec:
        containers:
          - name: web
            image: shop/web
            ports: [{containerPort: 80}]
            env: [{name: DATABASE_URL, value: 'postgres://db.example.org/shop'}]
            readinessProbe: {httpGet: {path: %s, port: 80}}
            livenessProbe: {httpGet: {path: %s, port: 80}}
  == .cascade/values.yaml
  topology.cluster.deployments.web.server.endpoints.probe.calls.probe-postgres.share: 100%%
  """;

    Compared swapped =
        Compared.of(folder, files.formatted("/deep", "/ping"), files.formatted("/ping", "/deep"));

    assertThat(swapped.judged()).contains("liveness.asks of web: none → postgres");
    assertThat(swapped.listed()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
  QUOTE_DEADLINE_MS: 70 | ''              | %s                          | timeout of web for prices: 70ms → 30ms
  SLOW_SQL_TIMEOUT: 7s  | ''              | services: {web: {replicas: 2, %s}} | timeout of web for db: 7s → 3s
  HTTP_RETRIES: 7       | ''              | services: {web: {onlyCalls: [prices: {%s}]}} | retries.max of web for prices: 7 → 3
  APP_THREADS: 7        | ''              | services: {db: {}, %s}       | threads of web: 7 → 3
  A: b                  | pool_size = 7   | %s                          | connectionPool.maxConnections of web for db: 7 → 3
  """)
  void pastedLineBindsTheLimit(String variable, String key, String facts, String expected)
      throws IOException {
    String old = SHOP.formatted(variable) + "== config/app.ini\n[orm]\n" + key + "\n" + FACTS;
    String now = old.replace("7", "3");
    String comment =
        Compared.of(folder, old + facts.formatted(""), now + facts.formatted("")).all();

    String line = comment.replaceFirst(".*system\\.yaml[^:]*: ", "");

    assertThat(comment).contains("add to");
    assertThat(Compared.of(folder, old + facts.formatted(""), now + facts.formatted(line)).all())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "[{containerPort: 8000}]"})
  void judgesTheApplicationBehindAProxyInItsPod(String ports) throws IOException {
    String files =
        """
  == web.yaml
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    template:
      spec:
        containers:
          - {name: front, image: nginx, ports: [{containerPort: 80}]}
          - {name: app, image: shop/web, ports: %s, args: [gunicorn, app, -w, '%d']}
  """;

    assertThat(Compared.of(folder, files.formatted(ports, 8), files.formatted(ports, 2)).all())
        .isEqualTo("workers of web: 8 → 2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
  Dockerfile | CMD ["gunicorn", "--max-requests", "7"] | Dockerfile: import takes nothing from --max-requests.
  Dockerfile | RUN curl --retry 7                     | ''
  Dockerfile | HEALTHCHECK --timeout=7s CMD check     | Dockerfile: import takes nothing from --timeout.
  Dockerfile | ARG POOL=7                             | Dockerfile: import takes nothing from POOL.
  Dockerfile | ARG NODE_VERSION=17                    | ''
  main.tf    | bytes = 7e9                            | main.tf: import takes nothing from some changed lines.
  app.env    | q9zMaxKd/7Tw                           | app.env: import takes nothing from some changed lines.
  main.tf    | nodes = 7                              | main.tf: import takes nothing from some changed lines.
  app.env    | APP_VERSION=7                          | ''
  app.env    | IMAGE_URL=http://a7                    | app.env: import takes nothing from some changed lines.
  """)
  void listsOnlyWhatMayBeALimitACallOrASwitch(String name, String line, String expected)
      throws IOException {
    String old = SHOP.formatted("A: b") + "== " + name + "\n" + line;

    assertThat(Compared.of(folder, old, old.replace("7", "3")).all()).isEqualTo(expected);
  }
}
