package dev.cascade.importer.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cli.WorkTree;
import dev.cascade.importer.draft.Draft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(OS.WINDOWS)
@Tag("incident")
class RenderingTest {
  private static final String DEPENDENCIES =
      "c/Chart.yaml={apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{name: postgresql}, {name: common}, {name: redis, condition: redis.enabled}]}";

  /** Prints the files of values. */
  private static final String VALUES =
      "values=$(for a; do case $a in --values=*) cat \"${a#*=}\";; esac; done)\n";

  @TempDir Path top = Path.of("");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
   helm template shop @/c -f @/c/values-prod.yaml | c=*a; c/values-prod.yaml=a: 1
   helm template shop @/c -f @/values-prod.yaml | c/Chart.yaml=name: shop; c/templates/a.yaml=+a; values-prod.yaml=a: 1
   helm template shop @/c -f @/values.yaml | c=*a; values.yaml=global: {}
   helm template shop @/c -f @/c-values.yaml -f @/prod.yaml | c=*a; c-values.yaml=global: {}; prod.yaml=global: {}
   kubectl kustomize @ | a.yaml=+a; kustomization.yaml={resources: [a.yaml], namePrefix: x}
   helmfile -f @/helmfile.yaml -e prod template | c=*a; helmfile.yaml=environments:~  prod: {}
   """)
  void printsTheCommandThatItCannotRun(String command, String layout) throws IOException {
    Checkout checkout = new Checkout(top).files(layout);

    assertThatThrownBy(checkout::read)
        .hasMessageContaining(
            command.replace("@", checkout.root().toString()) + " | ./cascade import -");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "resources: ['URL']",
        "patches: [{path: 'URL'}]",
        "configMapGenerator: [{files: ['a=URL']}]",
        "helmCharts: [{repo: 'URL'}]"
      })
  void remoteFilesNeverReachTheTool(String base) throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files("kustomization.yaml=resources: [b]")
            .file("b/kustomization.yaml", base.replace("URL", "https://hidden@a.invalid/x"))
            .program("kustomize", "touch \"$0.ran\"");

    assertThatThrownBy(checkout::read)
        .hasMessageContaining("no network")
        .hasMessageNotContaining("hidden");
    assertThat(top.resolve("bin/kustomize.ran")).doesNotExist();
  }

  @Test
  void kubectlRendersACopyWithTheMissingFilesOfSecrets() throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files(
                "a.yaml=+a; kustomization.yaml={resources: [a.yaml], secretGenerator: [{envs: [s.env]}]}")
            .program("kubectl", "cat \"$2/s.env\" \"$2/a.yaml\"");

    assertThat(Checkout.text(checkout.read())).isEqualTo(Checkout.workload("a"));
    assertThat(checkout.root().resolve("s.env")).doesNotExist();
  }

  @Test
  void helmGetsNoFileFromOutside() throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files(
                "c=*a; shared.txt=inside; ../secret.txt=hidden; ../lib=*hidden; c/Chart.yaml={name: shop, dependencies: [{name: lib, repository: 'file://../../lib'}]}")
            .program("helm", "find -L \"$3\" -type f -exec cat {} +");
    new WorkTree(checkout.root())
        .link("c/a.txt", "../shared.txt")
        .link("c/b.txt", "../../secret.txt")
        .link("c/charts/lib", "../../../lib")
        .link("c/files", "../../lib");

    assertThat(Checkout.text(checkout.read())).contains("inside").doesNotContain("hidden");
  }

  @Test
  void kustomizeGetsNoFileFromOutside() throws IOException {
    Checkout checkout =
        withOutsideBases().program("kustomize", "find -L \"$2/..\" -type f -exec cat {} +");

    assertThat(Checkout.text(checkout.read()))
        .contains("\"resources\":[\"a.yaml\"]")
        .doesNotContain("hidden");
  }

  @Test
  @EnabledIfSystemProperty(named = "cascade.realTools", matches = "true")
  void realKustomizeRendersWithoutTheBasesOutside() throws IOException {
    assertThat(Checkout.text(withOutsideBases().read(Tools.installed())))
        .contains("name: xa")
        .doesNotContain("hidden");
  }

  @Test
  @EnabledIfSystemProperty(named = "cascade.realTools", matches = "true")
  void realKustomizeFollowsALinkedBaseToItsNeighbor() throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files(
                "prod/kustomization.yaml={resources: [base], namePrefix: x}; .lib/base/kustomization.yaml=resources: [../common]; .lib/common/kustomization.yaml=resources: [a.yaml]; .lib/common/a.yaml=+a");
    new WorkTree(checkout.root()).link("prod/base", "../.lib/base");

    assertThat(Checkout.text(checkout.read(Tools.installed()))).contains("name: xa");
  }

  private Checkout withOutsideBases() throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files(
                "a.yaml=+a; ../b/b.yaml=+hidden; ../b/kustomization.yaml=resources: [b.yaml]; ../s.env=A=hidden; kustomization.yaml={resources: [a.yaml, ../b, linked], namePrefix: x, configMapGenerator: [{name: s, envs: [s.env]}]}");
    new WorkTree(checkout.root()).link("linked", "../b").link("s.env", "../s.env");
    return checkout;
  }

  @Test
  void errorNamesTheTemplateAndQuotesNothing() throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files("c=*a")
            .program(
                "helm", "echo 'templates/hidden shop/templates/all.yaml:3: hidden' >&2; exit 1");

    assertThatThrownBy(checkout::read)
        .hasMessageContainingAll("c/templates/all.yaml", "helm template")
        .hasMessageNotContaining("hidden");
  }

  @Test
  void commandHasAllPartsOfADeployment() throws IOException {
    Checkout checkout = new Checkout(top).files("a=*a; b=*b");

    assertThatThrownBy(checkout::read)
        .hasMessageEndingWith(
            "import <(helm template shop @/a) <(helm template shop @/b)"
                .replace("@", checkout.root().toString()));
  }

  @Test
  void boundsTimeAndSize() throws IOException {
    Checkout checkout = new Checkout(top).files("c=*a").program("helm", "exec sleep 600");
    assertThatThrownBy(() -> checkout.read(checkout.fakes(Duration.ofMillis(20))))
        .hasMessageContaining("takes more than");

    assertThatThrownBy(checkout.program("helm", "exec yes")::read).hasMessageContaining("16 MiB");
  }

  @Test
  void copyLacksMissingSubchartsAndChanceAndGetsDemandedValues() throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files("c=*a; c/values.yaml=redis: {enabled: false}; " + DEPENDENCIES)
            .file(
                "c/templates/s.yaml",
                "now {{ required \"set it now\" .Values.db.host }} {{ randAlpha 5 }}")
            .program(
                "helm",
                VALUES
                    + """
     case $values in *host*) ;; *) echo 'execution error at (x:1:2): set it now' >&2; exit 1;; esac
     echo "$values"; cat "$3/Chart.yaml" "$3/templates/s.yaml"; printf %s "$3" >"$0.chart"
     """);

    Repository.Contents contents = checkout.read();

    assertThat(Checkout.text(contents))
        .contains(
            "db.placeholder", "\"dependencies\":[]", "now {{ required \"set it now\"", "repeat 5");
    assertThat(Checkout.notes(contents, Draft.Note.Kind.GAP).toString())
        .contains("postgresql, common. Run: helm dependency build", "db.host");
    assertThat(checkout.root().resolve("c/templates/s.yaml")).content().contains("randAlpha");
    assertThat(Path.of(Files.readString(top.resolve("bin/helm.chart")))).doesNotExist();
  }

  @Test
  void sampleValuesServeIfTheDefaultsFail() throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files("c=*a; c/ci/sql-values.yaml=store: sql")
            .program("helm", VALUES + "echo \"$values\" | grep store");

    assertThat(Checkout.notes(checkout.read(), Draft.Note.Kind.GAP).toString())
        .contains("sample values: c/ci/sql-values.yaml");
  }

  @Test
  void followsApplicationsToTheirCharts() throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files(
                "app=*a; all=*b; all/values-prod.yaml=a: 1; all/templates/all.yaml=apiVersion: argoproj.io/v1alpha1~kind: Application~metadata: {name: cart}~spec: {source: { path: app, helm: {values: 'size: 7'}}}~")
            .program(
                "helm",
                VALUES
                    + "echo ---; echo '# Source: shop/x'; cat \"$3/templates/all.yaml\"; echo \"# $values\"");

    Repository.Contents contents = checkout.read();

    assertThat(checkout.names(contents.manifests()))
        .isEqualTo("all/x (rendered) app/x (rendered for cart)");
    assertThat(Checkout.text(contents)).contains("size: 7");
  }

  @Test
  @EnabledIfSystemProperty(named = "cascade.realTools", matches = "true")
  void realHelmRendersAnIncompleteChartTheSameEachTime() throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files(
                "c=*a; c/values-prod.yaml={replicas: 4, db: {}, token: '', mail: {port: 1}}; lib=*l; lib/Chart.yaml={apiVersion: v2, name: lib, version: 1.0.0, type: library}; "
                    + DEPENDENCIES.replace(
                        "[", "[{name: lib, version: 1.0.0, repository: 'file://../lib'}, "))
            .file("lib/templates/_x.tpl", "{{ define \"lib.x\" }}shared{{ end }}")
            .file(
                "c/templates/more.yaml",
                """
     {{ if not .Values.token }}{{ fail "Give us one" }}{{ end }}
     a: {{ .Values.replicas }} {{ include "lib.x" . }} {{ .Values.image.repository }}:{{ .Values.image.tag }}
     b: {{ .Values.db.host | required "Which one?" }} {{ with .Values.mail }}{{ required "Who sends?" .user }}{{ end }}
     c: {{ include "common.names.fullname" . }} {{ include "postgresql.v1.primary.fullname" .Subcharts.postgresql }}
     d: {{ randAlphaNum 9 | lower }} {{ now | unixEpoch }} {{ uuidv4 }} {{ randInt 1 9999 }}
     e: {{ include "common.images.image" (dict "imageRoot" .Values.image) }} {{ include "common.tplvalues.render" (dict "value" "x" "context" .) }}
     {{ include "common.labels.matchLabels" (dict "context" .) }}
     """);

    String text = Checkout.text(checkout.read(Tools.installed()));

    assertThat(text)
        .contains(
            "a: 4 shared shop:latest",
            "b: db.placeholder placeholder",
            "c: shop shop-postgresql",
            "e: shop:latest x",
            "io/name: shop")
        .isEqualTo(Checkout.text(checkout.read(Tools.installed())));
  }

  @Test
  @EnabledIfSystemProperty(named = "cascade.realTools", matches = "true")
  void realKustomizeRendersTheProductionOverlay() throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files(
                "base/a.yaml=+a; base/kustomization.yaml=resources: [a.yaml]; dev/kustomization.yaml=resources: [../base]; prod/kustomization.yaml={resources: [../base], replicas: [{name: a, count: 6}], secretGenerator: [{name: s, envs: [s.env]}]}");

    assertThat(Checkout.text(checkout.read(Tools.installed())))
        .containsOnlyOnce("kind: Deployment")
        .contains("replicas: 6");
  }

  @Test
  void helmKnowsTheBuiltInKindsAndANoteNamesAddOns() throws IOException {
    Repository.Contents contents =
        new Checkout(top)
            .files("c=*a")
            .file(
                "c/templates/mesh.yaml",
                "{{ if .Capabilities.APIVersions.Has \"networking.istio.io/v1\" }}{{ end }}")
            .program("helm", "echo \"# $*\"")
            .read();

    assertThat(Checkout.text(contents))
        .containsPattern("--api-versions=\\S*networking.k8s.io/v1/Ingress,");
    assertThat(Checkout.notes(contents, Draft.Note.Kind.GAP).toString())
        .contains("without these APIs: networking.istio.io");
  }
}
