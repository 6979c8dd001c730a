package dev.cascade.importer;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Evidence;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.draft.Strength;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Handles values for the loads, calls and services that earlier releases assumed. A part comes back
 * if the files still hint at it; otherwise its values are left out, with a warning.
 */
final class FormerParts {
  private static final Pattern LOAD =
      Pattern.compile("(?<part>(?:load|topology)\\.(?<target>[a-z0-9-]+)-(?:users|lb))(\\..*)?");
  private static final Pattern CALL =
      Pattern.compile(
          "(?<part>(?<owner>topology\\.(?:.*\\.deployments\\.)?(?<caller>[^.]+).*?)\\.calls\\.(?<target>[a-z0-9-]+))(\\..*)?");

  private static final Pattern SERVICE =
      Pattern.compile("(?<part>topology\\.(?<target>[a-z0-9-]+))(\\..*)?");

  private final Draft draft;
  private final ValuesFile values;

  FormerParts(Draft draft, ValuesFile values) {
    this.draft = draft;
    this.values = values;
  }

  private List<Matcher> named(Pattern part) {
    return values.importedPaths().map(part::matcher).filter(Matcher::matches).toList();
  }

  /**
   * Restores the parts that have values, unless facts state otherwise; returns whether there are
   * any.
   */
  boolean restore(Statements stated) {
    Set<String> restored = new LinkedHashSet<>();
    for (Draft.Entry entry : draft.unusedEntries) {
      if (stated.file.facts.users() == null
          && named(LOAD).stream().anyMatch(load -> load.group("target").equals(entry.target()))
          && !draft.behind(entry.target()).isEmpty()
          && !hasUsers(entry.target())) {
        draft.entries.add(entry);
        restored.add("the users of " + entry.target());
      }
    }
    for (Matcher call : named(CALL)) {
      Service caller = draft.services.get(call.group("caller"));
      String target = call.group("target");
      Evidence sign = caller == null ? null : caller.decisions().rejectedCalls().get(target);
      if (caller != null
          && sign != null
          && caller.operations.isEmpty()
          && !draft.behind(target).isEmpty()
          && caller
              .decisions()
              .denialOf(sign)
              .filter(one -> one.strength() == Strength.STATED)
              .isEmpty()) {
        caller.report(sign.claim(), Strength.STATED, sign.origin());
        restored.add("the call from %s to %s".formatted(caller.name, target));
      }
    }
    if (!restored.isEmpty()) {
      draft.notes.add(
          0,
          Draft.Note.of(
              Draft.Note.Kind.GAP,
              "",
              "Kept only because %s has values for them: %s.",
              ValuesFile.NAME,
              Shown.names(restored)));
    }
    return !restored.isEmpty();
  }

  /** Measured requests replace all assumed ones. */
  private boolean hasUsers(String target) {
    return draft.entries.stream().anyMatch(one -> one.target().equals(target) || one.path() != null)
        || draft.services.values().stream()
            .flatMap(one -> Proxies.passing(one).stream())
            .anyMatch(route -> target.equals(route.target()));
  }

  /** The paths of the parts that have values but are gone. An unknown name stays an error. */
  List<String> gone(String scenario) {
    Stream<Matcher> services =
        named(SERVICE).stream().filter(part -> draft.leftOut.contains(part.group("target")));
    List<Matcher> parts =
        Stream.concat(services, Stream.concat(named(LOAD).stream(), named(CALL).stream())).toList();
    if (parts.isEmpty()) {
      return List.of();
    }
    ScenarioDocument document = ScenarioDocument.parse(Importer.SCENARIO, scenario);
    return parts.stream()
        .filter(
            part ->
                !draft.behind(part.group("target")).isEmpty()
                    || draft.leftOut.contains(part.group("target")))
        .filter(part -> !part.pattern().equals(CALL) || has(document, part.group("owner")))
        .map(part -> part.group("part"))
        .filter(path -> !has(document, path))
        .distinct()
        .toList();
  }

  private static boolean has(ScenarioDocument document, String path) {
    Problems problems = new Problems();
    document.patched(ScenarioPatch.EMPTY.remove(path), problems);
    return problems.errors().isEmpty();
  }

  /** A values file without those of some parts, of which each gets a warning. */
  static String without(List<String> gone, String text, Consumer<Draft.Note> warnings) {
    if (!(YamlParser.parse(new ScenarioSource(ValuesFile.NAME, text), new Problems())
        instanceof Tree.Mapping all)) {
      return text;
    }
    Tree.Mapping left = all;
    for (String part : gone) {
      Tree.Mapping fewer = without(part, "", left);
      if (!fewer.equals(left)) {
        warnings.accept(
            Draft.Note.of(
                Draft.Note.Kind.DEFECT,
                ValuesFile.NAME,
                "The values of %s are left out, as import does not assume it. Maybe state it in %s, or remove them?",
                Shown.name(part),
                FactsFile.COMMITTED));
      }
      left = fewer;
    }
    return left.equals(all)
        ? text
        : GuessNames.comments(text) + (left.entries().isEmpty() ? "{}\n" : YamlWriter.write(left));
  }

  private static Tree.Mapping without(String part, String prefix, Tree.Mapping values) {
    Tree.Mapping left = values;
    for (String key : values.entries().keySet()) {
      String path = (prefix + key + ".").replaceFirst("^spec\\.", "");
      if (path.startsWith(part + ".")) {
        left = left.without(List.of(key));
      } else if (part.startsWith(path) && values.get(key) instanceof Tree.Mapping inner) {
        Tree.Mapping rest = without(part, path, inner);
        left =
            rest.entries().isEmpty()
                ? left.without(List.of(key))
                : left.with(key, values.keyLocation(key), rest);
      }
    }
    return left;
  }
}
