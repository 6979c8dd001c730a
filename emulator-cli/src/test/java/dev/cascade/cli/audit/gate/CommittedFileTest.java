package dev.cascade.cli.audit.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.WorkTree;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("incident")
class CommittedFileTest {
  @TempDir Path top = Path.of("");
  private final List<String> notes = new ArrayList<>();

  private Optional<String> read(WorkTree shop) {
    return CommittedFile.read(shop.root(), "accepted", notes::add).map(ScenarioSource::text);
  }

  @Test
  void readsEitherEndingAndNamesTheSecondOfTwo() throws IOException {
    WorkTree shop = new WorkTree(top).write(".cascade/accepted.yml", "a");

    assertThat(read(shop)).contains("a");
    assertThat(read(shop.write(".cascade/accepted.yaml", "b"))).contains("b");
    assertThat(notes).singleElement().asString().contains("accepted.yml is left out");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " \n", "---\n# later\n"})
  void emptyValuesCorrectNothing(String text) throws IOException {
    new WorkTree(top).write(".cascade/values.yaml", text);

    assertThat(Corrections.of(top, Overrides.NONE, notes::add).overrides())
        .isEqualTo(Overrides.NONE);
  }

  @ParameterizedTest
  @DisabledOnOs(OS.WINDOWS)
  @CsvSource({".cascade, ../out", ".cascade/accepted.yaml, ../../out/accepted.yaml"})
  void linkToTheOutsideIsLeftOutWithANote(String link, String target) throws IOException {
    assertThat(
            read(
                new WorkTree(top.resolve("shop"))
                    .write("../out/accepted.yaml", "a")
                    .link(link, target)))
        .isEmpty();
    assertThat(notes).singleElement().asString().contains(link + " is left out");
  }
}
