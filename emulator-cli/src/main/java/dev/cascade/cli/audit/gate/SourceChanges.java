package dev.cascade.cli.audit.gate;

import static dev.cascade.importer.ValueEffects.text;

import dev.cascade.importer.Planned;
import dev.cascade.importer.ValueEffects;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.facts.FactTrees;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.patch.PatchFormat;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.study.audit.Audit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives two imports their facts and values, and lists the changes that their comparison lacks. */
final class SourceChanges {
  /** Settings that are tried one by one, at one reading of the scenario each. */
  private static final int MAX_TRIED = 100;

  private static final Pattern PROBE =
      Pattern.compile("(.*\\.endpoints\\.probe)(-[0-9]+|)(\\..*|)");

  /** One import and its corrections. */
  final class Side {
    final Sources sources;
    final Planned planned;
    Corrections corrections;

    /** The import without the facts that cover values of the files. */
    private final Planned bare;

    private final Map<String, Tree.Scalar> inFiles;

    Side(Sources sources, Planned planned, Corrections corrections) {
      this.sources = sources;
      this.planned = planned;
      this.corrections = corrections;
      Tree rest = FactTrees.withoutLiterals(planned.facts);
      bare =
          rest.equals(planned.facts) ? planned : sources.planned(reader, corrections, any -> rest);
      inFiles = values(bare.text);
      bare.origins
          .byPath()
          .forEach(
              (path, setting) -> {
                if (!setting.origin().consumed().isEmpty()) {
                  read.add(String.join(".", path));
                }
              });
    }

    ScenarioFile corrected() {
      return corrections.asFarAsTheyFit(
          reader.read(new ScenarioSource("scenario.yaml", planned.text), Overrides.NONE));
    }
  }

  final Side old;
  final Side now;
  final Set<String> notJudged = new LinkedHashSet<>();
  private final ScenarioReader reader;
  private final UnreadChanges unread;

  /** The paths of the settings that the files of a side give. */
  private final Set<String> read = new TreeSet<>();

  /** The paths of the changed settings that a fact or a value covers. */
  private final List<String> covered = new ArrayList<>();

  /** Those of the settings that differ, and that the comparison leaves out. */
  private final List<String> dropped = new ArrayList<>();

  /** Reads the baseline for an import that was planned with these corrections. */
  SourceChanges(
      Sources before,
      Sources after,
      Planned planned,
      Corrections corrections,
      ScenarioReader reader)
      throws IOException {
    this.reader = reader;
    now = new Side(after, planned, corrections);
    Corrections earlier = corrections.ofBaseline(before.committedValues(), after.committedValues());
    old =
        new Side(
            before,
            before.planned(reader, earlier, own -> FactTrees.completed(own, planned.facts)),
            earlier);
    planned
        .invalidBeyond(old.planned)
        .forEach(one -> notJudged.add(one + ": the new value is not valid, and counts as absent."));
    followProbes();
    compareSettings();
    List<Origin.Value> consumed = consumed(now, old);
    compareFacts(consumed);
    unread =
        new UnreadChanges(
            new UnreadChanges.Side(before, old.planned, consumed(old, now)),
            new UnreadChanges.Side(after, planned, consumed));
    notJudged.addAll(unread.sentences);
  }

  /** The manifest that has all changes, if a rival replaces it and it can be deployed alone. */
  Optional<String> changedRival() throws IOException {
    boolean isAlone =
        unread.replaced.size() == 1
            && now.sources.deployments().isEmpty()
            && old.corrections.overrides().equals(Overrides.NONE)
            && old.planned.origins.hasValuesOf(now.planned.origins);
    return isAlone
        ? unread.replaced.stream()
            .filter(old.sources.offered()::contains)
            .filter(now.sources.offered()::contains)
            .findFirst()
        : Optional.empty();
  }

  private static Map<String, Tree.Scalar> values(String scenario) {
    return ValueEffects.written(ScenarioDocument.parse("", scenario));
  }

  /** The endpoints of probes are numbered in turn; an unchanged value stays with its path. */
  private void followProbes() {
    Map<String, String> moved = new LinkedHashMap<>();
    for (String key :
        Corrections.sharedKeys(old.sources.committedValues(), now.sources.committedValues())) {
      Matcher probe = PROBE.matcher(key);
      if (probe.matches()) {
        String stem =
            probe
                .group(1)
                .replaceFirst("^(?:spec\\.)?(topology\\.[^.]+\\.)(config\\.)?", "$1config.");
        String path = text(old.inFiles, stem + probe.group(2) + ".path");
        Stream.of("", "-2", "-3")
            .filter(
                number ->
                    !path.isEmpty() && path.equals(text(now.inFiles, stem + number + ".path")))
            .forEach(
                number ->
                    moved.put(
                        key,
                        probe.group(1)
                            + number
                            + probe
                                .group(3)
                                .replace(
                                    ".probe" + probe.group(2) + "-", ".probe" + number + "-")));
      }
    }
    if (!moved.isEmpty()) {
      now.corrections = now.corrections.renamed(moved);
    }
  }

  private void compareSettings() {
    ScenarioFile baseline = old.corrected();
    Map<String, Tree.Scalar> before = values(baseline.text());
    Map<String, Tree.Scalar> after = values(now.corrected().text());
    Map<String, Tree.Scalar> plainBefore = values(old.planned.text);
    Map<String, Tree.Scalar> plainAfter = values(now.planned.text);
    ValueEffects.differences(old.inFiles, now.inFiles)
        .filter(path -> text(before, path).equals(text(after, path)) && isRead(path))
        .forEach(
            path ->
                uncover(
                    path,
                    text(after, path),
                    text(plainBefore, path).equals(text(plainAfter, path)),
                    baseline));
    int tried = 0;
    for (String path : ValueEffects.differences(before, after).toList()) {
      boolean isOfValues =
          !text(before, path).equals(text(plainBefore, path))
              && !text(after, path).equals(text(plainAfter, path));
      if ((isOfValues || isRead(path))
          && tried++ < MAX_TRIED
          && isDropped(baseline, path, after.get(path))) {
        dropped.add(path);
        if (isOfValues) {
          notJudged.add(path + " in your values: no experiment compares it.");
        }
      }
    }
    if (tried > MAX_TRIED) {
      notJudged.add(
          "More than %d settings differ, so this list may lack some. Maybe split the change?"
              .formatted(MAX_TRIED));
    }
  }

  private boolean isRead(String path) {
    return read.contains(path)
        || (path.contains(".") && isRead(path.substring(0, path.lastIndexOf('.'))));
  }

  private static boolean isIn(String path, String outer) {
    return (path + ".").startsWith(outer + ".");
  }

  private static String setting(String path, Tree value) {
    return path + "=" + YamlWriter.line(value);
  }

  private static ScenarioFile with(ScenarioFile file, String path, @Nullable Tree value) {
    return Corrections.patchedIfItFits(
        file,
        value == null
            ? ScenarioPatch.EMPTY.remove(path)
            : PatchFormat.option(setting(path, value), new Problems()));
  }

  /** A value that does not fit alone belongs to a new part or call, which the comparison names. */
  private static boolean isDropped(ScenarioFile baseline, String path, @Nullable Tree value) {
    ScenarioFile changed = with(baseline, path, value);
    boolean isRespelled =
        path.startsWith("topology.")
            && changed.scenario().topology().equals(baseline.scenario().topology());
    return !changed.equals(baseline)
        && !isRespelled
        && Audit.of(Sides.emulation(changed))
            .against(Sides.emulation(baseline))
            .differences()
            .isEmpty();
  }

  /** A statement that repeats the old files gives way to the new ones. Any other outweighs both. */
  private void uncover(String path, String stated, boolean isFact, ScenarioFile baseline) {
    covered.add(path);
    Tree.Scalar value = now.inFiles.get(path);
    if (value != null
        && stated.equals(text(old.inFiles, path))
        && !with(baseline, path, value).equals(baseline)
        && !isDropped(baseline, path, value)) {
      now.corrections = now.corrections.and(setting(path, value));
    } else {
      notJudged.add(
          "%s: %s the changed setting."
              .formatted(
                  path,
                  isFact
                      ? "a fact in " + FactsFile.COMMITTED + " replaces"
                      : "your values replace"));
    }
  }

  /** The values of a side's files whose changes are compared, or listed as covered. */
  private List<Origin.Value> consumed(Side own, Side other) {
    return Stream.of(
            own.planned.origins.consumedBeyond(
                other.planned.origins,
                setting -> dropped.stream().noneMatch(path -> isIn(path, setting))),
            own.bare.origins.consumedBeyond(
                other.bare.origins,
                setting -> covered.stream().anyMatch(path -> isIn(path, setting))))
        .flatMap(List::stream)
        .toList();
  }

  /** Lists the changed numbers among the facts that are estimates, or that reach no setting. */
  private void compareFacts(List<Origin.Value> consumed) {
    Map<List<String>, Tree> before = FactTrees.nodes(old.planned.facts);
    FactTrees.nodes(now.planned.facts)
        .forEach(
            (path, tree) -> {
              if (tree instanceof Tree.Scalar value
                  && before.get(path) instanceof Tree.Scalar earlier
                  && !value.text().equals(earlier.text())
                  && (value.text().startsWith("about")
                      || (value.text().matches("[0-9].*")
                          && !consumed.containsAll(
                              FactsFile.origin(value.location()).consumed())))) {
                notJudged.add(
                    "%s in %s: no experiment compares it."
                        .formatted(Shown.printable(String.join(".", path)), FactsFile.COMMITTED));
              }
            });
  }
}
