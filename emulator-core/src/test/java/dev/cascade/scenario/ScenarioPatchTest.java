package dev.cascade.scenario;

import static dev.cascade.scenario.patch.ScenarioPatch.EMPTY;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.scenario.TestModels.ServiceConfig;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Patches set, add and remove by path. Laws are checked on patches drawn from seeds. */
class ScenarioPatchTest {
  private static final String TEXT =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: shop}
      spec:
        duration: 2m
        configuration:
          threads: 8
          small: {threads: 1, queue: {capacity: 1}, endpoints: []}
        topology:
          - {name: cart, model: service, replicas: 2, config: {threads: $(threads), queue: {capacity: 9}, endpoints: [{name: page, path: /}]}}
          - {name: spare, enabled: false, model: service, config: $(small)}
          - {name: edge, model: balancer, config: {upstream: cart}}
        load:
          - {name: users, executor: constant-arrival-rate, target: edge, path: /, rate: 5/s}
        method:
          - {name: v1, at: 10s, action: crash, target: cart}
          - {name: v1.2, at: 20s, action: restart, target: cart}
          - {name: grow, enabled: false, at: 30s, action: scale, target: edge, replicas: 2}
        thresholds: {http_client_requests_total: ['count>10']}
        mitigations:
          - {name: larger, set: {topology.cart.threads: 16}}
      """;

  private static final ScenarioFile FILE = read(TEXT);

  private static final List<String> WORDS =
      List.of(
          ("spec metadata topology cart spare edge config threads queue capacity endpoints page load"
                  + " users rate method v1 2 0 99 at name enabled configuration small mitigations"
                  + " larger set patch duration seed links expect base experiments thresholds "
                  + " $(threads) é")
              .split(" "));

  private static final List<String> VALUES =
      List.of("3", "-1", "5s", "null", "", "[]", "{}", "[1]", "{name: x}", "$(small)", "$(no)");

  private static ScenarioFile read(String text) {
    return new ScenarioReader(TestModels.CATALOG)
        .read(new ScenarioSource("shop.yaml", text), Overrides.NONE);
  }

  private static List<String> steps(Scenario scenario) {
    return scenario.method().stream().map(MethodStep::name).toList();
  }

  private static int threads(Scenario scenario) {
    return ((ServiceConfig) scenario.entry("cart").orElseThrow().config()).threads();
  }

  private static <T> T any(List<T> items, SplittableRandom random) {
    return items.get(random.nextInt(items.size()));
  }

  /** An item for a list of the file, and the path that removes it again. */
  private record Addition(String list, String item, String path) {}

  private static Addition addition(SplittableRandom random) {
    String name = "n" + random.nextInt(1_000_000);
    String odd = name + any(List.of("", ".at", " x", ": y", ".0"), random);
    String step = "{name: '%s', at: %ds, action: crash, target: edge}";
    return any(
        List.of(
            new Addition("method", step.formatted(odd, random.nextInt(99)), "method." + odd),
            new Addition("spec.rollbacks", step.formatted(odd, 99), "rollbacks." + odd),
            new Addition(
                "topology",
                "{name: %s, model: service, config: $(small)}".formatted(name),
                "topology." + name),
            new Addition(
                "topology.cart.endpoints",
                "{name: %s, path: /%s}".formatted(name, name),
                "topology.cart.config.endpoints." + name),
            new Addition("links", "{from: edge, to: cart, latency: 9ms}", "links.0")),
        random);
  }

  private static ScenarioPatch validPatch(SplittableRandom random) {
    ScenarioPatch patch = EMPTY;
    for (int left = random.nextInt(1, 5); left > 0; left--) {
      Addition added = addition(random);
      int number = random.nextInt(2, 90);
      List<ScenarioPatch> choices =
          List.of(
              EMPTY.add(added.list(), added.item()),
              EMPTY.set("configuration.threads", number),
              EMPTY.set("duration", ofSeconds(100 + number)),
              EMPTY.set("load.users.rate", number + "/s"),
              EMPTY.set("topology.edge.retries", Map.of("max", number)),
              EMPTY.set("method.grow.enabled", random.nextBoolean()),
              EMPTY.set("topology.cart.replicas", 1).remove("topology.cart.replicas"));
      patch = patch.then(any(choices, random));
    }
    return patch;
  }

  @Test
  void setsAddsAndRemovesInOrder() {
    ScenarioPatch patch =
        EMPTY
            .set("topology.cart.threads", 3)
            .add("method", "{name: again, at: 50s, action: crash, target: cart}")
            .set("method.again.at", ofSeconds(55))
            .remove("method.v1.2");

    Scenario scenario = FILE.patched(patch).scenario();

    assertThat(threads(scenario)).isEqualTo(3);
    assertThat(steps(scenario)).containsExactly("v1", "again");
    assertThat(scenario.method().get(1).trigger()).isEqualTo(new MethodStep.At(ofSeconds(55)));
    assertThat(threads(FILE.scenario())).isEqualTo(8);
    assertThat(threads(FILE.patched(patch).scenario("larger"))).isEqualTo(16);
  }

  @Test
  void addsStepsAndEntriesGivenAsRecords() {
    Scenario base = FILE.scenario();
    ScenarioPatch patch =
        EMPTY
            .remove("method.v1.2")
            .add("method", base.method().get(1))
            .remove("topology.edge")
            .add("topology", base.entry("edge").orElseThrow());

    assertThat(FILE.patched(patch).scenario().hash()).isEqualTo(base.hash());
  }

  @Test
  void textAndRecordsAgree() {
    for (int seed = 0; seed < 25; seed++) {
      ScenarioPatch patch = validPatch(new SplittableRandom(seed));
      ScenarioFile patched = FILE.patched(patch);
      Scenario larger = patched.scenario("larger");

      assertThat(read(patched.text()).scenario().hash())
          .as("seed %d: %s", seed, patch)
          .isEqualTo(patched.scenario().hash());
      assertThat(read(larger.merged()).scenario().hash())
          .as("seed %d: %s", seed, patch)
          .isEqualTo(larger.hash());
    }
  }

  @Test
  void addThenRemoveIsTheIdentity() {
    ScenarioDocument document = ScenarioDocument.parse("shop.yaml", TEXT);
    for (int seed = 0; seed < 100; seed++) {
      Addition added = addition(new SplittableRandom(seed));
      ScenarioDocument more = document.patched(EMPTY.add(added.list(), added.item()));

      assertThat(more.text()).as("%s", added).isNotEqualTo(document.text());
      assertThat(more.patched(EMPTY.remove(added.path())).text())
          .as("%s", added)
          .isEqualTo(document.text());
    }
  }

  @Test
  void composedPatchesEqualPatchingTwice() {
    for (int seed = 0; seed < 15; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      ScenarioPatch first = validPatch(random);
      ScenarioPatch second = validPatch(random);

      assertThat(FILE.patched(first.then(second)).text())
          .as("seed %d", seed)
          .isEqualTo(FILE.patched(first).patched(second).text());
    }
  }

  @Tag("incident")
  @Test
  void anyPatchGivesAScenarioOrAScenarioException() {
    List<String> starts =
        List.of("", "spec.", "topology.cart.", "method.v1.", "load.users.", "mitigations.larger.");
    int accepted = 0;
    int rejected = 0;
    for (int seed = 0; seed < 300; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<String> parts = new ArrayList<>();
      for (int left = random.nextInt(1, 3); left > 0; left--) {
        parts.add(any(WORDS, random));
      }
      String path = any(starts, random) + String.join(".", parts);
      String value = any(VALUES, random);
      ScenarioPatch patch =
          any(List.of(EMPTY.set(path, value), EMPTY.add(path, value), EMPTY.remove(path)), random);
      ScenarioFile patched;
      try {
        patched = FILE.patched(patch);
      } catch (ScenarioException clear) {
        assertThat(clear.problems()).as("%s", patch).isNotEmpty();
        assertThat(clear.getMessage()).as("%s", patch).doesNotContain("Exception", "java.");
        rejected++;
        continue;
      }
      ScenarioFile again =
          new ScenarioReader(TestModels.CATALOG)
              .readToRun(new ScenarioSource("again.yaml", patched.text()), Overrides.NONE);
      assertThat(again.scenario().hash()).as("%s", patch).isEqualTo(patched.scenario().hash());
      accepted++;
    }
    assertThat(accepted).isPositive();
    assertThat(rejected).isGreaterThan(150);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          remove | method.grwo            | no item is called (grwo). Maybe "grow"?
          remove | topology.edge.timeout  | there is no timeout. Maybe "upstream"?
          remove | spec                   | The key (spec) must hold a mapping.
          set    | metadata               | The key (metadata) must hold a mapping.
          add    | topology.cart.queue    | it is a mapping, and only lists take items.
          add    | duration               | (duration) is a value (2m).
          set    | topology.spare.threads | (config) is a value ($(small)). Maybe set configuration.small?
          """)
  void rejectsABadPathAndNamesIt(String operation, String path, String message) {
    ScenarioPatch patch =
        switch (operation) {
          case "set" -> EMPTY.set(path, 1);
          case "add" -> EMPTY.add(path, 1);
          default -> EMPTY.remove(path);
        };

    assertThatThrownBy(() -> FILE.patched(patch))
        .isInstanceOf(ScenarioException.class)
        .hasMessageStartingWith("patch (%s %s): ", operation, path)
        .hasMessageContaining(message);
  }

  @Test
  void anErrorThatAPatchCausesInTheFileKeepsItsLine() {
    assertThatThrownBy(() -> FILE.patched(EMPTY.remove("configuration.threads")))
        .hasMessageStartingWith("shop.yaml:10:67: The configuration (threads) does not exist.");
  }

  @Test
  void aMitigationInAFileAddsAndRemoves() {
    String mitigation =
        """
            - name: other
              patch:
                - {op: remove, path: method.v1}
                - {op: add, path: method, value: {name: late, at: 1m, action: crash, target: cart}}
        """;

    assertThat(steps(read(TEXT + mitigation).scenario("other"))).containsExactly("v1.2", "late");
    assertThatThrownBy(() -> read(TEXT + mitigation.replace("method.v1", "method.v3")))
        .hasMessageStartingWith("shop.yaml:24:30: The path (method.v3) cannot be resolved");
    assertThatThrownBy(() -> read(TEXT + mitigation.replace("op: remove", "op: set")))
        .hasMessageStartingWith("shop.yaml:24:11: The change has no value.");
  }

  @Test
  void stagedScenarioReadsBackFromItsText() {
    for (int seed = 0; seed < 15; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Scenario other = FILE.patched(validPatch(random)).scenario();
      Scenario before = seed % 2 == 0 ? FILE.scenario() : FILE.scenario("larger");

      Scenario staged =
          before.staged(other.topology(), ofSeconds(40 + seed), other.method(), other.rollbacks());

      assertThat(staged.hash()).isNotEqualTo(before.hash());
      assertThat(read(staged.merged()).scenario().hash())
          .as("seed %d", seed)
          .isEqualTo(staged.hash());
      assertThat(staged.merged()).contains("name: spare", "name: grow", "\n  load:\n");
    }
  }

  @Test
  void conditionalStepDoesNotDelayTheTimedStepsOfARemedy() {
    ScenarioFile file =
        read(
            TEXT
                + """
                    - name: operators
                      patch:
                        - {op: add, path: method, value: {name: one, at: 60s, action: restart, target: cart}}
                        - {op: add, path: method, value: {name: two, at: 65s, action: restart, target: edge}}
                        - {op: add, path: method, value: {name: seen, when: event('v1'), action: restart, target: edge}}
                """);

    Scenario rescued = file.applied(file.remedy("operators"), ofSeconds(30), ofSeconds(90));

    assertThat(steps(rescued)).containsExactly("v1", "v1.2", "one", "two", "seen");
    assertThat(rescued.method().subList(2, 5))
        .extracting(step -> ((MethodStep.At) step.trigger()).time())
        .containsExactly(ofSeconds(30), ofSeconds(35), ofSeconds(30));
  }
}
