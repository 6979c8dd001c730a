package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Model;
import dev.cascade.node.Presets;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.guide.ModelPage;
import dev.cascade.scenario.guide.StackGuide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tables of settings, metrics and events in docs/models are those of the models. */
class ModelPagesTest {
  private static final String WRITE = "cascade.writeSchema";
  private static final Path PAGES =
      Path.of("").toAbsolutePath().getParent().resolve("docs").resolve("models");

  /** {@code <!-- settings of balancer -->}, then the table, up to {@code <!-- end -->}. */
  private static final Pattern TABLE =
      Pattern.compile(
          "<!-- (settings|metrics|events|index|groups|stacks) of (\\S+) -->\\n.*?<!-- end -->",
          Pattern.DOTALL);

  /** Cascade's built-in models, excluding test models. */
  private static final Map<String, Model<?>> MODELS = new TreeMap<>();

  static {
    ModelCatalog.load()
        .models()
        .forEach(
            (name, model) -> {
              if (model.getClass().getName().startsWith("dev.cascade.models.")) {
                MODELS.put(name, model);
              }
            });
  }

  private static String table(MatchResult found) {
    String kind = found.group(1);
    String table =
        switch (kind) {
          case "index" -> index();
          case "stacks" ->
              StackGuide.table(Presets.Role.valueOf(found.group(2).toUpperCase(Locale.ROOT)));
          case "groups" -> SettingGroups.sections(MODELS.values());
          default -> table(kind, found.group(2));
        };
    return "<!-- %s of %s -->\n%s<!-- end -->".formatted(kind, found.group(2), table);
  }

  private static String table(String kind, String name) {
    Model<?> model = MODELS.get(name);
    assertThat(model).as("the model of the table (%s)", name).isNotNull();
    return switch (kind) {
      case "settings" -> ModelTables.settings(model);
      case "metrics" -> ModelTables.metrics(model);
      default -> ModelTables.events(model);
    };
  }

  static Path link(Model<?> model) {
    return Path.of("docs/models").relativize(Path.of(ModelPage.of(model.getClass())));
  }

  private static String index() {
    StringBuilder table = new StringBuilder("| model | does |\n| --- | --- |\n");
    MODELS.forEach(
        (name, model) -> {
          table.append("| [%s](%s) | %s |\n".formatted(name, link(model), model.summary()));
        });
    return table.toString();
  }

  private static List<Path> pages() throws IOException {
    try (Stream<Path> all = Files.walk(PAGES.getParent())) {
      return all.filter(page -> page.toString().endsWith(".md")).sorted().toList();
    }
  }

  @Test
  void tablesAreThoseOfTheModels() throws IOException {
    for (Path page : pages()) {
      String text = Files.readString(page);
      String generated =
          TABLE
              .matcher(text)
              .replaceAll(
                  found ->
                      Matcher.quoteReplacement(
                          table(found)
                              .replace(
                                  "(settings.md",
                                  "("
                                      + page.resolveSibling("")
                                          .relativize(PAGES.resolve("settings.md")))));
      if (Boolean.getBoolean(WRITE)) {
        Files.writeString(page, generated);
      }

      assertThat(Files.readString(page))
          .as("%s: write it anew with -D%s=true", page.getFileName(), WRITE)
          .isEqualTo(generated);
    }
  }

  @Test
  void eachModelHasItsSettingsOnOnePage() throws IOException {
    List<String> described = new ArrayList<>();
    for (Path page : pages()) {
      TABLE
          .matcher(Files.readString(page))
          .results()
          .filter(found -> found.group(1).equals("settings"))
          .forEach(found -> described.add(found.group(2)));
    }

    assertThat(described).containsExactlyInAnyOrderElementsOf(MODELS.keySet());
  }
}
