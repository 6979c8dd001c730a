package dev.cascade.importer.kubernetes;

import static dev.cascade.importer.manifest.Texts.object;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.manifest.Texts;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How experiments find the pods of imported workloads. */
@Tag("incident")
class RealWorkloadsTest {
  private static String template(String labels, String container) {
    return "template: {metadata: {labels: {%s}}, spec: {containers: [{name: main, image: acme/a, %s}]}}"
        .formatted(labels, container);
  }

  private static String web(String container) {
    return object(
        "Deployment",
        "web",
        "spec: {selector: {matchLabels: {app: web}}, %s}"
            .formatted(template("app: web, tier: front", container)));
  }

  private static @Nullable Object valueOf(String key, String manifests) {
    Keys.Setting real = Texts.read(manifests).service("web").real;
    Object value = real == null ? null : ((Map<?, ?>) real.value()).get(key);
    return value instanceof Shown ? value.toString() : value;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Deployment | app: other                       | app=web
          Deployment | app: web                         | app=web,tier=front
          Deployment | app: web, tier: front, canary: x | app=web,!canary
          Job        | app: web, tier: front            | app=web,!job-name
          Deployment | app: web, tier: front            |
          """)
  void selectorMatchesNoOtherPods(String kind, String labels, @Nullable String selector) {
    String other = object(kind, "other", "spec: {%s}".formatted(template(labels, "")));

    assertThat(valueOf("selector", web("") + other)).isEqualTo(selector);
  }

  @Test
  void aLabelThatMayBeACredentialIsAvoidedOrLeavesTheWorkloadOut() {
    String label = "build: " + "a1".repeat(8);
    String other = object("Deployment", "other", "spec: {%s}".formatted(template("app: web", "")));
    String selected = web("").replace("app: web", "app: web, " + label);

    assertThat(valueOf("selector", web("").replace("tier:", label + ", tier:") + other))
        .isEqualTo("app=web,tier=front");
    assertThat(valueOf("selector", selected)).isNull();
    assertThat(Texts.read(selected).notes.toString()).contains("no Chaos Mesh experiment for");
  }

  @Test
  void prefersALabelThatTheOtherWorkloadSelectsBy() {
    String other =
        object(
            "Deployment",
            "other",
            "spec: {selector: {matchLabels: {app: web, tier: back}}, %s}"
                .formatted(template("app: web, pin: b2, tier: back", "")));

    assertThat(valueOf("selector", web("").replace("tier:", "pin: a1, tier:") + other))
        .isEqualTo("app=web,tier=front");
  }

  @Test
  void podsAloneGiveASelectorThatOutlastsARollout() {
    String pod =
        object(
            "Pod",
            "web-5d-x, labels: {app: web, pod-template-hash: 5d}, ownerReferences: [{kind: ReplicaSet, name: web-5d}]",
            "spec: {containers: [{name: main, image: acme/a}]}");

    assertThat(valueOf("selector", pod)).isEqualTo("app=web");
    assertThat(valueOf("object", pod)).isEqualTo("deployment/web");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ports: [{containerPort: 81, name: web}]   | {port: 80, targetPort: web, name: http}   | 81
          livenessProbe: {httpGet: {port: 81}}      | {port: 80, targetPort: 81}                | 81
          ports: [{containerPort: 81}]              | {port: 81}                                |
          livenessProbe: {httpGet: {port: 82}}      | {port: 81}                                |
          livenessProbe: {httpGet: {port: 81}}      | {port: 81, name: grpc}                    |
          livenessProbe: {grpc: {port: 81}}         | {port: 81, name: http}                    |
          livenessProbe: {httpGet: {port: 81, scheme: HTTPS}} | {port: 81, name: http}          |
          ports: [{containerPort: 81}]              | {port: 81, name: http}, {port: 82}        |
          """)
  void httpPortNeedsASignOfPlainHttpAndNoneAgainst(
      String container, String ports, @Nullable Integer port) {
    String service =
        object("Service", "web", "spec: {selector: {app: web}, ports: [%s]}".formatted(ports));

    assertThat(valueOf("httpPort", web(container) + service)).isEqualTo(port);
  }
}
