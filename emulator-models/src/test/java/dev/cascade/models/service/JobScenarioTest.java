package dev.cascade.models.service;

import static dev.cascade.scenario.Settings.withDefaults;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.TestWorld;
import dev.cascade.node.HostSpec.CpuDiscipline;
import dev.cascade.node.QueueSpec;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Background jobs of servers. */
class JobScenarioTest {
  private static TestWorld world(Job job) {
    Endpoint endpoint = Endpoint.cpu("/", DurationDistribution.constant(Duration.ofMillis(1)));
    ServiceConfig config =
        new ServiceConfig(
                1, QueueSpec.of(10), List.of(endpoint), 1, CpuDiscipline.PROCESSOR_SHARING)
            .jobs(job);
    return TestWorld.start(1, TestWorld.entry("web", new ServiceModel(), config, 1));
  }

  private static Job job(Duration cpu, int maxConcurrency, boolean inStep) {
    return withDefaults(JobCopy.builder())
        .name("report")
        .every(Duration.ofSeconds(10))
        .cpu(DurationDistribution.constant(cpu))
        .hold(DurationDistribution.constant(Duration.ZERO))
        .maxConcurrency(maxConcurrency)
        .inStep(inStep)
        .build();
  }

  private static long started(TestWorld world) {
    return world.count("service_jobs_started_total", "service=\"web\"", "job=\"report\"");
  }

  private static long skipped(TestWorld world) {
    return world.count("service_jobs_skipped_total", "service=\"web\"", "job=\"report\"");
  }

  @Test
  void aJobStartsOnceInEachInterval() {
    try (TestWorld world = world(job(Duration.ofSeconds(4), 1, false))) {
      world.runFor(Duration.ofSeconds(100));
      assertThat(started(world)).isEqualTo(10);
      assertThat(skipped(world)).isZero();
    }
  }

  /** A run of 15 s on one core: each second start is skipped. */
  @Test
  void aRunThatIsDueWhileTheLastOneGoesOnIsSkipped() {
    try (TestWorld world = world(job(Duration.ofSeconds(15), 1, false))) {
      world.runFor(Duration.ofSeconds(100));
      assertThat(started(world)).isEqualTo(5);
      assertThat(skipped(world)).isEqualTo(5);
    }
  }

  @Test
  void jobsInStepStartAtMultiplesOfTheirInterval() {
    try (TestWorld world = world(job(Duration.ofSeconds(1), 1, true))) {
      world.runFor(Duration.ofMillis(9_999));
      assertThat(started(world)).isZero();
      world.runFor(Duration.ofMillis(2));
      assertThat(started(world)).isEqualTo(1);
    }
  }
}
