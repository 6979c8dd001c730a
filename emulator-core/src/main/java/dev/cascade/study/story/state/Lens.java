package dev.cascade.study.story.state;

import dev.cascade.engine.story.Readings.Reading;
import dev.cascade.engine.story.Table;
import dev.cascade.study.story.state.Place.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Turns the rows of one run into the items that can be compared with those of another. */
final class Lens {
  private final Noise noise;
  private final Predicate<String> isIgnored;
  private final Reading before;

  /** The rows from before the attempt, by their ids; made when they are first needed. */
  private final Map<List<Object>, Map<String, Old>> old = new LinkedHashMap<>();

  private record Old(Table.Head head, List<@Nullable String> values) {}

  /**
   * The compared part of a row.
   *
   * @param ids the values that the item lacks, apart from times
   */
  record Seen(Item item, Map<String, String> ids, Map<String, String> headers) {}

  Lens(Noise noise, Predicate<String> isIgnored, Reading before) {
    this.noise = noise;
    this.isIgnored = isIgnored;
    this.before = before;
  }

  Change changeOf(List<Row> rows, Predicate<Item> counts) {
    Change change = new Change();
    for (Row row : rows) {
      Seen seen = look(row);
      if (!isIgnored.test(seen.item.place().text()) && counts.test(seen.item)) {
        Map<String, String> marks = new LinkedHashMap<>(seen.headers);
        marks.putAll(seen.ids);
        change.add(seen.item, row.count(), marks);
        seen.ids.forEach((name, id) -> join(row, seen.item, name, id, change));
      }
    }
    return change;
  }

  private void join(Row changed, Item item, String name, String id, Change change) {
    Table.Head head = changed.head();
    String join = noise.joinOf(head, new Field(item.place(), name), id).orElse(null);
    Table.Owner owner = head.owners().get(name);
    if (join != null) {
      change.join(join, new Change.Holder(item, name), changed.count());
    }
    if (join != null && owner != null) {
      oldRow(head.store(), owner, id)
          .map(row -> look(Row.of(row.head, row.values, 1)).item)
          .ifPresent(partner -> change.joinOld(join, partner));
    }
  }

  Seen look(Row row) {
    Noise.Located located = noise.locate(row);
    Seen seen =
        new Seen(
            new Item(located.place(), new LinkedHashMap<>()),
            new LinkedHashMap<>(),
            new LinkedHashMap<>());
    located
        .fields()
        .forEach(
            (name, value) -> {
              Field field = new Field(located.place(), name);
              if (isIgnored.test(field.text())) {
                return;
              } else if (name.startsWith(Row.HEADER)) {
                seen.headers.put(name, String.valueOf(value));
              } else if (value == null || row.head().times().contains(name)) {
                seen.item.fields().put(name, value == null ? null : Shapes.TIME);
              } else if (located.idsOfName().contains(name) || isId(row.head(), field, value)) {
                seen.item.fields().put(name, noise.withoutId(field, value));
                seen.ids.put(name, value);
              } else {
                seen.item.fields().put(name, Shapes.without(value));
              }
            });
    return seen;
  }

  /** The number of a row from before the attempt is the same in each run, and tells which it is. */
  private boolean isId(Table.Head head, Field field, String value) {
    Table.Owner owner = head.owners().get(field.name());
    return noise.isId(field, value)
        || (owner != null && oldRow(head.store(), owner, value).isEmpty());
  }

  private Optional<Old> oldRow(String store, Table.Owner owner, String id) {
    return Optional.ofNullable(
        old.computeIfAbsent(List.of(store, owner), _ -> rowsOf(store, owner)).get(id));
  }

  private Map<String, Old> rowsOf(String store, Table.Owner owner) {
    Map<String, Old> rows = new LinkedHashMap<>();
    for (Table table : before.tables()) {
      Table.Head head = table.head();
      int column = head.columns().indexOf(owner.column());
      if (head.store().equals(store) && head.name().equals(owner.table()) && column >= 0) {
        table
            .rows()
            .forEach(row -> rows.put(Objects.toString(row.get(column)), new Old(head, row)));
      }
    }
    return rows;
  }
}
