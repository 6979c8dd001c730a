package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.node.Suggestion;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The costs of one host's program, and whether they have applied to anything. */
public final class CostUse {
  /** Names that are kept for a suggestion; later ones are left out. */
  private static final int SEEN_MAX = 100;

  /** Needs in each set; later ones are left out, as threads may have any number of names. */
  private static final int NEEDS_MAX = 1000;

  private final Set<Need> wanted = new LinkedHashSet<>();
  private final Set<Need> met = new LinkedHashSet<>();
  private final Set<String> seen = new TreeSet<>();

  /** The kinds of {@link Need}. */
  public enum Kind {
    /** A method is called. */
    CALL,
    /** A pattern matches a thread. */
    THREAD,
    /** Threads of one name, which wake up again and again, also pay again and again. */
    REPEATED_PAYMENT
  }

  /** A condition without which a cost does not have its intended effect. */
  public record Need(Kind kind, String name) {}

  /** The state at the end of a run. */
  public record OfHost(Address process, List<Need> wanted, List<Need> met, List<String> seen) {}

  public void expect(Need need) {
    if (wanted.size() < NEEDS_MAX) {
      wanted.add(need);
    }
  }

  public void meet(Need need) {
    if (met.size() < NEEDS_MAX || wanted.contains(need)) {
      met.add(need);
    }
  }

  /** Notes a thread, and returns its name with a * for each number. */
  public String saw(String name) {
    String pattern = name.replaceAll("[0-9]+", "*");
    if (seen.size() < SEEN_MAX && !name.isEmpty()) {
      seen.add(pattern);
    }
    return pattern;
  }

  public OfHost of(Address process) {
    return new OfHost(process, List.copyOf(wanted), List.copyOf(met), List.copyOf(seen));
  }

  /** Returns a usage for each need of each program. One of its hosts is enough to meet it. */
  public static List<Usage> usagesOf(List<OfHost> hosts) {
    List<Usage> usages = new ArrayList<>();
    for (String program : hosts.stream().map(one -> one.process.process()).distinct().toList()) {
      Set<Need> all = new LinkedHashSet<>();
      Set<Need> met = new LinkedHashSet<>();
      Set<String> seen = new TreeSet<>();
      for (OfHost host : hosts) {
        if (host.process.process().equals(program)) {
          all.addAll(host.wanted);
          met.addAll(host.met);
          seen.addAll(host.seen);
        }
      }
      all.addAll(met);
      for (Need need : all) {
        boolean isMet = met.contains(need);
        usages.add(
            Usage.of(
                Usage.Topic.COST,
                program + " " + need,
                isMet ? "" : describe(need, program, seen),
                isMet));
      }
    }
    return usages;
  }

  private static String describe(Need need, String program, Set<String> threads) {
    return switch (need.kind) {
      case CALL ->
          "The cost (%s) matched no call in %s. Maybe another method, or a load that reaches it?"
              .formatted(need.name, program);
      case THREAD ->
          "The cost (%s) matched no thread of %s that had work. Maybe %s?"
              .formatted(
                  need.name,
                  program,
                  Suggestion.nearest(need.name, threads)
                      .map(name -> '"' + name + '"')
                      .orElse(
                          threads.isEmpty()
                              ? "a longer run"
                              : "one of: " + String.join(", ", threads)));
      case REPEATED_PAYMENT ->
          "A thread (%s) of %s keeps waking up, but does not pay its cost again: its pieces of work cannot be told apart. Maybe give the cost to the method that does one piece?"
              .formatted(need.name, program);
    };
  }
}
