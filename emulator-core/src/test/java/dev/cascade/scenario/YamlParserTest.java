package dev.cascade.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.random.RandomStream;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlParser;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;

/** Long texts cost work in proportion to their length, and the parser reads them as they are. */
class YamlParserTest {
  private static final int TOO_LONG = 5_000_000;

  private static void read(String text) {
    new ScenarioReader(TestModels.CATALOG).read(new ScenarioSource("f.yaml", text), Overrides.NONE);
  }

  static Stream<Arguments> longTexts() {
    return Stream.of(
        Arguments.of("word", "title: ", "x", ""),
        Arguments.of("words", "title: ", "xxxxxxxxx ", ""),
        Arguments.of("single quotes", "title: '", "x", "'"),
        Arguments.of("double quotes", "title: \"", "xxxxxxxxx ", "\""),
        Arguments.of("several lines", "title: x", "\n  " + "x".repeat(70), ""),
        Arguments.of("literal block", "title: |\n  ", "x", ""),
        Arguments.of("folded block", "title: >", "\n  " + "x".repeat(70), ""),
        Arguments.of("key", "? ", "xxxxxxxxx ", "\n: 1"),
        Arguments.of("anchor", "title: &", "x", " 1"),
        Arguments.of("comment", "title: x # ", "x ", ""));
  }

  @Tag("incident")
  @ParameterizedTest(name = "{0}")
  @MethodSource("longTexts")
  void refusesLongTextWithLinearWork(String name, String before, String repeated, String after) {
    String text = before + repeated.repeat(TOO_LONG / repeated.length()) + after;
    long allocated = allocatedBytes();

    assertThatThrownBy(() -> read(text)).hasMessageContaining("more than 4194304 characters");

    // Copying the window for each 1,024 characters allocates thousands of bytes a character.
    assertThat(allocatedBytes() - allocated).isLessThan(200L * TOO_LONG);
  }

  private static long allocatedBytes() {
    return ((com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean())
        .getCurrentThreadAllocatedBytes();
  }

  @Test
  void locatesForbiddenCharacterFarFromTheStart() {
    assertThatThrownBy(() -> read("# comment\n".repeat(1_000) + "a: \u0007"))
        .hasMessageContaining("f.yaml:1001:4")
        .hasMessageContaining("U+0007");
  }

  @Test
  void readsGeneratedTextsAsSnakeYamlDoes() {
    List<String> parts = List.of(" ", "\n", "'", "\"", ": ", " #", "ä", "😀", "x".repeat(700));
    RandomStream random = RandomStream.of(1);
    for (int round = 0; round < 200; round++) {
      StringBuilder value = new StringBuilder("a");
      for (int left = random.nextInt(30); left > 0; left--) {
        value.append(parts.get(random.nextInt(parts.size())));
      }
      DumperOptions style = new DumperOptions();
      style.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
      style.setDefaultScalarStyle(ScalarStyle.values()[round % ScalarStyle.values().length]);
      String text = new Yaml(style).dump(Map.of("key", value.toString()));

      Tree tree = YamlParser.parse(new ScenarioSource("f.yaml", text), new Problems());

      Tree.Mapping mapping = (Tree.Mapping) Objects.requireNonNull(tree, text);
      Tree read = Objects.requireNonNull(mapping.entries().get("key")).value();
      assertThat(((Tree.Scalar) read).text())
          .as(text)
          .isEqualTo(new Yaml().loadAs(text, Map.class).get("key"));
    }
  }
}
