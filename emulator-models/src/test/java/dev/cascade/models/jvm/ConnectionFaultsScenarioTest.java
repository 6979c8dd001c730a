package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.fault.ProgramFault;
import dev.cascade.models.jvm.JvmConfig.Classes;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.remote.ResultFormat;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.FaultSearchAssert;
import dev.cascade.testkit.Processes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Resets and silent drops of one connection, outages of servers, and faults of look-ups. */
@OnLinux
@Tag("incident")
class ConnectionFaultsScenarioTest {
  private static Emulation system(String server, String client) {
    return EverydayPrograms.system(
        EverydayPrograms.server(server), EverydayPrograms.program("app", 1, client));
  }

  private static RunResult run(Emulation system, String step) {
    RunResult run =
        system
            .with(DrawnSteps.adding(List.of(step)))
            .options(RunOptions.DEFAULT.checked(true))
            .run();
    assertThat(run.recording().messages().missing()).isZero();
    return run;
  }

  @Test
  void countsEachPacketThatIsSentIntoADroppedConnection() {
    RunResult run =
        run(
            system("echo", "askAtLength"),
            "{at: 0s, target: app, action: connection-drop, moment: before-request}");

    assertThat(run.end().failure()).isNull();
    assertThat(run.findings().missedFaults()).isEmpty();
  }

  @Test
  void waitsUntilAConnectionIsIdle() {
    RunResult run =
        run(system("echo", "askWithoutABreak"), "{at: 5s, target: app, action: connection-drop}");

    assertThat(run.findings().missedFaults()).isEmpty();
    assertThat(EverydayPrograms.results(run)).contains("Read timed out");
  }

  /** The client asks at 3, 6 and 15 s; the results are those between a and c, sorted. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "connection-reset, moment: before-request | Connection reset; server: Connection reset",
        "connection-reset, moment: before-reply | Connection reset; server got b; server: Connection reset",
        "connection-reset, moment: mid-reply | Connection reset after a part; server got b; server: Connection reset",
        "connection-reset, moment: idle | Connection reset by peer; server: Connection reset",
        "connection-reset, afterEffects: 0 | Connection reset; server got b; server: Connection reset",
        "connection-drop, moment: before-request | Read timed out",
        "connection-drop, moment: before-reply | Read timed out; server got b",
        "connection-drop, moment: mid-reply | Read timed out after a part; server got b",
        "connection-drop | Read timed out",
        "connection-delay, hold: 100ms | server got b; reply to b",
        "connection-delay, hold: 1m | Read timed out; server got b",
        "connection-delay, moment: before-reply, hold: 1m | Read timed out; server got b"
      })
  void breaksOneConnectionAtItsMoment(String action, String expected) {
    for (String target : List.of("app", "server, against: app-1")) {
      List<String> results =
          EverydayPrograms.results(
              run(
                  system("echo", "askThreeTimes"),
                  "{at: 5s, duration: 20s, target: %s, action: %s}".formatted(target, action)));

      assertThat(results)
          .startsWith("server got a", "reply to a")
          .endsWith("server got c", "reply to c");
      assertThat(results.subList(2, results.size() - 2))
          .containsExactlyInAnyOrder(expected.split("; "));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "connection-reset, moment: before-request | Connection reset",
        "connection-reset, moment: before-reply | Connection reset",
        "connection-reset, moment: mid-reply | Connection reset",
        "connection-drop, moment: before-reply | Read timed out",
        "connection-reset, moment: idle | HTTP/1.1 200",
        "outage, duration: 5s | Connection refused",
        "outage, duration: 5s, afterEffects: 0 | Connection reset",
        "outage, duration: 1s | HTTP/1.1 200"
      })
  void breaksAConnectionToAModel(String action, String expected) {
    ServiceModel model = new ServiceModel();
    TopologyEntry<?> api =
        new TopologyEntry<>(
            "api",
            model,
            Settings.of(
                model.configType(),
                "{threads: 1, queue: {capacity: 1}, endpoints: [{path: /a, cpu: 1ms}]}"),
            1,
            List.of(),
            new TreeMap<>());
    Emulation system =
        EverydayPrograms.system(EverydayPrograms.program("app", 1, "askAModel")).with(api);

    assertThat(
            EverydayPrograms.results(
                run(system, "{at: 1s, target: api, action: %s}".formatted(action))))
        .containsExactly(expected);
  }

  /** The client asks a at 3 s, b at 6 s and c at 15 s; the results are those after a. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "at: 5s, duration: 100ms | Connection reset by peer; server got c; reply to c",
        "at: 5s, duration: 20s | Connection reset by peer; Connection refused",
        "at: 5s, duration: 20s, afterEffects: 0 | Connection reset; Connection refused",
        "at: 5s, duration: 5s, afterEffects: 1 | server got b; Connection reset; server got c; reply to c",
        "at: 5s, duration: 20s, afterEffects: 2 | server got b; reply to b; Connection reset"
      })
  void outageResetsConnectionsAndRefusesNewOnes(String keys, String expected) {
    RunResult run =
        run(
            system("echo", "askThreeTimes"),
            "{action: outage, target: server, %s}".formatted(keys));

    assertThat(EverydayPrograms.results(run))
        .containsOnlyOnce("server: Connection reset")
        .filteredOn(line -> !line.equals("server: Connection reset"))
        .containsExactly(("server got a; reply to a; " + expected).split("; "));
    assertThat(run.findings().missedFaults()).isEmpty();
  }

  @Test
  void outageResetsTheBacklog() {
    RunResult run =
        run(
            system("acceptLate", "askThreeTimes"),
            "{at: 4s, action: outage, target: server, duration: 20s}");

    assertThat(EverydayPrograms.results(run))
        .startsWith("Connection reset", "Connection refused")
        .endsWith("Connection refused");
  }

  @Test
  void outageSaysWhereItBegan() {
    RunResult run =
        run(
            system("echo", "askThreeTimes"),
            "{at: 0s, afterEffects: 0, action: outage, target: server, duration: 10s}");

    assertThat(String.join("\n", run.recording().log()))
        .containsPattern("outage of server-1 for [67]\\S*s, from just before app-1 sends");
  }

  @ParameterizedTest
  @CsvSource({"echoAndAsk, , server", "echo, app, app", "echo, story, server"})
  void outageSparesLoopbackOwnCallsAndTheStory(
      String server, @Nullable String client, String target) {
    Emulation system =
        client == null
            ? EverydayPrograms.system(EverydayPrograms.server(server))
            : EverydayPrograms.system(
                EverydayPrograms.server(server),
                EverydayPrograms.program(client, 1, "askThreeTimes"));

    for (String more : List.of("", ", afterEffects: 0")) {
      RunResult run =
          run(
              system,
              "{at: 5s, action: outage, target: %s, duration: 20s%s}".formatted(target, more));

      assertThat(EverydayPrograms.results(run)).contains("reply to b", "reply to c");
      assertThat(run.findings().missedFaults()).hasSize(1);
    }
  }

  @Test
  void saysThatItMetNoConnection() {
    RunResult run =
        run(
            system("echo", "askThreeTimes"),
            "{at: 7s, action: connection-reset, target: app, duration: 1s}");

    assertThat(run.findings().missedFaults())
        .singleElement()
        .asString()
        .contains("no connection between its target and another host");
  }

  private static FaultSearchAssert payments(String server) {
    return EmulationAssertions.assertThat(system(server, "payWithARetry"))
        .under(FaultKind.resets())
        .checking(MessageCheck.noneTwice("charged"));
  }

  @Test
  void findsARetryThatChargesTwice() {
    assertThat(Programs.failureOf(() -> payments("chargeEach").holdsIn(10)))
        .contains("is charged 2 times")
        .containsPattern(
            "Faults: at \\S+ reset of a connection from app-1 to server-1, (just before|while) server-1 sends");
    payments("chargeOnce").holdsIn(10);
  }

  @Test
  void findsAClientThatWaitsForEverAtADroppedConnection() {
    assertThat(
            Programs.failureOf(
                () ->
                    EmulationAssertions.assertThat(system("echo", "askWithoutATimeout"))
                        .under(FaultKind.connectionDrops())
                        .holdsIn(10)))
        .contains("\"progress\" is violated", "silent drop of", "waits for server-1:7000");
    EmulationAssertions.assertThat(system("echo", "askWithATimeout"))
        .under(FaultKind.connectionDrops())
        .holdsIn(10);
  }

  @Test
  void drawnFaultsRepeatAsSteps() {
    FaultSpace space =
        FaultSpace.of(
            FaultKind.resets(),
            FaultKind.connectionDrops(),
            FaultKind.dnsFailures(),
            FaultKind.pauses());
    Emulation drawing =
        EverydayPrograms.system(
                EverydayPrograms.server("chargeOnce").classes(Classes.SHARED),
                EverydayPrograms.program("app", 2, "payWithARetry").classes(Classes.SHARED))
            .with(ScenarioPatch.EMPTY.set("survives", space));
    List<DrawnFault> all = new ArrayList<>();
    for (int seed = 1; seed <= 25; seed++) {
      RunResult run = drawing.withSeed(seed).run();
      List<DrawnFault> drawn = run.findings().checks().drawn();
      all.addAll(drawn);

      assertThat(Emulation.of(run.scenario()).run().recording().traceHash())
          .as("seed %d", seed)
          .isEqualTo(run.recording().traceHash());
      assertThat(DrawnSteps.of(run.scenario()))
          .map(DrawnFault::yaml)
          .isEqualTo(drawn.stream().map(DrawnFault::yaml).toList());
      assertThat(
              ResultFormat.read(ResultFormat.write(run), run.scenario(), run.options())
                  .findings()
                  .checks()
                  .drawn())
          .isEqualTo(drawn);
    }
    assertThat(all)
        .filteredOn(one -> one.afterEffects() != null)
        .map(DrawnFault::kind)
        .containsOnly(
            FaultKind.Type.CONNECTION_RESET, FaultKind.Type.CONNECTION_DROP, FaultKind.Type.PAUSE);
    assertThat(all).map(one -> one.aim().moment()).contains(ProgramFault.Moment.values());
    assertThat(all).map(one -> one.aim().answer()).contains(ProgramFault.Answer.values());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "answer: failure | server-1: Temporary failure in name resolution in 0 ms | code 2 in 0 ms",
        "answer: unknown, latency: 2s | server-1: Name or service not known in 2000 ms | code 3 in 2000 ms",
        "answer: right, latency: 300ms | found in 300 ms | code 0 in 300 ms"
      })
  void failsOrDelaysTheLookUpsOfOtherHosts(String keys, String inTheJdk, String atTheServer) {
    String step = "{at: 1s, duration: 20s, action: dns-failure, target: app, %s}".formatted(keys);

    assertThat(EverydayPrograms.results(run(system("echo", "lookUp"), step)))
        .containsExactly(inTheJdk, "found in 0 ms", "found in 0 ms");
    assertThat(EverydayPrograms.results(run(system("echo", "askTheNameServer"), step)))
        .containsExactly(atTheServer);
  }

  @Test
  void findsAClientThatGivesUpAfterOneFailedLookUp() {
    assertThat(
            Programs.failureOf(
                () ->
                    EmulationAssertions.assertThat(system("echo", "giveUpAnUnknownName"))
                        .under(FaultKind.dnsFailures("app"))
                        .holdsIn(20)))
        .contains("\"progress\" is violated", "look-ups of app-1", "app-1 looks up server-1 at");
  }

  @Test
  void rejectsKindsThatNoProgramCanMeet() {
    Emulation models =
        Emulation.of(
            Scenario.named("plain")
                .duration(Duration.ofSeconds(9))
                .entry(Processes.<Object>process("node", 1, env -> Behaviors.empty())));

    for (FaultKind kind :
        List.of(FaultKind.resets(), FaultKind.dnsFailures(), FaultKind.stalls())) {
      assertThatThrownBy(
              () -> models.with(ScenarioPatch.EMPTY.set("survives", FaultSpace.of(kind))))
          .hasMessageContaining("program as target");
    }
    assertThatThrownBy(
            () ->
                models.with(
                    DrawnSteps.adding(List.of("{at: 1s, action: connection-reset, target: node}"))))
        .hasMessageContaining("needs a real program");
  }
}
