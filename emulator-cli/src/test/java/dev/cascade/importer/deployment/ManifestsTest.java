package dev.cascade.importer.deployment;

import static dev.cascade.importer.manifest.Texts.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.importer.compose.ComposeTest;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.infer.Address;
import dev.cascade.importer.kubernetes.ClusterTest;
import dev.cascade.importer.manifest.Setting;
import dev.cascade.importer.manifest.Texts;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.models.compose.Variables;
import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.Location;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("incident")
class ManifestsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          apiVersion: v1;kind: Service;metadata:;  name: {{ .Release.Name }}     | helm template
          apiVersion: v2;name: shop;version: 1.0.0                               | helm template
          resources:;- ../base;namePrefix: a-                                    | kubectl kustomize
          apiVersion: apps/v1;kind: Deployment;metadata: {name: a};spec:;  repl  | cut off
          apiVersion: v1;kind: Secret;data: {a: "hidden                          | cut off
          apiVersion: v1;kind: Secret;data: *hidden                              | not valid YAML
          apiVersion: v1;kind: Secret;data: "\\UFFFFFFFFhidden"                  | in.yaml:
          apiVersion: v1;kind: Secret;data: !hidden%20 x                         | quote the text
          {;  apiVersion: "v1",;  kind: "Secret",                                | cut off
          ---;{apiVersion: v1, kind: Secret,                                     | cut off
          services:;  web:;    ima                                               | cut off
          services:;  web: {extends: web}                                        | extends itself
          """)
  void refusesWithTheCauseAndWithoutQuoting(String lines, String cause) {
    String text = lines.replace(';', '\n');

    assertThat(Manifests.recognises(text)).isTrue();
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(ImportException.class)
        .hasMessageContainingAll("in.yaml", cause)
        .hasMessageNotContaining("hidden");
  }

  @Test
  void boundsAliasesDepthAndVariables() {
    StringBuilder aliases = new StringBuilder("a0: &a0 [x]\n");
    StringBuilder variables = new StringBuilder("V0=x\n");
    for (int i = 1; i < 40; i++) {
      aliases.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
      variables.append("V%d=$V%d$V%d\n".formatted(i, i - 1, i - 1));
    }

    assertThatThrownBy(() -> read(aliases.toString())).hasMessageContaining("aliases");
    assertThatThrownBy(() -> read("[".repeat(5000))).isInstanceOf(ImportException.class);
    assertThatThrownBy(
            () -> Texts.readFirst("c.yaml", ComposeTest.PROJECT, ".env", variables.toString()))
        .hasMessageContaining("16 MiB");
  }

  @Tag("long")
  @Test
  void damagedFilesAreReadOrRefused() {
    Random random = new Random(36);
    List<String> values =
        List.of(
            "~",
            "[]",
            "{}",
            "-1",
            "0",
            "99999999999",
            "'${'",
            "[[a]]",
            "!x y",
            "'://@'",
            "api",
            "web",
            "''");
    int read = 0;
    for (String text : List.of(ClusterTest.SHOP, ClusterTest.MESH, ComposeTest.PROJECT)) {
      List<MatchResult> places =
          Pattern.compile("(?<=: )([\\w./%-]+|\\{[^{}]*}|\\[[^\\[\\]]*])")
              .matcher(text)
              .results()
              .toList();
      for (int i = 0; i < 300; i++) {
        var place = places.get(random.nextInt(places.size()));
        String changed =
            text.substring(0, place.start())
                + values.get(random.nextInt(values.size()))
                + text.substring(place.end());
        try {
          read +=
              read(i % 3 == 0 ? text.substring(0, random.nextInt(text.length())) : changed)
                      .services
                      .isEmpty()
                  ? 0
                  : 1;
        } catch (ImportException refused) {
          assertThat(refused).hasMessageStartingWith("in.yaml");
        }
      }
    }
    assertThat(read).isPositive();
  }

  @Test
  void anyTextCanBeSearchedForAddresses() {
    Random random = new Random(36);
    List<String> pieces =
        List.of(
            "://", "@", ":", "/", " ", ",", "\"", "=", "host", "80", "http", "${", "}", "$(", "\n",
            ".svc", "- ");
    Node place = new Node(null, Location.of("in.yaml"));
    for (int i = 0; i < 3000; i++) {
      String text =
          random.ints(12, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
      String value = new Variables(ImportException::of).expand(text, place);
      assertThat(
              Address.in(
                  new Setting("URL", value, place, Setting.Kind.VARIABLE),
                  StackTable.BUNDLED.products()))
          .allMatch(address -> address.host().matches("[\\w.-]+"));
    }
  }
}
