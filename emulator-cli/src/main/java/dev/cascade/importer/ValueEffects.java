package dev.cascade.importer;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.node.Rate;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.patch.ScenarioDocument;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares an imported scenario with and without the user's values, for what these hide. */
public final class ValueEffects {
  private static final Pattern CALL = Pattern.compile("(.*?\\.calls)\\..*\\.target");
  private static final Pattern PROBE = Pattern.compile("(.*\\.endpoints\\.probe)(-[0-9]+)?\\..*");
  private static final Pattern GUESS =
      Pattern.compile("\\$\\((?<name>(?<kind>" + GuessedValue.PREFIX + ".*?)(-of-.*|-[0-9]+)?)\\)");
  private static final Pattern DRAWN =
      Pattern.compile("(topology|load)\\..*\\.(target|model|fallback)");

  private final Map<String, Tree.Scalar> plain;
  private final Map<String, Tree.Scalar> corrected;

  ValueEffects(ScenarioDocument plain, ScenarioDocument corrected) {
    this.plain = leaves(plain);
    this.corrected = leaves(corrected);
  }

  private static Map<String, Tree.Scalar> leaves(ScenarioDocument document) {
    Tree.Mapping shared =
        document.get(Section.CONFIGURATION) instanceof Tree.Mapping given
            ? given
            : Tree.emptyMapping(document.root().location());
    return leaves(document, new Substitution(shared, new Problems())::in);
  }

  private static Map<String, Tree.Scalar> leaves(
      ScenarioDocument document, UnaryOperator<Tree> resolve) {
    Map<String, Tree.Scalar> leaves = new LinkedHashMap<>();
    for (Section section : List.of(Section.TOPOLOGY, Section.LOAD)) {
      Stream.ofNullable(document.get(section))
          .forEach(tree -> add(section.key, resolve.apply(tree), leaves));
    }
    return leaves;
  }

  private static void add(String path, Tree tree, Map<String, Tree.Scalar> leaves) {
    if (tree instanceof Tree.Mapping mapping) {
      mapping.entries().forEach((key, entry) -> add(path + "." + key, entry.value(), leaves));
    } else if (tree instanceof Tree.Sequence list) {
      List<@Nullable String> labels = list.labels();
      for (int i = 0; i < labels.size(); i++) {
        add(
            path
                + "."
                + (labels.get(i) != null && labels.indexOf(labels.get(i)) == i
                    ? labels.get(i)
                    : String.valueOf(i)),
            list.items().get(i),
            leaves);
      }
    } else {
      leaves.put(path, (Tree.Scalar) tree);
    }
  }

  /** The paths whose values differ. */
  public static Stream<String> differences(
      Map<String, Tree.Scalar> one, Map<String, Tree.Scalar> other) {
    return Stream.concat(one.keySet().stream(), other.keySet().stream())
        .distinct()
        .filter(path -> !text(one, path).equals(text(other, path)));
  }

  /** The value at a path; empty if there is none. */
  public static String text(Map<String, Tree.Scalar> leaves, String path) {
    return Optional.ofNullable(leaves.get(path)).map(Tree.Scalar::text).orElse("");
  }

  /** The values of a scenario as they are written, by their paths. */
  public static Map<String, Tree.Scalar> written(ScenarioDocument document) {
    Map<String, Tree.Scalar> leaves = new LinkedHashMap<>();
    document.spec().entries().forEach((key, entry) -> add(key, entry.value(), leaves));
    return leaves;
  }

  /** Guesses are numbered in turn, so a corrected name may mean another setting after an import. */
  static List<Draft.Note> movedGuesses(
      @Nullable String earlier, String scenario, ValuesFile values) {
    List<String> references =
        values.configuration().keySet().stream().map("$(%s)"::formatted).toList();
    if (earlier == null || references.isEmpty()) {
      return List.of();
    }
    try {
      Map<String, Tree.Scalar> old = leaves(ScenarioDocument.parse("", earlier), tree -> tree);
      Map<String, Tree.Scalar> now = leaves(ScenarioDocument.parse("", scenario), tree -> tree);
      return differences(old, now)
          .filter(path -> text(old, path).startsWith("$(") && text(now, path).startsWith("$("))
          .filter(
              path -> references.contains(text(old, path)) || references.contains(text(now, path)))
          .map(
              path ->
                  Draft.Note.of(
                      Draft.Note.Kind.DEFECT,
                      ValuesFile.NAME,
                      "An assumption has another name: %s is now %s. Maybe move your value?",
                      Shown.name(path),
                      Shown.name(text(now, path))))
          .toList();
    } catch (ScenarioException edited) {
      return List.of();
    }
  }

  /**
   * Says what a corrected guess stands for, if the system has several of its kind. Other files or
   * another version can then swap their names, and an audit has no earlier import to compare with.
   */
  static List<Draft.Note> ambiguousGuesses(String scenario, ValuesFile values) {
    if (values.configuration().isEmpty()) {
      return List.of();
    }
    Map<String, Map<String, List<String>>> kinds = new TreeMap<>();
    leaves(ScenarioDocument.parse("", scenario), tree -> tree)
        .forEach(
            (path, value) -> {
              Matcher guess = GUESS.matcher(value.text());
              if (guess.matches()) {
                kinds
                    .computeIfAbsent(guess.group("kind"), any -> new TreeMap<>())
                    .computeIfAbsent(guess.group("name"), any -> new ArrayList<>())
                    .add(path);
              }
            });
    List<Draft.Note> notes = new ArrayList<>();
    for (Map<String, List<String>> kind : kinds.values()) {
      kind.forEach(
          (name, paths) -> {
            if (kind.size() > 1 && values.configuration().containsKey(name)) {
              notes.add(
                  Draft.Note.of(
                      Draft.Note.Kind.GAP,
                      ValuesFile.NAME,
                      "%s now sets %s%s. A setting can move between it and %s. Maybe correct each by its path?",
                      Shown.name(name),
                      Shown.name(paths.get(0)),
                      paths.size() == 1 ? Shown.of("") : Shown.of(" and %d more", paths.size() - 1),
                      Shown.names(
                          kind.keySet().stream().filter(other -> !other.equals(name)).toList())));
            }
          });
    }
    return notes;
  }

  /** Whether the values change something that the diagram shows. */
  boolean changesDiagram() {
    return differences(plain, corrected).anyMatch(DRAWN.asMatchPredicate());
  }

  /** The sum of the loads' constant rates, a second. */
  double rate() {
    return corrected.entrySet().stream()
        .filter(
            one ->
                one.getKey().matches("load\\.[^.]*\\.rate")
                    && one.getValue().text().matches(Rate.PATTERN))
        .mapToDouble(one -> Rate.parse(one.getValue().text()).perSecond())
        .sum();
  }

  /** Warnings of lists that replace imported calls, and of probes that are named by position. */
  List<Draft.Note> warnings() {
    Set<Draft.Note> warnings = new LinkedHashSet<>();
    Map<String, Set<String>> kept = targets(corrected);
    targets(plain)
        .forEach(
            (list, targets) -> {
              targets.removeAll(kept.getOrDefault(list, new TreeSet<>()));
              if (!targets.isEmpty()) {
                warnings.add(
                    Draft.Note.of(
                        Draft.Note.Kind.GAP,
                        "",
                        "A list in %s removes the imported calls to %s. To add a call, use %s. The list replaces %s.",
                        ValuesFile.NAME,
                        Shown.names(targets),
                        FactsFile.COMMITTED,
                        Shown.name(list)));
              }
            });
    corrected.forEach(
        (path, value) -> {
          Matcher probe = PROBE.matcher(path);
          if (probe.matches()
              && plain.containsKey(probe.group(1) + "-2.path")
              && value.location().usedAt() == null
              && value.location().source().endsWith(ValuesFile.NAME)) {
            warnings.add(
                Draft.Note.of(
                    Draft.Note.Kind.GAP,
                    "",
                    "%s names a probe by its position, which is now that of %s. Maybe state it by its path in %s?",
                    ValuesFile.NAME,
                    Shown.name(
                        text(
                            plain,
                            probe.group(1) + Objects.toString(probe.group(2), "") + ".path")),
                    FactsFile.COMMITTED));
          }
        });
    return List.copyOf(warnings);
  }

  private static Map<String, Set<String>> targets(Map<String, Tree.Scalar> leaves) {
    Map<String, Set<String>> lists = new LinkedHashMap<>();
    leaves.forEach(
        (path, value) -> {
          Matcher call = CALL.matcher(path);
          if (call.matches()) {
            lists.computeIfAbsent(call.group(1), any -> new TreeSet<>()).add(value.text());
          }
        });
    return lists;
  }
}
