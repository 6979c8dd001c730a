package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output of {@code rescue} for a failed run, and the input that it rejects. */
@Tag("incident")
class RescueTest {
  /** A server that is too slow from the first second on, and what would make it faster. */
  private static final String SLOW =
      Cli.QUEUE
              .replace("duration: 60s", "duration: $(length)")
              .replace("rate: 5/s", "rate: 20/s, length: 60s")
              .replaceAll("(?m)^  method:\n.*\n", "")
              .replaceAll("(?s)  mitigations:.*", "")
          + """
            mitigations:
              - {name: fast, set: {topology.shop.endpoints.buy.cpu: 1ms}}
              - {name: slower, set: {topology.shop.endpoints.buy.cpu: 200ms}}
              - {name: more-servers, set: {topology.shop.replicas: 9}}
              - {name: restarts, set: {method: [{name: again, at: 30s, action: restart, target: shop}]}}
              - {name: restarts-and-fast, combine: [restarts], set: {topology.shop.endpoints.buy.cpu: 1ms}}
              - {name: longer, set: {configuration.length: 70s}}
              - {name: longer-and-fast, combine: [longer], set: {topology.shop.endpoints.buy.cpu: 1ms}}
            expect: {base: {quick: violated}}
          """;

  @TempDir private Path folder;
  private Cli cli;

  @BeforeEach
  void prepare() {
    cli = new Cli(folder);
  }

  private Cli.Said rescue(String... more) {
    String[] all = new String[more.length + 4];
    System.arraycopy(new String[] {"rescue", "queue", "--seeds", "2"}, 0, all, 0, 4);
    System.arraycopy(more, 0, all, 4, more.length);
    return cli.keeping(all);
  }

  @Test
  void eachMitigationHasItsLastMoment() throws IOException {
    cli.keeping("run", cli.file("slow.yaml", SLOW), "-q", "--no-report");

    Cli.Said said = rescue("-q", "--within", "40s");

    assertThat(said.code()).as(said.err()).isZero();
    assertThat(said.out())
        .containsPattern("fast +█+ +always")
        .containsPattern("longer-and-fast +█+ +always")
        .containsPattern("restarts-and-fast +█+ +always")
        .containsPattern("slower +·+ +never")
        .containsPattern("restart of shop +·+ +never")
        .contains("more-servers: it changes the hosts of shop")
        .containsPattern("no remedy +·+ +never");
    Path run = cli.runs().resolve("queue").resolve("latest");
    JsonNode kept = RunJson.MAPPER.readTree(run.resolve("rescue.json").toFile());
    assertThat(kept.path("remedies").path(0).path("lastThatWorksSeconds").asInt()).isEqualTo(60);
    assertThat(kept.path("notApplicable").path(0).path("name").asText()).isEqualTo("more-servers");
    assertThat(cli.call("validate", run.resolve("rescue-fast.yaml").toString()).code()).isZero();
  }

  /** The shop serves 1/s at once, but 19 of the users' 20 requests a second are never sent. */
  @Test
  void lockingUsersOutIsNoRecovery() {
    String closing = "  - {name: close, set: {configuration.rate: 1/s}}\n    - {name: fast,";
    cli.keeping(
        "run",
        cli.file("slow.yaml", SLOW.replace("  - {name: fast,", closing)),
        "-q",
        "--no-report");

    Cli.Said said = rescue("-q", "--within", "40s", "--mitigation", "close", "--until", "20s");

    assertThat(said.out())
        .containsPattern("close +·+ +never")
        .contains("Turning the load down is no recovery: close");
  }

  @Test
  void runThatWentWellHasNothingToRescue() {
    cli.keeping("run", cli.queue(), "--mitigation", "no-cut", "-q", "--no-report");

    Cli.Said said = rescue();

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err())
        .contains("There is nothing to rescue in " + cli.runs(), "no more than 1 % of");
  }

  @Test
  void moreThanTheMitigationsOfTheRunCannotBeTried() {
    cli.keeping("run", cli.file("slow.yaml", SLOW), "-q", "--no-report");

    Cli.Said said = rescue("--mitigation", "fst");

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).contains("The mitigation (fst) does not exist. Maybe \"fast\"?");
  }
}
