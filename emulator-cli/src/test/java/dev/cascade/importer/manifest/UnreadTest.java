package dev.cascade.importer.manifest;

import static dev.cascade.importer.manifest.Texts.deployment;
import static dev.cascade.importer.manifest.Texts.notesOf;
import static dev.cascade.importer.manifest.Texts.object;
import static dev.cascade.importer.manifest.Texts.read;
import static dev.cascade.importer.manifest.Texts.service;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Draft.Note.Kind;
import dev.cascade.importer.kubernetes.ClusterTest;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("incident")
class UnreadTest {
  private static final String WEB = deployment("web", "web", "") + service("web");

  @ParameterizedTest
  @CsvSource(
      delimiterString = " | ",
      quoteCharacter = '`',
      textBlock =
          """
          selector: | sessionAffinity: ClientIP | sessionAffinity of Service web
          containers: | nodeSelector: {pool: a, disk: b} | nodeSelector of Deployment web
          containers: | initContainers: [{name: a, image: b, command: [c]}] | initContainers of Deployment web
          image: | lifecycle: {postStart: {sleep: {seconds: 1}}} | containers.lifecycle.postStart of Deployment web
          image: | readynessProbe: {tcpSocket: {port: 80}} | containers.readynessProbe of Deployment web
          image: | livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 5s} | containers.livenessProbe.periodSeconds of Deployment web
          image: | lifecycle: &p {preStop: {sleep: {seconds: 1}}}, image: a}, {name: envoy, lifecycle: *p | containers.lifecycle of Deployment web
          image: | blue-horse7: 1 | containers.id of Deployment web
          labels: | annotations: {linkerd.io/inject: enabled} | annotations.linkerd.io/inject of Deployment web
          labels: | annotations: {a.io/x9Kq72mZp: b} | annotations.id of Deployment web
          """)
  void notesAFieldThatDoesNotReachTheScenario(String before, String added, String expected) {
    Draft draft = read(WEB.replace(before, added + ", " + before));

    assertThat(notesOf(draft, Kind.DETAIL)).containsExactly("Not emulated: " + expected + ".");
    assertThat(notesOf(draft, Kind.GAP)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " | ",
      quoteCharacter = '`',
      textBlock =
          """
          selector: | sessionAffinity: None, clusterIP: None
          containers: | affinity: {nodeAffinity: ~}, nodeSelector: {kubernetes.io/os: linux}, dnsPolicy: ClusterFirst
          image: | imagePullPolicy: Always, securityContext: {runAsUser: 1}
          labels: | annotations: {checksum/config: abc, prometheus.io/port: 9}
          """)
  void isQuietAboutHarmlessFields(String before, String added) {
    assertThat(read(WEB.replace(before, added + ", " + before)).notes).isEmpty();
  }

  @Test
  void notesThePoliciesOfAStatefulSet() {
    Draft draft =
        read(
            WEB.replace("Deployment", "StatefulSet")
                .replace(
                    "  template:",
                    "  podManagementPolicy: Parallel\n  updateStrategy: {type: OnDelete}\n  template:"));

    assertThat(notesOf(draft, Kind.GAP))
        .containsExactly("Fields that are not emulated: podManagementPolicy, updateStrategy.");
  }

  @Test
  void notesTheFieldsOfComposeServicesThatRun() {
    Draft draft =
        read(
            "services:\n  web: {image: a, ports: [80], restart: always, pids_limit: 5}\n  off: {image: a, scale: 0, cpuset: 1}\n");

    assertThat(notesOf(draft, Kind.GAP)).contains("Fields that are not emulated: pids_limit.");
  }

  @Test
  void anUnknownFieldIsNotedInEveryMappingOfARule() {
    String rules = ClusterTest.MESH;
    List<MatchResult> places =
        Pattern.compile(
                "(spec|trafficPolicy|connectionPool|tcp|outlierDetection|retries|destination): \\{")
            .matcher(rules)
            .results()
            .toList();

    assertThat(places)
        .hasSizeGreaterThan(10)
        .allSatisfy(
            place ->
                assertThat(
                        notesOf(
                                read(
                                    new StringBuilder(rules)
                                        .insert(place.end(), "novel: 1, ")
                                        .toString()),
                                Kind.GAP)
                            .toString())
                    .contains("novel"));
  }

  @Test
  void gapsAreShortAndDetailsHaveEveryPlace() {
    StringBuilder files = new StringBuilder();
    for (char letter = 'a'; letter <= 'z'; letter++) {
      files
          .append(deployment("web-" + letter, "web", "common: 1, novel-" + letter + ": 1"))
          .append(object("ScaledObject", "of-" + letter, ""));
    }

    Draft draft = read(files.toString());

    assertThat(notesOf(draft, Kind.GAP))
        .hasSizeGreaterThan(1)
        .allMatch(text -> text.length() <= Notes.SHORT);
    // Each pair of objects has ten lines.
    assertThat(notesOf(draft, Kind.DETAIL).toString())
        .contains("novel-z of", "Deployment web-z (line 258)", "ScaledObject of-z (line 260)")
        .doesNotContain(" more");
  }
}
