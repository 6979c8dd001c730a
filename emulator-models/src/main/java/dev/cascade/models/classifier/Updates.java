package dev.cascade.models.classifier;

import dev.cascade.models.files.DiskConfig;
import dev.cascade.models.files.FileClient;
import dev.cascade.models.files.FileSystem;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.random.RandomStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Applies the classifier updates of one program's jobs and counts lost updates. Each update
 * increments the revision, so the revision trails the update count by the number overwritten. A
 * restarted program continues from the first revision that it reads.
 */
public final class Updates {
  /** Texts that are remembered: more than there can be jobs that write at once. */
  private static final int REMEMBERED = 64;

  private static final long NOT_READ = -1;

  /** The metrics of updates. */
  public static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.counter(
              "classifier_updates_total",
              "Changes by jobs: done, or failed because the file could not be read.",
              "classifier",
              "result"),
          MetricInfo.gauge(
              "classifier_updates_lost",
              "Written changes that another job overwrote without having read them.",
              "classifier"));

  /** The events of updates. */
  public static final List<EventInfo> EVENTS =
      List.of(
          FileSystem.OVERLAP,
          new EventInfo(
              "classifier-unreadable",
              List.of("bytes"),
              "A job read this number of bytes, which are not valid YAML."));

  private final ClassifierConfig config;
  private final Metrics.Counter done;
  private final Metrics.Counter failed;
  private final Metrics.Gauge lost;
  private final ArrayDeque<Map.Entry<String, Classification>> texts = new ArrayDeque<>();
  private long count;
  private long base = NOT_READ; // the revision before the counted updates

  /**
   * Creates the tracker for one program.
   *
   * @param installed the file's initial contents
   */
  public Updates(ClassifierConfig config, Env<?> env, String installed) {
    this.config = config;
    texts.add(Map.entry(installed, Classification.parse(installed).orElseThrow()));
    String classifier = env.host().entry();
    Metrics metrics = env.metrics();
    done = metrics.counter("classifier_updates_total", "classifier", classifier, "result", "done");
    failed =
        metrics.counter("classifier_updates_total", "classifier", classifier, "result", "failed");
    lost = metrics.gauge("classifier_updates_lost", "classifier", classifier);
    lost.set(0);
  }

  /**
   * Reads the file, gives one of its nodes another release, and writes it.
   *
   * @param then is run at the end
   */
  public <C> void change(
      Env<C> env,
      DiskConfig disk,
      RandomStream random,
      Function<Runnable, C> later,
      Runnable then) {
    new FileClient<>(env, disk, later)
        .update(
            config.path(),
            config.lockWrites(),
            config.writeBy(),
            text -> changed(env, random, text),
            written -> {
              written.ifPresentOrElse(this::written, failed::increment);
              then.run();
            });
  }

  private Optional<String> changed(Env<?> env, RandomStream random, String old) {
    Optional<Classification> read = read(old);
    if (read.isEmpty()) {
      env.event("classifier-unreadable", "bytes", Integer.toString(old.length()));
      return Optional.empty();
    }
    Classification before = read.get();
    if (base == NOT_READ) {
      base = before.revision();
    }
    List<String> names = List.copyOf(before.nodes().keySet());
    if (names.isEmpty()) {
      return Optional.empty();
    }
    String release = Integer.toString(1000 + random.nextInt(9000));
    Classification after = before.changed(random.pick(names), release);
    String text = after.text();
    texts.addLast(Map.entry(text, after));
    if (texts.size() > REMEMBERED) {
      texts.removeFirst();
    }
    return Optional.of(text);
  }

  /** Whether the text is a complete file that a job wrote recently or is about to write. */
  boolean wrote(String text) {
    return known(text).isPresent();
  }

  private Optional<Classification> known(String text) {
    return texts.stream()
        .filter(one -> one.getKey().equals(text))
        .findFirst()
        .map(Map.Entry::getValue);
  }

  /** Parsing is slow, and most readings are of a text that a job has just written. */
  private Optional<Classification> read(String text) {
    return known(text).or(() -> Classification.parse(text));
  }

  private void written(String text) {
    done.increment();
    count++;
    read(text).ifPresent(now -> lost.set((double) lost(now.revision())));
  }

  /**
   * Counts lost updates; a revision ahead of the count includes writes of killed or aborted jobs.
   */
  private long lost(long revision) {
    base = Math.max(base, revision - count);
    return base + count - revision;
  }
}
