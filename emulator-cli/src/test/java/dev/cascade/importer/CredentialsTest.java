package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.FileInput;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Words;
import dev.cascade.importer.manifest.ManifestFields;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.patch.ScenarioDocument;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No credential reaches the scenario, the values, a note or an error (issue 46). Nothing runs. */
@Tag("incident")
class CredentialsTest {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());

  /** Two turns of each source and each kind of case. */
  private static final int FEW = 48;

  /** With 10,000, each string of each source has been the only one with a credential. */
  private static final int MANY = Integer.getInteger("cascade.markedCases", 480);

  @TempDir Path folder = Path.of("");

  private String output(Path file) {
    Importer.Plan plan =
        new Importer(folder.resolve("shop"), READER, stage -> {})
            .plan(List.of(file), InputStream.nullInputStream());
    Draft draft = plan.merge().draft();
    String text = plan.text().with(List.of());
    return text
        + ImportedSettings.of(
            ScenarioDocument.parse("scenario.yaml", text), draft, StackTable.BUNDLED)
        + ValuesFile.template(draft, plan.placement(), plan.loads(), StackTable.BUNDLED)
        + draft.notes.stream().map(Draft.Note::toString).collect(Collectors.joining("\n"));
  }

  /** The names by which the gate lists changes that it cannot judge. */
  private static String namesOfFields(Path file) {
    return ManifestFields.of(List.of(FileInput.named(file))).values().stream()
        .flatMap(fields -> fields.values().stream())
        .map(field -> field.shown())
        .collect(Collectors.joining("\n", "\n", ""));
  }

  @Test
  void noneIsShown() throws IOException {
    check(MarkedFiles.cases(0, FEW));
  }

  /** This case has the credential as an alias, and a piece of it as a host. */
  @Test
  void noneIsSuggestedForAMisspeltHost() throws IOException {
    check(List.of(5084));
  }

  /** Only labels and annotations may have a digit in a key that is shown. */
  @Test
  void noneIsShownAsAKeyOfMetadata() throws IOException {
    check(List.of(5856));
  }

  @Tag("long")
  @Test
  void noneIsShownOfManyMore() throws IOException {
    check(MarkedFiles.cases(FEW, MANY));
  }

  private void check(List<Integer> cases) throws IOException {
    int refused = 0;
    SoftAssertions all = new SoftAssertions();
    for (int number : cases) {
      MarkedFiles files = new MarkedFiles(number);
      String output;
      try {
        Path file = files.writeTo(folder);
        output = output(file) + (files.isDeployment() ? namesOfFields(file) : "");
      } catch (ImportException broken) {
        output = broken.getMessage();
        refused++;
      } catch (RuntimeException defect) {
        throw new AssertionError(files.repeat(getClass()), defect);
      }
      all.assertThat(files.leaksIn(output)).as(files.repeat(getClass())).isEmpty();
    }
    all.assertAll();
    if (cases.size() >= FEW) {
      assertThat(refused).isBetween(cases.size() / 10, cases.size() / 2);
    }
  }

  /** The sources reach the fields that pass, so a credential there would too. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kubernetes | path: /actuator/health/readiness; app=web,track=stable; OTEL_ENDPOINT; PAYMENT_URL; name: postgres; hpa:; threads: 40; maxConnections: 6; timeout: 800ms; timeout: 4s; keepAliveTimeout: 9s; capacity: 800
          istio      | end-user: for-web-v2; subsets:; outlierDetection:; Header values are replaced
          compose    | target: cart; target: db; SEARCH_HOST; target: mail; replicas: 2; workers: 3; capacity: 64; timeout: 750ms; preset: node; maxConnections: 4; maxConnections: 90
          jaeger     | path: /api/v1/cart; pay-example; path: /select; /shop.Cart/Add; target: stock
          otlp       | path: /carts/id; name: kafka; path: /orders; name: oracle; path: /send-mail
          zipkin     | path: /buy; name: memcache; name: tax; path: /invoices
          """)
  void ordinaryNamesAndPathsAreShown(String source, String expected) throws IOException {
    assertThat(output(MarkedFiles.unmarked(source, folder))).contains(expected.split("; "));
  }

  @Test
  void aRandomTokenSeldomHasTheFormOfWords() {
    Random random = new Random(46);
    int count = 5000;

    assertThat(
            Stream.generate(() -> Credentials.generated(random, false))
                .limit(count)
                .filter(Words::isWord))
        .hasSizeLessThan(count / 1000);
  }

  @Test
  void notesErrorsAndSettingsRefuseATextThatWasRead() throws IOException {
    String read = Files.readString(Files.writeString(folder.resolve("value"), "tcp"));
    Origin origin = Origin.read("in.yaml", 1);

    assertThat(new Keys().put("type", "tcp", origin).all()).hasSize(1);
    Stream.<Runnable>of(
            () -> new Keys().put("probe", Map.of("type", List.of(read)), origin),
            () -> new Draft().note("", read),
            () -> new Draft().note("", "It is %s.", read),
            () -> Origin.guessed("the name " + read),
            () -> {
              throw new ImportException("in.yaml", "It is %s.", read);
            })
        .forEach(use -> assertThatThrownBy(use::run).isInstanceOf(IllegalArgumentException.class));
  }

  @Test
  void aDefectOfAReaderShowsItsPlaceButNotItsMessage() {
    InputStream failing =
        new InputStream() {
          @Override
          public int read() {
            throw new NumberFormatException("hidden");
          }
        };
    Importer importer = new Importer(folder, READER, stage -> {});

    assertThatThrownBy(() -> importer.run(List.of(Path.of("-")), failing))
        .hasMessageContaining("NumberFormatException")
        .hasMessageNotContaining("hidden")
        .hasNoCause()
        .hasStackTraceContaining(failing.getClass().getName());
  }

  @Test
  void aNameInAnotherScriptStaysInACommentAndANote() throws IOException {
    String span =
        """
        [{"traceId":"1","id":"1","name":"get /a","timestamp":1,"duration":9,"localEndpoint":{"serviceName":"订单"}},
         {"traceId":"1","id":"2","parentId":"1","name":"get /b","timestamp":2,"duration":5,"localEndpoint":{"serviceName":"库存"}}]""";

    assertThat(output(Files.writeString(folder.resolve("traces.json"), span)))
        .containsPattern("name: unnamed +# read: the name 订单")
        .containsPattern("name: unnamed-2 +# read: the name 库存")
        .contains("订单 is unnamed, 库存 is unnamed-2.");
  }
}
