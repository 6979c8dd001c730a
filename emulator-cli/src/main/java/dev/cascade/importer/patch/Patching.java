package dev.cascade.importer.patch;

import dev.cascade.importer.Reading;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.patch.ScenarioPath.Scope;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.study.audit.result.RemedyPatch.Edit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Edits the user's files until import reads the wanted values from them. */
final class Patching {
  /** The edits of one kind that are tried for a setting; each costs an import, and maybe a Helm. */
  private static final int MAX_ATTEMPTS = 8;

  /** An attempt that has worked, and the service as import reads it then. */
  record Result(Attempt attempt, Owner owner) {}

  private record Wish(ScenarioPath setting, String value) {}

  /** The changes that no edit makes, as sentences. */
  final Set<String> byHand = new LinkedHashSet<>();

  /** The settings that the edited texts change. */
  final List<Edit> edits = new ArrayList<>();

  private final Reading original;
  private final Set<String> owners = new TreeSet<>();
  private Reading reading;
  private Texts texts;

  /** Sets the values of some paths of a spec. */
  Patching(Reading original, Mapping spec, Map<String, String> settings) {
    this.original = original;
    this.reading = original;
    this.texts = Texts.unedited(original.view());
    // The keys of one probe or autoscaler may only be valid together.
    Map<String, List<Wish>> groups = new LinkedHashMap<>();
    settings.forEach(
        (path, value) -> {
          ScenarioPath setting = ScenarioPath.of(spec, path);
          String group =
              setting.scope() == Scope.WORKLOAD
                  ? setting.owner() + " " + setting.key().split("\\.", 2)[0]
                  : path;
          groups.computeIfAbsent(group, any -> new ArrayList<>()).add(new Wish(setting, value));
        });
    // An autoscaler's minimum may give the replicas, which its workload then must not state.
    groups.values().stream()
        .sorted(Comparator.comparing(group -> group.get(0).setting().key().equals("replicas")))
        .forEach(this::set);
  }

  Texts texts() {
    return texts;
  }

  Reading reading() {
    return reading;
  }

  /** The services whose values change too, as they share what was edited. */
  List<String> sharers() {
    return reading.draft().services.values().stream()
        .filter(service -> !owners.contains(service.name))
        .filter(service -> original.draft().services.containsKey(service.name))
        .filter(
            service ->
                !Reading.valuesOf(service)
                    .equals(Reading.valuesOf(original.draft().service(service.name))))
        .map(service -> service.name)
        .toList();
  }

  private void set(List<Wish> wishes) {
    Map<String, String> values = new LinkedHashMap<>();
    wishes.forEach(wish -> addLeaves(wish.setting().key(), wish.value(), values));
    Optional<Owner> owner = Owner.of(wishes.get(0).setting(), reading, texts);
    boolean isSingle =
        !values.getOrDefault("replicas", "1").equals("1")
            && owner.filter(found -> new FieldEdits(found).isSingle()).isPresent();
    List<Edit> made = new ArrayList<>();
    Optional<Owner> edited =
        owner.filter(found -> !isSingle).flatMap(found -> edited(found, values, made));
    if (edited.isPresent()) {
      edits.addAll(made);
      reading = edited.get().reading();
      texts = edited.get().texts();
      owners.add(edited.get().service().name);
      return;
    }
    String reason = isSingle ? " Its fixed name or host port allows only one." : "";
    wishes.forEach(
        wish ->
            byHand.add(ByHand.sentence(wish.setting(), wish.value(), reading.table()) + reason));
  }

  private static void addLeaves(String key, String value, Map<String, String> leaves) {
    Tree tree = YamlParser.parse(new ScenarioSource(key, value), new Problems());
    if (tree instanceof Mapping mapping && !mapping.entries().isEmpty()) {
      mapping
          .entries()
          .forEach(
              (name, entry) -> addLeaves(key + "." + name, YamlWriter.line(entry.value()), leaves));
    } else {
      leaves.put(
          key,
          tree instanceof Tree.Scalar scalar
              ? scalar.isNull() ? Field.NONE : scalar.text()
              : value);
    }
  }

  /** The owner with all these values; empty if one of them has no place. Adds its edits. */
  private static Optional<Owner> edited(Owner owner, Map<String, String> values, List<Edit> made) {
    if (owner.has(values)) {
      return Optional.of(owner);
    }
    Optional<Owner> whole =
        first(owner, new FieldEdits(owner).attempts(values))
            .map(result -> noted(owner, result, made));
    if (whole.isPresent()) {
      return whole;
    }
    Optional<Owner> edited = Optional.of(owner);
    for (Map.Entry<String, String> one : values.entrySet()) {
      edited = edited.flatMap(now -> edited(now, one.getKey(), one.getValue(), made));
    }
    return edited;
  }

  private static Optional<Owner> edited(Owner owner, String key, String value, List<Edit> made) {
    return owner.has(Map.of(key, value))
        ? Optional.of(owner)
        : first(owner, new NumberEdits(owner, key, value).attempts())
            .or(() -> first(owner, StackEdits.attempts(owner, key, value)))
            .map(result -> noted(owner, result, made));
  }

  /** Adds the edits of a result, and returns its owner. Values come from import, not from texts. */
  private static Owner noted(Owner old, Result result, List<Edit> made) {
    String callee = old.setting().scope() == Scope.CALL ? " for " + old.setting().subject() : "";
    for (String key : result.attempt().expected().keySet()) {
      String before = shown(old, key);
      String after = shown(result.owner(), key);
      if (!before.equals(after)) {
        made.add(
            new Edit(
                old.texts().place(result.attempt().lineOf(key)),
                key + " of " + old.service().name + callee,
                before,
                after));
      }
    }
    return result.owner();
  }

  private static String shown(Owner owner, String key) {
    boolean isBlock = owner.get(key).filter(found -> found.value() instanceof Map).isPresent();
    String value = owner.value(key);
    return isBlock ? "{…}" : value.equals(Field.NONE) ? "" : value;
  }

  /** The first attempt from which import reads what is expected. */
  static Optional<Result> first(Owner owner, Stream<Attempt> attempts) {
    for (Attempt attempt : attempts.distinct().limit(MAX_ATTEMPTS).toList()) {
      Optional<Owner> edited = imported(owner, attempt).filter(one -> one.has(attempt.expected()));
      if (edited.isPresent()) {
        return Optional.of(new Result(attempt, edited.get()));
      }
    }
    return Optional.empty();
  }

  private static Optional<Owner> imported(Owner owner, Attempt attempt) {
    try {
      return Owner.of(
          owner.setting(), owner.reading().with(attempt.texts().edited()), attempt.texts());
    } catch (ImportException broken) {
      return Optional.empty();
    }
  }
}
