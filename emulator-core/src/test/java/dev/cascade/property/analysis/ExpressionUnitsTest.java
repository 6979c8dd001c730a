package dev.cascade.property.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.MetricInfo;
import dev.cascade.property.Vocabulary;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An expression's value is written in the unit of what it reads. */
class ExpressionUnitsTest {

  private static final Units UNITS =
      new Units(
          new Vocabulary(
              List.of(
                  MetricInfo.counter("a_total", ""),
                  MetricInfo.counter("b_total", ""),
                  MetricInfo.counter("sent_total", "").unit(MetricInfo.Unit.BYTES),
                  MetricInfo.counter("agent_cpu_nanoseconds_total", ""),
                  MetricInfo.gauge("lag_seconds", ""),
                  MetricInfo.gauge("queue_length", ""),
                  MetricInfo.histogram("wait_seconds", "")),
              List.of()));

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      delimiter = ';',
      value = {
        "ratio('a_total', 'b_total') > 95%; 0.07432; 7.43 %",
        "0.95 < ratio('a_total', 'b_total'); 0.5; 50 %",
        "1 - orElse(ratio('a_total', 'b_total'), 0); 0.25; 25 %",
        "100 * ratio('a_total', 'b_total'); 25; 25",
        "quantile(0.95, 'wait_seconds', '5m') < 0.05; 0.1014; 101ms",
        "quantile(0.95, 'wait_seconds') - mean('wait_seconds'); 0.02; 20ms",
        "quantile(0.95, 'wait_seconds') / mean('wait_seconds'); 3; 3",
        "max(gauge('lag_seconds')) < 5; 2; 2s",
        "sum(gauge('queue_length')) >= 3; 7; 7",
        "sum(rate('a_total')) < 20; 48; 48/s",
        "increase('a_total', '1m') < 1; 424; 424",
        "rate('sent_total'); 1500000; 1.5 MB/s",
        "total('sent_total'); 0; 0 B",
        "sum(rate('agent_cpu_nanoseconds_total', '10s')) < 2e7 * 90; 14338250000; 14.3 cores",
        "total('agent_cpu_nanoseconds_total'); 2500000000; 2.5s",
        "rate('agent_cpu_nanoseconds_total') / 1e9; 14.3; 14.3",
        "rate('unknown_total'); 3; 3"
      })
  void writesTheValueInItsUnit(String expression, double value, String written) {
    assertThat(UNITS.of(expression).write(value)).isEqualTo(written);
  }
}
