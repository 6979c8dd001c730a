package dev.cascade.property.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.MetricInfo;
import dev.cascade.property.CompiledProperty;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Vocabulary;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the text that describes a property's measured quantity. */
class ClaimTest {
  private static final Vocabulary VOCABULARY =
      new Vocabulary(
          List.of(
              MetricInfo.counter("a_total", "", "x", "outcome"),
              MetricInfo.counter("http_client_requests_total", "", "path", "outcome"),
              MetricInfo.counter("a_failed", ""),
              MetricInfo.histogram("b_seconds", ""),
              MetricInfo.gauge("c", "")),
          List.of());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "ratio('a_failed', 'a_total', '10s') < 0.05 | the failure rate of a_total over 10s | below 5 %",
        "ratio('a_total{x=\"ok\"}', 'a_total') > 0.995 | the share of a_total with x=ok | above 99.5 %",
        "success('/cart') > 95% | the success rate of requests (path=/cart) over 10s | above 95 %",
        "2 * 3 >= total('a_total{x!=\"ok\"}') | the count of a_total (x!=ok) | at most 6",
        "!(rate('a_total', '1m') > 5) | the rate of a_total over 1m | at most 5/s",
        "quantile(0.95, 'b_seconds') < 0.1 | the 95th percentile of b_seconds | below 100ms",
        "quantile(0.92, 'b_seconds') < 0.1 | the 92nd percentile of b_seconds | below 100ms",
        "quantile(0.12, 'b_seconds') < 0.1 | the 12th percentile of b_seconds | below 100ms",
        "max(gauge('c')) >= 4 | the maximum of c | at least 4",
        "`seconds() < 60 || orElse(sum(gauge('c')), 0.0) >= 1` | c | at least 1",
      })
  void quantityAndBoundReadAsASentence(String expression, String quantity, String demanded) {
    Claim claim = Claim.of(CompiledProperty.of(PropertySpec.always("p", expression), VOCABULARY));

    assertThat(claim).isNotNull();
    assertThat(claim.quantity()).isEqualTo(quantity);
    assertThat(claim.demanded()).isEqualTo(demanded);
  }
}
