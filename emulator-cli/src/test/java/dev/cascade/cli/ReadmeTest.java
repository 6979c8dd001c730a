package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README shows real output, commands and code. */
class ReadmeTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Pattern BLOCK = Pattern.compile("\\n\\n```\\n(.*?)```", Pattern.DOTALL);

  private static final Pattern COMMAND = Pattern.compile("(?m)^ {4}\\./cascade (.*?) *(#.*)?$");

  @TempDir private Path folder;

  @Tag("incident")
  @Test
  void outputOfTheRunIsReal() throws IOException {
    Matcher block = BLOCK.matcher(readme());
    assertThat(block.find()).isTrue();

    Cli.Said said =
        new Cli(folder).atTerminal("run", scenario("three-services"), "--what-helps", "-q");

    // Dots mark omitted output; all other lines must appear in this order.
    List<String> shown =
        withoutChance(block.group(1)).lines().filter(line -> !line.isBlank()).toList();
    List<String> kept = shown.stream().filter(line -> !line.strip().equals("…")).toList();
    assertThat(kept).hasSizeGreaterThan(10);
    assertThat(withoutChance(said.out()).lines().toList()).containsSubsequence(kept);
  }

  @Tag("incident")
  @Test
  void shortRunShowsTheRaceAndItsLoopAndPasses() throws IOException {
    Matcher command =
        Pattern.compile("cascade run version-rollback (.*-race.yaml.*)")
            .matcher(Files.readString(ROOT.resolve("docs/incidents/version-rollback.md")));
    assertThat(command.find()).isTrue();
    showsTheRaceAndItsLoopAndPasses(command.group(1));
  }

  @Tag("long")
  @Test
  void firstActShowsTheRaceAndItsLoopAndPasses() throws IOException {
    Matcher options =
        Pattern.compile("`(--seed \\d+ --values .*-first-act.yaml)`").matcher(readme());
    assertThat(options.find()).isTrue();
    showsTheRaceAndItsLoopAndPasses(options.group(1));
  }

  private void showsTheRaceAndItsLoopAndPasses(String options) {
    String[] typed = ("run SCENARIO " + options.replace("config/", "../config/")).split(" ", -1);
    typed[1] = scenario("version-rollback");

    Cli.Said said = new Cli(folder).atTerminal(typed);

    assertThat(said.code()).as(said.err()).isZero();
    assertThat(said.err()).doesNotContain("warning");
    assertThat(said.out().replaceAll("\\s+", " "))
        .containsSubsequence(
            "commits from a stale copy",
            "goes back to an older version",
            "leaves the ring",
            "LOOP",
            "pass: outage reproduced, as expected");
  }

  private static String scenario(String name) {
    return ROOT.resolve("config").resolve("scenarios").resolve(name + ".yaml").toString();
  }

  @Test
  void commandsHaveValidOptionsAndScenarios() throws IOException {
    List<List<String>> commands =
        COMMAND.matcher(readme()).results().map(one -> List.of(one.group(1).split(" "))).toList();

    assertThat(commands).hasSizeGreaterThanOrEqualTo(6);
    for (List<String> command : commands) {
      List<String> typed = new ArrayList<>(command);
      if (command.get(0).equals("init")) {
        typed.addAll(List.of("--dir", folder.toString()));
        assertThat(new Cli(folder).call(typed.toArray(String[]::new)).code()).isZero();
      } else {
        boolean isUsersOwn = command.get(1).contains("/");
        assertThat(isUsersOwn || Files.isRegularFile(Path.of(scenario(command.get(1)))))
            .as("%s", command)
            .isTrue();
        // Options are parsed before the scenario is read, so a missing file spares the runs.
        typed.set(1, folder.resolve("missing.yaml").toString());
        assertThat(new Cli(folder).call(typed.toArray(String[]::new)).err())
            .as("%s", command)
            .contains("missing.yaml")
            .doesNotContain("--help");
      }
    }
  }

  @Test
  void theArchiveListsTheSameGuide() throws IOException {
    String fromGuide = readme().substring(readme().indexOf("## Which way to take"));

    assertThat(ROOT.resolve("emulator-cli/src/main/assembly/README.md"))
        .content()
        .contains(fromGuide.substring(0, fromGuide.indexOf("(docs/README.md)")));
  }

  @Test
  void limitsQuoteTheFiguresOfTheValidation() throws IOException {
    List<String> figures =
        Pattern.compile("\\d+ of \\d+")
            .matcher(readme().replaceAll("(?s)```.*?```", ""))
            .results()
            .map(one -> one.group())
            .toList();

    assertThat(figures).isNotEmpty();
    assertThat(ROOT.resolve("docs/evidence/validation.md")).content().contains(figures);
  }

  private static String readme() throws IOException {
    return Files.readString(ROOT.resolve("README.md"));
  }

  /** Masks the wall-clock time and the paths of the results. */
  private static String withoutChance(String output) {
    return output
        .replaceAll("(wall_time[.]*: )\\S+", "$1…")
        .replaceAll("(results |report  ) .*", "$1 …");
  }
}
