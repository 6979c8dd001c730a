package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.Draft;
import dev.cascade.scenario.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Init containers and probes show less than they seem to. */
@Tag("incident")
class PodStartTest {
  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({"Never, MODE, true", "Always, MODE, false", "Never, 'http://api:80', false"})
  void addressOfAnInitContainerGivesAnAssumedCall(String policy, String value, boolean isAssumed)
      throws IOException {
    Draft draft = draft("env: [{name: API_URL, value: '%s'}]".formatted(value), policy);

    assertThat(draft.service("web").decisions().calls())
        .hasEntrySatisfying(
            "api", call -> assertThat(call.strength().isWeak()).isEqualTo(isAssumed));
  }

  @ParameterizedTest
  @CsvSource({"80, false", "9000, false", "8080, true"})
  void notesAProbeOfAnUndeclaredPort(int port, boolean isNoted) throws IOException {
    Draft draft = draft("readinessProbe: {httpGet: {path: /, port: %d}}".formatted(port), "Never");

    assertThat(draft.notes)
        .filteredOn(note -> note.text().contains("does not declare"))
        .hasSize(isNoted ? 1 : 0);
  }

  private Draft draft(String container, String restartPolicy) throws IOException {
    String workload =
        """
        ---
        {apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {selector: {app: NAME}, ports: [{port: 80}]}}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: NAME}
        spec:
          selector: {matchLabels: {app: NAME}}
          template:
            metadata: {labels: {app: NAME}}
            spec:
              containers: [{name: NAME, image: shop/NAME, ports: [{containerPort: 80}, {name: health, containerPort: 9000}], %s}]
              initContainers: [%s]
        """;
    String init =
        "{name: wait, image: busybox, restartPolicy: %s, command: [curl, 'http://api:80']}"
            .formatted(restartPolicy);
    Files.writeString(
        folder.resolve("all.yaml"),
        workload.replace("NAME", "web").formatted(container, init)
            + workload.replace("NAME", "api").formatted("env: []", ""));
    return new Importer(folder.resolve("out"), new ScenarioReader(Models.catalog()), stage -> {})
        .plan(List.of(folder), InputStream.nullInputStream())
        .merge()
        .draft();
  }
}
