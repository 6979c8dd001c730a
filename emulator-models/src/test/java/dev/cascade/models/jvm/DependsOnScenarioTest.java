package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.program.FakeModel;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Settings;
import dev.cascade.testkit.EmulationAssertions;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

@OnLinux
class DependsOnScenarioTest {
  static final class App {
    public static void main(String[] arguments) throws Exception {
      Thread.sleep(arguments.length == 0 ? 3000 : Long.parseLong(arguments[0]));
      System.out.println("up");
    }
  }

  private static JvmProgram job(String name) {
    return JvmProgram.of(name, 2).main(App.class);
  }

  private static JvmProgram server(String name) {
    return job(name).waitingForLine("up");
  }

  private static Emulation emulation(JvmProgram... programs) {
    var scenario = Scenario.named("order").duration(Duration.ofSeconds(30));
    for (JvmProgram program : programs) {
      scenario = scenario.entry(program.entry());
    }
    return Emulation.of(scenario);
  }

  private static void assertOrder(RunResult run, String earlier, String later) {
    assertThat(run.end().failure()).isNull();
    assertThat(
            run.recording().log().stream()
                .map(line -> line.split("s ", 2)[1].replaceFirst("-\\d", "")))
        .containsSubsequence(
            earlier + " up",
            earlier + " up",
            later + " === starts DependsOnScenarioTest$App",
            later + " === starts DependsOnScenarioTest$App");
  }

  @Test
  void serverWaitsForAllHostsOfAnother() {
    JvmProgram index = server("index");
    RunResult run =
        emulation(
                server("web").dependsOn("api"), server("api").dependsOn(index), index, job("user"))
            .run();

    assertOrder(run, "index", "api");
    assertOrder(run, "api", "web");
    assertOrder(run, "web", "user");
  }

  @Test
  void jobsThatServersNeedDoNotWaitForServers() {
    RunResult run =
        emulation(
                server("api").dependsOn("seed"),
                server("web").dependsOn("assets"),
                job("seed"),
                job("assets"))
            .run();

    assertOrder(run, "seed", "api");
    assertOrder(run, "assets", "web");
  }

  private static JvmProgram job(String name, Duration time) {
    return JvmProgram.of(name, 2).main(App.class, String.valueOf(time.toMillis()));
  }

  @Test
  void longJobIsAwaitedUntilItExits() {
    assertOrder(
        emulation(server("api").dependsOn("seed"), job("seed", Duration.ofSeconds(12))).run(),
        "seed",
        "api");
  }

  /** The job takes longer than the 9 s that progress allows in a run of 30 s. */
  @Test
  void progressIsJudgedFromTheStartOfTheLastProgram() {
    JvmProgram seed = job("seed", Duration.ofSeconds(12));
    JvmProgram driver = JvmProgram.of("user", 1).main(WaitingDrivers.class, "healthy");

    EmulationAssertions.assertThat(emulation(seed, driver.dependsOn(seed))).under().holdsWith(1);
    assertThatThrownBy(
            () ->
                EmulationAssertions.assertThat(
                        emulation(
                            seed, driver.main(WaitingDrivers.class, "borrows").dependsOn(seed)))
                    .under()
                    .holdsWith(1))
        .hasMessageContaining("No operation succeeds for 9s from 1");
  }

  @Test
  void programThatNeverExitsNeedsASignOrAReadyAfter() {
    JvmProgram endless = job("agent", Duration.ofHours(1));
    JvmProgram api = server("api").dependsOn("agent");

    assertThat(emulation(api, endless).run().end().failure().message())
        .contains("it has not exited", "a sign of readiness or a readyAfter");
    assertThat(emulation(api, endless.readyAfter(Duration.ofSeconds(1))).run().recording().log())
        .anyMatch(line -> line.endsWith("api-1 up"));
  }

  @Test
  void crashBeforeTheFirstStartDoesNotEndTheWait() {
    assertOrder(
        emulation(server("api").dependsOn("index"), server("index"))
            .with(
                DrawnSteps.adding(
                    List.of("{at: 500ms, action: crash, target: api, duration: 100ms}")))
            .run(),
        "index",
        "api");
  }

  @Test
  void dependencyThatNeverStartsIsBlamed() {
    assertThat(
            emulation(server("api").dependsOn("index"), job("index").waitingForPort(80))
                .run()
                .end()
                .failure()
                .actor())
        .startsWith("index-");
  }

  @Test
  void programsOfTwoKindsWaitForEachOther() {
    var scenario =
        Scenario.named("order")
            .duration(Duration.ofSeconds(40))
            .entry("db", FakeModel.INSTANCE, FakeModel.infrastructure(), 1)
            .entry(server("api").entry())
            .entry("proxy", FakeModel.INSTANCE, FakeModel.server("api"), 1)
            .entry(server("web").dependsOn("proxy").entry());

    assertThat(Emulation.of(scenario).run().recording().log())
        .filteredOn(line -> line.matches(".*=== (is ready|starts (?!fake).*)"))
        .map(line -> line.split("s ", 2)[1].replaceFirst("-\\d === (starts|is ready).*", " $1"))
        .containsExactly(
            "db starts",
            "db is ready",
            "api starts",
            "api starts",
            "api is ready",
            "api is ready",
            "proxy starts",
            "proxy is ready",
            "web starts",
            "web starts",
            "web is ready",
            "web is ready");
  }

  static final class Node {
    public static void main(String[] arguments) {
      var unused =
          ActorSystem.create(
              Behaviors.empty(),
              "node",
              ConfigFactory.parseString("pekko.actor.typed.library-extensions = []"));
      System.out.println("up");
    }
  }

  @Test
  void pekkoNodeAndProgramOfAnotherKindWaitForEachOther() {
    var scenario =
        Scenario.named("order")
            .duration(Duration.ofSeconds(15))
            .entry("db", FakeModel.INSTANCE, FakeModel.infrastructure(), 1)
            .entry(
                PekkoNodes.of(JvmProgram.of("node", 1).main(Node.class).waitingForLine("up"))
                    .entry())
            .entry("proxy", FakeModel.INSTANCE, FakeModel.server("node"), 1);

    assertThat(Emulation.of(scenario).run().recording().log())
        .map(line -> line.replaceFirst(".*?s ", ""))
        .containsSubsequence(
            "db-1 === is ready",
            "node-1 === starts DependsOnScenarioTest$Node",
            "node-1 === is ready",
            "proxy-1 === starts its set-up");
  }

  @Test
  void yamlHasTheSameSetting() {
    assertThat(Settings.of(JvmConfig.class, "{main: A, dependsOn: [db]}"))
        .isEqualTo(JvmProgram.of("a", 1).main("A").dependsOn("db").entry().config());
  }

  @Test
  void endlessWaitsAreRefused() {
    assertThatThrownBy(() -> emulation(job("a").dependsOn("indx"), job("index")))
        .hasMessageContainingAll("(indx) is no entry", "Maybe \"index\"?");
    assertThatThrownBy(() -> emulation(job("a").dependsOn("a"))).hasMessageContaining("a -> a");
    assertThatThrownBy(
            () ->
                emulation(
                    job("a").dependsOn("b"), job("b").dependsOn("c"), server("c").dependsOn("b")))
        .hasMessageContaining("b -> c -> b");
    assertThatThrownBy(() -> emulation(job("a").dependsOn("b"), job("b").asLastCheck()))
        .hasMessageContaining("(b) is a last check");
    assertThatThrownBy(() -> job("a").asLastCheck().dependsOn("b"))
        .hasMessageContaining("fixed time");
  }
}
