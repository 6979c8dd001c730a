package dev.cascade.study.story.state;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Knows the calls that a system makes without a request, such as its heartbeats and polls. */
final class IdleCalls implements Predicate<Item> {
  private final Map<Kind, Values> kinds = new LinkedHashMap<>();

  private record Kind(Place place, Set<String> fields) {
    static Kind of(Item call) {
      return new Kind(call.place(), call.fields().keySet());
    }
  }

  private static final class Values {
    final Map<String, Set<@Nullable String>> byField = new LinkedHashMap<>();
    int calls;

    /** A field in which most calls differ, such as a counter, may have any value. */
    boolean allows(String field, @Nullable String value) {
      Set<@Nullable String> seen = byField.getOrDefault(field, new LinkedHashSet<>());
      return seen.contains(value) || (seen.size() > 2 && seen.size() > calls / 2);
    }
  }

  IdleCalls(List<Item> calls) {
    for (Item call : calls) {
      Values values = kinds.computeIfAbsent(Kind.of(call), _ -> new Values());
      values.calls++;
      call.fields()
          .forEach(
              (field, value) ->
                  values.byField.computeIfAbsent(field, _ -> new LinkedHashSet<>()).add(value));
    }
  }

  @Override
  public boolean test(Item item) {
    Values values = kinds.get(Kind.of(item));
    return values != null
        && item.fields().entrySet().stream()
            .allMatch(field -> values.allows(field.getKey(), field.getValue()));
  }

  List<String> places() {
    return kinds.keySet().stream().map(kind -> kind.place.text()).distinct().sorted().toList();
  }
}
