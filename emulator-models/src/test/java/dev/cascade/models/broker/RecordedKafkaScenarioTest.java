package dev.cascade.models.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The models against the outcomes that {@code BrokerRealityIT} has recorded (issue 84). */
@Tag("incident")
class RecordedKafkaScenarioTest {
  @ParameterizedTest
  @EnumSource
  void modelHasTheRealOutcome(KafkaCase scenario) throws IOException {
    KafkaOutcome model = ModelledKafka.outcome(scenario);
    KafkaOutcome real = KafkaOutcome.median(scenario, Files.readAllLines(KafkaOutcome.RECORDED));

    assertThat(real.differences(scenario, model)).isEmpty();
  }
}
