package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The report's map shows the calls that the models declare. */
class SystemMapTest {

  /** The transaction and the pool have the name of a service that nobody calls. */
  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: map}
      spec:
        duration: 5s
        configuration: {region: eu}
        topology:
          - name: web
            model: service
            config:
              threads: 8
              queue: {capacity: 10}
              endpoints:
                - path: /
                  cpu: 1ms
                  transaction: orders
                  calls: [{target: "db-$(region)", connectionPool: {name: orders}}]
          - {name: db-eu, model: service, config: {threads: 8, queue: {capacity: 10}, endpoints: [{path: /, cpu: 1ms}]}}
          - {name: orders, model: service, config: {threads: 8, queue: {capacity: 10}, endpoints: [{path: /, cpu: 1ms}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: web, path: /, rate: 10/s}
        method: [{name: slow, at: 2s, action: cpu, target: db-eu, percent: 80%}]
      """;

  @TempDir Path folder;

  @Test
  void drawsTheRealCallAlsoForRunsThatSavedNoGraph() throws IOException {
    Cli cli = new Cli(folder);
    cli.keeping("run", cli.file("map.yaml", SCENARIO), "--no-metric-files");
    Path run = cli.runs().resolve("map/latest");
    String page = Files.readString(run.resolve("report.html"));

    assertThat(arrows(page)).containsExactly("users → web", "web → db-eu");
    assertThat(page).contains("1 slow: cpu 80%", "of 8 busy");

    ObjectNode results = (ObjectNode) RunJson.MAPPER.readTree(run.resolve("results.json").toFile());
    Files.writeString(run.resolve("results.json"), results.without("graph").toString());
    Files.delete(run.resolve("report.html"));
    cli.call("report", run.toString());

    assertThat(run.resolve("report.html")).hasContent(page);

    Files.writeString(run.resolve("scenario.yaml"), SCENARIO.replace("service", "unknown"));
    cli.call("report", run.toString());

    assertThat(run.resolve("report.html"))
        .content()
        .contains("There is no map")
        .doesNotContain("data-arrow=\"0\"");
  }

  private static List<String> arrows(String page) {
    return Pattern.compile("data-arrow=\"\\d+\"><title>([^<]*)")
        .matcher(page)
        .results()
        .map(found -> found.group(1))
        .distinct()
        .toList();
  }
}
