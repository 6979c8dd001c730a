package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command story, on the service that init writes. */
@EnabledIf("canRun")
@Tag("incident")
class StoryCommandTest {
  private static final String ORDER = "-- curl -X POST http://shop:8080/orders";
  private static final String TWICE = "bank  POST /charges  2 calls, not 1";

  @TempDir Path folder;
  private Cli cli;

  static boolean canRun() {
    return LinuxProgram.isAvailable()
        && Stream.of("python3", "curl", "bash")
            .allMatch(one -> Files.exists(Path.of("/usr/bin", one)));
  }

  @BeforeEach
  void init() {
    cli = new Cli(folder);
    assertThat(cli.call("init", "shop", "--story", "--dir", folder.toString()).code()).isZero();
  }

  private Cli.Said story(String words) {
    return story(folder.resolve("shop/shop.yaml").toString(), words);
  }

  private Cli.Said story(String scenario, String words) {
    return cli.call(
        Stream.concat(
                Stream.of("story", scenario, "--out", cli.runs().toString()),
                Stream.of(words.split(" ")))
            .toArray(String[]::new));
  }

  private Cli.Said script(String text, String options) {
    return story("--of shop --look-ahead 0s --script " + cli.file("own.sh", text) + " " + options);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --of shpo -- true                 | no program (shpo). Maybe "shop"?
          --of shop -- no-such-program      | (no-such-program) is not installed
          --of shop                         | either a command or --script
          --of shop --faults kil -- true    | no fault (kil)
          --of shop --outage-for 9h -- true | --outage-for (9h) must be a time
          --of shop --script missing.sh     | missing.sh
          """)
  void aMistakeIsRefusedBeforeAnyRun(String words, String message) {
    Cli.Said said = story(words);

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err().replaceAll("\\s+", " ")).contains(message).doesNotContain("starts its");
  }

  @Test
  void aScenarioNeedsNoDuration() throws IOException {
    Path scenario = folder.resolve("shop/shop.yaml");
    Files.writeString(
        scenario, Files.readString(scenario).replaceFirst("(?m)^ *duration:.*\n", ""));

    assertThat(story("--of shpo -- true").err()).contains("no program (shpo)");
  }

  @Test
  void aLostReplyDoublesTheCharge() throws IOException {
    Cli.Said said = story("--of shop --faults lost-reply --look-ahead 0s -o json " + ORDER);
    JsonNode json = RunJson.MAPPER.readTree(said.out());

    assertThat(said.code()).as(said.err()).isOne();
    assertThat(json.at("/endStates/0/difference/0").asText()).isEqualTo(TWICE);
    assertThat(json.findValuesAsText("command")).singleElement().asString().endsWith(ORDER);
    assertThat(Path.of(json.get("junit").asText())).content().contains("failures=\"1\"", TWICE);

    String run = json.findValue("runFolder").asText();
    assertThat(Path.of(run, "junit.xml")).content().contains("failures=\"1\"", TWICE);
    assertThat(cli.call("replay", run).err()).contains("belongs to a story", "--point 1");
    assertThat(cli.call("why", run, "story").err()).contains("belongs to a story");
    assertThat(cli.call("report", run).code()).isZero();
  }

  @Test
  @Tag("long")
  void theVerdictIsPrintedAlsoIfItsPageCannotBeWritten() throws IOException {
    Files.createDirectories(cli.runs().resolve("shop/story-orders.html"));

    Cli.Said said = story("--of shop --faults lost-reply --look-ahead 0s " + ORDER);

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.out()).contains(TWICE).doesNotContain("story-orders.html");
    assertThat(said.err()).contains("story-orders.html", "cannot be", "--out");
  }

  @Test
  @Tag("long")
  void theApprovalsOfTheCureDoNotCoverTheBug() throws IOException {
    String cured = "--of shop --set configuration.sendsKey=yes ";
    assertThat(story(cured + ORDER).out()).contains(TWICE + ", with the same header");
    Files.copy(
        cli.runs().resolve("shop/story-orders.yaml"),
        folder.resolve("shop/shop.orders.approved.yaml"));

    assertThat(story(cured + "--seed 7 " + ORDER).code()).isZero();
    assertThat(story("--of shop " + ORDER).out()).contains(TWICE + "\n", "obsolete");
  }

  @Test
  @Tag("long")
  void anHttpErrorIsNoSuccessAlsoIfCurlThinksSo() {
    Cli.Said said = story("--of shop --look-ahead 0s -- curl http://shop:8080/orders");

    assertThat(said.code()).isEqualTo(3);
    assertThat(said.out()).contains("fails even without a fault", "501");
  }

  @Test
  @Tag("long")
  void aScriptGetsTheOutcomeAndOutputOfItsAttemptAndChecks() {
    Cli.Said said =
        script(
            """
            #!/usr/bin/env python3
            import subprocess, sys
            host = open("host.txt").read()
            curl = ["curl", "-sw", "%{http_code}", "-X", "POST", f"http://{host}:8080/orders"]
            done = subprocess.run(["story", "attempt", *curl], stdout=subprocess.PIPE, text=True)
            subprocess.run(["story", "settle"])
            if done.returncode != 0 or done.stdout != "204":
                sys.exit(f"The order got {done.stdout}, and the status {done.returncode}.")
            """,
            "--faults outage --file " + cli.file("host.txt", "shop"));

    assertThat(said.code()).isOne();
    assertThat(said.out().replaceAll("\\s+", " ")).contains("The order got 503, and the status 1.");
  }

  @Test
  @Tag("long")
  void twoAttemptsAtOnceAreHeldAtTheirSteps() {
    String order = "'curl -X POST shop:8080/orders'";
    Cli.Said said =
        script("#!/bin/sh -e\nstory at-once %s %s\n".formatted(order, order), "-o json");

    assertThat(said.code()).as(said.out()).isZero();
    assertThat(said.out()).contains("second attempt: hold at POST /charges");
  }

  @Test
  @Tag("long")
  void anotherJvmGivesTheSameVerdict() {
    Cli.Said said = story("--of shop --look-ahead 0s --jvms 2 " + ORDER);

    assertThat(said.out()).contains(TWICE, "1 point fails").containsPattern("other JVMs +[1-9]");
  }

  @Test
  @Tag("long")
  void aFirstStartNeedsNoRequest() throws IOException {
    Path shop = folder.resolve("shop/service/shop.py");
    Files.writeString(
        shop,
        """
        import time, urllib.request
        time.sleep(5)
        urllib.request.urlopen("http://bank:8080/charges", b"{}")
        """
            + Files.readString(shop));

    Cli.Said said = story("--of shop --first-start --faults kill --look-ahead 0s");

    assertThat(said.out()).as(said.err()).contains(TWICE, "--first-start");
  }

  @Test
  @Tag("long")
  void aScriptNamesTheLaterRequest() {
    String text =
        "#!/bin/sh\nstory later true\nstory attempt curl -X POST shop:8080/orders || true\n";

    assertThat(script(text, "--point 1").out()).contains("No later request is sent");
    assertThat(script(text.replace("later true", "heal"), "--point 1").out())
        .contains("changes")
        .doesNotContain("No later request is sent");
  }

  @Test
  @Tag("long")
  void aMistakeInAScriptIsNamed() {
    assertThat(script("#!/bin/sh\nstory atempt true\n", "-q").out()).contains("no verb (atempt)");
  }

  @Test
  @Tag("long")
  @EnabledIf("dev.cascade.cli.InterruptedWorkTest#canRun")
  void theBankLosesACoinUnlessItHasOneTransaction() {
    String bank = "../examples/bank/bank.yaml";
    String transfer = "--of bank -- curl -X POST http://bank:8080/transfers/t-1";

    assertThat(story(bank, transfer).out())
        .contains("db  accounts  name=second: coins is 0, not 1");
    assertThat(story(bank, "--set configuration.autocommit=off " + transfer).code()).isZero();
  }
}
