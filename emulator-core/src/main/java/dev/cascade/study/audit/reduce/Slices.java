package dev.cascade.study.audit.reduce;

import dev.cascade.node.Meaning;
import dev.cascade.node.Profile;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a system down to what a fault can reach. All loads stay. A server's call that meets none of
 * the reached parts becomes a wait of its usual length, and parts that nothing names then are left
 * out.
 */
public final class Slices {
  private final Outline outline;
  private final Surroundings surroundings;

  /** The system without references, and without what no run depends on. */
  private final ScenarioDocument whole;

  /** The entry or deployment of each part in that document. */
  private final Map<String, Mapping> written = new LinkedHashMap<>();

  private final Map<String, CallSite> sites = new TreeMap<>();

  /** The parts that each flow passes, and those that none does. */
  private final List<Set<String>> paths;

  private final List<Part> background;

  public Slices(AuditedSystem subject) {
    this.outline = subject.outline;
    this.surroundings = subject.scenario().surroundings();
    this.whole = resolved(subject.document());
    for (Tree item : whole.items(Section.TOPOLOGY)) {
      Mapping entry = (Mapping) item;
      written.put(nameOf(entry), entry);
      deployments(entry)
          .forEach(one -> written.put(Reference.name(nameOf(entry), nameOf(one)), one));
    }
    written.keySet().retainAll(outline.parts.keySet());
    outline.calls.forEach(site -> sites.put(site.caller() + " " + site.call().path, site));
    Set<String> asked = new TreeSet<>();
    this.paths = outline.flows().stream().map(outline::usedBy).toList();
    paths.forEach(asked::addAll);
    this.background =
        outline.parts.values().stream().filter(part -> !asked.contains(part.name())).toList();
  }

  private static ScenarioDocument resolved(ScenarioDocument document) {
    Mapping root = document.root();
    Mapping configuration =
        document.get(Section.CONFIGURATION) instanceof Mapping values
            ? values
            : Tree.emptyMapping(root.location());
    Tree spec =
        new Substitution(configuration, new Problems())
            .in(document.without(Section.CONFIGURATION, Section.ALTERNATIVES).spec());
    Mapping metadata = (Mapping) Objects.requireNonNull(root.at("metadata"));
    return new ScenarioDocument(
        with(
            with(root, "spec", Substitution.escaped(spec)),
            "metadata",
            metadata.only(List.of("name"))));
  }

  public ScenarioDocument whole() {
    return whole;
  }

  /** Selects the experiments that can meet a difference from another version of the system. */
  public Predicate<Experiment> meetingChanges(Slices other) {
    Map<String, Mapping> none = new TreeMap<>();
    if (!written.keySet().equals(other.written.keySet())
        || !withOnly(none).text().equals(other.withOnly(none).text())) {
      return any -> true;
    }
    List<String> changed =
        written.keySet().stream().filter(name -> !text(name).equals(other.text(name))).toList();
    return one ->
        one.parts().isEmpty()
            || !Collections.disjoint(reachedBy(one.parts()), changed)
            || !Collections.disjoint(other.reachedBy(one.parts()), changed)
            || !Collections.disjoint(crowdedWith(reachedBy(one.parts())), changed);
  }

  private String text(String part) {
    return YamlWriter.line(Objects.requireNonNull(written.get(part)));
  }

  /** The deployments of clusters that may lack room for more pods of these parts. */
  private List<String> crowdedWith(Set<String> reached) {
    List<String> clusters =
        outline.clusters.stream()
            .filter(cluster -> !SpareRoom.isIn(cluster, outline, reached))
            .map(Part::name)
            .toList();
    return outline.parts.keySet().stream()
        .filter(name -> clusters.contains(Reference.owner(name)))
        .toList();
  }

  /** The parts that the requests which meet these pass, and those that work on them unasked. */
  private Set<String> reachedBy(List<String> hit) {
    Set<String> met = new TreeSet<>(hit);
    background.stream()
        .filter(part -> hit.contains(part.name()))
        .forEach(part -> met.addAll(outline.neededBy(part.name())));
    outline.calls.stream() // a job can hold what the requests of its server need
        .filter(site -> site.isOfJob() && !Collections.disjoint(outline.usedBy(site), hit))
        .forEach(site -> met.add(site.caller()));
    Set<String> reached = new TreeSet<>(met);
    paths.stream().filter(used -> !Collections.disjoint(used, met)).forEach(reached::addAll);
    for (CallSite site : outline.calls) { // probes, too, ask on behalf of their callers
      if (site.isCall() && !Collections.disjoint(outline.usedBy(site), met)) {
        reached.addAll(outline.usedBy(site));
        reached.add(site.caller());
        outline.calls.stream()
            .filter(other -> sharePoolOrBreaker(site, other))
            .forEach(other -> reached.addAll(outline.usedBy(other)));
      }
    }
    for (Part part : background) {
      Set<String> needed = outline.neededBy(part.name());
      if (!Collections.disjoint(needed, reached)) {
        reached.add(part.name());
        reached.addAll(needed);
      }
    }
    reached.retainAll(outline.parts.keySet());
    return reached;
  }

  private static boolean sharePoolOrBreaker(CallSite one, CallSite other) {
    return one.caller().equals(other.caller())
        && Stream.of(Key.CONNECTION_POOL, Key.CIRCUIT_BREAKER)
            .anyMatch(
                key -> {
                  Setting name = one.get(key).get(Key.NAME);
                  return name.isGiven() && name.text().equals(other.get(key).get(Key.NAME).text());
                });
  }

  /** The system for faults of these parts, whose own settings stay as they are. */
  public ScenarioDocument around(List<String> hit) {
    Set<String> reached = reachedBy(hit);
    Map<String, Mapping> kept = new TreeMap<>();
    Deque<String> open = new ArrayDeque<>(reached);
    open.addAll(crowdedWith(reached));
    addNamed(withOnly(new TreeMap<>()).spec().without(List.of("properties")), null, open);
    String judged =
        Stream.of(Section.PROPERTIES, Section.THRESHOLDS)
            .flatMap(section -> Stream.ofNullable(whole.get(section)))
            .map(YamlWriter::write)
            .reduce("", String::concat);
    List<String> words = List.of(judged.split("[^a-z0-9-]+", -1));
    outline.parts.values().stream()
        .filter(part -> words.contains(part.label()))
        .forEach(part -> open.add(part.name()));
    while (!open.isEmpty()) {
      Part part = Objects.requireNonNull(outline.parts.get(open.remove()));
      if (!kept.containsKey(part.name())) {
        Mapping own = Objects.requireNonNull(written.get(part.name()));
        Mapping cut = hit.contains(part.name()) ? own : cut(part, own, reached);
        kept.put(part.name(), cut);
        addNamed(cut, part, open);
      }
    }
    return withOnly(kept);
  }

  private void addNamed(Tree tree, @Nullable Part owner, Deque<String> names) {
    if (tree instanceof Mapping mapping) {
      mapping
          .entries()
          .forEach(
              (key, entry) -> {
                if (!key.equals(Key.NAME.text) || mapping.get(Key.SCOPE.text) != null) {
                  addNamed(entry.value(), owner, names);
                }
              });
    } else if (tree instanceof Sequence list) {
      list.items().forEach(item -> addNamed(item, owner, names));
    } else if (tree instanceof Scalar scalar && scalar.scalarKind() == Tree.Kind.TEXT) {
      Part named = outline.partCalled(owner, scalar.text());
      if (named != null) {
        names.add(named.name());
      }
    }
  }

  private ScenarioDocument withOnly(Map<String, Mapping> kept) {
    List<Tree> topology = new ArrayList<>();
    for (Tree item : whole.items(Section.TOPOLOGY)) {
      Mapping entry = (Mapping) item;
      String name = nameOf(entry);
      if (written.containsKey(name)) {
        Stream.ofNullable(kept.get(name)).forEach(topology::add);
      } else if (entry.get(Key.CONFIG.text) instanceof Mapping config) {
        List<Tree> deployments =
            deployments(entry).stream()
                .<Tree>flatMap(
                    one -> Stream.ofNullable(kept.get(Reference.name(name, nameOf(one)))))
                .toList();
        topology.add(with(entry, Key.CONFIG.text, with(config, Key.DEPLOYMENTS, deployments)));
      } else {
        topology.add(entry);
      }
    }
    return whole.withItems(Section.TOPOLOGY, topology);
  }

  private Mapping cut(Part part, Mapping own, Set<String> reached) {
    String key = own.get(Key.SERVER.text) != null ? Key.SERVER.text : Key.CONFIG.text;
    if (part.kind() != Profile.Kind.SERVER
        || !(own.get(key) instanceof Mapping config)
        || !(config.get(Key.ENDPOINTS.text) instanceof Sequence list)) {
      return own;
    }
    List<Setting> settings = part.config().get(Key.ENDPOINTS).items();
    List<Tree> endpoints = new ArrayList<>(list.items());
    for (int i = 0; i < settings.size(); i++) {
      if (settings.get(i).get(Key.HOLD).isAccepted() && endpoints.get(i) instanceof Mapping one) {
        endpoints.set(i, cut(part, settings.get(i), one, call -> isBeyond(part, call, reached)));
      }
    }
    return with(own, key, with(config, Key.ENDPOINTS, endpoints));
  }

  private boolean isBeyond(Part caller, Setting call, Set<String> reached) {
    CallSite site = sites.get(caller.name() + " " + call.path);
    if (site == null) { // its share is 0
      Part callee = outline.partCalled(caller, call.get(Key.TARGET).text());
      return callee != null && !reached.contains(callee.name());
    }
    return Collections.disjoint(outline.usedBy(site), reached)
        && call.all(Meaning.CALLS).stream().allMatch(next -> isBeyond(caller, next, reached));
  }

  /** An endpoint whose calls depend on each other loses all of them, or none. */
  private Mapping cut(Part part, Setting endpoint, Mapping own, Predicate<Setting> isBeyond) {
    List<Setting> calls = endpoint.get(Key.CALLS).items();
    if (calls.stream().noneMatch(isBeyond) || !(own.get(Key.CALLS.text) instanceof Sequence list)) {
      return own;
    }
    List<Tree> kept = new ArrayList<>();
    double seconds = endpoint.get(Key.HOLD).meanSeconds();
    if (calls.stream().allMatch(isBeyond)) {
      double all = surroundings.secondsToAnswer(part.name(), endpoint.route());
      seconds = Math.max(seconds, all - endpoint.get(Key.CPU).meanSeconds());
    } else if (endpoint.get(Key.TRANSACTION).isGiven()
        || !calls.stream().allMatch(Slices::isPlain)) {
      return own;
    } else {
      for (int i = 0; i < calls.size(); i++) {
        if (isBeyond.test(calls.get(i))) {
          seconds += seconds(part, calls.get(i));
        } else {
          kept.add(list.items().get(i));
        }
      }
    }
    Mapping rest = with(own.without(List.of(Key.TRANSACTION.text)), Key.CALLS, kept);
    // To a tenth of a millisecond, so that a small change behind the call gives the same slice.
    String hold = DurationText.format(Duration.ofNanos(100_000 * Math.round(1e4 * seconds)));
    return seconds == endpoint.get(Key.HOLD).meanSeconds()
        ? rest
        : with(rest, Key.HOLD.text, Scalar.of(own.location(), hold, Tree.Kind.TEXT));
  }

  private static boolean isPlain(Setting call) {
    return Stream.of(Key.PARALLEL, Key.IF_FAILED, Key.IF_SUCCEEDED)
        .map(call::get)
        .allMatch(setting -> !setting.isGiven() || setting.text().equals("false"));
  }

  private double seconds(Part caller, Setting call) {
    CallSite site = sites.get(caller.name() + " " + call.path);
    if (site == null || call.get(Key.AWAIT).text().equals("false")) {
      return 0;
    }
    Setting share = call.get(Key.SHARE);
    double once =
        surroundings.secondsToAnswer(site.target(), call.get(Key.PATH).text())
            + call.all(Meaning.CALLS).stream().mapToDouble(one -> seconds(caller, one)).sum();
    return share.number(1)
        / (share.text().endsWith("%") ? 100 : 1)
        * Math.max(1, call.get(Key.REPEAT).number(1) / call.get(Key.CONCURRENCY).number(1))
        * Math.min(once, site.longestSeconds());
  }

  private List<Mapping> deployments(Mapping entry) {
    return !outline.parts.containsKey(nameOf(entry))
            && entry.at(Key.CONFIG.text + "." + Key.DEPLOYMENTS.text) instanceof Sequence list
        ? list.items().stream().map(Mapping.class::cast).toList()
        : List.of();
  }

  private static String nameOf(Mapping item) {
    return Objects.requireNonNull(item.text(Key.NAME.text));
  }

  private static Mapping with(Mapping mapping, Key key, List<Tree> items) {
    return with(mapping, key.text, new Sequence(mapping.location(), items));
  }

  private static Mapping with(Mapping mapping, String key, Tree value) {
    return mapping.with(key, mapping.location(), value);
  }
}
