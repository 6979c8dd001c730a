package dev.cascade.study.story.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.cascade.engine.story.Readings.Reading;
import dev.cascade.engine.story.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A row, value, message or call that has come or gone, as it was read.
 *
 * @param fields each part of a JSON text is one, as {@code body.items.0.price}
 * @param count its copies that have come; below zero if they have gone
 */
record Row(Table.Head head, Map<String, @Nullable String> fields, int count) {
  /** Begins the name of a field that tells how something was sent, and not what. */
  static final String HEADER = "header ";

  private static final ObjectReader JSON =
      new ObjectMapper()
          .reader()
          .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

  static Row of(Table.Head head, List<@Nullable String> values, int count) {
    Map<String, @Nullable String> fields = new LinkedHashMap<>();
    for (int i = 0; i < values.size(); i++) {
      add(head.columns().get(i), values.get(i), fields);
    }
    return new Row(head, fields, count);
  }

  private static void add(String name, @Nullable String text, Map<String, @Nullable String> to) {
    if (text == null || !(text.startsWith("{") || text.startsWith("["))) {
      to.put(name, text);
      return;
    }
    try {
      addParts(name, JSON.readTree(text), to);
    } catch (JsonProcessingException plainText) {
      to.put(name, text);
    }
  }

  private static void addParts(String name, JsonNode node, Map<String, @Nullable String> to) {
    if (node.isTextual()) {
      add(name, node.textValue(), to);
    } else if (node.isEmpty()) {
      to.put(name, node.isNull() ? null : node.toString());
    } else if (node.isArray()) {
      IntStream.range(0, node.size()).forEach(i -> addParts(name + "." + i, node.get(i), to));
    } else {
      node.properties().forEach(part -> addParts(name + "." + part.getKey(), part.getValue(), to));
    }
  }

  /** Returns those in which two readings differ, in some stores. */
  static List<Row> between(Reading before, Reading after, Set<String> stores) {
    Map<Table.Head, List<List<@Nullable String>>> old = byHead(before);
    Map<Table.Head, List<List<@Nullable String>>> now = byHead(after);
    old.keySet().forEach(head -> now.putIfAbsent(head, List.of()));
    List<Row> rows = new ArrayList<>();
    now.forEach(
        (head, present) -> {
          List<List<@Nullable String>> former = old.getOrDefault(head, List.of());
          if (stores.contains(head.store()) && !present.equals(former)) {
            Map<List<@Nullable String>, Integer> counts = new LinkedHashMap<>();
            former.forEach(row -> counts.merge(row, -1, Integer::sum));
            present.forEach(row -> counts.merge(row, 1, Integer::sum));
            counts.values().removeIf(count -> count == 0);
            counts.forEach((row, count) -> rows.add(of(head, row, count)));
          }
        });
    return rows;
  }

  /** Several hosts of an entry may have one table. */
  private static Map<Table.Head, List<List<@Nullable String>>> byHead(Reading reading) {
    Map<Table.Head, List<List<@Nullable String>>> all = new LinkedHashMap<>();
    for (Table table : reading.tables()) {
      all.computeIfAbsent(table.head(), _ -> new ArrayList<>()).addAll(table.rows());
    }
    return all;
  }
}
