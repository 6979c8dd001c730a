package dev.cascade.scenario.graph;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.RecordShape.RecordKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A setting without its annotation would be absent from every audit in silence (issue 68). */
class MeaningsTest {
  record Plain(int threads, int lanes) {}

  record Declared(int threads, @Means(Meaning.SLOTS) int lanes) {}

  /** The keys of the models that are scaled, as Record.key, down to each rule. */
  private static Map<String, RecordKey> scaledKeys() {
    Map<String, RecordKey> keys = new TreeMap<>();
    ModelCatalog.load().models().values().stream()
        .filter(model -> model.configType().isAnnotationPresent(Scales.Complete.class))
        .forEach(model -> collect(model.configType(), keys));
    return keys;
  }

  private static void collect(Class<?> type, Map<String, RecordKey> keys) {
    for (RecordKey key :
        RecordShape.isMapping(type) ? RecordShape.of(type).keys() : List.<RecordKey>of()) {
      JavaType inner = key.type().isContainerType() ? key.type().getContentType() : key.type();
      if (keys.put(type.getSimpleName() + "." + key.name(), key) == null && key.scaling() == null) {
        collect(inner.getRawClass(), keys);
      }
    }
  }

  @Test
  void everyNumberRateAndCpuTimeHasARule() {
    Map<String, RecordKey> keys = scaledKeys();
    keys.values()
        .removeIf(
            key ->
                !key.type().getRawClass().getSimpleName().matches("(?i)int(eger)?|long|double|Rate")
                    && !key.name().matches("cpu|.*Cpu"));

    assertThat(keys).containsKeys("QueueConfig.maxLength", "Endpoint.cpu", "LoadConfig.rate");
    assertThat(keys).allSatisfy((name, key) -> assertThat(key.scaling()).as(name).isNotNull());
  }

  @Test
  void usualNamesHaveTheirMeaningExceptForHomonyms() {
    Map<String, RecordKey> keys = scaledKeys();
    keys.values()
        .removeIf(
            key ->
                List.of(key.meaning(), Meaning.OTHER, Meaning.LABEL)
                    .contains(Meaning.ofKey(key.name())));

    assertThat(keys)
        .containsOnlyKeys(
            "Call.replicas",
            "Caching.target",
            "Lookup.queries",
            "Stage.target",
            "WorkerConfig.queue");
  }

  @Test
  void nameOfABreakerLimitsNothing() {
    assertThat(scaledKeys())
        .hasEntrySatisfying(
            "CircuitBreaker.name", key -> assertThat(key.meaning()).isEqualTo(Meaning.LABEL));
  }

  @Test
  void onlyARecordWithoutAnnotationsGoesByNames() {
    assertThat(RecordShape.of(Plain.class).keys())
        .extracting(RecordKey::meaning)
        .containsExactly(Meaning.SLOTS, Meaning.OTHER);
    assertThat(RecordShape.of(Declared.class).keys())
        .extracting(RecordKey::meaning)
        .containsExactly(Meaning.OTHER, Meaning.SLOTS);
  }
}
