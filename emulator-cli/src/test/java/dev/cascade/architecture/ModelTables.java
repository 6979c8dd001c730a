package dev.cascade.architecture;

import static java.util.stream.Collectors.joining;

import dev.cascade.node.Model;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Markdown tables of the models' metrics, or of their events. Shared ones are linked. */
final class ModelTables {
  /** A setting with its default, a metric with its labels, or an event with its fields. */
  record Row(String name, String detail, String meaning) {
    String line() {
      return Stream.of("`" + name + "`", detail, meaning)
          .map(cell -> cell.replace("|", "\\|"))
          .collect(joining(" | ", "| ", " |"));
    }
  }

  private final String columns;
  private final Map<String, List<Row>> rowsByModel = new LinkedHashMap<>();
  private final Map<Row, Set<String>> modelsByRow = new LinkedHashMap<>();
  private final List<TableSlot> shared;

  ModelTables(
      String columns,
      Collection<Model<?>> models,
      Function<Model<?>, List<Row>> rowsOf,
      List<TableSlot> shared) {
    this.columns = columns;
    this.shared = shared;
    for (Model<?> model : models) {
      List<Row> rows = rowsOf.apply(model);
      rowsByModel.put(model.name(), rows);
      rows.forEach(
          row -> modelsByRow.computeIfAbsent(row, any -> new TreeSet<>()).add(model.name()));
    }
  }

  static List<Row> metrics(Model<?> model) {
    return model.metrics().stream()
        .map(metric -> new Row(metric.name(), String.join(", ", metric.labels()), metric.help()))
        .distinct()
        .toList();
  }

  static List<Row> events(Model<?> model) {
    return model.events().stream()
        .map(event -> new Row(event.name(), String.join(", ", event.fields()), event.help()))
        .distinct()
        .toList();
  }

  /** A model's own rows, and links to the shared tables of which it has all rows. */
  String ofModel(TableSlot slot) {
    Set<Row> own = new LinkedHashSet<>(rowsByModel.getOrDefault(slot.name(), List.of()));
    List<String> links = new ArrayList<>();
    for (TableSlot other : shared) {
      if (own.removeAll(rowsLike(other.name()))) {
        links.add("- " + slot.linkTo(other));
      }
    }
    return table(columns, own, links);
  }

  String shared(TableSlot slot) {
    return table(columns, rowsLike(slot.name()), List.of());
  }

  private List<Row> rowsLike(String name) {
    Set<String> models =
        modelsByRow.entrySet().stream()
            .filter(row -> row.getKey().name().equals(name) && row.getValue().size() > 1)
            .findFirst()
            .orElseThrow(() -> new AssertionError("No two models share " + name + "."))
            .getValue();
    return modelsByRow.keySet().stream()
        .filter(row -> models.equals(modelsByRow.get(row)))
        .toList();
  }

  /** A table, followed by a list of the rows that stand elsewhere. Either may be empty. */
  static String table(String columns, Collection<Row> rows, List<String> elsewhere) {
    List<String> lines = new ArrayList<>();
    if (!rows.isEmpty()) {
      lines.add("| " + columns + " | meaning |\n| --- | --- | --- |");
      rows.forEach(row -> lines.add(row.line()));
      if (!elsewhere.isEmpty()) {
        lines.add("\nIt also has:\n");
      }
    }
    lines.addAll(elsewhere);
    return lines.stream().map(line -> line + "\n").collect(joining());
  }
}
