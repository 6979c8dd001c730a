package dev.cascade.models.world;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.balancer.BalancerConfig;
import dev.cascade.models.balancer.Preset;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.ConnectionPool;
import dev.cascade.models.http.Retries;
import dev.cascade.models.service.ServerConfig;
import dev.cascade.models.service.ServiceConfig;
import dev.cascade.node.QueueSpec;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.config.Stack;
import dev.cascade.scenario.config.Stacks;
import dev.cascade.scenario.guide.FieldGuide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A row of the table of stacks fills in the keys that a file omits. */
class PresetsTest {
  private static final ModelCatalog CATALOG =
      ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());

  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: presets}
      spec:
        duration: 10s
        topology:
          - name: shop
            model: service
            config:
              preset: tomcat
              endpoints:
                - {name: read, path: /read, calls: [{name: read, target: sql, preset: hikaricp}]}
                - {name: write, path: /write, calls: [{name: write, target: sql, preset: hikaricp}]}
          - {name: sql, model: database, config: {preset: postgresql, queries: [{name: any, path: /}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: shop, path: /read, rate: 5/s}
      """;

  private static final String OWN_STACK =
      "{name: small, like: tomcat, settings: {threads: 7, queue: {discipline: lifo}}}";

  private static ScenarioFile file(String text, String... settings) {
    return new ScenarioReader(CATALOG)
        .read(new ScenarioSource("presets.yaml", text), Overrides.set(settings));
  }

  private static ServerConfig server(Scenario scenario) {
    return ((ServiceConfig) scenario.entry("shop").orElseThrow().config()).server();
  }

  private static ServerConfig server(String... settings) {
    return server(file(SCENARIO, settings).scenario());
  }

  private static ConnectionPool pool(String keys) {
    return requireNonNull(Settings.of(Call.class, "{target: sql, " + keys + "}").connectionPool());
  }

  private static GuessedValue guess(Scenario scenario, String path) {
    return scenario.guesses().stream()
        .filter(guess -> guess.path().equals(path))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void presetGivesRequiredKeys() {
    assertThat(server().threads()).isEqualTo(200);
    assertThat(server().queue().capacity()).isEqualTo(8192 - 200 + 100);
  }

  @Test
  void writtenKeysWinAlsoInsideMappings() {
    ServerConfig server =
        server(
            "topology.shop.threads=3",
            "topology.shop.queue.discipline=lifo",
            "topology.shop.keepAliveTimeout=null");

    assertThat(server.threads()).isEqualTo(3);
    assertThat(server.queue()).isEqualTo(QueueSpec.of(8092).discipline(QueueSpec.Discipline.LIFO));
    assertThat(server.keepAliveTimeout()).isNull();
  }

  @Test
  void dependentValuesFollowTheWrittenOnes() {
    ConnectionPool usual = pool("preset: hikaricp");
    ConnectionPool own = pool("preset: hikaricp, connectionPool: {maxConnections: 4}");

    assertThat(usual.name()).isEqualTo("sql");
    assertThat(usual.minIdle()).isEqualTo(10);
    assertThat(own.minIdle()).isEqualTo(4);
    assertThat(pool("preset: sqlalchemy"))
        .isEqualTo(pool("preset: sqlalchemy, connectionPool: {maxIdle: 5}"));
    assertThat(pool("preset: sqlalchemy, connectionPool: {maxConnections: 3}"))
        .isEqualTo(pool("preset: sqlalchemy, connectionPool: {maxConnections: 3, maxIdle: 3}"));
  }

  @Test
  void ownRetriesAreNotLimitedToTheFailuresThatThePresetRepeats() {
    String call = "{target: a, preset: go-http%s}";

    assertThat(requireNonNull(Settings.of(Call.class, call.formatted("")).retries()).retryOn())
        .hasSize(1);
    assertThat(Settings.of(Call.class, call.formatted(", retries: {max: 3}")).retries())
        .isEqualTo(Retries.atOnce(3));
  }

  @Test
  void usersRowReplacesAPresetThatIsAlsoASetOfRules() {
    String row = "stacks=[{name: postgresql, like: postgresql, settings: {maxConnections: 20}}]";

    assertThat(file(SCENARIO, row).scenario().entry("sql").orElseThrow().config())
        .isEqualTo(
            file(SCENARIO, "topology.sql.maxConnections=20")
                .scenario()
                .entry("sql")
                .orElseThrow()
                .config());
  }

  @Test
  void gunicornWithThreadsIsGthread() {
    assertThat(server("topology.shop.preset=gunicorn", "topology.shop.threads=4"))
        .isEqualTo(server("topology.shop.preset=gunicorn-gthread", "topology.shop.threads=4"));
    assertThat(server("topology.shop.preset=gunicorn", "topology.shop.threads=1"))
        .isEqualTo(server("topology.shop.preset=gunicorn"))
        .isNotEqualTo(server("topology.shop.preset=gunicorn-gthread"));
  }

  @Test
  void proxyStackFollowsTheRulesOfItsProduct() {
    BalancerConfig proxy = Settings.of(BalancerConfig.class, "{target: a, preset: ingress-nginx}");

    assertThat(proxy.preset()).isEqualTo(Preset.NGINX);
    assertThat(requireNonNull(proxy.retries()).max()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          topology.shop.preset=tomcot    | The preset (tomcot) is unknown. Maybe "tomcat"?
          topology.shop.preset=hikaricp  | The preset (hikaricp) is a client, not a server.
          topology.shop.preset=[tomcat]  | Expected a string, got a list.
          stacks={name: a}               | Expected a list of stacks, got a mapping.
          stacks=[{name: a, like: tomca}] | There is no stack (tomca) before this one.
          stacks=[{name: a, like: go, alternatives: {cores: [1]}}] | name a key (cores) that the settings lack
          stacks=[{name: tomcat, like: tomcat, settings: {thread: 1}}] | The key (thread) is unknown.
          alternatives={guessed-a: 1}    | Expected a list of values, got 1.
          """)
  void reportsOneProblem(String setting, String message) {
    assertThatThrownBy(() -> file(SCENARIO, setting))
        .isInstanceOfSatisfying(
            ScenarioException.class,
            thrown -> {
              assertThat(thrown.problems()).hasSize(1);
              assertThat(thrown.problems().get(0).message()).contains(message);
            });
  }

  @Test
  void usersFileOfStacksBecomesPartOfTheScenario(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("ours.yaml"), "- " + OWN_STACK);
    Path path = folder.resolve("scenario.yaml");
    Files.writeString(path, SCENARIO.replace("tomcat", "small") + "  stacks: ours.yaml\n");

    Scenario scenario = new ScenarioReader(CATALOG).read(path).scenario();

    assertThat(server(scenario).threads()).isEqualTo(7);
    assertThat(server(scenario).queue().capacity()).isEqualTo(8092);
    assertThat(server(file(scenario.merged()).scenario())).isEqualTo(server(scenario));
  }

  @Test
  void rejectsFileOfStacksOutsideTheScenariosFolder(@TempDir Path folder) throws IOException {
    Path path = Files.writeString(folder.resolve("a.yaml"), SCENARIO + "  stacks: ../ours.yaml\n");

    assertThatThrownBy(() -> new ScenarioReader(CATALOG).read(path))
        .hasMessageContaining("must lie beside the scenario");
  }

  @Test
  void defaultIsAGuessWithTheAlternativesOfItsStack() {
    GuessedValue threads = guess(file(SCENARIO).scenario(), "topology.shop.threads");

    assertThat(threads.value()).isEqualTo("200");
    assertThat(threads.note()).isEqualTo("default of tomcat 10.1");
    assertThat(threads.alternatives().values()).containsExactly("20");
    assertThat(file(SCENARIO, "topology.shop.threads=200").scenario().guesses())
        .map(GuessedValue::path)
        .doesNotContain("topology.shop.threads");
  }

  @Test
  void sharedPoolIsOneGuess() {
    String key = "topology.shop.endpoints.%1$s.calls.%1$s.connectionPool.maxConnections";

    assertThat(guess(file(SCENARIO).scenario(), key.formatted("read")).samePaths())
        .containsExactly(key.formatted("write"));
  }

  @Test
  void declaredGuessTakesItsAlternatives() {
    String text =
        SCENARIO.replace("tomcat", "$(guessed-server)")
            + "  configuration: {guessed-server: tomcat}\n"
            + "  alternatives: {guessed-server: [puma, go]}\n";

    assertThat(guess(file(text).scenario(), "topology.shop.preset").alternatives().values())
        .containsExactly("puma", "go");
  }

  @Test
  void explainDescribesAStack() {
    assertThat(FieldGuide.of(CATALOG).find("gunicorn.workers").description())
        .contains("Alternatives: 9.", "--workers", "WEB_CONCURRENCY");
  }

  static Stream<String> stacks() {
    return Stacks.BUNDLED.all().stream().map(Stack::name);
  }

  /** A scenario that uses a stack in its role. */
  private static String using(Stack stack) {
    String target = List.of("sql", "redis").contains(stack.speaks() + "") ? stack.speaks() : "api";
    String entry =
        switch (stack.role()) {
          case SERVER -> "service, config: {preset: %s, endpoints: [{name: a, path: /}]}";
          case CLIENT ->
              "service, config: {preset: go, endpoints: [{name: a, path: /, calls: [{preset: %s, target: "
                  + target
                  + "}]}]}";
          case WORKER -> "worker, config: {preset: %s, queue: jobs}";
          case DATABASE -> "database, config: {preset: %s, queries: [{name: a, path: /}]}";
          case POOLER -> "pooler, config: {preset: %s, target: sql}";
          case PROXY -> "balancer, config: {preset: %s, target: api}";
        };
    return """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: row}
        spec:
          duration: 10s
          topology:
            - {name: it, model: %s}
            - {name: api, model: service, config: {preset: go, endpoints: [{name: a, path: /}]}}
            - {name: sql, model: database, config: {preset: postgresql, queries: [{name: a, path: /}]}}
            - {name: redis, model: cache, config: {}}
            - {name: jobs, model: work-queue, config: {}}
        """
        .formatted(entry.formatted(stack.name()));
  }

  @ParameterizedTest
  @MethodSource("stacks")
  void everyRowIsValidWithEachOfItsAlternatives(String name) {
    Stack stack = Stacks.BUNDLED.find(name).orElseThrow();
    Scenario scenario = file(using(stack)).scenario();
    List<String> varied = new ArrayList<>();

    for (GuessedValue guess : scenario.guesses()) {
      for (String other :
          guess.path().startsWith("topology.it.") ? guess.others() : List.<String>of()) {
        assertThat(
                file(using(stack), guess.path() + "=" + other)
                    .scenario()
                    .entry("it")
                    .orElseThrow()
                    .config())
            .isNotEqualTo(scenario.entry("it").orElseThrow().config());
        varied.add(guess.path());
      }
    }

    stack
        .alternatives()
        .keySet()
        .forEach(key -> assertThat(varied).anyMatch(path -> path.endsWith("." + key)));
    Stream.concat(stack.clients().values().stream(), stack.switches().values().stream())
        .forEach(other -> assertThat(Stacks.BUNDLED.find(other)).as(other).isPresent());
  }
}
