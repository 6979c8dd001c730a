package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.engine.wire.WireFormat;
import dev.cascade.models.cache.CacheConfig;
import dev.cascade.node.Guess;
import dev.cascade.node.Model;
import dev.cascade.node.Placement;
import dev.cascade.node.WireMessage;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.guide.FieldGuide;
import dev.cascade.scenario.guide.ModelDefaults;
import dev.cascade.scenario.guide.ScenarioSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The keys of a group, a component with {@code @JsonUnwrapped}, are like those of its owner. */
class SettingsGroupTest {
  private static final ShopModel MODEL = new ShopModel();
  private static final ModelCatalog CATALOG = ModelCatalog.of(List.of(MODEL));
  private static final Extras DEFAULTS = new Extras(Duration.ofSeconds(3), null);

  @Test
  void itsKeysHaveTheirDefaults() {
    assertThat(Settings.of(Shop.class, "{threads: 2}")).isEqualTo(new Shop(2, DEFAULTS));
    assertThat(Settings.<Extras>defaultOf(Shop.class, "extras")).isEqualTo(DEFAULTS);
  }

  @Test
  void settingsOfAndWithSetAndCheckItsKeys() {
    Shop shop = Settings.of(Shop.class, "{threads: 2, startTime: 5s, login: {tries: 1}}");

    assertThat(Settings.with(Shop.class, shop, "{threads: 4, login.tries: 7}"))
        .isEqualTo(new Shop(4, new Extras(Duration.ofSeconds(5), new Login(7))));
    assertThatThrownBy(() -> Settings.of(Shop.class, "{threads: 2, startTime: 0s}"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("1:25: The startTime (0s) must be positive.");
    assertThatThrownBy(() -> Settings.with(Shop.class, shop, "{startTme: 1s}"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Maybe \"startTime\"?");
  }

  @Test
  void itsBuilderGetsTheDefaults() {
    assertThat(Settings.withDefaults(new ExtrasBuilder()).build()).isEqualTo(DEFAULTS);
  }

  @Test
  void theReaderSetsItsKeysAndKnowsItsGuesses() {
    assertThat(read().guesses()).map(GuessedValue::path).contains("topology.shop.startTime");
    assertThat(read("topology.shop.startTime=9s").topology().get(0).config())
        .isEqualTo(new Shop(2, new Extras(Duration.ofSeconds(9), null)));
    assertThat(read("topology.shop.startTime=9s").hash()).isNotEqualTo(read().hash());
  }

  @Test
  void schemaExplainAndPagesShowItsKeysAndNotTheGroup() throws IOException {
    JsonNode schema = RunJson.MAPPER.readTree(ScenarioSchema.of(CATALOG));
    List<FieldGuide.Topic> keys = FieldGuide.of(CATALOG).find("shop").parts().get();

    assertThat(schema.findParent("startTime").fieldNames())
        .toIterable()
        .containsExactly("threads", "startTime", "login");
    assertThat(keys).map(FieldGuide.Topic::name).contains("startTime").doesNotContain("extras");
    TableSlot slot = new TableSlot(Path.of("page.md"), "Settings", "settings of", MODEL.name(), "");
    String table = new SettingTables(Map.of()).of(MODEL.configType(), slot);
    assertThat(Stream.of(table, ModelDefaults.of(MODEL)))
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains("startTime", "3s", "Time to start.", "tries")
                    .doesNotContain("extras"));
  }

  @Test
  void itCrossesToAnotherJvm() {
    Start message = new Start(new Shop(2, new Extras(Duration.ofSeconds(5), new Login(1))));

    assertThat(WireFormat.read(WireFormat.typeOf(message), WireFormat.write(message)))
        .isEqualTo(message);
  }

  /** The lines of docs/extending.md. */
  @Test
  void theDocumentedWayBuildsSettings() {
    CacheConfig cache = Settings.of(CacheConfig.class, "{maxMemory: 1Gi, threads: 8}");
    CacheConfig small = Settings.with(CacheConfig.class, cache, "{queue.capacity: 50}");

    assertThat(small.threads()).isEqualTo(8);
    assertThat(small.queue().capacity()).isEqualTo(50);
  }

  private static Scenario read(String... settings) {
    String text =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: grown}
        spec:
          duration: 1s
          topology: [{name: shop, model: shop, config: {threads: 2}}]
        """;
    return new ScenarioReader(CATALOG)
        .read(new ScenarioSource("grown.yaml", text), Overrides.set(settings))
        .scenario();
  }

  public record Shop(int threads, @JsonUnwrapped Extras extras) {}

  record Extras(
      @Guess("a small program")
          @JsonProperty(defaultValue = "3s")
          @JsonPropertyDescription("Time to start.")
          Duration startTime,
      @Nullable Login login) {
    Extras {
      if (startTime.isZero()) {
        throw new IllegalArgumentException("The startTime (0s) must be positive.");
      }
    }
  }

  /** Has the form of a generated builder, which tests cannot have. */
  static final class ExtrasBuilder {
    private Duration startTime = Duration.ZERO;

    public void startTime(Duration value) {
      startTime = value;
    }

    public Extras build() {
      return new Extras(startTime, null);
    }
  }

  public record Login(int tries) {}

  record Start(Shop shop) implements WireMessage {}

  private static final class ShopModel implements Model<Shop> {
    @Override
    public String name() {
      return "shop";
    }

    @Override
    public String summary() {
      return "Has settings, and no hosts.";
    }

    @Override
    public Class<Shop> configType() {
      return Shop.class;
    }

    @Override
    public void place(Placement<Shop> placement) {}
  }
}
