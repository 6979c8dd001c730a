package dev.cascade.scenario;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.IdleKey;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.Reference;
import dev.cascade.node.Suggestion;
import dev.cascade.scenario.config.Preset;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.SourceLocations;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Validates references between entries: models, boot addresses, ports and paths. */
final class TopologyCheck {
  private final Scenario scenario;
  private final Unread unread;
  private final SourceLocations where;
  private final Problems problems;
  private final SortedMap<String, TopologyEntry<?>> entries;
  private final TreeSet<String> names;
  private final SortedMap<String, PlacementSketch<?>> sketches = new TreeMap<>();
  private final SortedMap<String, Offer> offers = new TreeMap<>();

  TopologyCheck(Scenario scenario, Unread unread, SourceLocations where, Problems problems) {
    this.scenario = scenario;
    this.unread = unread;
    this.where = where;
    this.problems = problems;
    this.entries = Neighbours.byName(scenario.topology());
    this.names = new TreeSet<>(entries.keySet());
    this.names.addAll(unread.names());
  }

  /** Registers an entry that was placed successfully. */
  void placed(PlacementSketch<?> sketch) {
    sketches.put(sketch.entry(), sketch);
  }

  /** Reports mismatches; call it after all entries are placed. */
  void check() {
    boolean complete = unread.names().isEmpty() && sketches.keySet().equals(entries.keySet());
    for (TopologyEntry<?> entry : scenario.topology()) {
      boolean fits = references(entry);
      if (complete && fits && isFineAmongOthers(entry)) {
        boot(entry);
      }
    }
    if (complete) {
      sketches.values().forEach(this::bootBeside);
      sketches.values().forEach(sketch -> sketch.pinnedElsewhere().forEach(this::checkZone));
    }
  }

  /** A mistyped zone would spare a pinned host from every fault. */
  private void checkZone(HostInfo pinned) {
    TreeSet<String> zones = new TreeSet<>();
    entries.values().forEach(entry -> zones.addAll(entry.zones()));
    if (!zones.contains(pinned.zone())) {
      problems.notice(
          locate(pinned.entry(), pinned.zone()),
          "The zone (%s) holds nothing but %s.%s"
              .formatted(pinned.zone(), pinned.name(), Suggestion.maybe(pinned.zone(), zones)));
    }
  }

  /** Boots the processes of an entry on the hosts of others, to find mistakes. */
  private void bootBeside(PlacementSketch<?> guest) {
    for (String neighbour : guest.neighbours()) {
      PlacementSketch<?> sketch = sketches.get(neighbour);
      if (sketch == null || sketch.hosts().isEmpty()) {
        continue;
      }
      try {
        guest.bootBeside(sketch.hosts().get(0), this::addresses);
      } catch (IllegalArgumentException | IllegalStateException broken) {
        tell(guest.entry(), neighbour, String.valueOf(broken.getMessage()));
      }
    }
  }

  private <C> boolean references(TopologyEntry<C> entry) {
    boolean fits = true;
    for (Reference reference : entry.model().references(entry.config())) {
      String name = Reference.owner(reference.entry());
      TopologyEntry<?> meant = entries.get(name);
      String model =
          meant == null ? "" : meant.modelOf(Reference.service(reference.entry())).name();
      String shown = meant == null || model.equals(meant.model().name()) ? name : reference.entry();
      if (meant != null && meant.model() instanceof ProgramModel) {
        model = ProgramModel.NAME; // in a test, each program's model has a name of its own
      }
      if (!names.contains(name)) {
        TreeSet<String> known = new TreeSet<>(names);
        known.addAll(reference.others());
        tell(
            entry.name(),
            name,
            "The name (%s) is not an entry of the topology.%s"
                .formatted(name, Suggestion.maybe(name, known)));
        fits = false;
      } else if (meant != null && !reference.admits(model) && reference.key() != null) {
        problems.error(
            where.ofKeyBeside(
                reference.key(), reference.entry(), Section.TOPOLOGY.key, entry.name()),
            "The %s needs a target of the model (%s), but (%s) has the model (%s). Maybe leave the %s out?"
                .formatted(
                    reference.key(),
                    String.join(", ", reference.models()),
                    shown,
                    model,
                    reference.key()));
        fits = false;
      } else if (meant != null && !reference.admits(model)) {
        tell(
            entry.name(),
            shown,
            "The entry (%s) has the model (%s), but must have one of (%s).%s"
                .formatted(
                    shown,
                    model,
                    String.join(", ", reference.models()),
                    maybeOneOf(reference, entry.name())));
        fits = false;
      } else if (meant != null) {
        fits &= hasService(entry.name(), reference.entry(), meant);
      }
    }
    return fits;
  }

  /** Whether an entry has the named service; reports an error if not. */
  private <C> boolean hasService(String from, String name, TopologyEntry<C> meant) {
    String service = Reference.service(name);
    if (service == null) {
      return true;
    }
    try {
      meant.model().checkService(meant.config(), service);
      return true;
    } catch (IllegalArgumentException missing) {
      tell(from, name, String.valueOf(missing.getMessage()));
      return false;
    }
  }

  private String maybeOneOf(Reference reference, String asker) {
    List<String> right =
        entries.values().stream()
            .filter(entry -> reference.admits(entry.model().name()))
            .map(TopologyEntry::name)
            .filter(name -> !name.equals(asker))
            .sorted()
            .toList();
    return right.isEmpty() ? "" : " Maybe " + String.join(" or ", right) + "?";
  }

  /** Dry-runs an entry's boot, since a boot failure would end the run. */
  private <C> void boot(TopologyEntry<C> entry) {
    PlacementSketch<?> sketch = sketches.get(entry.name());
    if (sketch == null) {
      return;
    }
    try {
      sketch.boot(this::addresses);
    } catch (IllegalArgumentException | IllegalStateException broken) {
      List<Reference> references = entry.model().references(entry.config());
      tell(
          entry.name(),
          references.isEmpty() ? "" : references.get(0).entry(),
          String.valueOf(broken.getMessage()));
    }
  }

  private List<Address> addresses(String name) {
    PlacementSketch<?> sketch = sketches.get(Reference.owner(name));
    return sketch == null ? List.of() : sketch.addresses(Reference.service(name));
  }

  private <C> boolean isFineAmongOthers(TopologyEntry<C> entry) {
    Model<C> model = entry.model();
    boolean[] fine = {true};
    model.check(
        entry.name(),
        entry.config(),
        new Neighbours(
            entries,
            offers,
            (about, at, message) -> {
              fine[0] = false;
              tell(about, at, message);
            },
            (about, at, message) -> problems.notice(locate(about, at), message),
            this::warnUnlessOfPreset));
    return fine[0];
  }

  private void warnUnlessOfPreset(String name, IdleKey idle) {
    SourceLocations entry =
        where.part(Reference.service(name), Section.TOPOLOGY.key, Reference.owner(name));
    String target = idle.target();
    // A proxy has its keys once, for the targets of all its routes.
    List<List<SourceLocations>> scopes =
        List.of(target == null ? List.of() : entry.callsTo(target), List.of(entry));
    for (List<SourceLocations> owners : scopes) {
      List<Location> written =
          owners.stream().flatMap(owner -> owner.ofOwn(idle.key()).stream()).toList();
      if (!written.isEmpty()) {
        problems.notice(written.get(0), idle.message());
        return;
      }
      if (owners.stream().anyMatch(owner -> owner.ofOwn(Preset.KEY).isPresent())) {
        return;
      }
    }
    problems.notice(locate(name, idle.key()), idle.message());
  }

  /** Reports an error at the location of a key or value of an entry. */
  private void tell(String entry, String at, String message) {
    problems.error(locate(entry, at), message);
  }

  /** Locates a key or value of an entry, or of a workload that it runs. */
  private Location locate(String name, String at) {
    String entry = Reference.owner(name);
    String section =
        where.has(Section.TOPOLOGY.key, entry) ? Section.TOPOLOGY.key : Section.LOAD.key;
    String workload = Reference.service(name);
    if (workload != null) {
      return where.inItem(workload, at, section, entry);
    }
    boolean isKey = where.has(section, entry, at) || where.has(section, entry, "config", at);
    return isKey ? where.of(section, entry, at) : where.ofWord(at, section, entry);
  }
}
