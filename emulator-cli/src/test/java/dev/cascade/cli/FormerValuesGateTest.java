package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Committed values of 0.4 do not stop the gate (issue 82). */
@Tag("incident")
class FormerValuesGateTest {
  private static final String SERVER =
      """
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: NAME}
      spec:
        selector: {matchLabels: {app: NAME}}
        template:
          metadata: {labels: {app: NAME}}
          spec: {containers: [{name: NAME, image: shop/NAME, ports: [{containerPort: 80}], env: [%s]}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: NAME}
      spec: {type: %s, selector: {app: NAME}, ports: [{port: 80}]}
      """;

  @TempDir private Path folder;

  private Cli withValues(String place, String values) throws IOException {
    Files.createDirectories(folder.resolve("app"));
    Files.writeString(
        Files.createDirectories(folder.resolve(place)).resolve("values.yaml"), values);
    return new Cli(folder);
  }

  private static void assertSays(Cli.Said said, int code, String words) {
    assertThat(said.out() + said.err()).containsIgnoringWhitespaces(words);
    assertThat(said.code()).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NodePort  | load.stock-users.rate: 3/s       | 0 | values for them: the users of stock",
        "ClusterIP | load: {stock-users: {rate: 3/s}} | 0 | load.stock-users are left out",
        "ClusterIP | topology.cluster.deployments.stock.server.endpoints.request.calls.shop.timeout: 1s | 0 | calls.shop are left out",
        "NodePort  | load.stok-users.rate: 3/s        | 2 | no item is called (stok-users)"
      })
  void formerPartComesBackOrGetsAWarning(String type, String values, int code, String words)
      throws IOException {
    Cli cli = withValues("app/.cascade", values);
    cli.file(
        "app/all.yaml",
        SERVER
                .replace("NAME", "shop")
                .formatted("{name: STOCK_URL, value: 'http://stock'}", "LoadBalancer")
            + SERVER.replace("NAME", "stock").formatted("", type));
    String app = folder.resolve("app").toString();

    Cli.Said imported = cli.keeping("import", app);
    Cli.Said audited = cli.keeping("audit", app, "--baseline", app);

    assertSays(imported, code, words);
    assertThat(audited.code()).as(audited.toString()).isEqualTo(code);
  }

  /** In 0.4 the console had users, and the job was a server. It refused unknown names too. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "app/.cascade | topology.fill.replicas: 2 | 0 | topology.fill are left out",
        "app/.cascade | topology.ghost.replicas: 2 | 2 | no item is called (ghost)",
        "out | load.admin-users.rate: 3/s | 0 | the users of admin",
        "out | topology.fill.replicas: 2 | 2 | Correct or remove these values"
      })
  void handlesValuesOfConsolesAndJobs(String place, String values, int code, String words)
      throws IOException {
    Cli cli = withValues(place, values);
    String app = folder.resolve("app").toString();
    cli.file(
        "app/compose.yaml",
        """
        services:
          web: {image: shop/web, ports: [80]}
          admin: {image: adminer, ports: [8080]}
          fill: {image: shop/fill, restart: 'no', command: ./fill}
        """);

    Cli.Said said = cli.call("import", app, "--out", folder.resolve("out").toString());

    assertSays(said, code, words);
    if (code == 0) {
      assertThat(cli.keeping("audit", app, "--baseline", app).code()).isZero();
    }
  }
}
