import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.RemovalCause;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** Puts new values into a small cache, whose listener must release each of them once. */
public class Client {
  public static void main(String[] arguments) {
    Set<Object> held = ConcurrentHashMap.newKeySet();
    Cache<Integer, Object> cache =
        Caffeine.newBuilder()
            .maximumSize(2)
            .removalListener((Integer key, Object value, RemovalCause cause) -> held.remove(value))
            .build();
    Requests.start(
        4,
        400,
        () -> {
          Object value = new Object();
          held.add(value);
          cache.put(ThreadLocalRandom.current().nextInt(4), value);
        });
    Requests.awaitRest();
    assert held.size() == cache.asMap().size() : "A value was never released.";
  }
}
