package dev.cascade.models.database;

import static dev.cascade.scenario.Settings.withDefaults;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.node.Demand;
import dev.cascade.node.HostSpec.CpuDiscipline;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Utilization;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class QueryLoadTest {
  private static final Query READ = query("/read", 10, 0, null, false);
  private static final Query WRITE = query("/write", 5, 20, RowLock.uniform(4), true);

  @Test
  void primaryDoesAllWritesAndItsShareOfTheReads() {
    Map<String, Double> needed = needed(3, new Demand("db", "/read", 300, 300), writes(40));

    assertThat(needed.get("cores")).isCloseTo((100 * 0.010 + 40 * 0.005) / 2, within(1e-9));
    assertThat(needed.get("connections")).isCloseTo((100 * 0.010 + 40 * 0.025) / 50, within(1e-9));
  }

  /** Each of four rows is locked for 20 ms by a quarter of 40 writes a second. */
  @Test
  void rowServesOneWriteAfterTheOther() {
    assertThat(needed(1, writes(40)).get("busiest row of rows")).isCloseTo(0.2, within(1e-9));
  }

  @Test
  void replicasApplyOneChangeAfterTheOther() {
    assertThat(needed(2, writes(500)).get("replicas, which apply its changes"))
        .isCloseTo(1.5, within(1e-9));
    assertThat(needed(1, writes(500))).hasSize(3);
  }

  private static Demand writes(double perSecond) {
    return new Demand("db", "/write", perSecond, perSecond);
  }

  private static Map<String, Double> needed(int hosts, Demand... asked) {
    DatabaseConfig config =
        withDefaults(DatabaseConfigCopy.builder())
            .givenMaxConnections(50)
            .queue(QueueSpec.of(1))
            .queries(List.of(READ, WRITE))
            .cores(2)
            .cpuDiscipline(CpuDiscipline.PROCESSOR_SHARING)
            .apply(ms(3))
            .build();
    return new QueryLoad(config, List.of(asked), hosts, hosts, config.cores())
        .utilization().stream()
            .collect(Collectors.toMap(Utilization::resource, Utilization::share));
  }

  private static Query query(String path, int cpu, int hold, RowLock lock, boolean write) {
    return withDefaults(QueryCopy.builder())
        .name(path)
        .path(path)
        .cpu(ms(cpu))
        .hold(ms(hold))
        .lock(lock)
        .write(write)
        .build();
  }

  private static DurationDistribution ms(int millis) {
    return DurationDistribution.constant(Duration.ofMillis(millis));
  }
}
