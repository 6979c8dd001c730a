package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.architecture.ModelTables.Row;
import dev.cascade.node.Model;
import dev.cascade.node.Presets;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.RecordShape.RecordKey;
import dev.cascade.scenario.guide.ModelPage;
import dev.cascade.scenario.guide.StackGuide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The manual's tables of settings, metrics and events are those of the models. */
class ModelPagesTest {
  private static final String WRITE = "cascade.writeSchema";
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

  /** Cascade's built-in models, excluding test models. */
  private static final Map<String, Model<?>> MODELS = new TreeMap<>(ModelCatalog.load().models());

  private static List<TableSlot> slots = List.of();

  @BeforeAll
  static void readPages() throws Exception {
    MODELS
        .values()
        .removeIf(model -> !model.getClass().getName().startsWith("dev.cascade.models."));
    slots = readSlots();
    if (Boolean.getBoolean(WRITE)) {
      for (Map.Entry<TableSlot, String> table : generate().entrySet()) {
        TableSlot slot = table.getKey();
        Files.writeString(
            slot.page(),
            Tree.text(slot.page())
                .replace(slot.markedAround(slot.text()), slot.markedAround(table.getValue())));
      }
      slots = readSlots();
    }
  }

  @Test
  void tablesAreThoseOfTheModels() throws Exception {
    generate()
        .forEach(
            (slot, table) ->
                assertThat(slot.text())
                    .as("%s: write it anew with -D%s=true", slot.page().getFileName(), WRITE)
                    .isEqualTo(table));
  }

  @Test
  void noRowStandsTwice() {
    assertThat(
            slots.stream()
                .filter(slot -> !slot.kind().equals("stacks of"))
                .flatMap(ModelPagesTest::rows)
                .map(row -> row.replaceAll("\\]\\([^)]*\\)", "]")))
        .as("give shared rows a table of their own: see TableSlot")
        .doesNotHaveDuplicates();
  }

  @Test
  void eachPageLeadsToExactlyItsModelsMetricsAndEvents() {
    for (Model<?> model : MODELS.values()) {
      assertReached("metrics of", model, ModelTables.metrics(model));
      assertReached("events of", model, ModelTables.events(model));
    }
  }

  @Test
  void eachPageLeadsToAllItsModelsSettings() {
    List<Class<?>> seen = new ArrayList<>();
    for (Model<?> model : MODELS.values()) {
      assertThat(onItsPage("settings of", model))
          .as("settings of %s", model.name())
          .singleElement()
          .satisfies(slot -> assertDescribed(model.configType(), "", slot, seen));
    }
  }

  @Test
  void closedPackagesHaveTheirPagesWithTheIncidents() {
    assertThat(
            Tree.text(
                    ROOT.resolve("emulator-models/src/main/resources/dev/cascade/models/pages.txt"))
                .lines()
                .filter(line -> !line.startsWith("#")))
        .containsExactlyElementsOf(
            Boundaries.CLOSED.stream().map("docs/incidents/models/%s.md"::formatted).toList());
  }

  private static void assertReached(String kind, Model<?> model, List<Row> expected) {
    assertThat(
            onItsPage(kind, model)
                .flatMap(slot -> Stream.concat(Stream.of(slot), linked(slot, slot.text())))
                .flatMap(ModelPagesTest::rows))
        .as("%s %s", kind, model.name())
        .containsExactlyInAnyOrderElementsOf(expected.stream().map(Row::line).toList());
  }

  /** Looks each key up as a reader would. A record that is linked is checked only once. */
  private static void assertDescribed(
      Class<?> type, String prefix, TableSlot slot, List<Class<?>> seen) {
    for (RecordKey key : RecordShape.of(type).keys()) {
      String path = prefix + key.name();
      TableSlot home = tablesWith(path, slot).findFirst().orElse(slot);
      String row = rowsNamed(path, home).findFirst().orElse("");
      String expected = SettingTables.row(path, key, "").line();
      assertThat(row)
          .as("%s in %s", path, slot.heading())
          .startsWith(expected.substring(0, expected.length() - 1));

      Class<?> group = SettingTables.group(key.type()).orElse(type);
      TableSlot section = linked(home, row).findFirst().orElse(null);
      if (section == null && group != type) {
        assertDescribed(group, path + ".", home, seen);
      } else if (section != null && !seen.contains(group)) {
        seen.add(group);
        assertDescribed(group, "", section, seen);
      }
    }
  }

  private static Stream<TableSlot> tablesWith(String path, TableSlot slot) {
    if (rowsNamed(path, slot).findAny().isPresent()) {
      return Stream.of(slot);
    }
    return slot.text()
        .lines()
        .filter(
            line ->
                line.startsWith("- all ")
                    || (line.startsWith("- ") && line.contains("`" + path + "`")))
        .flatMap(line -> linked(slot, line))
        .flatMap(other -> tablesWith(path, other));
  }

  private static Stream<TableSlot> linked(TableSlot from, String text) {
    return slots.stream()
        .filter(other -> text.contains(other.heading()) && text.contains(from.linkTo(other)));
  }

  private static Stream<String> rows(TableSlot slot) {
    return slot.text().lines().filter(line -> line.startsWith("| `"));
  }

  private static Stream<String> rowsNamed(String name, TableSlot slot) {
    return rows(slot).filter(row -> row.startsWith("| `" + name + "` "));
  }

  private static Stream<TableSlot> onItsPage(String kind, Model<?> model) {
    return ofKind(kind).stream()
        .filter(slot -> slot.name().equals(model.name()) && slot.page().equals(page(model)));
  }

  private static List<TableSlot> ofKind(String kind) {
    return slots.stream().filter(slot -> slot.kind().equals(kind)).toList();
  }

  private static Path page(Model<?> model) {
    return ROOT.resolve(ModelPage.of(model.getClass()));
  }

  /** The most general pages come first, so that they get the rows that others repeat. */
  private static List<TableSlot> readSlots() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
      return files
          .filter(file -> file.toString().endsWith(".md"))
          .sorted(
              Comparator.comparing(
                      (Path page) -> !page.endsWith("service.md") && !page.endsWith("settings.md"))
                  .thenComparing(page -> !page.startsWith(ROOT.resolve("docs/models")))
                  .thenComparing(Path::toString))
          .flatMap(page -> TableSlot.in(page).stream())
          .toList();
    }
  }

  private static Map<TableSlot, String> generate() throws ClassNotFoundException {
    Map<Class<?>, TableSlot> slotsByType = new LinkedHashMap<>();
    for (String kind : List.of("group of", "settings of")) {
      for (TableSlot slot : ofKind(kind)) {
        slotsByType.putIfAbsent(settingsType(slot), slot);
      }
    }
    SettingTables settings = new SettingTables(slotsByType);
    ModelTables metrics =
        new ModelTables(
            "metric | labels", MODELS.values(), ModelTables::metrics, ofKind("metrics like"));
    ModelTables events =
        new ModelTables(
            "event | fields", MODELS.values(), ModelTables::events, ofKind("events like"));
    Map<TableSlot, String> tables = new LinkedHashMap<>();
    for (TableSlot slot : slots) {
      tables.put(
          slot,
          switch (slot.kind()) {
            case "index of" -> index(slot);
            case "stacks of" ->
                StackGuide.table(Presets.Role.valueOf(slot.name().toUpperCase(Locale.ROOT)));
            case "metrics of" -> metrics.ofModel(slot);
            case "metrics like" -> metrics.shared(slot);
            case "events of" -> events.ofModel(slot);
            case "events like" -> events.shared(slot);
            default -> settings.of(settingsType(slot), slot);
          });
    }
    return tables;
  }

  private static Class<?> settingsType(TableSlot slot) throws ClassNotFoundException {
    return slot.kind().equals("group of")
        ? Class.forName("dev.cascade." + slot.name())
        : Objects.requireNonNull(MODELS.get(slot.name()), "No model is named " + slot.name())
            .configType();
  }

  /** The models whose pages are in the folder that the slot names. */
  private static String index(TableSlot slot) {
    StringBuilder table = new StringBuilder("| model | does |\n| --- | --- |\n");
    for (Model<?> model : MODELS.values()) {
      if (page(model).startsWith(ROOT.resolve("docs").resolve(slot.name()))) {
        table.append(
            "| [%s](%s) | %s |\n"
                .formatted(model.name(), slot.pathTo(page(model)), model.summary()));
      }
    }
    return table.toString();
  }
}
