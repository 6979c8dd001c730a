package dev.cascade.importer.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.importer.draft.Draft;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS)
@Tag("incident")
class RepositoryTest {
  @TempDir Path top = Path.of("");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
   a/d.yaml b/d.yaml | a/d.yaml=+a,redis; b/d.yaml=+b,redis
   a.yaml dev-portal/d.yaml patch-api.yaml | a.yaml=+a; dev-portal/d.yaml=+portal; patch-api.yaml=+patch-api
   a/d.yaml b/d.yaml | a/d.yaml=+a; a/kustomization.yaml=resources: [d.yaml]; b/d.yaml=+b
   a.yaml all.yaml | a.yaml=+a; all.yaml=+a,b
   db.yaml prod/a.yaml | db.yaml=+db; a.yaml=+a; prod/a.yaml=+a; staging/a.yaml=+a
   a-prod.yaml b-prod.yaml | a-prod.yaml=+a; a-pre-prod.yaml=+a; b-prod.yaml=+b; b-dev.yaml=+b
   k8s/a.yaml | k8s/a.yaml=+a; examples/prod/b.yaml=+b; compose.yaml=services: {a: {image: a}}
   k8s/production.tmpl | k8s/production.tmpl=+a; compose.yaml=services: {a: {image: a}}
   a.yaml | a.yaml=+a; skaffold.yaml=apiVersion: skaffold/v4~kind: Config; grafana.yml=apiVersion: 1; s.yaml=services: {A: {class: B}}
   rule.yaml | rule.yaml={apiVersion: networking.istio.io/v1, kind: Sidecar, metadata: {name: a}}
   compose.yaml | compose.yaml=services: {a: {image: a}}; compose.test.yaml=services: {b: {image: b}}; docs/compose.yaml=services: {c: {image: c}}
   compose.yaml d/x.yml | compose.yaml=services: {a: {image: a}}; .env=COMPOSE_FILE=compose.yaml:d/x.yml; d/x.yml=services: {x: {image: x}}; d/y.yml=services: {y: {image: y}}
   compose.yaml d/prod.yml | compose.yaml=services: {a: {image: a}}; compose.override.yml=services: {b: {image: b}}; d/prod.yml=volumes:~  data: {}
   compose.prod.yaml | compose.yaml=services: {a: {image: a}, mail: {image: m}}; compose.prod.yaml=services: {a: {image: a, ports: [80]}}
   compose.yaml prod.yml | compose.yaml=services: {a: {image: a}}; prod.yml=services: {a: {image: b}}; Makefile=docker compose -f compose.yaml -f prod.yml up
   o/prod/kustomization.yaml (rendered) | base/a.yaml=+a; base/kustomization.yaml=resources: [a.yaml]; c/kustomization.yaml=kind: Component; o/prod/kustomization.yaml={resources: [../../base], components: [../../c]}; o/dev/kustomization.yaml=resources: [../../base]
   c/a/x (rendered) c/b/x (rendered) | c/a=*a; c/b=*b; c/lib=*l; c/lib/Chart.yaml=type: library
   c/a/x (rendered) | c/a=*a; c/a-operator=*b; c/a/charts/db=*db
   """)
  void takesTheFilesOfProduction(String expected, String layout) throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files(layout)
            .program("kustomize", "true")
            .program("helm", "echo ---; echo '# Source: shop/x'");

    assertThat(checkout.names(checkout.read().manifests())).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
   blue/a.yaml | green/a.yaml | blue/a.yaml=+a; green/a.yaml=+a
   prod-eu | prod-us | prod-eu/a.yaml=+a; prod-eu/b.yaml=+b; prod-us/a.yaml=+a; prod-us/b.yaml=+b
   staging/a.yaml | dev/a.yaml | dev/a.yaml=+a; staging/a.yaml=+a
   a/compose.yaml | b/compose.yaml | a/compose.yaml=services: {a: {image: a}}; b/compose.yaml=services: {a: {image: a}}
   c:production-eu | c:production-us | c=*a; c/values-prod-eu.yaml=a: 1; env/prod/us.yaml=replicas: 2
   wiki | blog | wiki=*a,b,c; blog=*d,e,f
   """)
  void listsTheDeploymentsIfNoneStandsOut(String one, String other, String layout)
      throws IOException {
    Checkout checkout = new Checkout(top).files(layout);

    assertThatThrownBy(checkout::read)
        .hasMessageContainingAll("none stands out", "take " + one, "take " + other);
  }

  @Test
  void saysItsChoiceAndTakesAnotherByName() throws IOException {
    Checkout checkout = new Checkout(top).files("prod.yaml=+a; staging.yaml=+a");

    assertThat(Checkout.notes(checkout.read(), Draft.Note.Kind.CHOICE))
        .containsExactly(
            "Of 2 deployments, this is prod.yaml, which looks like production.",
            "take staging.yaml");
    assertThat(checkout.names(checkout.read("staging.yaml").manifests())).isEqualTo("staging.yaml");
  }

  @Test
  void overlaysOfOneNameGoTogether() throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files("a/prod/d.yaml=+a; a/prod-eu/d.yaml=+a; b/prod/d.yaml=+b; b/prod-eu/d.yaml=+b");

    assertThat(Checkout.notes(checkout.read(), Draft.Note.Kind.CHOICE))
        .containsExactly(
            "Of 2 deployments, this is prod, which looks like production.", "take prod-eu");
  }

  @Test
  void takesTracesButNoFixturesAndNamesSkippedManifests() throws IOException {
    String trace = "[{\"traceId\":\"1\",\"id\":\"1\",\"localEndpoint\":{}}]";
    Checkout checkout =
        new Checkout(top)
            .files(
                "a.yaml=+a; b.yaml.j2=+{{ name }}; db.yaml={apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: db}}")
            .file("t.json", trace)
            .file("test/t.json", trace);

    Repository.Contents contents = checkout.read();

    assertThat(checkout.names(contents.traces())).isEqualTo("t.json");
    assertThat(Checkout.notes(contents, Draft.Note.Kind.GAP).toString())
        .contains("b.yaml.j2", "db.yaml");
  }

  @Test
  void generatedLayoutsGiveAllOfProductionAndNothingElse() throws IOException {
    Random random = new Random(48);
    List<String> forms =
        List.of(
            "E/S.yaml", "S/E.yaml", "k8s/S-E.yml", "apps/S/envs/E/app.yaml", "k8s-E/S/app.yaml");
    for (int i = 0; i < 25; i++) {
      Checkout checkout = new Checkout(top.resolve("r" + i));
      String form = forms.get(random.nextInt(forms.size()));
      String production = List.of("prod", "production", "prd", "live").get(random.nextInt(4));
      List<String> expected = new ArrayList<>();
      for (String service : List.of("api", "cart", "web").subList(random.nextInt(3), 3)) {
        for (String environment : List.of(production, random.nextBoolean() ? "dev" : "uat")) {
          checkout.files(form.replace("S", service).replace("E", environment) + "=+" + service);
        }
        expected.add(form.replace("S", service).replace("E", production));
      }
      assertThat(checkout.names(checkout.read().manifests())).isEqualTo(String.join(" ", expected));
    }
  }

  @Test
  void offersRivalFilesSinglyAndTakesAnyManifestByItsPath() throws IOException {
    Checkout checkout = new Checkout(top).files("extra.yaml=+x; full.yaml=+a,b,c; small.yaml=+a,b");

    assertThat(Checkout.notes(checkout.read(), Draft.Note.Kind.CHOICE))
        .endsWith("take full.yaml", "take small.yaml")
        .hasSize(3);
    assertThat(Checkout.notes(checkout.read(), Draft.Note.Kind.GAP).toString())
        .contains("are merged", "full.yaml, small.yaml");
    assertThat(checkout.names(checkout.read("full.yaml", "./extra.yaml").manifests()))
        .isEqualTo("full.yaml extra.yaml");
  }

  @Test
  void deploymentNamedAfterAFileLacksItsRivals() throws IOException {
    Checkout checkout =
        new Checkout(top).files("full.yaml=+a,b,c; small.yaml=+a,b; split/a.yaml=+a");

    assertThat(checkout.names(checkout.read("full.yaml").manifests())).isEqualTo("full.yaml");
  }

  @Test
  void suggestsAManifestWithoutHelm() throws IOException {
    Checkout checkout = new Checkout(top).files("full.yaml=+a,b; chart=*a,b,c");

    assertThatThrownBy(checkout::read)
        .hasMessageEndingWith(
            "./cascade import " + Folder.word(checkout.root().resolve("full.yaml")));
  }
}
