package dev.cascade.models.balancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.node.PathPattern;
import dev.cascade.node.Router;
import dev.cascade.scenario.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteTest {
  private static final BalancerConfig EDGE =
      Settings.of(
          BalancerConfig.class,
          """
          target: web
          routes:
            - {host: Admin.example, target: admin}
            - {host: "*.cdn.example", path: /img/*, target: images}
            - {path: /orders/**, target: orders}
            - {prefix: /ship, target: shipping}
          """);

  @ParameterizedTest
  @CsvSource({
    "'', /orders/1, orders",
    "'', /orders, orders",
    "'', /orders-old, web",
    "'', /shipping, shipping",
    "admin.EXAMPLE:8080, /orders/1, admin",
    "a.b.cdn.example, /img/1, images",
    "cdn.example, /img/1, web",
    "a.cdn.example, /orders/1, orders",
    ", /img/1, admin images web",
    ", /orders/1, admin orders"
  })
  void selectsTheFirstRouteThatMatches(String host, String path, String targets) {
    assertThat(EDGE.ways(host, path)).map(Router.Way::target).containsExactly(targets.split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {} | neither a target nor routes
          {routes: [{path: /a, prefix: /a, target: b}]} | Maybe make two routes?
          {routes: [{path: a, target: b}]} | Maybe /a?
          {routes: [{prefix: /a/**, target: b}]} | not a pattern
          {routes: [{host: "a:80", target: b}]} | without scheme, port or path
          {routes: [{timeout: 0s, target: b}]} | must be longer than zero
          """)
  void rejectsInvalidRoutes(String yaml, String message) {
    assertThatThrownBy(() -> Settings.of(BalancerConfig.class, yaml)).hasMessageContaining(message);
  }

  /** Compares all patterns and prefixes of two segments by all paths of four. */
  @Test
  void comparisonsOfPatternsAgreeWithThePathsThatTheyMatch() {
    List<String> paths = paths(List.of("a", "ab", "c", ""), 4);
    List<String> patterns = new ArrayList<>(paths(List.of("a", "ab", "*", "{id}"), 2));
    Stream.of("", "/a", "/ab", "/*").forEach(start -> patterns.add(start + "/**"));
    List<Route> routes = new ArrayList<>(List.of(Route.toAll("any")));
    patterns.forEach(
        path -> routes.add(new Route(path, null, null, "any", null, RouteExtras.NONE)));
    paths(List.of("a", "ab", ""), 2)
        .forEach(
            prefix -> routes.add(new Route(null, prefix, null, "any", null, RouteExtras.NONE)));
    for (Route route : routes) {
      for (String pattern : patterns) {
        List<String> matched =
            paths.stream().filter(path -> PathPattern.matches(pattern, path)).toList();
        assertThat(route.mayTake(pattern))
            .as("%s may take %s", route, pattern)
            .isEqualTo(matched.stream().anyMatch(route::takesPath));
        if (route.takesAll(pattern)) {
          assertThat(matched).as("%s takes all %s", route, pattern).allMatch(route::takesPath);
        }
      }
      for (Route later : routes.stream().filter(route::covers).toList()) {
        assertThat(paths.stream().filter(later::takesPath))
            .as("%s covers %s", route, later)
            .allMatch(route::takesPath);
      }
    }
  }

  private static List<String> paths(List<String> segments, int depth) {
    List<String> all = new ArrayList<>();
    for (String segment : segments) {
      all.add("/" + segment);
      if (depth > 1) {
        paths(segments, depth - 1).forEach(rest -> all.add("/" + segment + rest));
      }
    }
    return all;
  }
}
