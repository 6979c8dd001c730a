package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.text.CorrectionTable;
import dev.cascade.cli.text.CorrectionTable.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Each corrected result has an upgrade step, and a deviating run can name it. */
class ChangelogTest {
  private static final String CORRECTED = "**Corrected:** ";

  /** The first words of the entries that cannot make a run deviate, and so have no row. */
  private static final List<String> NO_VERDICT_CHANGES =
      List.of(
          // figures that no property reads
          "a connection that its client closes",
          // errors that give their reason themselves
          "setting a value inside `config: $(name)`",
          "an `AssertionError` in an actor",
          "a supervisor with `restartWithBackoff`",
          "a search whose check could not have failed",
          "progress is demanded of each client",
          "invariants and `ever` see a state",
          "a message that a Pekko node cannot serialize",
          "a failure shows the states",
          "a mechanism has no inferred link",
          "a backlog includes failed messages",
          "`resource` is the deepest limit",
          "`ONE_INSTANCE` covers",
          "a thread that stays blocked",
          "`progress` is unknown if a thread",
          "an `AssertionError` that stays",
          "a real `OutOfMemoryError`",
          "a thread that ends for lack",
          "a pass warns of dead threads",
          "JVM programs are refused on",

          // fewer faults
          "for `atOnce`, a Pekko node",
          "Netty's native transports",
          // the answer, and files
          "`answer.harm`, `trigger`",
          "a short slow period no longer dilutes",
          "a balancer's retry and its error",
          "without harm to users, the episode",
          "one definition of harm",
          "requests that hang beside fast ones",
          "starting replicas are no reason",
          "for a metric with more than 200 series",
          "a histogram's mean and sum",
          // other commands, and the test kit
          "a story has more faults by default",
          "a story has steps where",
          "a story settles for longer",
          "an attempt whose last HTTP response",
          "a story that its `timeLimit`",
          "under Gradle, a pass of the points",
          "JaCoCo's agent no longer",
          "since 0.4, `audit --baseline` runs nothing",
          "an audit's comment, page and terminal",
          "`audit` no longer crashes a load",
          "`audit` keeps a loop",
          "`audit` gives no [headroom]",
          "the gate judges memory limits",
          "the gate only lists a cut",
          "the gate no longer objects to a time",
          "a change whose bench fails most",
          "the gate objects if every request",
          "`explore --shrink` draws",
          "in the gate each side has its own",
          "`import` reads a values file beside",
          "with `explore --property`",
          "the GitLab job starts no pipeline",
          "`import` replaces keys of letters in",
          "`import` and `audit` leave out files",
          "a revision as baseline is the",
          "`.cascade/accepted.yml`, `.cascade/values.yml`, and imported files with",
          "the unserved share of a load",
          "a full bulkhead is no longer",
          "the workers of a paused process",
          "`audit` pairs no faults where",
          "`audit` varies whether a guessed call",
          "`audit` compares a release with one",
          "`recoversWithin`, `recovered` and",
          "`audit` reports a weakness that",
          "`audit` blames the liveness probe",
          "`audit` no longer raises a liveness",
          "`audit` no longer blames a trigger",
          "`import` no longer calls a run healthy",
          "the first `Emulation` parameter",
          "the kit no longer puts CEL",
          "the kit no longer replaces",
          "the share of lost messages counts",
          "`import` takes an unknown image",
          "`import` takes an address that only",
          "`madeAtMostAttemptsEach` no longer",
          "a real port follows RFC 9112",
          "`{id}` in an endpoint's response",
          "requests of real clients and of",
          "`audit` no longer calls an outage metastable",
          "`audit` calls no outage metastable",
          "`audit` blames no fault for a burst",
          "`import` places each measured request",
          "`import` applies `.cascade/values.yaml`",
          "`import` reads Resilience4j",
          "`sweep` and `tipsOver` refuse",
          "`rescue` checks a threshold",
          "a `values.yaml` of 0.4",
          "a source folder that matches",
          "a pod gets its sidecar's",
          "`import` reads `key value`",
          "`import` writes the limits",
          "`import` adds managed",
          "`import` decides roles and calls",
          "`import` no longer assumes the safest",
          "`import` reads each workload",
          "`import` makes workers",
          "`import` follows Kubernetes and Istio",
          "`import` makes a published proxy",
          "`import` gives each route",
          "`import` gives users only",
          "the edge of a recording",
          "a traced call that is retried",
          "traced services and hosts of one name",
          "a traced service that only consumes",
          "for `import`, the spans of pools",
          "`import` takes one deployment",
          "`import` loads a compose project",
          "`import` could copy credentials",
          "the notes of `import` could show",
          "`import` writes placeholders",
          "a traced host's labels",
          "remedies rank by properties",
          "`rescue` and the drill",
          "`rescue` no longer delays",
          "experiments, `rescue` and the live page",
          "`why`, `rescue`, `shrink`",
          "in `explore -o json`",
          "`plan` no longer takes",
          "`plan` counts the copies",
          "`plan` counts the CPU",
          "`plan` counts retries",
          "on a run that a model has failed");

  private static List<Entry> entries = List.of();

  /**
   * An entry for a corrected result.
   *
   * @param changedAfter the release from which the entry's section upgrades
   * @param text all after "Corrected"
   */
  private record Entry(String changedAfter, String text) {
    boolean has(Row row) {
      return changedAfter.equals(row.changedAfter().version())
          && letters(text).contains(letters(row.change()));
    }
  }

  @BeforeAll
  static void read() throws IOException {
    entries = entries(Files.readString(Path.of("../docs/upgrading.md")));
  }

  @Test
  void eachEntryHasAnUpgradeStep() {
    assertThat(entries).isNotEmpty().allMatch(entry -> entry.text().contains("Upgrade:"));
  }

  @Test
  void eachEntryHasARowOrChangesNoVerdict() {
    assertThat(entries)
        .filteredOn(entry -> CorrectionTable.ROWS.stream().noneMatch(entry::has))
        .filteredOn(entry -> NO_VERDICT_CHANGES.stream().noneMatch(entry.text()::startsWith))
        .as("Maybe add a row to CorrectionTable, or the first words to NO_VERDICT_CHANGES")
        .isEmpty();
  }

  @Test
  void eachRowAndEachExceptionHasItsEntry() {
    assertThat(CorrectionTable.ROWS)
        .filteredOn(row -> entries.stream().noneMatch(entry -> entry.has(row)))
        .map(Row::change)
        .as("An entry in the section of the next release must contain the row's sentence")
        .isEmpty();
    assertThat(NO_VERDICT_CHANGES)
        .filteredOn(words -> entries.stream().filter(e -> e.text().startsWith(words)).count() != 1)
        .as("An exception must fit exactly one entry")
        .isEmpty();
  }

  @Test
  void theChangelogBeginsWithThisVersion() throws IOException {
    String changelog = Files.readString(Path.of("../CHANGELOG.md"));
    String newest = changelog.split("\n## ", -1)[1].split("\\s", 2)[0];

    assertThat(Files.readString(Path.of("../pom.xml"))).contains("\n  <version>" + newest);
  }

  private static List<Entry> entries(String page) {
    List<Entry> found = new ArrayList<>();
    String[] sections = page.split("\n## From ", -1);
    for (int i = 1; i < sections.length; i++) {
      String releaseBefore = sections[i].split(" ", 2)[0];
      for (String item : sections[i].split("\n(- |#)", -1)) {
        if (item.contains(CORRECTED)) {
          found.add(new Entry(releaseBefore, item.replace(CORRECTED, "").strip()));
        }
      }
    }
    return found;
  }

  /** A sentence without its markup, spaces and punctuation. */
  private static String letters(String text) {
    return text.toLowerCase(Locale.ROOT).replace('µ', 'u').replaceAll("[^a-z0-9]", "");
  }
}
