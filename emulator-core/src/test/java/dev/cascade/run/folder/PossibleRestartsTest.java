package dev.cascade.run.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.metrics.Readings;
import dev.cascade.node.MetricInfo;
import dev.cascade.property.Expression;
import dev.cascade.property.Vocabulary;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PossibleRestartsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "2 | 'time':1.2,'kind':'step'                      | jobs_total               | TRUE UNKNOWN TRUE",
        "2 | 'time':1.2,'kind':'step','action':'encrypt'   | jobs_total               | TRUE UNKNOWN UNKNOWN",
        "1 | 'time':1,'kind':'undo'                        | jobs_total               | TRUE UNKNOWN TRUE",
        "2 | 'time':1.2,'kind':'event','process':'a-1/app' | jobs_total               | TRUE UNKNOWN TRUE",
        "2 | 'time':1.2,'kind':'event','process':'b-1/app' | jobs_total               | TRUE TRUE TRUE",
        "2 | 'time':3,'kind':'end'                         | container_restarts_total | TRUE TRUE UNKNOWN"
      })
  void oldTickIsUnknownOnlyWhereAProcessMayHaveEnded(
      int format, String entry, String counter, String truths) throws IOException {
    Files.writeString(
        folder.resolve("journal.jsonl"), "{%s,'name':'x'}".formatted(entry).replace('\'', '"'));
    writeSeries(format, counter);

    assertThat(truthsWith("[]")).containsExactly(truths.split(" "));
  }

  @Test
  void eachOldTickIsUnknownWithAnOwnModel() throws IOException {
    Files.writeString(folder.resolve("journal.jsonl"), "");
    writeSeries(2, "jobs_total");

    assertThat(truthsWith("[{name: a, model: supervisor}]"))
        .containsExactly("UNKNOWN", "UNKNOWN", "UNKNOWN");
  }

  private Stream<String> truthsWith(String topology) throws IOException {
    Files.writeString(folder.resolve("scenario.yaml"), "spec: {topology: %s}".formatted(topology));
    Readings readings = new Readings(RunFolder.at(folder).series().store(), 0);
    Expression isUp =
        Expression.condition(
            "sum(gauge('up')) >= 1",
            new Vocabulary(List.of(MetricInfo.gauge("up", "Whether it runs.")), List.of()));

    return Stream.of(0, 1, 2).map(tick -> isUp.judge(readings, tick).worst().name());
  }

  private void writeSeries(int format, String counter) throws IOException {
    try (var out = new DataOutputStream(Files.newOutputStream(folder.resolve("series.bin")))) {
      out.writeUTF("cascade series " + format);
      out.write(3);
      for (int tick = 0; tick < 3; tick++) {
        out.write(new byte[] {-128, -108, -21, -36, 3}); // one second
      }
      out.write(new byte[] {0, 2}); // no declarations, two series
      out.writeUTF("up");
      out.write(1);
      for (String text : List.of("host", "a-1", "GAUGE")) {
        out.writeUTF(text);
      }
      out.write(new byte[] {1, 1, 5, 5, 5}); // 1 from the first tick on
      out.writeUTF(counter);
      out.write(0);
      out.writeUTF("COUNTER");
      out.write(new byte[] {1, 3, 1}); // grows in the third tick
    }
  }
}
