package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.scenario.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Assumed limits and producers have a note until facts state them (issue 67). */
@Tag("incident")
class AssumptionNotesTest {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ./start.sh      | DJANGO_SETTINGS_MODULE: a | replicas: 1  | true
      null            | DJANGO_SETTINGS_MODULE: a | replicas: 1  | true
      ./start.sh      | DJANGO_SETTINGS_MODULE: a | processes: 4 | false
      gunicorn a:app  | DJANGO_SETTINGS_MODULE: a | replicas: 1  | false
      ./start.sh      | GUNICORN_WORKERS: 4       | replicas: 1  | false
      ./start.sh      | RAILS_MAX_THREADS: 4      | replicas: 1  | true
      ./start.sh      | SPRING_PROFILES_ACTIVE: a | replicas: 1  | true
      sh -c "rails db:migrate && ./start.sh" | RAILS_MAX_THREADS: 4 | replicas: 1 | true
          sh -c "rails db:migrate && rails s"    | RAILS_MAX_THREADS: 4 | replicas: 1 | false
          java -jar a.jar | SPRING_PROFILES_ACTIVE: a | replicas: 1  | false
      ./server        | GOMAXPROCS: 2             | replicas: 1  | false
      """)
  void notesDefaultsWithoutAStartCommand(
      String command, String variable, String fact, boolean isNoted) throws IOException {
    String compose =
        "services: {web: {image: shop/web, ports: ['80:80'], command: %s, environment: {%s}}}"
            .formatted(command, variable);

    assertThat(notes(compose, "web: {" + fact + "}", "No start command"))
        .matches(isNoted ? ".*system.yaml.*`processes` for web\\." : "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      rabbitmq     | amqp://bus  | web: {replicas: 1}                            | billing, web
      apache/kafka | bus:9092    | web: {replicas: 1}                            | billing, web
      redis        | redis://bus | web: {replicas: 1}                            | billing, web
      rabbitmq     | amqp://bus  | billing: {consumes: bus}                      | web
      rabbitmq     | amqp://bus  | billing: {consumes: bus}, web: {calls: [bus]} |
      """)
  void namesAssumedProducersOnce(String image, String address, String facts, String names)
      throws IOException {
    String compose =
        """
        services:
          bus: {image: %s}
          web: {image: shop/web, ports: ['80:80'], environment: &bus {BROKER_URL: '%s'}}
          billing: {image: shop/billing, ports: ['81:80'], environment: *bus}
          mailer: {image: shop/mailer, command: celery worker, environment: *bus}
        """
            .formatted(image, address);

    assertThat(notes(compose, facts, "Taken for producers"))
        .matches(names == null ? "" : ".* of bus, .*`consumes`.*system.yaml: " + names + "\\.");
  }

  @ParameterizedTest
  @CsvSource({
    "node app.js, replicas: 1, true",
    "node app.js, processes: 4, false",
    "go run ., replicas: 1, false",
    "uvicorn a:app, replicas: 1, false"
  })
  void notesThatCodeMayForkProcesses(String command, String fact, boolean isNoted)
      throws IOException {
    String compose =
        "services: {web: {image: shop/web, ports: ['80:80'], command: %s}}".formatted(command);

    assertThat(notes(compose, "web: {" + fact + "}", "One process"))
        .matches(isNoted ? ".* for web\\." : "");
  }

  @ParameterizedTest
  @CsvSource({
    "MODE: a, replicas: 1, true",
    "MODE: a, kind: server, false",
    "MODE: a, kind: worker, false",
    "BILLING_URL: http://billing, replicas: 1, false"
  })
  void notesAServerThatOthersOnlyWaitFor(String variable, String fact, boolean isNoted)
      throws IOException {
    String compose =
        """
        services:
          bus: {image: rabbitmq}
          web: {image: shop/web, ports: ['80:80'], depends_on: [billing, bus], environment: {%s}}
          billing: {image: shop/billing, depends_on: [bus]}
        """
            .formatted(variable);

    assertThat(notes(compose, "billing: {" + fact + "}", "Assumed to be servers"))
        .matches(isNoted ? ".*`kind`.*: billing\\." : "");
  }

  private String notes(String compose, String facts, String start) throws IOException {
    Files.writeString(folder.resolve("compose.yaml"), compose);
    Files.createDirectories(folder.resolve(".cascade"));
    Files.writeString(folder.resolve(FactsFile.COMMITTED), "services: {" + facts + "}");
    Importer.Plan plan =
        new Importer(folder.resolve("out"), READER, stage -> {})
            .plan(List.of(folder), InputStream.nullInputStream());
    return plan.merge().draft().notes.stream()
        .filter(note -> note.kind() == Draft.Note.Kind.GAP && note.text().startsWith(start))
        .map(Draft.Note::text)
        .collect(Collectors.joining("\n"));
  }
}
