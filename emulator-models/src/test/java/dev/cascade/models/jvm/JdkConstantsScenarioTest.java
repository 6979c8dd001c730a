package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Classes and enum constants of the JDK as keys, after a real thread has hashed them. */
@OnLinux
class JdkConstantsScenarioTest {
  /** An emulated thread is the first to hash these, and their names give the hashes. */
  enum OwnDay {
    MONDAY,
    TUESDAY,
    WEDNESDAY,
    THURSDAY,
    FRIDAY,
    SATURDAY,
    SUNDAY
  }

  public static final class Tables {
    private Tables() {}

    private static String orders(Object[] keys) {
      Map<Object, Integer> map = new HashMap<>();
      Stream.of(keys).forEach(key -> map.merge(key, 1, Integer::sum));
      return List.of(map, new ConcurrentHashMap<>(map), Map.copyOf(map), Set.of(keys)).toString();
    }

    public static boolean sameOrderAsOwnConstants() {
      return orders(DayOfWeek.values()).equals(orders(OwnDay.values()));
    }

    public static Object findsAndRemovesKeys() {
      List<Object> results = new ArrayList<>();
      List<Map<Class<?>, Integer>> maps =
          List.of(new HashMap<>(), new ConcurrentHashMap<>(), new LinkedHashMap<>());
      for (Map<Class<?>, Integer> map : maps) {
        map.putAll(Map.of(String.class, 1, int.class, 2, Object.class, 3, long.class, 4));
        results.add(map.computeIfAbsent(String.class, any -> 9));
        results.add(map.keySet().remove(int.class));
        results.add(map.entrySet().remove(Map.entry(Object.class, 3)));
        results.add(map.keySet().removeIf(Class::isPrimitive));
        results.add(map.toString());
      }
      return results;
    }

    /** The names of days are in a static map of the JDK, by their TextStyle. */
    public static String readsSharedTable() {
      return DayOfWeek.MONDAY.getDisplayName(TextStyle.FULL, Locale.US);
    }
  }

  @Test
  void orderDoesNotDependOnTheRealHashes() {
    assertThat(Set.of(DayOfWeek.values())).hasSize(7);

    Probes.assertGives(Tables.class, "sameOrderAsOwnConstants", "true");
  }

  @Test
  void tablesStillWork() throws ReflectiveOperationException {
    Probes.assertAgreesWithReality(Tables.class, "findsAndRemovesKeys");
    Probes.assertAgreesWithReality(Tables.class, "readsSharedTable");
  }
}
