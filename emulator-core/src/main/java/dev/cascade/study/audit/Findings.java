package dev.cascade.study.audit;

import dev.cascade.run.result.Line;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.execution.Observation;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.finding.AlternativeSearch;
import dev.cascade.study.audit.finding.ConfirmedOutage;
import dev.cascade.study.audit.finding.FindingFile;
import dev.cascade.study.audit.finding.FindingText;
import dev.cascade.study.audit.finding.FindingWords;
import dev.cascade.study.audit.finding.FullSize;
import dev.cascade.study.audit.finding.Guess;
import dev.cascade.study.audit.finding.GuessCheck;
import dev.cascade.study.audit.finding.GuessTopic;
import dev.cascade.study.audit.finding.Knowledge;
import dev.cascade.study.audit.finding.LintRules;
import dev.cascade.study.audit.finding.OutageSearch;
import dev.cascade.study.audit.finding.Questions;
import dev.cascade.study.audit.finding.Ranking;
import dev.cascade.study.audit.finding.Variants;
import dev.cascade.study.audit.remedy.RemedySearch;
import dev.cascade.study.audit.result.Acceptance;
import dev.cascade.study.audit.result.Assumption;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Question;
import dev.cascade.study.audit.system.Flow;
import dev.cascade.study.audit.system.Part;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns confirmed mechanisms into ranked findings, with their assumptions and remedies. */
final class Findings {
  /**
   * The shares of the remaining runs that varying assumptions, then their alternatives, may take.
   */
  private static final double VARYING = 0.45;

  private static final double ALTERNATIVES = 0.3;

  /** Findings that are tried at full size for each that is wanted, since some do not repeat. */
  private static final int TRIES = 3;

  /**
   * What is asked for.
   *
   * @param hasBaseline whether only new and worse findings get further runs
   */
  record Options(
      boolean hasBaseline, int remedies, Map<String, Acceptance> accepted, List<String> only) {}

  /**
   * A mechanism with what it rests on.
   *
   * @param found as the search has confirmed it, by which its experiments are known
   * @param outage the same, or as a run at full size shows it
   * @param wasReduced whether its seeds were run on a smaller system
   * @param subject the system that has it
   * @param alternatives the values by which that differs from the audited one
   */
  private record Entry(
      ConfirmedOutage found,
      ConfirmedOutage outage,
      boolean wasReduced,
      AuditedSystem subject,
      List<Guess.Choice> alternatives,
      GuessCheck check) {
    Entry(
        ConfirmedOutage outage,
        AuditedSystem subject,
        List<Guess.Choice> alternatives,
        GuessCheck check) {
      this(outage, outage, !outage.isFullSize(), subject, alternatives, check);
    }

    Entry shownAs(ConfirmedOutage repeated) {
      return new Entry(found, repeated, wasReduced, subject, alternatives, check);
    }

    List<Guess> untested() {
      return alternatives.isEmpty() ? check.untested : List.of();
    }
  }

  /** The rank of each experiment's finding, from 1. */
  final Map<Experiment, Integer> ranks = new LinkedHashMap<>();

  final List<Question> questions = new ArrayList<>();

  /** Sentences about what was not tried. */
  final List<String> notes = new ArrayList<>();

  /** Findings of a smaller system that the true one does not have, in words. */
  final List<String> refuted = new ArrayList<>();

  int runsBeforeRemedies;

  private final Map<String, Entry> byId = new LinkedHashMap<>();
  private final ExperimentRunner runner;
  private final AuditedSystem subject;
  private final List<Effect> effects;
  private final Knowledge known;
  private final Options options;
  private final FullSize fullSize;
  private final Consumer<String> stage;

  Findings(
      ExperimentRunner runner,
      AuditedSystem subject,
      List<Effect> effects,
      Options options,
      FullSize fullSize,
      Consumer<String> stage) {
    this.fullSize = fullSize;
    this.runner = runner;
    this.subject = subject;
    this.effects = effects;
    this.known = new Knowledge(subject);
    this.options = options;
    this.stage = stage;
  }

  /**
   * The findings, ranked.
   *
   * @param members all experiments of each mechanism, the most harmful mechanism first
   * @param changes new or worse, for those that are
   */
  List<Finding> of(
      Map<ConfirmedOutage, List<Effect>> members, Map<ConfirmedOutage, String> changes) {
    Predicate<Entry> isWanted =
        entry -> !options.hasBaseline() || changes.containsKey(entry.found());
    List<Entry> entries = atFullSize(withAssumptions(members.keySet(), isWanted), changes);
    for (Entry entry : entries) {
      members
          .getOrDefault(entry.found(), List.of())
          .forEach(member -> ranks.put(member.experiment(), entries.indexOf(entry) + 1));
    }
    runsBeforeRemedies = runner.runs();

    for (Entry entry : entries) {
      String id = entry.outage().id();
      for (int number = 2; byId.putIfAbsent(id, entry) != null; number++) {
        id = entry.outage().id() + "/" + number;
      }
    }
    Map<String, RemedySearch.Outcome> outcomes = remedies(isWanted);
    List<Finding> findings = new ArrayList<>();
    byId.forEach(
        (id, entry) ->
            findings.add(
                finding(
                    id,
                    entry,
                    outcomes.getOrDefault(
                        id, new RemedySearch.Outcome(null, "No remedy was sought.")),
                    changes.get(entry.found()))));
    questions.addAll(Questions.of(findings, options.hasBaseline()));
    return findings;
  }

  /** Warns of each accepted id that another finding, a suspect or an untried fault may claim. */
  List<String> ambiguousAcceptances(List<String> unreported) {
    List<String> claims = new ArrayList<>(unreported);
    byId.values().forEach(entry -> claims.add(entry.outage().id()));
    List<Experiment> untried = new ArrayList<>(subject.experiments().only(List.of()));
    effects.forEach(effect -> untried.remove(effect.experiment()));
    List<String> warnings = new ArrayList<>();
    byId.forEach(
        (id, entry) -> {
          ConfirmedOutage outage = entry.outage();
          boolean isShared = Collections.frequency(claims, outage.id()) > 1;
          if (options.accepted().containsKey(id)
              && (isShared || (outage.kind() != Kind.DIRECT && !untried.isEmpty()))) {
            warnings.add(
                "Check the acceptance of %s: %s. Here it silences the finding in which %s."
                    .formatted(
                        id,
                        isShared
                            ? "several weaknesses compete for this id"
                            : "an untried fault may share this id",
                        known.renamed(outage.smallest().experiment().clauses())));
          }
        });
    return warnings;
  }

  /** Ranks them, and repeats the first ones at full size until the first ones all were. */
  private List<Entry> atFullSize(List<Entry> found, Map<ConfirmedOutage, String> changes) {
    List<Entry> entries = new ArrayList<>(found);
    int wanted = FullSize.findings((double) runner.events(subject));
    Set<ConfirmedOutage> tried = new LinkedHashSet<>();
    while (tried.size() < TRIES * wanted) {
      List<Entry> next =
          ranked(entries).stream()
              .limit(wanted)
              .filter(one -> !one.outage().isFullSize() && tried.add(one.found()))
              .toList();
      if (next.isEmpty()) {
        break;
      }
      stage.accept(FullSize.STAGE);
      Map<ConfirmedOutage, AuditedSystem> outages = new LinkedHashMap<>();
      next.forEach(one -> outages.put(one.outage(), one.subject()));
      fullSize.prepare(outages);
      for (Entry entry : next) {

        ConfirmedOutage outage =
            fullSize.repeat(entry.outage(), entry.subject(), changes.containsKey(entry.found()));
        boolean isLoopLost =
            entry.outage().kind() == Kind.METASTABLE
                && (outage == null || outage.kind() != Kind.METASTABLE);
        Entry second =
            isLoopLost ? withOtherTrigger(entry, changes.containsKey(entry.found())) : null;
        if (second != null) {
          entries.set(entries.indexOf(entry), second);
        } else if (outage == null
            || (outage.kind() != entry.outage().kind()
                && !changes.containsKey(entry.found())
                && isProved(outage, entries))) {
          entries.remove(entry);
          refuted.add(
              "%s (%s): only on a smaller system"
                  .formatted(
                      entry.outage().smallest().experiment().words(),
                      entry.outage().kind().label()));
        } else {
          entries.set(entries.indexOf(entry), entry.shownAs(outage));
        }
      }
    }
    return ranked(entries);
  }

  /** A loop's second try, whose trigger may rest on other assumptions; null if it fails too. */
  private @Nullable Entry withOtherTrigger(Entry entry, boolean isChange) {
    ConfirmedOutage other = fullSize.withOtherTrigger(entry.outage(), entry.subject());
    if (other == null) {
      return null;
    }
    ConfirmedOutage loop = fullSize.repeat(other, entry.subject(), isChange);
    if (loop == null || !loop.isFullSize() || loop.kind() != Kind.METASTABLE) {
      return null;
    }
    GuessCheck check = new GuessCheck(loop, new Variants(subject), runner);
    if (entry.alternatives().isEmpty()) {
      runner.within(VARYING, check::test);
    }
    if (!options.hasBaseline() && check.comparesGuesses()) {
      noteComparedGuesses(loop);
      return null;
    }
    return new Entry(
        entry.found(), loop, !other.isFullSize(), entry.subject(), entry.alternatives(), check);
  }

  private void noteComparedGuesses(ConfirmedOutage outage) {
    notes.add(
        "Whether it matters if %s: that only compares assumptions about load and capacity."
            .formatted(outage.smallest().experiment().clauses()));
  }

  /** Whether a run at full size has shown this mechanism already. */
  private static boolean isProved(ConfirmedOutage outage, List<Entry> entries) {
    return entries.stream()
        .anyMatch(one -> one.outage().isFullSize() && one.outage().id().equals(outage.id()));
  }

  /**
   * The first finding gets its whole search. The others get single changes before any gets sets, so
   * that one without a remedy cannot use up the runs of the next. Plain ones come last.
   */
  private Map<String, RemedySearch.Outcome> remedies(Predicate<Entry> isWanted) {
    Map<String, AuditedSystem> remedied = new TreeMap<>();
    Map<String, RemedySearch.Outcome> outcomes = new TreeMap<>();
    List<Runnable> later = new ArrayList<>();
    int sought = 0;
    int rank = 0;
    for (Map.Entry<String, Entry> one : byId.entrySet()) {
      String id = one.getKey();
      Entry entry = one.getValue();
      String words = "a remedy for finding " + ++rank;
      if (!entry.alternatives().isEmpty()) {
        outcomes.put(
            id,
            new RemedySearch.Outcome(null, "A remedy is sought once the question is answered."));
      } else if (isWanted.test(entry)
          && !options.accepted().containsKey(id)
          && sought < options.remedies()) {
        RemedySearch search = new RemedySearch(runner, subject, entry.outage(), effects, remedied);
        IntConsumer run =
            most -> {
              if (search.hasCandidates() && !runner.isSpent()) {
                stage.accept(words);
              }
              outcomes.put(id, search.run(most));
            };
        sought += search.hasCandidates() ? 1 : 0;
        boolean isFirst = sought <= 1;
        if (isFirst || !entry.outage().isPlain()) {
          run.accept(isFirst ? RemedySearch.MAX_CHANGES : 1);
        }
        RemedySearch.Outcome outcome = outcomes.get(id);
        if (!isFirst && (outcome == null || outcome.remedy() == null)) {
          later.add(() -> run.accept(RemedySearch.MAX_CHANGES));
        }
      }
    }
    later.forEach(Runnable::run);
    return outcomes;
  }

  private List<Entry> withAssumptions(
      Collection<ConfirmedOutage> outages, Predicate<Entry> isWanted) {
    Variants variants = new Variants(subject);
    List<Entry> entries =
        new ArrayList<>(
            ranked(
                outages.stream()
                    .map(
                        outage ->
                            new Entry(
                                outage,
                                subject,
                                List.of(),
                                new GuessCheck(outage, variants, runner)))
                    .toList()));
    if (variants.guesses.isEmpty()) {
      return entries;
    }
    stage.accept("other values for the assumptions");
    runner.within(
        VARYING, () -> entries.stream().filter(isWanted).forEach(entry -> entry.check().test()));
    if (options
        .hasBaseline()) { // both sides have the same guesses, and only their difference counts
      return entries;
    }
    for (Entry entry : List.copyOf(entries)) {
      if (entry.check().comparesGuesses()) {
        entries.remove(entry);
        noteComparedGuesses(entry.outage());
      }
    }
    runner.within(
        ALTERNATIVES,
        () ->
            new AlternativeSearch(runner, variants, effects, options.only())
                .run(notes)
                .forEach(
                    found ->
                        entries.add(
                            new Entry(
                                found.outage(),
                                found.subject(),
                                found.choices(),
                                new GuessCheck(found.outage(), variants, runner)))));
    return entries;
  }

  private List<Entry> ranked(List<Entry> entries) {
    return Ranking.of(
            entries,
            entry ->
                new Ranking.Traits(
                    entry.outage(),
                    !entry.check().decisive.isEmpty() || !entry.untested().isEmpty(),
                    !entry.alternatives().isEmpty()),
            subject.outline)
        .stream()
        .sorted(Comparator.comparing(this::isSpeculative))
        .toList();
  }

  /** Whether it needs what the owner's files speak against, only hint at, or do not size. */
  private boolean isSpeculative(Entry entry) {
    return known.isImported
        && (!entry.alternatives().isEmpty()
            || Stream.concat(
                    entry.check().decisive.stream().map(Guess.Choice::guess),
                    entry.untested().stream().filter(any -> entry.outage().isPlain()))
                .anyMatch(one -> one.topic() == GuessTopic.CALL && known.lacksPaths(one.owner()))
            || known.isOfPlatform(entry.outage().part())
            || known.isTriggerAssumed(entry.outage()));
  }

  private Finding finding(
      String id, Entry entry, RemedySearch.Outcome outcome, @Nullable String change) {
    boolean isFullSize = entry.outage().isFullSize();
    ConfirmedOutage outage = isFullSize ? entry.outage() : entry.outage().withoutAmounts();
    Part part = outage.part();
    Effect effect = outage.smallest();
    List<Flow> flows =
        Objects.requireNonNull(runner.usual(subject, runner.seed)).all().stream()
            .map(Observation.Counts::flow)
            .toList();
    FindingWords words =
        new FindingWords(
            outage,
            flows,
            new Knowledge(entry.subject()),
            !isFullSize
                ? FindingWords.Size.REDUCED
                : entry.wasReduced() ? FindingWords.Size.REPEATED : FindingWords.Size.FULL);
    List<Assumption> assumptions = words.assumptions(entry.alternatives(), entry.check());
    FindingText text =
        words.text(
            entry.alternatives(),
            entry.check(),
            subject.guesses().stream().anyMatch(GuessedValue::declared));
    List<String> doubts = new ArrayList<>(words.doubts(subject.scenario().metadata().doubts()));
    if (known.isOfPlatform(part)) {
      doubts.add("No file describes this part, so import assumed its pods and probes.");
    }
    doubts.forEach(doubt -> text.add(Line.Label.NOTE, Line.Rank.CAVEAT, doubt));
    OutageSearch search = new OutageSearch(runner, subject);
    byId.entrySet().stream()
        .takeWhile(earlier -> !earlier.getKey().equals(id))
        .filter(earlier -> search.mayShareCause(earlier.getValue().outage(), outage))
        .findFirst()
        .map(earlier -> "It may have the same cause as %s.".formatted(earlier.getKey()))
        .ifPresent(note -> text.add(Line.Label.NOTE, Line.Rank.CAVEAT, note));
    return new Finding(
        id,
        outage.kind(),
        words.title(),
        part == null ? null : part.name(),
        outage.setting(),
        null,
        outage.isPlain() && !Ranking.defeatsFallback(outage, subject.outline),
        assumptions,
        effect.harmedShares(outage.victims()),
        options.accepted().get(id),
        effect.experiment().triggers(),
        effect.harms(),
        effect.violated(),
        effect.outlasts(),
        effect.lastsToEnd(),
        outage.resource(),
        outage.chain(),
        text.sentences(),
        outage.seeds(),
        isFullSize,
        outage.members().stream()
            .map(member -> member.experiment().clauses())
            .filter(clauses -> !clauses.equals(effect.experiment().clauses()))
            .map(known::renamed)
            .toList(),
        Stream.concat(entry.alternatives().stream(), entry.check().decisive.stream())
            .map(choice -> choice.guess().value())
            .toList(),
        entry.untested().stream().map(Guess::value).toList(),
        FindingFile.of(
            outage,
            words.title(),
            entry.subject(),
            Objects.requireNonNull(
                runner.usual(isFullSize ? entry.subject() : subject, runner.seed)),
            runner),
        Stream.ofNullable(outcome.remedy()).toList(),
        outcome.note(),
        change,
        outage.mechanism(),
        text.lines(),
        part == null ? null : known.service(part.name()),
        known.isOfPlatform(part) ? null : LintRules.of(outage, subject.outline),
        part != null && entry.subject().outline.isOptional(part),
        !doubts.isEmpty()
            || (outage.isPlain()
                && part != null
                && known.isUseAssumed(part.name())
                && !Knowledge.isNeedStated(outage, subject.outline)
                && known.isImported)
            || !entry.untested().isEmpty()
            || (assumptions.isEmpty()
                && !(entry.alternatives().isEmpty() && entry.check().decisive.isEmpty())));
  }
}
