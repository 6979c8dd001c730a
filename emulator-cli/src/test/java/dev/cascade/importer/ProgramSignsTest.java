package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.scenario.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands and files give the right program, or a note (issue 67). */
@Tag("incident")
class ProgramSignsTest {
  @TempDir Path folder = Path.of("");

  /** Imports an application beside Kafka, and files whose names and texts alternate. */
  private Draft read(String app, String... files) throws IOException {
    Files.writeString(
        folder.resolve("compose.yaml"),
        "services:\n  kafka: {image: apache/kafka}\n  shop: {image: a/shop, %s}".formatted(app));
    for (int i = 0; i < files.length; i += 2) {
      Files.createDirectories(folder.resolve(files[i]).getParent());
      Files.writeString(folder.resolve(files[i]), files[i + 1]);
    }
    return new Importer(folder.resolve("out"), new ScenarioReader(Models.catalog()), stage -> {})
        .plan(List.of(folder), InputStream.nullInputStream())
        .merge()
        .draft();
  }

  @ParameterizedTest
  @CsvSource({"--pool=solo -c 8, celery-solo", "-P solo, celery-solo", "-Q solo, celery"})
  void poolChoosesTheStack(String flags, String stack) throws IOException {
    Keys config =
        read("command: celery -A shop worker " + flags, FactsFile.COMMITTED, "remove: [kafka]")
            .service("shop")
            .config;

    assertThat(config.get("preset").value()).hasToString(stack);
    assertThat(config.get("threads")).isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "*/5 * * * * purge, SCHEDULED",
    "scheduler, SCHEDULED",
    "scheduler --consumer-group=a, WORKER",
    "consume 1 2 3 4 5 fast, WORKER"
  })
  void commandGivesTheRole(String command, String role) throws IOException {
    Draft draft =
        read("command: '%s', environment: {KAFKA_BROKERS: 'kafka:9092'}".formatted(command));

    assertThat(draft.service("shop").role()).hasToString(role);
  }

  @Test
  void fileIsFoundBelowTheWorkingDirectory() throws IOException {
    Draft draft =
        read(
            "build: ., ports: [80]",
            "Dockerfile",
            "FROM python\nWORKDIR /srv\nWORKDIR shop\nCOPY . .\nCMD ./run.sh",
            "run.sh",
            "#!/bin/sh\nuwsgi --ini /srv/shop/etc/a.ini",
            "etc/a.ini",
            "[uwsgi]\nprocesses=3");

    assertThat(draft.service("shop").config.get("workers").value()).isEqualTo(3);
  }

  @Test
  void unreadModulesAreNoted() throws IOException {
    assertThat(read("ports: [80]", "pom.xml", "<project/>", "site/pom.xml", "<project/>").notes)
        .anyMatch(one -> one.text().contains("modules are not read"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          environment: [REDIS_URL=redis://cache]               | off or a duplicate: redis
          environment: [KAFKA_BROKERS=kafka.shop.org:9092]     | off or a duplicate: kafka-2
          command: ./stats, environment: [RAILS_MAX_THREADS=3] | Assumed: shop runs puma
          """)
  void doubtIsNoted(String app, String note) throws IOException {
    assertThat(read("ports: [80], " + app).notes).anyMatch(one -> one.text().contains(note));
  }
}
