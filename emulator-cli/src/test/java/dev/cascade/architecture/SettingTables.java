package dev.cascade.architecture;

import com.fasterxml.jackson.databind.JavaType;
import dev.cascade.architecture.ModelTables.Row;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.RecordShape.RecordKey;
import dev.cascade.scenario.config.Variants;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Markdown tables of settings. A nested record that has a slot is linked; any other is listed by
 * its paths. A row that several records declare alike stands in the first table that is written.
 */
final class SettingTables {
  private final Map<Class<?>, TableSlot> slotsByType;
  private final Map<Row, TableSlot> written = new LinkedHashMap<>();

  SettingTables(Map<Class<?>, TableSlot> slotsByType) {
    this.slotsByType = slotsByType;
  }

  String of(Class<?> type, TableSlot slot) {
    Table table = new Table(slot);
    table.add(type, "");
    List<String> elsewhere = new ArrayList<>(table.included);
    table.namesByLink.forEach(
        (link, names) -> elsewhere.add("- " + String.join(", ", names) + " as in " + link));
    return ModelTables.table("setting | default", table.rows, elsewhere)
        + table.sources.entrySet().stream()
            .map(
                one ->
                    "%s (package `%s`)".formatted(String.join(", ", one.getValue()), one.getKey()))
            .collect(Collectors.joining("; ", "\nDefined in ", ".\n"));
  }

  /** The record of a setting's value, or of each value where it has several. */
  static Optional<Class<?>> group(JavaType type) {
    if (type.isContainerType()) {
      return group(type.getContentType());
    }
    Class<?> raw = type.getRawClass();
    return RecordShape.isMapping(raw) && Variants.of(raw).isEmpty()
        ? Optional.of(raw)
        : Optional.empty();
  }

  static Row row(String path, RecordKey key, String link) {
    String given = key.defaultText();
    String about = Objects.requireNonNullElse(key.description(), "");
    return new Row(
        path,
        key.required() ? "required" : given == null ? "" : "`" + given + "`",
        about.replace("The default is an assumption:", "*Assumed:*") + link);
  }

  private final class Table {
    private final TableSlot slot;
    private final List<Row> rows = new ArrayList<>();
    private final List<String> included = new ArrayList<>();
    private final Map<String, List<String>> namesByLink = new LinkedHashMap<>();
    private final Map<String, Set<String>> sources = new LinkedHashMap<>();
    private final Deque<Class<?>> inside = new ArrayDeque<>();

    Table(TableSlot slot) {
      this.slot = slot;
    }

    void add(Class<?> type, String prefix) {
      inside.push(type);
      List<RecordKey> keys = new ArrayList<>(RecordShape.of(type).keys());
      linkUnwrapped(RecordShape.of(type), keys, prefix);
      keys.forEach(key -> addKey(key, prefix + key.name()));
      inside.pop();
    }

    private void linkUnwrapped(RecordShape shape, List<RecordKey> keys, String prefix) {
      sources
          .computeIfAbsent(shape.type().getPackageName(), any -> new LinkedHashSet<>())
          .add("`" + shape.type().getNestHost().getSimpleName() + "`");
      for (RecordShape.Part part : shape.parts()) {
        RecordShape inner = part.unwrapped();
        TableSlot home = inner == null ? null : slotsByType.get(inner.type());
        if (home != null && prefix.isEmpty()) {
          keys.removeAll(part.keys());
          included.add("- all settings of " + slot.linkTo(home));
        } else if (inner != null) {
          linkUnwrapped(inner, keys, prefix);
        }
      }
    }

    private void addKey(RecordKey key, String path) {
      Optional<Class<?>> group = group(key.type());
      Optional<TableSlot> home = group.map(slotsByType::get);
      TableSlot earlier =
          written.putIfAbsent(row(path, key, home.map(TableSlot::name).orElse("")), slot);
      if (earlier == null) {
        rows.add(row(path, key, home.map(other -> " See " + slot.linkTo(other) + ".").orElse("")));
      } else {
        namesByLink
            .computeIfAbsent(slot.linkTo(earlier), any -> new ArrayList<>())
            .add("`" + path + "`" + (key.required() ? " (required)" : ""));
      }
      if (home.isEmpty()) {
        group.filter(type -> !inside.contains(type)).ifPresent(type -> add(type, path + "."));
      }
    }
  }
}
