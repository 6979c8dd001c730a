package dev.cascade.importer;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Shown;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.patch.ScenarioDocument;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets each guess that the user corrects stand for the settings that it had when the value was
 * written. These are known from the earlier scenario, or from the rules of release 0.4. The
 * scenario is adapted, since import never changes the user's values.
 */
public final class GuessNames {
  private static final String MARK = "# cascade-import: ";
  private static final Pattern MARKED = Pattern.compile("(?m)^# *cascade-import: *([0-9.]+)");

  /**
   * The end of the head that 0.4 wrote; later releases have a further line before the empty one.
   */
  private static final Pattern HEAD = Pattern.compile("go by their names\\.\\R *#(.*)");

  private static final Pattern REFERENCE =
      Pattern.compile("\\$\\((" + GuessedValue.PREFIX + "[^()]*)\\)");
  private static final Pattern DEFINITION =
      Pattern.compile(" {4}(" + GuessedValue.PREFIX + "[^:]*)(: .*)");
  private static final String HOLD = "hold";

  private final ValuesFile values;
  private final @Nullable String earlier;
  private final boolean hasFormerParts;

  /** A scenario's text, and what the user should know about its names. */
  record Adapted(String text, List<Draft.Note> notes) {}

  /**
   * Takes the evidence of what the values mean.
   *
   * @param earlier the scenario that this import replaces; null if there is none
   * @param hasFormerParts whether they name a load or call that only 0.4 assumed
   */
  GuessNames(ValuesFile values, @Nullable String earlier, boolean hasFormerParts) {
    this.values = values;
    this.earlier = earlier;
    this.hasFormerParts = hasFormerParts;
  }

  /** The comments of a values file. A copy must keep them, as they show its release. */
  public static String comments(String text) {
    return text.lines()
        .map(String::strip)
        .filter(line -> line.startsWith("#"))
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  Adapted adapt(String scenario, Origins origins) {
    Set<String> corrected = values.configuration().keySet();
    if (corrected.isEmpty()) {
      return new Adapted(scenario, List.of());
    }
    Map<String, String> now = references(scenario);
    Optional<String> mark = found(MARKED);
    boolean isMarkedOld = mark.filter("0.4"::equals).isPresent();
    // Committed values must mean the same in an audit, which has no earlier scenario.
    Map<String, String> before =
        earlier == null || isMarkedOld || values.textsWithGuesses.containsKey(ValuesFile.COPY)
            ? Map.of()
            : references(earlier);
    if (!before.isEmpty()) {
      return adapted(scenario, now, kept(now, before), Shown.of("in the earlier scenario."));
    }
    Map<String, String> in04 = in04(now, origins);
    Map<String, String> names = kept(now, in04);
    Optional<Boolean> isOld =
        mark.map(any -> isMarkedOld)
            .or(() -> hasFormerParts ? Optional.of(true) : Optional.empty())
            .or(
                () ->
                    corrected.stream()
                        .filter(name -> in04.containsValue(name) != now.containsValue(name))
                        .map(in04::containsValue)
                        .reduce(Boolean::logicalOr))
            .or(() -> found(HEAD).map(String::isBlank));
    if (isOld.orElse(false)) {
      Adapted old =
          adapted(
              scenario,
              now,
              names,
              Shown.of("in release 0.4. For those of 0.5, add the line `%s0.5`.", MARK));
      return isMarkedOld ? new Adapted(old.text(), List.of()) : old;
    }
    return new Adapted(
        scenario,
        isOld.isPresent() || names.equals(now)
            ? List.of()
            : List.of(
                Draft.Note.of(
                    Draft.Note.Kind.DEFECT,
                    ValuesFile.NAME,
                    "In release 0.4, %s had other settings. If the file is that old, add the line `%s0.4`; otherwise `%s0.5`.",
                    moved(now, names),
                    MARK,
                    MARK)));
  }

  private Optional<String> found(Pattern comment) {
    return values.textsWithGuesses.values().stream()
        .flatMap(text -> comment.matcher(text).results())
        .map(match -> match.group(1))
        .findFirst();
  }

  /** The name of the guess at each path; none if the user's edits have broken the scenario. */
  private static Map<String, String> references(String scenario) {
    Map<String, String> names = new LinkedHashMap<>();
    try {
      leaves(scenario)
          .forEach(
              (path, value) -> {
                Matcher reference = REFERENCE.matcher(value.text());
                if (reference.matches()) {
                  names.put(path, reference.group(1));
                }
              });
      return names;
    } catch (ScenarioException edited) {
      return Map.of();
    }
  }

  private static Map<String, Tree.Scalar> leaves(String scenario) {
    return ValueEffects.written(ScenarioDocument.parse(Importer.SCENARIO, scenario));
  }

  /** Release 0.4 had one hold for all outside servers, which are numbered now. */
  private static Map<String, String> in04(Map<String, String> now, Origins origins) {
    Map<String, String> names = new LinkedHashMap<>(now);
    origins
        .byPath()
        .forEach(
            (path, setting) -> {
              if (setting.value() instanceof Keys.Guess guess
                  && (guess.name().equals(HOLD) || !guess.name().equals(guess.nameIn04()))) {
                names.replace(String.join(".", path), GuessedValue.PREFIX + guess.nameIn04());
              }
            });
    return names;
  }

  /**
   * The name for each path, so that a corrected guess neither loses settings nor gains another's.
   */
  private Map<String, String> kept(Map<String, String> now, Map<String, String> before) {
    Set<String> corrected = new TreeSet<>(values.configuration().keySet());
    corrected.retainAll(before.values());
    Names taken = new Names();
    Stream.concat(now.values().stream(), corrected.stream()).distinct().forEach(taken::unique);
    // A new setting goes with the old ones that share its guess.
    Map<String, String> ofPeers = new TreeMap<>();
    now.forEach(
        (path, name) -> {
          String was = before.get(path);
          if (was != null && (was.equals(name) || !ofPeers.containsKey(name))) {
            ofPeers.put(name, was);
          }
        });
    Map<String, String> fresh = new TreeMap<>();
    Map<String, String> names = new LinkedHashMap<>();
    now.forEach(
        (path, name) -> {
          String was =
              before.getOrDefault(
                  path, ofPeers.getOrDefault(name, ofPeers.containsValue(name) ? "" : name));
          names.put(
              path,
              corrected.contains(was)
                  ? was
                  : corrected.contains(name) ? fresh.computeIfAbsent(name, taken::unique) : name);
        });
    return names;
  }

  private Shown moved(Map<String, String> now, Map<String, String> names) {
    return Shown.names(
        values.configuration().keySet().stream()
            .filter(
                name ->
                    now.keySet().stream()
                        .anyMatch(
                            path -> name.equals(now.get(path)) != name.equals(names.get(path))))
            .toList());
  }

  /** Edits the text, so that its comments stay. A name takes the definition of its settings. */
  private Adapted adapted(
      String scenario, Map<String, String> now, Map<String, String> names, Shown when) {
    if (names.equals(now)) {
      return new Adapted(scenario, List.of());
    }
    List<String> lines = new ArrayList<>(scenario.lines().toList());
    Map<String, String> definedAs = new TreeMap<>();
    leaves(scenario).entrySet().stream()
        .filter(leaf -> now.containsKey(leaf.getKey()))
        .sorted(Comparator.comparing(leaf -> leaf.getValue().location(), Comparator.reverseOrder()))
        .forEach(
            leaf -> {
              String old = Objects.requireNonNull(now.get(leaf.getKey()));
              String name = Objects.requireNonNull(names.get(leaf.getKey()));
              definedAs.merge(name, old, (known, other) -> known.equals(name) ? known : other);
              Location at = leaf.getValue().location();
              String line = lines.get(at.line() - 1);
              int start = line.indexOf(old, at.column() - 1);
              lines.set(
                  at.line() - 1,
                  line.substring(0, start) + name + line.substring(start + old.length()));
            });
    return new Adapted(
        lines.stream()
            .flatMap(line -> redefined(line, definedAs))
            .collect(Collectors.joining("\n", "", "\n")),
        List.of(
            Draft.Note.of(
                Draft.Note.Kind.GAP,
                ValuesFile.NAME,
                "Your values of %s apply to the same settings as %s",
                moved(now, names),
                when)));
  }

  private Stream<String> redefined(String line, Map<String, String> definedAs) {
    Matcher definition = DEFINITION.matcher(line);
    if (!definition.matches()) {
      return Stream.of(line);
    }
    String old = definition.group(1);
    return Stream.concat(
            definedAs.keySet().stream().filter(name -> old.equals(definedAs.get(name))),
            Stream.of(old)
                .filter(
                    name ->
                        !definedAs.containsKey(name) && values.configuration().containsKey(name)))
        .map(name -> "    " + name + definition.group(2));
  }
}
