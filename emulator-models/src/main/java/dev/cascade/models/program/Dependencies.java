package dev.cascade.models.program;

import dev.cascade.node.Address;
import dev.cascade.node.Reference;
import dev.cascade.node.Suggestion;
import dev.cascade.node.Surroundings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the programs for which one entry waits: those that it names, and those of an earlier rank.
 * A program moves up to the rank of any that depends on it, so ranks never close a cycle.
 */
public final class Dependencies {
  private enum Rank {
    INFRASTRUCTURE,
    SERVER,
    CLIENT
  }

  private final String entry;
  private final Surroundings others;
  private final Map<String, Lifecycle> programs = new TreeMap<>();

  /** The clusters without a warm start. */
  private final Set<String> cold = new TreeSet<>();

  public Dependencies(String entry, Lifecycle own, Surroundings others) {
    this.entry = entry;
    this.others = others;
    others
        .configs(ProgramConfig.class)
        .forEach(
            (name, config) -> {
              Lifecycle other = config.lifecycle();
              if (other != null) {
                programs.put(name, other);
              }
            });
    others
        .configs(ClusterFacts.Source.class)
        .forEach(
            (cluster, config) -> {
              ClusterFacts facts = config.forPrograms();
              facts
                  .programs()
                  .forEach((name, other) -> programs.put(Reference.name(cluster, name), other));
              if (!facts.isWarm()) {
                cold.add(cluster);
              }
            });
    programs.put(entry, own);
  }

  /** Reports each name for which the entry would wait forever. */
  public void check() {
    for (String name : namedBy(entry)) {
      Lifecycle other = programs.get(name);
      List<String> back = path(name, entry, new TreeSet<>());
      if (other == null && others.model(name).isPresent()) {
        problem(
            name,
            "is no real program. Maybe leave it out? Pekko nodes count only with settings under jvm, such as readyWhen.");
      } else if (other == null) {
        problem(
            name,
            "is no entry of the scenario."
                + Suggestion.maybe(
                    name, programs.keySet().stream().filter(one -> !one.equals(entry)).toList()));
      } else if (Reference.service(name) != null && !name.equals(entry) && isBeside(entry, name)) {
        problem(
            name,
            "is a container of the same pod, which only the kubelet orders. Maybe give that sidecar endsLast and a startupProbe?");
      } else if (cold.contains(Reference.owner(name)) || cold.contains(Reference.owner(entry))) {
        problem(
            name,
            "orders pods, which have no order unless they start with the run. Maybe warmStart: true, or let the program retry?");
      } else if (other.lastCheck()) {
        problem(name, "is a last check, which starts only near the end. Maybe leave it out?");
      } else if (!back.isEmpty()) {
        problem(
            name,
            "closes a cycle: %s -> %s. Maybe let one of them retry instead?"
                .formatted(entry, String.join(" -> ", back)));
      }
    }
  }

  private void problem(String name, String words) {
    others.problem(entry, "dependsOn", "The dependsOn of %s (%s) %s".formatted(entry, name, words));
  }

  StartOrder.Place place() {
    List<Address> all = new ArrayList<>();
    List<String> containers = new ArrayList<>();
    List<Address> started = new ArrayList<>();
    Rank own = rankOf(entry);
    Lifecycle settings = Objects.requireNonNull(programs.get(entry));
    boolean hasImage = settings.ofImage() != null;
    for (String name : programs.keySet()) {
      boolean isAwaited =
          namedBy(entry).contains(name) || (!hasImage && rankOf(name).compareTo(own) < 0);
      if (isAwaited && Reference.service(name) != null) {
        if (namedBy(entry).contains(name)
            || Objects.requireNonNull(programs.get(name)).sign() != null) {
          containers.add(name);
        }
      } else if (isAwaited) {
        for (int number = 1; number <= others.replicas(name); number++) {
          (hasImage && !readyFor(entry).contains(name) ? started : all)
              .add(Address.of(name + "-" + number, name));
        }
      }
    }
    return new StartOrder.Place(
        List.copyOf(all),
        List.copyOf(started),
        List.copyOf(containers),
        programs.keySet().stream().anyMatch(name -> readyFor(name).contains(entry)));
  }

  /** Whether two programs are one, or containers of the same pods. */
  private static boolean isBeside(String one, String other) {
    return one.split("\\.", 2)[0].equals(other.split("\\.", 2)[0]);
  }

  private Rank rankOf(String name) {
    return programs.entrySet().stream()
        .filter(one -> needs(one.getKey(), name, new TreeSet<>()))
        .map(one -> rankBySign(one.getValue()))
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** The containers of a pod need each other, and so have one rank. */
  private boolean needs(String source, String target, Set<String> visited) {
    return source.equals(target)
        || (visited.add(source)
            && programs.keySet().stream()
                .filter(next -> isBeside(source, next) || namedBy(source).contains(next))
                .anyMatch(next -> needs(next, target, visited)));
  }

  private static Rank rankBySign(Lifecycle program) {
    ReadyWhen sign = program.sign();
    return sign == null
        ? (program.ofImage() == null ? Rank.CLIENT : Rank.SERVER)
        : sign.infrastructure() ? Rank.INFRASTRUCTURE : Rank.SERVER;
  }

  private List<String> namedBy(String name) {
    return namedBy(name, Lifecycle::needs);
  }

  /** Those that must be ready, and not only have started. */
  private List<String> readyFor(String name) {
    return namedBy(name, Lifecycle::dependsOn);
  }

  private List<String> namedBy(String name, Function<Lifecycle, List<String>> names) {
    Lifecycle program = programs.get(name);
    return program == null
        ? List.of()
        : names.apply(program).stream().map(one -> resolved(name, one)).toList();
  }

  /** In a pod, a deployment of its cluster comes before an entry. */
  private String resolved(String dependent, String name) {
    String inCluster = Reference.name(Reference.owner(dependent), name);
    return Reference.service(dependent) != null && programs.containsKey(inCluster)
        ? inCluster
        : name;
  }

  /** Returns a chain of dependencies with both its ends; empty if there is none. */
  private List<String> path(String source, String target, Set<String> visited) {
    if (source.equals(target)) {
      return List.of(target);
    }
    for (String next : namedBy(source)) {
      List<String> rest = visited.add(next) ? path(next, target, visited) : List.of();
      if (!rest.isEmpty()) {
        return Stream.concat(Stream.of(source), rest.stream()).toList();
      }
    }
    return List.of();
  }
}
