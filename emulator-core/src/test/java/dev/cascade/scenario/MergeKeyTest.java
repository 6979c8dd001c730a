package dev.cascade.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.YamlParser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergeKeyTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {<<: *a}          | a
          {<<: *a, x: own}  | own
          {x: own, <<: *a}  | own
          {<<: [*b, *a]}    | b
          {<<: {<<: *b}}    | b
          {'<<': *a}        |
          """)
  void ownKeysWinOverMergedOnesAndEarlierMappingsOverLater(String mapping, String x) {
    String text = "a: &a {x: a}\nb: &b {x: b}\nmerged: " + mapping;

    Mapping file = (Mapping) YamlParser.parse(new ScenarioSource("a.yaml", text), new Problems());

    assertThat(((Mapping) file.get("merged")).text("x")).isEqualTo(x);
  }
}
