package dev.cascade.node;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A name in a configuration that stands for another entry of the topology.
 *
 * @param entry the name; {@code cluster/cart} stands for one service of an entry
 * @param models the models that the entry may have; any if empty
 * @param others other names valid in this position, used as suggestions for a typo
 * @param key the setting that restricts the models, for the error; null if they always are
 */
@RecordBuilder
public record Reference(
    String entry, List<String> models, List<String> others, @Nullable String key) {
  public Reference {
    models = List.copyOf(models);
    others = List.copyOf(others);
  }

  /** A reference whose models depend on no setting. */
  public Reference(String entry, List<String> models, List<String> others) {
    this(entry, models, others, null);
  }

  /** Returns a copy whose models are restricted only because this key is set. */
  public Reference becauseOf(String newKey) {
    return ReferenceCopy.of(this).key(newKey).build();
  }

  /** Returns a copy with other names that are also valid in this position. */
  public Reference or(List<String> newOthers) {
    return ReferenceCopy.of(this).others(newOthers).build();
  }

  /** A reference to an entry of one of these models, or of any if none is named. */
  public static Reference to(String entry, String... models) {
    return new Reference(entry, List.of(models), List.of());
  }

  private static final char OF = '/';

  /** The entry whose service a name stands for: {@code cluster} of {@code cluster/cart}. */
  public static String owner(String name) {
    int end = name.indexOf(OF);
    return end < 0 ? name : name.substring(0, end);
  }

  /** The service of that entry, {@code cart}; null if the name stands for the entry itself. */
  public static @Nullable String service(String name) {
    int end = name.indexOf(OF);
    return end < 0 ? null : name.substring(end + 1);
  }

  /** The name by which other entries ask for a service of an entry. */
  public static String name(String entry, String service) {
    return entry + OF + service;
  }

  /** Whether the referenced entry may have this model. */
  public boolean admits(String model) {
    return models.isEmpty() || models.contains(model);
  }
}
