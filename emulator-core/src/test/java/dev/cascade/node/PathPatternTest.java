package dev.cascade.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathPatternTest {
  @ParameterizedTest
  @CsvSource({
    "/orders/{id}, /orders/7, true",
    "/orders/{id}, /orders/, false",
    "/orders/{id}, /orders/7/items, false",
    "/orders/*/items, /orders/7/items, true",
    "/static/**, /static, true",
    "/static/**, /static/a/b.css, true",
    "/static/**, /statics/a, false",
    "/**, /, true",
    "/a*, /ab, false",
    "/orders, /orders/, false"
  })
  void matchesWholeSegments(String pattern, String path, boolean matches) {
    assertThat(PathPattern.matches(pattern, path)).isEqualTo(matches);
  }

  @Test
  void prefersAnExactPathAndThenTheFirstPattern() {
    List<String> patterns = List.of("/orders/{id}", "/**", "/orders/new");
    assertThat(PathPattern.first(patterns, "/orders/new")).isEqualTo("/orders/new");
    assertThat(PathPattern.first(patterns, "/orders/7")).isEqualTo("/orders/{id}");
    assertThat(PathPattern.first(patterns, "/cart")).isEqualTo("/**");
    assertThat(PathPattern.first(patterns.subList(0, 1), "/cart")).isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "/**, /api/v1, true",
    "/{v}/orders, /api/, true",
    "/{v}, /api/v1, false",
    "/web/*, /api, false"
  })
  void knowsWhetherItReachesBelowAPrefix(String pattern, String prefix, boolean reaches) {
    assertThat(PathPattern.reaches(pattern, prefix)).isEqualTo(reaches);
  }

  @Test
  void agreesWithARegularExpressionOnGeneratedPaths() {
    SplittableRandom random = new SplittableRandom(35);
    for (int i = 0; i < 5000; i++) {
      String start = path(random, List.of("a", "b", "*", "{x}"));
      boolean takesRest = random.nextBoolean();
      String path = path(random, List.of("a", "b", "c", ""));
      String regex = start.replaceAll("\\*|\\{x}", "[^/]+") + (takesRest ? "(/.*)?" : "");
      String pattern = start + (takesRest ? "/**" : "");
      assertThat(PathPattern.matches(pattern, path))
          .as("%s and %s", pattern, path)
          .isEqualTo(Pattern.matches(regex, path));
    }
  }

  private static String path(SplittableRandom random, List<String> segments) {
    StringBuilder path = new StringBuilder();
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      path.append('/').append(segments.get(random.nextInt(segments.size())));
    }
    return path.toString();
  }
}
