package dev.cascade.importer.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("incident")
class ChoiceTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    a.yaml=+web,db; b.yaml=+web,db,ai; README.md=kubectl apply -f ./a.yaml | a.yaml
    one/a.yaml=+web; two/a.yaml=+web; README.md=`kubectl -n x apply -f two/a.yaml` | two/a.yaml
    demo/a.yaml=+web; prod/a.yaml=+web; README.md=kubectl apply -f demo/a.yaml | prod/a.yaml
    k8s/a.yaml=+web,db; tools/ui/a.yaml=+pgadmin | k8s/a.yaml
    k8s/a.yaml=+web,db; k8s/c.yaml=apiVersion: v1~kind: ConfigMap~data: {URL: 'http://pdf'}; tools/a.yaml=+pdf | k8s/a.yaml k8s/c.yaml tools/a.yaml
    tools/k8s/a.yaml=+web,db | tools/k8s/a.yaml
    """)
  void followsTheReadmeAndLeavesToolsOut(String files, String taken, @TempDir Path top)
      throws IOException {
    Checkout checkout = new Checkout(top).files(files);

    assertThat(checkout.names(checkout.read().manifests())).isEqualTo(taken);
  }

  @Test
  void composeFileGetsTheNeighborWhoseServicesItAwaits(@TempDir Path top) throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files(
                "stores.yml=services:~  db: {image: postgres}; apps.yml=services:~  web: {image: a, depends_on: [db]}~  api: {image: b}");

    assertThat(checkout.names(checkout.read().manifests())).isEqualTo("stores.yml apps.yml");
  }

  @Test
  void includedComposeFileCanBeChosenByItsPath(@TempDir Path top) throws IOException {
    Checkout checkout =
        new Checkout(top)
            .files(
                "a/compose.yaml=services:~  web: {image: a}; b/compose.yaml=include: [../a/compose.yaml]~services:~  api: {image: b}");

    assertThat(checkout.names(checkout.read("a/compose.yaml").manifests()))
        .isEqualTo("a/compose.yaml");
  }
}
