package dev.cascade.node;

import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/**
 * Builds a {@link Reference}. It has the methods that {@code RecordBuilder} generates, and is
 * written out because a generated class cannot keep the factory of an earlier release.
 */
@NullUnmarked // a component is null until it is set
public class ReferenceCopy {
  private String entry;
  private List<String> models;
  private List<String> others;
  private String key;

  private ReferenceCopy() {}

  public static Reference Reference(
      String entry, List<String> models, List<String> others, String key) {
    return new Reference(entry, models, others, key);
  }

  public static Reference Reference(String entry, List<String> models, List<String> others) {
    return new Reference(entry, models, others);
  }

  public static ReferenceCopy builder() {
    return new ReferenceCopy();
  }

  public static ReferenceCopy of(Reference from) {
    return builder()
        .entry(from.entry())
        .models(from.models())
        .others(from.others())
        .key(from.key());
  }

  /** Returns the components by their names. */
  public static Stream<Map.Entry<String, Object>> stream(Reference from) {
    return Stream.of(
        new SimpleImmutableEntry<>("entry", from.entry()),
        new SimpleImmutableEntry<>("models", from.models()),
        new SimpleImmutableEntry<>("others", from.others()),
        new SimpleImmutableEntry<>("key", from.key()));
  }

  public Reference build() {
    return new Reference(entry, models, others, key);
  }

  public String entry() {
    return entry;
  }

  public ReferenceCopy entry(String value) {
    entry = value;
    return this;
  }

  public List<String> models() {
    return models;
  }

  public ReferenceCopy models(List<String> value) {
    models = value;
    return this;
  }

  public List<String> others() {
    return others;
  }

  public ReferenceCopy others(List<String> value) {
    others = value;
    return this;
  }

  public String key() {
    return key;
  }

  public ReferenceCopy key(String value) {
    key = value;
    return this;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ReferenceCopy that
        && Objects.equals(entry, that.entry)
        && Objects.equals(models, that.models)
        && Objects.equals(others, that.others)
        && Objects.equals(key, that.key);
  }

  @Override
  public int hashCode() {
    return Objects.hash(entry, models, others, key);
  }

  @Override
  public String toString() {
    return "ReferenceCopy[entry=%s, models=%s, others=%s, key=%s]"
        .formatted(entry, models, others, key);
  }
}
