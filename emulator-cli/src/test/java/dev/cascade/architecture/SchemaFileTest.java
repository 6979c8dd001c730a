package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.cascade.importer.facts.Facts;
import dev.cascade.node.Model;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.guide.ModelDefaults;
import dev.cascade.scenario.guide.ScenarioSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;

/** The schema in the repository is that of its models, and every scenario there fits it. */
class SchemaFileTest {
  private static final Path CONFIG = Path.of("").toAbsolutePath().getParent().resolve("config");
  private static final Path FILE =
      CONFIG.resolve("schema").resolve("scenario-v1alpha1.schema.json");
  private static final String WRITE = "cascade.writeSchema";

  private static final String GENERATED =
      ScenarioSchema.of(ModelCatalog.of(RegisteredModels.all()));
  private static final Schema SCHEMA =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(GENERATED);

  @Test
  void fileIsWhatTheModelsMakeOfIt() throws IOException {
    if (Boolean.getBoolean(WRITE)) {
      Files.createDirectories(FILE.getParent());
      Files.writeString(FILE, GENERATED);
    }

    assertThat(Files.readString(FILE))
        .as(
            "write it anew: mvn test -pl emulator-cli -am -Dtest=SchemaFileTest,ModelPagesTest"
                + " -Dsurefire.failIfNoSpecifiedTests=false -D"
                + WRITE
                + "=true")
        .isEqualTo(GENERATED);
  }

  @Test
  void schemaOfFactsIsThatOfTheRecords() throws IOException {
    Path file = FILE.resolveSibling("system-v1alpha1.schema.json");
    if (Boolean.getBoolean(WRITE)) {
      Files.writeString(file, Facts.schema());
    }

    assertThat(file).as("write it anew: -D" + WRITE + "=true").hasContent(Facts.schema());
  }

  static List<Model<?>> models() {
    return RegisteredModels.all();
  }

  /** The defaults files in the repository are valid YAML and match the models' defaults. */
  @ParameterizedTest
  @MethodSource("models")
  void defaultsAreThoseOfTheModel(Model<?> model) throws IOException {
    Path file = CONFIG.resolve("models").resolve(model.name() + ".yaml");
    String generated = ModelDefaults.of(model);
    if (Boolean.getBoolean(WRITE)) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, generated);
    }

    assertThat(Files.readString(file))
        .as("write it anew, as the schema: -D" + WRITE + "=true")
        .isEqualTo(generated);
    new ObjectMapper(new YAMLFactory()).readTree(generated);
  }

  @Test
  void noOtherModelHasDefaults() throws IOException {
    try (Stream<Path> files = Files.list(CONFIG.resolve("models"))) {
      assertThat(files.map(file -> file.getFileName().toString().replace(".yaml", "")))
          .containsExactlyInAnyOrderElementsOf(models().stream().map(Model::name).toList());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "preset: tomcat, queue: {discipline: lifo} | true",
        "threads: 8, queue: {discipline: lifo} | false",
        "queue: {capacity: 9} | false"
      })
  void onlyAPresetStandsInForRequiredKeys(String keys, boolean fits) {
    String text =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: a}
        spec:
          duration: 1s
          topology: [{name: a, model: service, config: {%s, endpoints: [{name: a, path: /}]}}]
        """;

    assertThat(SCHEMA.validate(text.formatted(keys), InputFormat.YAML).isEmpty()).isEqualTo(fits);
  }

  static List<Path> scenarios() throws IOException {
    try (Stream<Path> files = Files.list(CONFIG.resolve("scenarios"))) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void everyScenarioFits(Path scenario) throws IOException {
    // With aliases and merge keys resolved, which Jackson's YAML parser does not do.
    Object document = new Yaml().load(Files.readString(scenario));

    assertThat(SCHEMA.validate(new ObjectMapper().writeValueAsString(document), InputFormat.JSON))
        .isEmpty();
  }
}
