package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests timeline output: expected time, measured time, and whether they agree within tolerance. */
class TimelineOutputTest {
  @TempDir private Path folder;
  private Cli cli;

  @BeforeEach
  void prepare() {
    cli = new Cli(folder);
  }

  /**
   * The power fails from 20 to 25 s; requests sent meanwhile are answered at 25 s at the earliest.
   */
  private String scenario(String clock) {
    String timeline =
        """
          timeline:
            - {name: power-fails, clock: "09:00", given: event('power-cut')}
            - {name: users-wait, clock: "%s", tolerance: 5s, emergent: "quantile(0.95, 'http_client_request_duration_seconds', '5s') >= 3"}
          properties:
        """
            .formatted(clock);
    return cli.file("queue.yaml", Cli.QUEUE.replace("  properties:\n", timeline));
  }

  private String page() throws IOException {
    return Files.readString(cli.runs().resolve("queue").resolve("latest").resolve("report.html"));
  }

  @Test
  void inTimeItIsShownAndTheRunPasses() throws IOException {
    Cli.Said said = cli.keeping("run", scenario("09:00:08"), "-q");

    assertThat(said.code()).as(said.out()).isZero();
    assertThat(said.out())
        .containsPattern("TIMELINE\\n +clock +expected at +measured at +off by +tolerance")
        .containsPattern("· +power-fails +09:00 +20s +20s +given")
        .containsPattern("✓ +users-wait +09:00:08 +28s +2\\ds +-?\\ds +±5s +in time")
        .contains("verdict  pass");
    assertThat(page())
        .contains("Beside the post-mortem")
        .containsPattern("power-fails</th>\\s*<td>09:00</td>" + cells("20s", "20s", "given", ""))
        .containsPattern(
            "users-wait</th>\\s*<td>09:00:08</td>" + cells("28s", "2\\d.*s", "[−+].*s", "±5s"));
  }

  @Test
  void outOfTimeItFailsTheRunAndSaysByHowMuch() throws IOException {
    Cli.Said said = cli.keeping("run", scenario("09:00:30"), "-q");

    assertThat(said.code()).as(said.out()).isEqualTo(1);
    assertThat(said.out())
        .containsPattern("✗ +users-wait +09:00:30 +50s +2\\ds +-2\\ds +±5s +It came too early\\.")
        .contains("verdict  fail");
    assertThat(page()).containsPattern("users-wait<span class=\"note\">It came too early\\.");
  }

  @Test
  void overSeveralSeedsItCountsThoseInTime() {
    Cli.Said said = cli.keeping("compare", scenario("09:00:08"), "--seeds", "1..2", "-q");

    assertThat(said.out())
        .containsPattern("TIMELINE +\\(base, 2 seeds")
        .containsPattern("users-wait +09:00:08 +28s .* in time 2/2");
  }

  /** Returns a pattern for the cells of expected time, measured time, deviation and tolerance. */
  private static String cells(String... patterns) {
    return Stream.of(patterns)
        .map("<td class=\"number\">%s</td>"::formatted)
        .collect(Collectors.joining("\\s*", "\\s*", ""));
  }

  private String bounded(String clock) throws IOException {
    return cli.file(
        "queue.yaml", Files.readString(Path.of(scenario(clock))).replace(" tolerance: 5s,", ""));
  }

  @ParameterizedTest
  @CsvSource({"by 09:00:30, by 50s", "between 09:00:02 and 09:00:30, between 22s and 50s"})
  void boundsAreShownWithoutATolerance(String clock, String expected) throws IOException {
    Cli.Said said = cli.keeping("run", bounded(clock), "-q", "--no-causes", "--no-why");

    assertThat(said.out())
        .containsPattern("✓ +users-wait +%s +%s +2\\ds +in time".formatted(clock, expected));
    assertThat(page()).containsPattern(clock + "</td>" + cells(expected, "2\\d.*s", "", ""));
  }

  @Test
  void contradictoryBoundsAreRefused() throws IOException {
    assertThat(cli.call("run", scenario("by 09:00:30")).err()).contains("has its own bounds");
    assertThat(cli.call("run", bounded("between +9s and +2s")).err()).contains("needs two times");
    assertThat(cli.call("run", bounded("between 09:00:30 and 09:00:02")).err())
        .contains("begins before");
  }
}
