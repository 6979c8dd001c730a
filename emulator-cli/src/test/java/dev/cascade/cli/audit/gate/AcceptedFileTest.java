package dev.cascade.cli.audit.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cli.process.UsageException;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.audit.result.Acceptance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Finding and reading the file of accepted findings. */
@Tag("incident")
class AcceptedFileTest {
  private static final String TWO =
      """
      - id: needed/db
        reason: >
          A replica comes
          in March.
        until: 2027-03-31
      - {id: lost-zone, reason: One zone, until: "2027-04-01"}
      """;

  @TempDir private Path folder;

  private static Map<String, Acceptance> read(String text, String today) {
    return AcceptedFile.of(new ScenarioSource("a.yaml", text), LocalDate.parse(today)).inForce();
  }

  @Test
  void entryHoldsThroughItsLastDay() {
    assertThat(read(TWO, "2027-03-31"))
        .containsEntry("needed/db", new Acceptance("A replica comes in March.", "2027-03-31"));
    assertThat(read(TWO, "2027-04-01")).containsOnlyKeys("lost-zone");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "# none yet\n\n", "[]", "---\n"})
  void fileWithoutEntriesAcceptsNothing(String text) {
    assertThat(read(text, "2027-01-01")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          until: 2027-03-31   | until: 2027-02-30 | a.yaml:5:10: | (2027-02-30) is not a day
          until: 2027-03-31   | until: never      | a.yaml:5:10: | (never) is not a day
          until: 2027-03-31   | until:            | a.yaml:5:3:  | until of an accepted finding is missing
          until: 2027-03-31   | untill: 2027-03-31| a.yaml:5:3:  | Maybe "until"?
          reason: One zone,   | ''                | a.yaml:6:3:  | reason of an accepted finding is missing
          reason: One zone    | reason: [a]       | a.yaml:6:19: | Expected a string, got a list
          id: lost-zone       | id: needed/db     | a.yaml:6:8:  | already in line 1
          - {id               | - x #             | a.yaml:6:3:  | Expected id, reason and until
          "2027-04-01"}       | "2027-04-01       | a.yaml:      | not valid YAML
          """)
  void errorNamesItsLine(String good, String bad, String place, String words) {
    assertThatThrownBy(() -> read(TWO.replace(good, bad), "2027-01-01"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageStartingWith(place)
        .hasMessageContaining(words);
  }

  @Test
  void rejectsAMappingWithAnExample() {
    assertThatThrownBy(() -> read("needed/db: fine", "2027-01-01"))
        .hasMessageContainingAll("a.yaml:1:1", "- {id: ");
  }

  @Test
  void damagedFileIsReadWholeOrRejectedWithALine() {
    Random random = new Random(50);
    String signs = "-:{}[],#&*!|>'\" \n\t0x";
    int rejected = 0;
    for (int round = 0; round < 1000; round++) {
      StringBuilder text = new StringBuilder(TWO);
      for (int edit = random.nextInt(3); edit >= 0; edit--) {
        int at = random.nextInt(text.length());
        text.replace(at, at + random.nextInt(4), "" + signs.charAt(random.nextInt(signs.length())));
      }
      try {
        assertThat(read(text.toString(), "2027-01-01").values())
            .allMatch(one -> !one.reason().isBlank() && one.until().compareTo("2027-01-01") >= 0);
      } catch (ScenarioException invalid) {
        rejected++;
        assertThat(invalid.problems()).as("%s", text).allMatch(one -> one.location().line() > 0);
      }
    }
    assertThat(rejected).isBetween(1, 999);
  }

  private void commit(String place, String id) throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve(place + "/.cascade")).resolve("accepted.yaml"),
        "- {id: %s, reason: any, until: 9999-01-01}".formatted(id));
  }

  @Test
  void takesTheNamedFileOrTheFoldersOrTheRepositorys() throws IOException {
    Files.createDirectories(folder.resolve(".git"));
    Files.createDirectories(folder.resolve("other"));
    commit(".", "root");
    commit("shop", "shop");
    AcceptedOptions options = new AcceptedOptions();

    assertThat(options.read(folder.resolve("shop"), note -> {}).inForce()).containsOnlyKeys("shop");
    assertThat(options.read(folder.resolve("other"), note -> {}).inForce())
        .containsOnlyKeys("root");

    options.file = folder.resolve(".cascade/accepted.yaml");
    assertThat(options.read(folder.resolve("shop"), note -> {}).inForce()).containsOnlyKeys("root");

    options.file = folder.resolve("none.yaml");
    assertThatThrownBy(() -> options.read(folder, note -> {})).hasMessageContaining("no such file");
  }

  @Test
  void rejectsATodayThatIsNoDay() {
    AcceptedOptions options = new AcceptedOptions();
    options.today = "31.3.2027";

    assertThatThrownBy(() -> options.read(folder, note -> {}))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("--today (31.3.2027)");
  }
}
