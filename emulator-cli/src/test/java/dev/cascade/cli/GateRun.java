package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.option.OutputOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The gate's result for one change to a small system. */
record GateRun(int code, JsonNode report, String comment) {
  static final String COMPOSE = "services: {web: {image: example/shop, ports: ['80:8000'], %s}}";

  static final String PODS =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
              - {name: main, image: example/shop, ports: [{containerPort: 8080}], %s}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 8080}]}
      """;

  /** Files in which each side has its own text for the @. */
  interface Template {
    /** Manifests, a compose file or a scenario. */
    String system();

    String facts();

    default String values() {
      return "";
    }
  }

  static GateRun of(Path folder, Template files, String before, String after) throws IOException {
    String old = side(folder.resolve("old"), files, before);
    String now = side(folder.resolve("new"), files, after);
    Cli.Said said =
        new Cli(folder).keeping("audit", now, "--baseline", old, "--remedies", "0", "-o", "json");

    assertThat(said.code()).as(said.out() + said.err()).isLessThan(2);
    JsonNode report = OutputOptions.parse(said.out());
    return new GateRun(
        said.code(), report, Files.readString(Path.of(report.at("/markdown").asText())));
  }

  private static String side(Path side, Template files, String value) throws IOException {
    Files.createDirectories(side.resolve(".cascade"));
    Path system =
        side.resolve(files.system().startsWith("services") ? "compose.yaml" : "shop.yaml");
    Files.writeString(system, files.system().replace("@", value));
    if (files.system().contains("kind: Scenario")) {
      return system.toString();
    }
    if (!files.facts().isEmpty()) {
      Files.writeString(side.resolve(".cascade/system.yaml"), files.facts().replace("@", value));
    }
    Files.writeString(side.resolve(".cascade/values.yaml"), files.values().replace("@", value));
    return side.toString();
  }
}
