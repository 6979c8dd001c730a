package dev.cascade.engine.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongBinaryOperator;

/** Adds up {@link Usage}s by their subjects. */
public final class Usages {
  /** Subjects of one topic; further ones are only counted. A test has a few dozen. */
  private static final int SUBJECTS_MAX = 1000;

  private final Map<Usage.Topic, Map<List<String>, Usage>> byTopic = new TreeMap<>();
  private long leftOut;

  public void add(Usage usage) {
    Map<List<String>, Usage> known =
        byTopic.computeIfAbsent(usage.topic(), any -> new LinkedHashMap<>());
    List<String> key = List.of(usage.owner(), usage.subject());
    if (known.size() < SUBJECTS_MAX || known.containsKey(key)) {
      known.merge(key, usage, Usages::sum);
    } else {
      leftOut++;
    }
  }

  private static Usage sum(Usage one, Usage other) {
    LongBinaryOperator join = one.topic() == Usage.Topic.TIMER ? Math::max : Long::sum;
    return new Usage(
        one.topic(),
        one.owner(),
        one.subject(),
        join.applyAsLong(one.asked(), other.asked()),
        join.applyAsLong(one.met(), other.met()));
  }

  /** Those of one topic, in the order in which they first came. */
  public List<Usage> of(Usage.Topic topic) {
    return List.copyOf(byTopic.getOrDefault(topic, Map.of()).values());
  }

  /** How often a subject was met; 0 if it is unknown. */
  public long met(Usage.Topic topic, String owner, String subject) {
    Usage usage = byTopic.getOrDefault(topic, Map.of()).get(List.of(owner, subject));
    return usage == null ? 0 : usage.met();
  }

  /** All of them, with a doubt if some were left out. */
  public List<Usage> all() {
    List<Usage> all = new ArrayList<>();
    byTopic.values().forEach(known -> all.addAll(known.values()));
    if (leftOut > 0) {
      all.add(
          Usage.doubt(
              "coverage",
              "%d uses of timers, addresses or operations were not followed, as they have more than %d names."
                  .formatted(leftOut, SUBJECTS_MAX)));
    }
    return all;
  }
}
