package dev.cascade.cli.audit.gate;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Changes one or two values of rich inputs (issue 68). In the resources, «J:a|b» marks a change
 * that is judged, «L:a|b» one that is listed, and «H:a|b» a harmless one. Any other number is
 * changed too, and must not be silent.
 */
@Tag("incident")
class NoSilentChangeTest {
  private static final boolean IS_FULL = Boolean.getBoolean("cascade.full");
  private static final Pattern VALUE =
      Pattern.compile("«(.):(.*?)\\|(.*?)»|(?<=[ ='\"])(?!80\\b)[0-9]+");

  @TempDir Path folder = Path.of("");
  private String files = "";
  private final Map<List<Integer>, Compared> results = new LinkedHashMap<>();

  private String changedAt(List<Integer> starts) {
    return VALUE
        .matcher(files)
        .replaceAll(
            value -> {
              int step = starts.contains(value.start()) ? 1 : 0;
              return Matcher.quoteReplacement(
                  value.group(1) == null
                      ? String.valueOf(Integer.parseInt(value.group()) + step)
                      : value.group(2 + step));
            });
  }

  private Compared compared(MatchResult... values) throws IOException {
    List<Integer> starts = Stream.of(values).map(MatchResult::start).toList();
    if (!results.containsKey(starts)) {
      results.put(starts, Compared.of(folder, changedAt(List.of()), changedAt(starts)));
    }
    return Objects.requireNonNull(results.get(starts));
  }

  private String place(MatchResult value) {
    return files.substring(files.lastIndexOf('\n', value.start()) + 1, value.end()).strip();
  }

  private static List<String> words(Compared result) {
    return Pattern.compile("[A-Za-z_]{4,}")
        .matcher(String.join(" ", result.listed()))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  static List<String> resources() {
    return IS_FULL ? List.of("kubernetes.txt", "compose.txt") : List.of("compose.txt");
  }

  @ParameterizedTest
  @MethodSource("resources")
  void eachChangeIsJudgedListedOrHarmless(String resource) throws IOException {
    try (InputStream bytes =
        Objects.requireNonNull(NoSilentChangeTest.class.getResourceAsStream(resource))) {
      files = new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
    }
    List<MatchResult> values = VALUE.matcher(files).results().toList();
    Random random = new Random(1);
    SoftAssertions all = new SoftAssertions();
    for (int i = 0; i < values.size(); i += IS_FULL ? 1 : 1 + random.nextInt(20)) {
      MatchResult one = values.get(i);
      Compared alone = compared(one);
      String outcome =
          (alone.judged().isEmpty() ? "" : "J") + (alone.listed().isEmpty() ? "" : "L");
      all.assertThat(outcome.isEmpty() ? "H" : outcome)
          .as("%s: %s", place(one), alone)
          .matches(Objects.requireNonNullElse(one.group(1), "J|L"));

      // Neighbours are the likeliest to hide each other.
      MatchResult other =
          values.get(
              (i + 1 + (i % 4 == 0 ? random.nextInt(values.size() - 1) : 0)) % values.size());
      Compared both = compared(one, other);
      for (Compared part : List.of(alone, compared(other))) {
        boolean isKept =
            words(both).containsAll(words(part))
                && part.judged().stream()
                    .allMatch(words -> both.all().contains(words.split(":", 2)[0]));
        all.assertThat(isKept)
            .as("%s and %s: %s has %s", place(one), place(other), both, part)
            .isTrue();
      }
    }
    all.assertAll();
  }
}
