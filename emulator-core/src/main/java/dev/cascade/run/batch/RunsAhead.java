package dev.cascade.run.batch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Makes runs in the order in which one thread asks for them, and some of the next ones meanwhile.
 *
 * @param <K> what tells the runs apart
 */
public final class RunsAhead<K, V> implements AutoCloseable {
  private final List<K> keys;
  private final Function<K, V> run;
  private final int threads;

  /** At most one for each thread, and one whose result is about to be taken. */
  private final Map<K, CompletableFuture<V>> begun = new LinkedHashMap<>();

  public RunsAhead(List<K> keys, int threads, Function<K, V> run) {
    this.keys = keys;
    this.threads = threads;
    this.run = run;
  }

  /** Returns the result for a key, or throws what its run has thrown. */
  public V take(K key) {
    int next = keys.indexOf(key) + 1;
    keys.subList(next, Math.min(keys.size(), next + threads - 1))
        .forEach(one -> begun.computeIfAbsent(one, this::begin));
    CompletableFuture<V> own = begun.remove(key);
    try {
      return own == null ? run.apply(key) : own.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException defect ? defect : failed;
    }
  }

  private CompletableFuture<V> begin(K key) {
    return CompletableFuture.supplyAsync(
        () -> run.apply(key), task -> new Thread(task, "cascade-run").start());
  }

  /** Waits for the runs whose results nobody has taken. */
  @Override
  public void close() {
    begun.values().forEach(one -> one.handle((value, failed) -> true).join());
    begun.clear();
  }
}
