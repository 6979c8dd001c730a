package dev.cascade.models.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Routes match as those of pathType Prefix do in Kubernetes' documentation of Ingress. */
class IngressConfigTest {
  @ParameterizedTest
  @CsvSource({
    "/, /anything, /",
    "/foo, /foo/, /foo",
    "/foo/, /foo, /foo/",
    "/aaa/bb, /aaa/bbb,",
    "/aaa/bbb, /aaa/bbb/ccc, /aaa/bbb",
    "/ /aaa /aaa/bbb, /aaa/bbb, /aaa/bbb",
    "/ /aaa /aaa/bbb, /aaa/ccc, /aaa",
    "/ /aaa /aaa/bbb, /ccc, /",
    "/aaa, /a,",
    "/, /health,",
  })
  void theLongestPrefixOfWholeSegmentsApplies(String prefixes, String path, String expected) {
    Map<String, String> routes = new TreeMap<>();
    for (String prefix : prefixes.split(" ", -1)) {
      routes.put(prefix, prefix);
    }
    var ingress =
        new IngressConfig("/health", routes, DurationDistribution.constant(Duration.ZERO), null);

    assertThat(ingress.serviceFor(path)).isEqualTo(expected);
  }

  /**
   * As with the exact locations of ingress-nginx; the Ingress API gives all three to the longer.
   */
  @ParameterizedTest
  @CsvSource({"/foo, short", "/foo/, long", "/foo/bar, long"})
  void aRouteThatEqualsThePathComesBeforeOneWithASlash(String path, String expected) {
    var ingress =
        new IngressConfig(
            "/health",
            Map.of("/foo", "short", "/foo/", "long"),
            DurationDistribution.constant(Duration.ZERO),
            null);

    assertThat(ingress.serviceFor(path)).isEqualTo(expected);
  }
}
