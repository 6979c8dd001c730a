package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.CauseLog.What;
import dev.cascade.models.world.Slow;
import dev.cascade.node.Purpose;
import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.why.Why;
import dev.cascade.run.why.WhyChain.Step;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The causes carried by messages explain each shipped incident. */
@Slow
class WhyScenarioTest {
  private static Scenario scenario(String name, String duration) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    Path file = Path.of("..", "config", "scenarios", name + ".yaml");
    return new ScenarioReader(models)
        .read(ScenarioSource.file(file), Overrides.set("duration=" + duration))
        .scenario();
  }

  private static Why why(Scenario scenario, String property) {
    Duration first = Emulation.of(scenario).run().property(property).result().firstViolation();
    return Why.of(scenario, property, Objects.requireNonNull(first));
  }

  private static Step step(Why why, What what, Predicate<Step> more) {
    return why.steps().stream()
        .filter(step -> step.kind().what() == what)
        .filter(more)
        .findFirst()
        .orElseThrow(() -> new AssertionError("No such step (" + what + ") in " + why.steps()));
  }

  private static Step asked(Why why, String client, String server, String subject) {
    return step(
        why,
        What.ASKED,
        step ->
            step.kind().other().equals(client)
                && step.kind().at().equals(server)
                && step.kind().subject().equals(subject));
  }

  @Test
  void oneRepetitionExplainsEachPropertyAsItsOwnWould() {
    Scenario scenario = scenario("three-services", "3m");
    Map<String, Duration> first =
        Map.of("home-works", Duration.ofSeconds(126), "some-carts", Duration.ofSeconds(139));

    Map<String, Why> together = Why.ofAll(scenario, first);

    assertThat(together).hasSize(2);
    first.forEach(
        (property, at) ->
            assertThat(together.get(property))
                .usingRecursiveComparison()
                .isEqualTo(Why.of(scenario, property, at)));
  }

  @Test
  void thePathLeadsFromTheFaultToTheViolation() {
    Why why = why(scenario("three-services", "3m"), "home-works");

    assertThat(why.path())
        .map(number -> why.steps().get(number - 1).kind().at())
        .startsWith("slow", "database/server")
        .endsWith("users");
  }

  /** The recovery deadline expires 30 minutes after the stop. */
  @Test
  void retriesCauseTheTimeOutsThatCauseRetries() {
    Why why = Why.of(scenario("retry-storm", "36m"), "recovers", Duration.ofMinutes(35));

    Why.Deed stop = why.deeds().get(0);
    Step retry = step(why, What.ASKED, one -> one.kind().purpose() == Purpose.RETRY);
    Step givenUp =
        step(
            why,
            What.TIMED_OUT,
            one -> one.kind().purpose() == Purpose.RETRY && one.kind().at().equals("users"));
    assertThat(stop.name()).isEqualTo("stop");
    assertThat(stop.leadsTo()).isEmpty(); // a pause sends no message
    assertThat(stop.strikes()).contains(retry.number());
    // it still starts the chain, and steps linked to it through state are marked as such
    assertThat(why.steps().get(0).kind().at()).isEqualTo("stop");
    assertThat(stop.number()).isEqualTo(1);
    assertThat(retry.byState()).containsExactly(1);
    assertThat(why.steps()).extracting(Step::number).isSorted().doesNotHaveDuplicates();
    assertThat(retry.after()).contains(givenUp.number());
    assertThat(givenUp.behind()).contains(retry.number());
    assertThat(retry.perSecondBefore()).isZero();
    assertThat(retry.perSecond()).isGreaterThan(10); // above the server's capacity
    // The server works for clients that have already given up.
    assertThat(why.work().of(dev.cascade.engine.WorkCounts.End.GIVEN_UP).cpuNanos())
        .isGreaterThan(why.work().total().cpuNanos() * 9 / 10);
  }

  @Test
  void homePagesWaitBehindCartsThatWaitForTheDatabase() {
    Why why = why(scenario("three-services", "2m30s"), "home-works");

    Step cart = asked(why, "users", "frontend/server", "/cart");
    Step orders = asked(why, "frontend/server", "orders/server", "/orders");
    Step query = asked(why, "orders/server", "database/server", "/query");
    Step givenUp = step(why, What.TIMED_OUT, one -> one.kind().subject().equals("/"));
    assertThat(why.deeds().get(0).name()).isEqualTo("slow");
    assertThat(why.deeds().get(0).strikes()).contains(query.number());
    assertThat(givenUp.behind()).contains(query.number());
    assertThat(query.after()).containsExactly(orders.number());
    assertThat(orders.after()).containsExactly(cart.number());
    assertThat(query.median()).isGreaterThan(query.medianBefore());
  }

  @Test
  void readersAreRefusedBehindBuyersWhomTheSaleBrought() {
    Why why = why(scenario("hot-row", "2m30s"), "reads-work");

    Step sale = step(why, What.STEP, one -> true);
    Step buy = asked(why, "buyers/users", "shop/database", "/buy");
    Step refused = step(why, What.REFUSED, one -> one.kind().at().equals("readers/users"));
    assertThat(why.steps().get(0)).isEqualTo(sale);
    assertThat(why.steps()).allMatch(one -> one.byState().isEmpty()); // linked by messages
    assertThat(why.deeds().get(0).name()).isEqualTo("sale");
    assertThat(why.deeds().get(0).leadsTo()).containsExactly(sale.number());
    assertThat(refused.behind()).contains(buy.number());
    assertThat(buy.perSecond()).isGreaterThan(2 * Objects.requireNonNull(buy.perSecondBefore()));
  }

  @Tag("long")
  @Test
  void targetsThatTheAutoscalerBroughtAreChecked() {
    Why why = why(scenario("healthcheck-storm", "8m"), "small-service-loses-no-connection");

    Step desired = step(why, What.SENT, one -> one.kind().subject().equals("SetDesired"));
    Step registered = asked(why, "workers/scaling-group", "alb-cart/control", "RegisterTarget");
    Step targets = step(why, What.SENT, one -> one.kind().subject().equals("Targets"));
    Step check = asked(why, "alb-cart/lb", "workers/kube-proxy", "/health");
    assertThat(why.deeds().get(0).name()).isEqualTo("fifth-service-arrives");
    assertThat(why.deeds().get(0).touches()).isNotEmpty(); // linked through the cluster's state
    assertThat(registered.after()).contains(desired.number());
    assertThat(targets.after()).contains(registered.number());
    assertThat(check.after()).contains(targets.number());
  }

  /**
   * No message links the job that writes the file to the clients that time out: the chain runs
   * through the file's content, the automation's state and an address's route.
   */
  @Test
  void whatProcessesTellOfTheirStateIsOnTheWay() {
    Why why = why(scenario("torn-classifier", "5m"), "ingestion-works");

    Step read = step(why, What.ASKED, step -> step.kind().subject().equals("Read"));
    Step believed = told(why, "classifier-loaded");
    Step move = asked(why, "dougal/automation", "provider/api", "vips-1");
    Step moved = told(why, "vip-moved");
    Step lost = step(why, What.TIMED_OUT, step -> true);
    assertThat(List.of(read, believed, move, moved, lost))
        .extracting(Step::number)
        .isSorted()
        .endsWith(why.steps().size());
    Step asked =
        step(why, What.ASKED, step -> step.number() == lost.after().get(lost.after().size() - 1));
    assertThat(asked.byState()).containsExactly(moved.number());
    Why.Deed job = why.deeds().get(0);
    assertThat(job.number()).isEqualTo(1);
    assertThat(read.byState()).contains(1);
    assertThat(job.leadsTo()).isEmpty();
    assertThat(job.touches()).contains(read.number());
    assertThat(job.strikes()).isEmpty();
  }

  private static Step told(Why why, String event) {
    return step(why, What.RECORDED, step -> step.kind().subject().equals(event));
  }

  @Test
  void pagesWaitForTheCoreThatReportsHave() {
    String oneCore =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: one-core, title: Reports of two seconds on the only core}
        spec:
          duration: 3m
          topology:
            - name: web
              model: service
              config:
                threads: 20
                queue: {capacity: 100}
                cores: 1
                cpuDiscipline: first-come-first-served
                endpoints: [{name: page, path: /page, cpu: 1ms}, {name: report, path: /report, cpu: 2s}]
          load:
            - {name: readers, executor: constant-arrival-rate, target: web, path: /page, rate: 5/s}
            - {name: writers, executor: constant-arrival-rate, target: web, path: /report, rate: 0/s}
          method:
            - {name: month-end, at: 1m, action: change-rate, target: writers, rate: 0.1/s, over: 1s}
          properties:
            - {name: pages-are-fast, always: "orElse(quantile(0.99, 'http_client_request_duration_seconds{load=\\"readers\\"}', '10s'), 0.0) < 0.5"}
        """;
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    Scenario scenario =
        new ScenarioReader(models)
            .read(new ScenarioSource("one-core.yaml", oneCore), Overrides.set())
            .scenario();

    Why why = why(scenario, "pages-are-fast");

    Step report = asked(why, "writers/users", "web/server", "/report");
    assertThat(asked(why, "readers/users", "web/server", "/page").behind())
        .contains(report.number());
  }
}
