package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.node.Suggestion;
import dev.cascade.text.Wrapping;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The threads of one host's program, and the patterns of costs that must match some of them. */
public final class ThreadNames {
  /** Names that are kept for a suggestion; later ones are left out. */
  private static final int SEEN_MAX = 100;

  private final Set<String> wanted = new TreeSet<>();
  private final Set<String> matched = new TreeSet<>();
  private final Set<String> seen = new TreeSet<>();

  /** The names at the end of a run. */
  public record OfHost(
      Address process, List<String> wanted, List<String> matched, List<String> seen) {
    /** Describes a pattern that has matched on no host of this program. */
    public Optional<String> problemAmong(List<OfHost> all) {
      List<OfHost> replicas =
          all.stream().filter(one -> one.process.process().equals(process.process())).toList();
      return wanted.stream()
          .filter(pattern -> replicas.stream().noneMatch(one -> one.matched.contains(pattern)))
          .findFirst()
          .map(pattern -> describe(pattern, replicas));
    }

    private String describe(String pattern, List<OfHost> replicas) {
      List<String> names =
          replicas.stream().flatMap(one -> one.seen.stream()).distinct().sorted().toList();
      String advice =
          Suggestion.nearest(pattern, names)
              .map(name -> '"' + name + '"')
              .orElse(names.isEmpty() ? "a longer run" : "one of: " + String.join(", ", names));
      return String.join(
          "\n",
          Wrapping.ofLines(
              "The cost (%s) matched no thread of %s in this run. Maybe %s?"
                  .formatted(pattern, process.process(), advice)));
    }
  }

  public void expect(String pattern) {
    wanted.add(pattern);
  }

  public void matched(String pattern) {
    matched.add(pattern);
  }

  /** Notes a thread, with a * for each number in its name. */
  public void saw(String name) {
    if (seen.size() < SEEN_MAX && !name.isEmpty()) {
      seen.add(name.replaceAll("[0-9]+", "*"));
    }
  }

  public OfHost of(Address process) {
    return new OfHost(process, List.copyOf(wanted), List.copyOf(matched), List.copyOf(seen));
  }
}
