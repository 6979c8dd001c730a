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
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Settings grow by groups, not by public constructors: "Adding a setting" in CONTRIBUTING.md. */
class SettingsGrowthTest {
  private static final ShopModel MODEL = new ShopModel();
  private static final ModelCatalog CATALOG = ModelCatalog.of(List.of(MODEL));
  private static final List<String> ONE_INT = List.of("new(int)");

  // ---- the rule

  @Test
  void noSettingsRecordGainsAConstructorButForItsGroup() throws Exception {
    SortedMap<String, SortedSet<String>> released =
        ApiListing.of(ApiListing.RELEASES.get(ApiListing.RELEASES.size() - 1));
    List<Class<?>> records = ApiListing.settings().stream().filter(Class::isRecord).toList();

    assertThat(records).hasSizeGreaterThan(100).contains(CacheConfig.class);
    assertThat(records)
        .as("See \"Adding a setting\" in CONTRIBUTING.md")
        .flatMap(
            type ->
                forbidden(
                    type, List.copyOf(released.getOrDefault(type.getName(), new TreeSet<>()))))
        .isEmpty();
  }

  @Test
  void aRecordMayGainOneGroupThatIsNotPublic() {
    assertThat(forbidden(Shop.class, ONE_INT)).isEmpty();
  }

  @Test
  void otherWaysToGrowAreFound() {
    assertThat(
            List.of(WithComponent.class, WithOverload.class, WithPublicGroup.class, Nested.class))
        .allSatisfy(type -> assertThat(forbidden(type, ONE_INT)).hasSize(1));
  }

  @Test
  void aSecondGroupIsFoundAfterTheFirstIsReleased() {
    assertThat(forbidden(WithTwoGroups.class, List.copyOf(ApiListing.signatures(Shop.class))))
        .hasSize(1);
  }

  @Test
  void aNewRecordHasOnePublicConstructor() {
    assertThat(forbidden(Login.class, List.of())).isEmpty();
    assertThat(forbidden(WithOverload.class, List.of())).hasSize(1);
  }

  /**
   * Returns the public constructors that a record must not have.
   *
   * @param released its signatures in the last release; none if it is new
   */
  private static List<String> forbidden(Class<?> type, List<String> released) {
    List<RecordComponent> all = List.of(type.getRecordComponents());
    List<RecordComponent> groups = all.stream().filter(SettingsGrowthTest::isGroup).toList();
    boolean hasGainedItsGroup =
        groups.size() == 1
            && isGroup(all.get(all.size() - 1))
            && released.contains(constructor(all.subList(0, all.size() - 1)));
    boolean isCanonicalAllowed = released.isEmpty() || hasGainedItsGroup;
    return ApiListing.signatures(type).stream()
        .filter(line -> line.startsWith("new(") && !released.contains(line))
        .filter(line -> !(isCanonicalAllowed && line.equals(constructor(all))))
        .map(line -> "%s has gained the public constructor %s".formatted(type.getName(), line))
        .toList();
  }

  private static boolean isGroup(RecordComponent component) {
    return component.getAccessor().isAnnotationPresent(JsonUnwrapped.class)
        && !Modifier.isPublic(component.getType().getModifiers());
  }

  private static String constructor(List<RecordComponent> components) {
    return ApiListing.constructor(
        components.stream().map(RecordComponent::getGenericType).toList());
  }

  // ---- a group's keys are like all others

  @Test
  void theReleasedConstructorGivesTheGroupItsDefaults() {
    assertThat(new Shop(2)).isEqualTo(Settings.of(Shop.class, "{threads: 2}"));
    assertThat(new Shop(2).startTime()).isEqualTo(Duration.ofSeconds(3));
    assertThat(Settings.<Extras>defaultOf(Shop.class, "extras")).isEqualTo(new Shop(2).extras());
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
    assertThat(Settings.withDefaults(new ExtrasBuilder()).build()).isEqualTo(new Shop(1).extras());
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

  /** Was released with its threads alone. */
  public record Shop(int threads, @JsonUnwrapped Extras extras) {
    public Shop(int threads) {
      this(threads, Settings.defaults(Extras.class));
    }

    public Duration startTime() {
      return extras.startTime();
    }
  }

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

  record More(int size) {}

  record Start(Shop shop) implements WireMessage {}

  public record WithComponent(int threads, int cores) {}

  public record WithOverload(int threads) {
    public WithOverload() {
      this(1);
    }
  }

  public record WithPublicGroup(int threads, @JsonUnwrapped Login login) {}

  public record Nested(int threads, Extras extras) {}

  public record WithTwoGroups(
      int threads, @JsonUnwrapped Extras extras, @JsonUnwrapped More more) {}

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
