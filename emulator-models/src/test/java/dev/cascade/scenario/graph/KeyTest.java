package dev.cascade.scenario.graph;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.config.RecordShape;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A key that no record has would be silently absent from every audit. */
class KeyTest {
  private final Set<Class<?>> seen = new HashSet<>();
  private final Set<String> names = new TreeSet<>();

  private void collect(Class<?> type) {
    if (type.isRecord() && RecordShape.isMapping(type) && seen.add(type)) {
      for (RecordShape.RecordKey key : RecordShape.of(type).keys()) {
        names.add(key.name());
        JavaType inner = key.type();
        while (inner.isContainerType()) {
          inner = inner.getContentType();
        }
        collect(inner.getRawClass());
      }
    }
  }

  @Test
  void everyKeyIsInTheSettingsOfAModelOrAnEntry() {
    ModelCatalog.load().models().values().forEach(model -> collect(model.configType()));
    Arrays.stream(TopologyEntry.class.getRecordComponents())
        .map(RecordComponent::getName)
        .forEach(names::add);

    assertThat(Key.values()).filteredOn(key -> !names.contains(key.text)).isEmpty();
    assertThat(names).doesNotContain("maxConections");
  }
}
