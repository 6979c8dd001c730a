package dev.cascade.engine.check;

import dev.cascade.random.Hash64;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares the numbers and logs that hosts write or publish: each is behind, equal, ahead or
 * diverged. A pattern is this relation for two fields, such as "one host has the highest term and
 * the shortest log". It knows no protocol, and ignores the names of the hosts.
 */
final class HostComparison {
  /** The first hosts and fields that are compared; a change costs their product. */
  private static final int HOSTS_MAX = 16;

  private static final int FIELDS_MAX = 16;

  private enum Relation {
    BEHIND(1),
    EQUAL(2),
    AHEAD(4),
    DIVERGED(8);

    private final int bit;

    Relation(int bit) {
      this.bit = bit;
    }
  }

  private final List<String> hosts = new ArrayList<>();
  private final Map<Long, Column> columns = new LinkedHashMap<>();

  /** One field on all hosts. */
  private static final class Column {
    private final long name;
    private final @Nullable Object[] values = new Object[HOSTS_MAX];

    /** For each host, a bit for each relation that it has to another; or its flag's value. */
    private final long[] ranks = new long[HOSTS_MAX];

    private boolean isStale;

    Column(long name) {
      this.name = name;
    }
  }

  /** A list, whose elements are hashed when they are compared. */
  private static final class Log {
    private final List<?> elements;
    private final Map<Integer, Long> hashes = new TreeMap<>();

    Log(List<?> elements) {
      this.elements = elements;
    }

    long hashAt(int index) {
      return hashes.computeIfAbsent(index, any -> ValueHash.ofBeginning(elements.get(index)));
    }
  }

  /** A boolean or a constant of an enum, which has no order. */
  private record Flag(long hash) {}

  /**
   * Takes the fields of a value: itself, a record's components, and those of a log's last record.
   */
  void set(String host, long name, @Nullable Object value) {
    Object last = value instanceof List<?> log && !log.isEmpty() ? log.get(log.size() - 1) : value;
    setField(host, name, value);
    if (last instanceof Record) {
      List<@Nullable Object> parts = ValueHash.components(last);
      for (int i = 0; i < parts.size(); i++) {
        setField(host, Hash64.combine(name, i), parts.get(i));
      }
    }
  }

  private void setField(String host, long name, @Nullable Object value) {
    Object compared = comparable(value);
    if (compared != null && hosts.size() < HOSTS_MAX && !hosts.contains(host)) {
      hosts.add(host);
      columns.values().forEach(column -> column.isStale = true);
    }
    Column column =
        compared != null && columns.size() < FIELDS_MAX
            ? columns.computeIfAbsent(name, Column::new)
            : columns.get(name);
    int index = hosts.indexOf(host);
    if (column != null && index >= 0 && !Objects.equals(compared, column.values[index])) {
      column.values[index] = compared;
      column.isStale = true;
    }
  }

  private static @Nullable Object comparable(@Nullable Object value) {
    if (value instanceof Long || value instanceof Integer) {
      return ((Number) value).longValue();
    } else if (value instanceof List<?> elements) {
      return new Log(elements);
    } else if (value instanceof Collection<?> elements) {
      return (long) elements.size();
    } else if (value instanceof Map<?, ?> map) {
      return (long) map.size();
    }
    return value instanceof Boolean || value instanceof Enum<?>
        ? new Flag(ValueHash.of(value))
        : null;
  }

  /** Gives the patterns that have changed since the last call. */
  void changedPatterns(LongConsumer patterns) {
    List<Column> changed = new ArrayList<>();
    for (Column column : columns.values()) {
      if (column.isStale && rank(column)) {
        changed.add(column);
      }
    }
    for (Column one : changed) {
      for (Column other : columns.values()) {
        long pattern = 0;
        for (int host = 0;
            host < hosts.size();
            host++) { // sums ignore the order of hosts and fields
          pattern +=
              Hash64.mix(
                  Hash64.combine(one.name, one.ranks[host])
                      + Hash64.combine(other.name, other.ranks[host]));
        }
        patterns.accept(pattern);
      }
    }
  }

  /** Returns whether a rank has changed. */
  private boolean rank(Column column) {
    boolean hasChanged = false;
    column.isStale = false;
    for (int host = 0; host < hosts.size(); host++) {
      long rank = 0;
      for (int other = 0; other < hosts.size(); other++) {
        rank |= other == host ? 0 : compare(column.values[host], column.values[other]).bit;
      }
      rank = column.values[host] instanceof Flag flag ? flag.hash() : rank;
      hasChanged |= rank != column.ranks[host];
      column.ranks[host] = rank;
    }
    return hasChanged;
  }

  private static Relation compare(@Nullable Object one, @Nullable Object other) {
    if (one == null || other == null) {
      return byOrder(Boolean.compare(one != null, other != null));
    } else if (one instanceof Long own && other instanceof Long theirs) {
      return byOrder(own.compareTo(theirs));
    } else if (one instanceof Log own && other instanceof Log theirs) {
      int last = Math.min(own.elements.size(), theirs.elements.size()) - 1;
      if (last < 0 || own.hashAt(last) == theirs.hashAt(last)) {
        return byOrder(own.elements.size() - theirs.elements.size());
      }
    }
    return Relation.DIVERGED;
  }

  private static Relation byOrder(int order) {
    return order < 0 ? Relation.BEHIND : order == 0 ? Relation.EQUAL : Relation.AHEAD;
  }
}
