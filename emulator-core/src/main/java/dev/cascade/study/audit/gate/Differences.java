package dev.cascade.study.audit.gate;

import dev.cascade.node.Meaning;
import dev.cascade.node.Profile;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.Provenance;
import dev.cascade.scenario.Withholding;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.result.SettingKind;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Part;
import dev.cascade.study.audit.system.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares two versions of a system setting by setting, with presets and defaults applied. */
public final class Differences {
  static final List<Key> PROBES = List.of(Key.STARTUP_PROBE, Key.LIVENESS, Key.READINESS);

  /** Groups whose keys are compared one by one, also if one side lacks the group. */
  private static final List<Meaning> OPENED =
      List.of(Meaning.RESOURCES, Meaning.LIMITS, Meaning.POOL, Meaning.RETRIES);

  public final List<Difference> settings = new ArrayList<>();

  /** Parts, calls, routes and stacks that only one side has, in words. */
  public final Set<String> shape = new LinkedHashSet<>();

  private final Set<String> guessedBefore;
  private final Set<String> guessedNow;
  private final BinaryOperator<String> shownBefore;
  private final BinaryOperator<String> shownNow;

  public Differences(AuditedSystem old, AuditedSystem now) {
    guessedBefore = declared(old).keySet();
    guessedNow = declared(now).keySet();
    shownBefore = Withholding.shownIn(old.document());
    shownNow = Withholding.shownIn(now.document());
    Map<String, Part> before = parts(old);
    Map<String, Part> after = parts(now);
    note(only(after, before, now), "New, and so without a baseline: %s.");
    note(only(before, after, old), "Removed: %s.");
    after.forEach(
        (name, part) -> {
          Part earlier = before.get(name);
          if (earlier != null) {
            compare(earlier, part);
          }
        });
  }

  /** The guesses that a scenario declares, as import does, by each of their paths. */
  public static Map<String, GuessedValue> declared(AuditedSystem subject) {
    Map<String, GuessedValue> byPath = new LinkedHashMap<>();
    subject.guesses().stream()
        .filter(GuessedValue::declared)
        .forEach(guess -> guess.paths().forEach(path -> byPath.put(path, guess)));
    return byPath;
  }

  private static Map<String, Part> parts(AuditedSystem subject) {
    Map<String, Part> all = new LinkedHashMap<>(subject.outline.parts);
    subject.outline.clusters.forEach(cluster -> all.put(cluster.name(), cluster));
    return all;
  }

  private static List<String> only(
      Map<String, Part> these, Map<String, Part> others, AuditedSystem system) {
    Provenance imported = system.scenario().metadata().imported();
    List<String> standIns =
        imported == null ? List.of() : List.copyOf(imported.standIns().keySet());
    return these.values().stream()
        .filter(part -> !others.containsKey(part.name()))
        .map(Part::label)
        .sorted(Comparator.comparing(standIns::contains))
        .map(label -> standIns.contains(label) ? "import's stand-in " + label : label)
        .toList();
  }

  private void note(List<String> names, String sentence) {
    if (!names.isEmpty()) {
      shape.add(sentence.formatted(Phrases.list(names)));
    }
  }

  boolean wasGuess(Setting setting) {
    return isAmong(setting, guessedBefore);
  }

  public boolean isGuess(Setting setting) {
    return isAmong(setting, guessedNow);
  }

  private static boolean isAmong(Setting setting, Set<String> paths) {
    return paths.stream().anyMatch(path -> (setting.path + ".").startsWith(path + "."));
  }

  private void compare(Part old, Part now) {
    Walk walk = new Walk(old, now);
    walk.keys("", null, old.outer(), now.outer());
    walk.keys("", null, old.config(), now.config());
    for (Key probe : PROBES) {
      String before = String.join(", ", old.askedBy(probe));
      String after = String.join(", ", now.askedBy(probe));
      if (!before.equals(after) && now.outer().get(probe).isGiven()) {
        settings.add(
            new Difference(now, probe.text + ".asks", null, now.outer().get(probe), before, after));
      }
    }
  }

  /** The walk through one part. */
  private final class Walk {
    private final Part old;
    private final Part now;

    Walk(Part old, Part now) {
      this.old = old;
      this.now = now;
    }

    void keys(String prefix, @Nullable String callee, Setting before, Setting after) {
      for (String name : after.keyNames()) {
        Meaning meaning = after.named(name).meaning();
        if (!prefix.isEmpty() || (meaning != Meaning.PROGRAM && meaning != Meaning.LABEL)) {
          setting(prefix + name, callee, before.named(name), after.named(name));
        }
      }
    }

    private void setting(String key, @Nullable String callee, Setting before, Setting after) {
      if ((!before.isGiven() && !after.isGiven()) || (wasGuess(before) && isGuess(after))) {
        return;
      }
      boolean areBoth = !before.written().isEmpty() && !after.written().isEmpty();
      if (Stream.concat(before.items().stream(), after.items().stream())
          .anyMatch(item -> !item.keyNames().isEmpty())) {
        items(key, before, after);
      } else if (!after.keyNames().isEmpty() && (areBoth || OPENED.contains(after.meaning()))) {
        keys(key + ".", callee, before, after);
      } else if (!isSame(before, after) && (isStated(before) || isStated(after))) {
        String earlier = shownBefore.apply(before.path, before.written());
        String later = shownNow.apply(after.path, after.written());
        add(new Difference(now, key, callee, after, earlier, later));
      }
    }

    private void add(Difference one) {
      // A database's queries are derived from its callers.
      boolean isShape =
          one.setting().meaning() == Meaning.SHAPE
              || (now.kind() == Profile.Kind.DATABASE
                  && one.setting().isIn(Meaning.HANDLERS)
                  && one.kind() != SettingKind.TIMEOUT);
      if (isShape) {
        shape.add(one.words() + ".");
      }
      boolean isLimit = !isShape || one.key().equals(Key.PRESET.text);
      if (isLimit && settings.stream().noneMatch(other -> other.words().equals(one.words()))) {
        settings.add(one);
      }
    }

    private void items(String key, Setting before, Setting after) {
      String last = key.substring(key.lastIndexOf('.') + 1);
      boolean areCalls = after.meaning() == Meaning.CALLS;
      Map<String, Setting> earlier = byName(before);
      Map<String, Setting> later = byName(after);
      later.forEach(
          (name, item) -> {
            Setting other = earlier.get(name);
            if (other != null) {
              String target = item.get(Key.TARGET).text();
              keys(
                  (areCalls ? "call" : key) + ".",
                  target.isEmpty() ? null : CallSite.calleeOf(target),
                  other,
                  item);
            }
          });
      if (!earlier.keySet().equals(later.keySet())) {
        shape.add("%s has other %s.".formatted(now.label(), areCalls ? "calls" : last));
      }
    }

    /** An endpoint that only probes ask is compared as what they ask. */
    private Map<String, Setting> byName(Setting list) {
      Function<Setting, String> name =
          item ->
              Stream.of(Key.TARGET, Key.METHOD, Key.PATH, Key.PREFIX, Key.HOST, Key.NAME)
                  .map(key -> item.get(key).text())
                  .collect(Collectors.joining(" "));
      return list.items().stream()
          .filter(item -> !isOfProbes(item))
          .collect(Collectors.toMap(name, item -> item, (first, any) -> first, LinkedHashMap::new));
    }

    private boolean isOfProbes(Setting endpoint) {
      String path = endpoint.get(Key.PATH).text();
      return endpoint.get(Key.NAME).text().startsWith("probe")
          && Stream.of(old, now)
              .flatMap(part -> PROBES.stream().map(probe -> part.outer().get(probe).get(Key.PATH)))
              .anyMatch(probed -> probed.text().equals(path));
    }
  }

  /** Whether a file gives it, and no preset or guess. */
  public static boolean isStated(Setting setting) {
    return setting.isGiven() && !setting.isGuess();
  }

  private static boolean isSame(Setting before, Setting after) {
    return before.written().equals(after.written())
        || (before.written() + after.written()).equals("[]")
        || before.seconds(-1) == after.seconds(-2)
        || (after.meaning() == Meaning.CORES && before.cores() == after.cores());
  }
}
