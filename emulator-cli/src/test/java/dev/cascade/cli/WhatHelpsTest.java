package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mitigations are compared with a run that differs in nothing else. */
class WhatHelpsTest {
  /** A server that is too slow from the first second on. */
  private static final String SLOW =
      Cli.QUEUE
          .replace("duration: 60s", "duration: $(length)")
          .replace("rate: 5/s", "rate: 20/s, length: 60s")
          .replaceAll("(?m)^  method:\n.*\n", "")
          .replaceAll("(?s)  mitigations:.*", "");

  @TempDir private Path folder;

  private Cli.Said run(String mitigations) {
    Cli cli = new Cli(folder);
    String file = cli.file("slow.yaml", SLOW + mitigations);
    return cli.keeping("run", file, "--what-helps", "--no-report");
  }

  /** Output of a command on one line. */
  private static String words(Cli.Said said) {
    return said.out().replaceAll("\\s+", " ");
  }

  @Test
  void onlyRunsOfOneLengthAreCompared() {
    Cli.Said said =
        run(
            """
              mitigations:
                - {name: fast, set: {topology.shop.endpoints.buy.cpu: 1ms}}
                - {name: half, set: {configuration.length: 30s}}
            """);

    assertThat(said.err()).contains("Trying 1 mitigation.");
    assertThat(words(said)).contains("What would have helped: fast (").doesNotContain("half (");
  }

  @Test
  void mitigationOfAShorterRunIsComparedWithThatRun() {
    Cli.Said said =
        run(
            """
              mitigations:
                - {name: half, set: {configuration.length: 30s}}
                - {name: fast, combine: [half], set: {topology.shop.endpoints.buy.cpu: 1ms}}
                - {name: slower, combine: [half], set: {topology.shop.endpoints.buy.cpu: 200ms}}
            """);

    assertThat(said.err()).contains("Trying 3 mitigations.");
    assertThat(words(said))
        .contains("What would have helped with half: fast (")
        .doesNotContain("slower (");
  }

  @Test
  void mitigationMayBeComparedWithOneThatIsComparedItself() {
    Cli.Said said =
        run(
            """
              mitigations:
                - {name: half, set: {configuration.length: 30s}}
                - {name: slower, combine: [half], set: {topology.shop.endpoints.buy.cpu: 200ms}}
                - {name: fast, combine: [slower], set: {topology.shop.endpoints.buy.cpu: 1ms}}
            """);

    assertThat(words(said)).contains("What would have helped with slower: fast (");
  }

  @Test
  void saysThatSomeMitigationsAreNotRanked() {
    Cli.Said said =
        run(
            """
              method: [{name: rest, at: 50s, action: pause, target: shop, duration: 1s}]
              steadyState: {probes: [{name: busy, expr: "rate('http_client_attempts_total', '10s') > 10"}]}
              mitigations:
                - {name: fast, set: {topology.shop.endpoints.buy.cpu: 1ms}}
                - {name: idle, set: {configuration.rate: 1/s}}
            """);

    assertThat(words(said)).contains("helped: fast (", "Only 1 of 2 runs came to their end");
  }

  @Test
  void mitigationsThatOnlyChangeTheLengthAreNotTried() {
    Cli.Said said = run("  mitigations: [{name: half, set: {configuration.length: 30s}}]\n");

    assertThat(words(said)).contains("as each mitigation changes the length of the run");
  }
}
