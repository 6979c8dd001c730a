package dev.cascade.cli.audit.gate;

import dev.cascade.importer.GuessNames;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioProblem;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.patch.PatchFormat;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The user's values for an import: the committed ones, then those of the command line. */
record Corrections(Overrides overrides) {

  /** Adds the committed file of the audited folder, or else that of the repository's root. */
  static Corrections of(Path sources, Overrides typed, Consumer<String> notes) {
    Stream<ScenarioSource> committed = CommittedFile.read(sources, "values", notes).stream();
    return new Corrections(
        new Overrides(
            Stream.concat(committed, typed.values().stream()).toList(), typed.settings()));
  }

  /**
   * Those of the baseline: its own committed values, and the new ones where it has none.
   *
   * @param now the committed file among these corrections
   */
  Corrections ofBaseline(Optional<ScenarioSource> old, Optional<ScenarioSource> now) {
    List<ScenarioSource> all = new ArrayList<>(overrides.values());
    old.ifPresent(
        own -> {
          // An unchanged list must not replace what a new value has put into it.
          all.add(
              now.isPresent() ? 1 : 0,
              new ScenarioSource(
                  own.name(), YamlWriter.write(parsed(old).without(sharedKeys(old, now)))));
          all.add(0, own);
        });
    return new Corrections(new Overrides(all, overrides.settings()));
  }

  private static Mapping parsed(Optional<ScenarioSource> file) {
    return file.map(one -> YamlParser.parse(one, new Problems())).orElse(null)
            instanceof Mapping values
        ? values
        : Tree.emptyMapping(Location.of(""));
  }

  /** The keys to which two files give the same value. */
  static List<String> sharedKeys(Optional<ScenarioSource> one, Optional<ScenarioSource> other) {
    Mapping own = parsed(one);
    Mapping theirs = parsed(other);
    return own.entries().keySet().stream()
        .filter(
            key ->
                YamlWriter.line(own.only(List.of(key)))
                    .equals(YamlWriter.line(theirs.only(List.of(key)))))
        .toList();
  }

  /** The same with other keys in the first file. */
  Corrections renamed(Map<String, String> keys) {
    List<ScenarioSource> all = new ArrayList<>(overrides.values());
    Map<String, Mapping.Entry> entries = new LinkedHashMap<>();
    files()
        .get(0)
        .entries()
        .forEach((key, entry) -> entries.put(keys.getOrDefault(key, key), entry));
    all.set(
        0,
        new ScenarioSource(
            all.get(0).name(),
            GuessNames.comments(all.get(0).text())
                + YamlWriter.write(new Mapping(Location.of(""), entries))));
    return new Corrections(new Overrides(all, overrides.settings()));
  }

  /** The same with a further setting, as of --set. */
  Corrections and(String setting) {
    return new Corrections(
        new Overrides(
            overrides.values(),
            Stream.concat(overrides.settings().stream(), Stream.of(setting)).toList()));
  }

  /** All files as one, from which import derives other values, such as the size of a pool. */
  String text() {
    String comments =
        overrides.values().stream()
            .map(one -> GuessNames.comments(one.text()))
            .collect(Collectors.joining());
    return files().stream()
        .reduce(Corrections::joined)
        .map(all -> YamlWriter.write(all) + comments)
        .orElse("");
  }

  /** The same with each file edited. */
  Corrections edited(UnaryOperator<ScenarioSource> edit) {
    return new Corrections(
        new Overrides(overrides.values().stream().map(edit).toList(), overrides.settings()));
  }

  private static Mapping joined(Mapping first, Mapping second) {
    Mapping all = first;
    for (var entry : second.entries().entrySet()) {
      Tree value = entry.getValue().value();
      if (value instanceof Mapping later && first.get(entry.getKey()) instanceof Mapping earlier) {
        value = joined(earlier, later);
      }
      all = all.with(entry.getKey(), entry.getValue().key(), value);
    }
    return all;
  }

  private List<Mapping> files() {
    List<Mapping> files = new ArrayList<>();
    for (ScenarioSource source : overrides.values()) {
      if (YamlParser.parse(source, new Problems()) instanceof Mapping values) {
        files.add(values);
      }
    }
    return files;
  }

  /**
   * Reads an imported scenario with the values.
   *
   * @throws ScenarioException with places in the user's files, since the scenario's is temporary
   */
  ScenarioFile appliedTo(ScenarioSource imported, ScenarioReader reader) {
    try {
      return reader.read(imported, overrides);
    } catch (ScenarioException invalid) {
      ScenarioFile plain = reader.read(imported, Overrides.NONE);
      throw new ScenarioException(
          invalid.problems().stream()
              .map(
                  one ->
                      one.location().source().equals(imported.name())
                          ? atItsCause(one, plain)
                          : one)
              .distinct()
              .toList());
    }
  }

  /** Moves a problem to the first key that causes it alone. */
  private ScenarioProblem atItsCause(ScenarioProblem problem, ScenarioFile plain) {
    for (Mapping values : files()) {
      for (String key : values.entries().keySet()) {
        Mapping alone = values.only(List.of(key));
        if (problem.severity() == ScenarioProblem.Severity.ERROR
            && problems(plain, alone).contains(problem)) {
          Optional<Location> removal = removals(alone).findFirst();
          return new ScenarioProblem(
              problem.severity(),
              removal.orElse(values.keyLocation(key)),
              removal.isPresent()
                  ? "A key without a value removes its setting, which the scenario needs. Maybe give it a value, or delete the line?"
                  : problem.message());
        }
      }
    }
    return new ScenarioProblem(
        problem.severity(),
        Location.of("the imported scenario with your values"),
        problem.message());
  }

  private static List<ScenarioProblem> problems(ScenarioFile file, Mapping values) {
    try {
      return file.patched(PatchFormat.values(values)).warnings();
    } catch (ScenarioException invalid) {
      return invalid.problems();
    }
  }

  /** The places of the keys without a value. */
  private static Stream<Location> removals(Mapping values) {
    return values.entries().values().stream()
        .flatMap(
            entry ->
                entry.value() instanceof Mapping inner
                    ? removals(inner)
                    : entry.value() instanceof Tree.Scalar scalar && scalar.isNull()
                        ? Stream.of(entry.key())
                        : Stream.empty());
  }

  /** An old scenario with all values that fit it; it may lack a service or a call. */
  ScenarioFile asFarAsTheyFit(ScenarioFile old) {
    ScenarioFile file = old;
    for (Mapping values : files()) {
      try {
        file = file.patched(PatchFormat.values(values));
      } catch (ScenarioException unfit) {
        file = inParts(file, "", values);
      }
    }
    for (String setting : overrides.settings()) {
      file = patchedIfItFits(file, PatchFormat.option(setting, new Problems()));
    }
    return file;
  }

  static ScenarioFile patchedIfItFits(ScenarioFile file, ScenarioPatch patch) {
    try {
      return file.patched(patch);
    } catch (ScenarioException unfit) {
      return file;
    }
  }

  private static ScenarioFile merged(ScenarioFile file, String path, Tree value) {
    try {
      return file.patched(
          PatchFormat.values(
              Tree.emptyMapping(value.location()).with(path, value.location(), value)));
    } catch (ScenarioException unfit) {
      return inParts(file, path + ".", value);
    }
  }

  private static ScenarioFile inParts(ScenarioFile whole, String prefix, Tree value) {
    ScenarioFile file = whole;
    if (value instanceof Mapping keys) {
      for (var entry : keys.entries().entrySet()) {
        file = merged(file, prefix + entry.getKey(), entry.getValue().value());
      }
    } else if (value instanceof Sequence list) {
      for (String name : list.names()) {
        file = merged(file, prefix + name, list.items().get(list.indexOf(name)));
      }
    }
    return file;
  }
}
