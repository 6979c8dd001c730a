package dev.cascade.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.report.CallGraph.Arrow;
import dev.cascade.cli.report.CallGraph.Box;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The call graph is derived from the settings of any model. */
class CallGraphTest {
  @TempDir private Path folder;

  private CallGraph wiring(String spec) throws IOException {
    return CallGraph.of(Files.writeString(folder.resolve("scenario.yaml"), "spec:\n" + spec));
  }

  @Test
  void entriesCallThoseThatTheirSettingsName() throws IOException {
    CallGraph wiring =
        wiring(
            """
              configuration: {store: database/writer, spare: false}
              topology:
                - {name: database, model: database}
                - {name: spare, model: service, enabled: $(spare)}
                - name: shop
                  model: service
                  config: {endpoints: [{name: database, calls: [{name: spare, target: $(store)}]}]}
              load:
                - {name: users, target: shop, path: /}
            """);

    assertThat(wiring.boxes()).extracting(Box::name).containsExactly("users", "database", "shop");
    assertThat(wiring.arrows())
        .containsExactly(new Arrow("shop", "database"), new Arrow("users", "shop"));
  }

  @Test
  void deploymentsOfAClusterStandForThemselves() throws IOException {
    CallGraph wiring =
        wiring(
            """
              topology:
                - name: cluster
                  model: kubernetes
                  config:
                    deployments:
                      - name: web
                        nodePorts: [30080]
                        externalTrafficPolicy: cluster
                        server: {endpoints: [{name: page, calls: [{target: carts}]}]}
                      - {name: carts}
                - {name: balancer, model: load-balancer, config: {process: kube-proxy/30080}}
              load:
                - {name: users, target: cluster/web}
            """);

    assertThat(wiring.arrows())
        .containsExactly(
            new Arrow("balancer", "web"), new Arrow("users", "web"), new Arrow("web", "carts"));
  }

  @Test
  void hostsBelongToTheEntryThatTheyAreNamedAfter() throws IOException {
    CallGraph wiring = wiring("  topology: [{name: shop, model: a}, {name: shop-b, model: a}]");

    assertThat(wiring.ownerOf("shop-b-12")).isEqualTo("shop-b");
    assertThat(wiring.ownerOf("shop-7, shop-b-1")).isEqualTo("shop");
    assertThat(wiring.ownerOf("elsewhere-1")).isNull();
  }

  @Test
  void fileThatCannotBeReadHasNobody() throws IOException {
    assertThat(wiring("  topology: [").boxes()).isEmpty();
  }
}
