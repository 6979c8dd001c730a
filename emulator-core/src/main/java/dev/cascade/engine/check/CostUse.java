package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.node.Suggestion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The costs of one host's program, and whether they have applied to anything. */
public final class CostUse {
  /** Names that are kept for a message; later ones are left out. */
  private static final int SEEN_MAX = 100;

  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  private final Set<Need> wanted = new LinkedHashSet<>();
  private final Set<Need> met = new LinkedHashSet<>();
  private final Set<String> seen = new TreeSet<>();
  private final Map<Outsider, Long> outsiders = new LinkedHashMap<>();

  /** The kinds of {@link Need}. */
  public enum Kind {
    /** A method is called. */
    CALL,
    /** A pattern matches a worker of a pool, which finishes a task. */
    THREAD
  }

  /** A condition without which a cost does not have its intended effect. */
  public record Need(Kind kind, String name) {}

  /** Threads that match the pattern of a cost, but are not workers of a pool. */
  public record Outsider(String cost, String thread) {}

  /** The state at the end of a run. */
  public record OfHost(
      Address process,
      List<Need> wanted,
      List<Need> met,
      List<String> seen,
      List<Outsider> outsiders) {}

  public void expect(Need need) {
    wanted.add(need);
  }

  public void meet(Need need) {
    met.add(need);
  }

  /** Returns a thread's name with a * for each number. */
  public static String patternOf(String name) {
    return NUMBER.matcher(name).replaceAll("*");
  }

  public void sawWorker(String name) {
    if (seen.size() < SEEN_MAX && !name.isEmpty()) {
      seen.add(patternOf(name));
    }
  }

  public void addOutsider(Outsider one) {
    if (outsiders.size() < SEEN_MAX || outsiders.containsKey(one)) {
      outsiders.merge(one, 1L, Long::sum);
    }
  }

  public void removeOutsider(Outsider one) {
    outsiders.computeIfPresent(one, (key, count) -> count - 1);
    outsiders.remove(one, 0L);
  }

  public OfHost of(Address process) {
    return new OfHost(
        process,
        List.copyOf(wanted),
        List.copyOf(met),
        List.copyOf(seen),
        List.copyOf(outsiders.keySet()));
  }

  /** Returns a warning for the threads that a pattern matches in vain. */
  public static Stream<String> warningsOf(List<OfHost> hosts) {
    return hosts.stream()
        .flatMap(
            host ->
                host.outsiders.stream().map(one -> describeOutsider(one, host.process.process())))
        .distinct();
  }

  /** Returns a usage for each need of each program. One of its hosts is enough to meet it. */
  public static List<Usage> usagesOf(List<OfHost> hosts) {
    List<Usage> usages = new ArrayList<>();
    for (String program : hosts.stream().map(one -> one.process.process()).distinct().toList()) {
      Set<Need> all = new LinkedHashSet<>();
      Set<Need> met = new LinkedHashSet<>();
      Set<String> seen = new TreeSet<>();
      List<Outsider> outsiders = new ArrayList<>();
      for (OfHost host : hosts) {
        if (host.process.process().equals(program)) {
          all.addAll(host.wanted);
          met.addAll(host.met);
          seen.addAll(host.seen);
          outsiders.addAll(host.outsiders);
        }
      }
      for (Need need : all) {
        boolean isMet = met.contains(need);
        usages.add(
            Usage.of(
                Usage.Topic.COST,
                program + " " + need,
                isMet ? "" : describe(need, program, seen, outsiders),
                isMet));
      }
    }
    return usages;
  }

  private static String describe(
      Need need, String program, Set<String> workers, List<Outsider> outsiders) {
    if (need.kind == Kind.CALL) {
      return "The cost (%s) matched no call in %s. Maybe another method, or a load that reaches it?"
          .formatted(need.name, program);
    }
    for (Outsider one : outsiders) {
      if (one.cost.equals(need.name)) {
        return describeOutsider(one, program);
      }
    }
    return "The cost (%s) matched no thread of %s that finished a task of a pool. Maybe %s? For a task that loops, give the cost to a method."
        .formatted(
            need.name,
            program,
            Suggestion.nearest(need.name, workers)
                .map(name -> '"' + name + '"')
                .orElse(
                    workers.isEmpty() ? "a longer run" : "one of: " + String.join(", ", workers)));
  }

  private static String describeOutsider(Outsider one, String program) {
    return "The cost (%s) cannot apply to a thread (%s) of %s: only the workers of a ThreadPoolExecutor or a ForkJoinPool pay, for each task. Maybe the cost of a method that this thread calls?"
        .formatted(one.cost, one.thread, program);
  }
}
