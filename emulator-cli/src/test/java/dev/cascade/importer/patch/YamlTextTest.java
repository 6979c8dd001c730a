package dev.cascade.importer.patch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** Edits of generated files, judged by SnakeYAML's own loader, and by git and patch. */
@Tag("incident")
class YamlTextTest {
  private static final int FILES = 400;
  private static final int EDITS = 3;

  @TempDir Path top;

  /** Writes a random mapping in a random style. */
  private static final class Writer {
    private final Random random;
    private final int step;
    private final StringBuilder text = new StringBuilder();
    private int names;

    Writer(Random random) {
      this.random = random;
      this.step = 2 + random.nextInt(3);
    }

    String file() {
      text.append(pick("", "---\n", "# note \uD83D\uDE00\n", "\uFEFF"));
      mapping(0, "", 3);
      String whole = random.nextInt(4) == 0 ? text.toString().stripTrailing() : text.toString();
      return random.nextBoolean() ? whole : whole.replace("\n", "\r\n");
    }

    private String pick(String... options) {
      return options[random.nextInt(options.length)];
    }

    private String scalar() {
      return pick(
          "7", "word", "'it''s'", "\"a: #b\"", "250m", "\"\uD83D\uDE00\"", "&a" + names++ + " 3");
    }

    private String flow(int depth) {
      List<String> entries = new ArrayList<>();
      for (int i = random.nextInt(3); i > 0; i--) {
        entries.add(
            "k"
                + names++
                + ": "
                + (depth > 0 && random.nextBoolean() ? flow(depth - 1) : scalar()));
      }
      return "{" + String.join(pick(", ", ","), entries) + "}";
    }

    private void mapping(int indent, String dash, int depth) {
      String lead = " ".repeat(indent - dash.length()) + dash;
      for (int i = 1 + random.nextInt(3); i > 0; i--, lead = " ".repeat(indent)) {
        String end = pick("\n", "\n", "  # note " + names + "\n", "\n\n");
        text.append(lead).append("k").append(names++).append(':');
        switch (random.nextInt(depth == 0 ? 4 : 7)) {
          case 0 -> text.append(' ').append(flow(1)).append(end);
          case 1 ->
              text.append(pick("", " ~", " |-\n" + " ".repeat(indent + step) + "a: b"))
                  .append('\n');
          case 2, 3 -> text.append(' ').append(scalar()).append(end);
          case 4 -> {
            text.append(end);
            int inner = indent + 2 + (random.nextBoolean() ? step : 0);
            for (int items = 1 + random.nextInt(2); items > 0; items--) {
              mapping(inner, "- ", depth - 1);
            }
          }
          default -> {
            text.append(end);
            mapping(indent + step, "", depth - 1);
          }
        }
      }
    }
  }

  @SuppressWarnings("unchecked") // the writer makes only such mappings
  private static Map<String, Object> mapping(Object value) {
    return (Map<String, Object>) value;
  }

  /** Makes a random edit of a text, and the same of its content. */
  private static Optional<String> edit(String text, Map<String, Object> content, Random random) {
    YamlText yaml = new YamlText(text, false);
    List<String> path = new ArrayList<>(List.of("0"));
    Object value = List.<Object>of(42, "25%", "5", "no", "/a b").get(random.nextInt(5));
    for (Map<String, Object> map = content; ; ) {
      if (map.isEmpty() || random.nextInt(4) == 0) {
        String key = "new" + random.nextInt(1 << 30);
        path.addAll(List.of(key, "inner"));
        map.put(key, new LinkedHashMap<>(Map.of("inner", value)));
        return yaml.with(path, value);
      }
      String key = List.copyOf(map.keySet()).get(random.nextInt(map.size()));
      Object inner = map.get(key);
      path.add(key);
      if (map.size() > 1 && random.nextInt(6) == 0) {
        map.remove(key);
        return yaml.without(path);
      } else if (inner instanceof List<?> list && random.nextBoolean()) {
        int index = random.nextInt(list.size());
        path.add(String.valueOf(index));
        map = mapping(list.get(index));
      } else if (inner instanceof List<?> list) {
        List<Object> longer = new ArrayList<>(List.of(new LinkedHashMap<>(Map.of("name", value))));
        Optional<String> edited = yaml.with(path, longer);
        longer.addAll(list);
        map.put(key, longer);
        return edited;
      } else if (inner instanceof Map) {
        map = mapping(inner);
      } else if (inner == null && random.nextBoolean()) {
        path.add("inner");
        map.put(key, new LinkedHashMap<>(Map.of("inner", value)));
        return yaml.with(path, value);
      } else {
        map.put(key, value);
        return yaml.with(path, value);
      }
    }
  }

  @Test
  void editsChangeNothingElseAndTheirDiffsApply() throws Exception {
    Project project = new Project(top);
    Map<String, String> originals = new LinkedHashMap<>();
    Map<String, String> results = new LinkedHashMap<>();
    StringBuilder diff = new StringBuilder();
    int made = 0;
    for (int seed = 0; seed < FILES; seed++) {
      Random random = new Random(seed * 7919L);
      String original = new Writer(random).file();
      String text = original;
      for (int i = 0; i < EDITS; i++) {
        Map<String, Object> content = new Yaml().load(text);
        int keys = content.toString().split("=", -1).length;
        Optional<String> edited = edit(text, content, random);
        boolean removes = content.toString().split("=", -1).length < keys;
        String story = "seed %d:%n%s%n=>%n%s".formatted(seed, text, edited.orElse("refused"));

        assertThat(edited.isPresent() || removes).as(story).isTrue();
        if (edited.isPresent()) {
          assertThat(new Yaml().<Object>load(edited.get())).as(story).isEqualTo(content);
          assertThat(removes || notes(edited.get()).equals(notes(text))).as(story).isTrue();
          assertThat(edited.get())
              .as(story)
              .doesNotContainPattern(text.contains("\r") ? "[^\r]\n" : "\r");
          text = edited.get();
          made++;
        }
      }
      if (!text.equals(original)) {
        String name = "file " + seed + ".yaml";
        originals.put(name, original);
        results.put(name, text);
        diff.append(UnifiedDiff.header(name)).append(UnifiedDiff.hunks(original, text));
      }
    }

    assertThat(made).isGreaterThan(FILES * EDITS * 9 / 10);
    for (String command : List.of("git -c core.autocrlf=false apply", "patch -p1")) {
      for (Map.Entry<String, String> file : originals.entrySet()) {
        project.file(file.getKey(), file.getValue());
      }
      project.apply(diff.toString(), command.split(" ", -1));
      for (Map.Entry<String, String> file : results.entrySet()) {
        assertThat(project.text(file.getKey())).as(command).isEqualTo(file.getValue());
      }
    }
  }

  private static String notes(String text) {
    return text.lines()
        .filter(line -> line.contains("# note"))
        .map(line -> line.substring(line.indexOf("# note")))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          x: &x {n: 1}/a:/  <<: *x/  b: 2 ~ a.n ~ x: &x {n: 1}/a:/  <<: *x/  b: 2/  "n": 5
          x: &x 1/a: *x ~ a ~ x: &x 1/a: 5
          x: &x {k: 1}/a: *x ~ a.k ~ x: &x {k: 5}/a: *x
          {/  "a": 1/} ~ b.c ~ {/  "a": 1,/  "b": {"c": 5}/}
          a: "25%" ~ a ~ a: 5
          a: [1] ~ a ~ refused
          a: 1 ~ a.b ~ refused
          a: [1 ~ a ~ refused
          """)
  void respectsAnchorsAndJson(String text, String path, String result) {
    assertThat(
            new YamlText(text.replace('/', '\n'), false)
                .with(List.of(("0." + path).split("\\.", -1)), 5)
                .orElse("refused"))
        .isEqualTo(result.replace('/', '\n'));
  }
}
