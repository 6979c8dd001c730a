package dev.cascade.study.audit;

import dev.cascade.run.result.Line;
import dev.cascade.scenario.GuessedValue;
import java.util.ArrayList;
import java.util.Collection;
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
  record Wishes(
      boolean hasBaseline, int remedies, Map<String, Acceptance> accepted, List<String> only) {}

  /**
   * A mechanism with what it rests on.
   *
   * @param found as the search has confirmed it, by which its experiments are known
   * @param spot the same, or as a run at full size shows it
   * @param subject the system that has it
   * @param alternatives the values by which that differs from the audited one
   */
  private record Entry(
      Spot found, Spot spot, Subject subject, List<Guess.Choice> alternatives, GuessCheck check) {
    Entry(Spot spot, Subject subject, List<Guess.Choice> alternatives, GuessCheck check) {
      this(spot, spot, subject, alternatives, check);
    }

    Entry shownAs(Spot repeated) {
      return new Entry(found, repeated, subject, alternatives, check);
    }

    List<Guess> untested() {
      return alternatives.isEmpty() ? check.untested : List.of();
    }
  }

  /** The rank of each experiment's finding, from 1. */
  final Map<Disturbance, Integer> ranks = new LinkedHashMap<>();

  final List<Question> questions = new ArrayList<>();

  /** Sentences about what was not tried. */
  final List<String> notes = new ArrayList<>();

  /** Findings of a smaller system that the true one does not have, in words. */
  final List<String> refuted = new ArrayList<>();

  int runsBeforeRemedies;

  private final Lab lab;
  private final Subject subject;
  private final List<Effect> effects;
  private final Knowledge known;
  private final Wishes wishes;
  private final FullSize fullSize;
  private final Consumer<String> stage;

  Findings(
      Lab lab,
      Subject subject,
      List<Effect> effects,
      Wishes wishes,
      FullSize fullSize,
      Consumer<String> stage) {
    this.fullSize = fullSize;
    this.lab = lab;
    this.subject = subject;
    this.effects = effects;
    this.known = new Knowledge(subject);
    this.wishes = wishes;
    this.stage = stage;
  }

  /**
   * The findings, ranked.
   *
   * @param members all experiments of each mechanism, the most harmful mechanism first
   * @param changes new or worse, for those that are
   */
  List<Finding> of(Map<Spot, List<Effect>> members, Map<Spot, String> changes) {
    Predicate<Entry> isWanted =
        entry -> !wishes.hasBaseline() || changes.containsKey(entry.found());
    List<Entry> entries = atFullSize(withAssumptions(members.keySet(), isWanted), changes);
    for (Entry entry : entries) {
      members
          .getOrDefault(entry.found(), List.of())
          .forEach(member -> ranks.put(member.disturbance(), entries.indexOf(entry) + 1));
    }
    runsBeforeRemedies = lab.runs();

    Map<String, Entry> byId = new LinkedHashMap<>();
    for (Entry entry : entries) {
      String id = entry.spot().id();
      for (int number = 2; byId.putIfAbsent(id, entry) != null; number++) {
        id = entry.spot().id() + "/" + number;
      }
    }
    Map<String, RemedySearch.Outcome> outcomes = remedies(byId, isWanted);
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
    questions.addAll(Questions.of(findings, wishes.hasBaseline()));
    return findings;
  }

  /** Ranks them, and repeats the first ones at full size until the first ones all were. */
  private List<Entry> atFullSize(List<Entry> found, Map<Spot, String> changes) {
    List<Entry> entries = new ArrayList<>(found);
    int wanted = FullSize.findings((double) lab.events(subject));
    Set<Spot> tried = new LinkedHashSet<>();
    while (tried.size() < TRIES * wanted) {
      List<Entry> next =
          ranked(entries).stream()
              .limit(wanted)
              .filter(one -> !one.spot().isFullSize() && tried.add(one.found()))
              .toList();
      if (next.isEmpty()) {
        break;
      }
      stage.accept(FullSize.STAGE);
      Map<Spot, Subject> spots = new LinkedHashMap<>();
      next.forEach(one -> spots.put(one.spot(), one.subject()));
      fullSize.prepare(spots);
      for (Entry entry : next) {

        Spot spot =
            fullSize.repeat(entry.spot(), entry.subject(), changes.containsKey(entry.found()));
        if (spot == null
            || (spot.kind() != entry.spot().kind()
                && !changes.containsKey(entry.found())
                && isProved(spot, entries))) {
          entries.remove(entry);
          refuted.add(
              "%s (%s): only on a smaller system"
                  .formatted(
                      entry.spot().smallest().disturbance().words(), entry.spot().kind().label()));
        } else {
          entries.set(entries.indexOf(entry), entry.shownAs(spot));
        }
      }
    }
    return ranked(entries);
  }

  /** Whether a run at full size has shown this mechanism already. */
  private static boolean isProved(Spot spot, List<Entry> entries) {
    return entries.stream()
        .anyMatch(one -> one.spot().isFullSize() && one.spot().id().equals(spot.id()));
  }

  /**
   * The first finding gets its whole search. The others get single changes before any gets sets, so
   * that one without a remedy cannot use up the runs of the next. Plain ones come last.
   */
  private Map<String, RemedySearch.Outcome> remedies(
      Map<String, Entry> byId, Predicate<Entry> isWanted) {
    Map<String, Subject> remedied = new TreeMap<>();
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
          && !wishes.accepted().containsKey(id)
          && sought < wishes.remedies()) {
        RemedySearch search = new RemedySearch(lab, subject, entry.spot(), effects, remedied);
        IntConsumer run =
            most -> {
              if (search.hasCandidates() && !lab.isSpent()) {
                stage.accept(words);
              }
              outcomes.put(id, search.run(most));
            };
        sought += search.hasCandidates() ? 1 : 0;
        boolean isFirst = sought <= 1;
        if (isFirst || !entry.spot().isPlain()) {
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

  private List<Entry> withAssumptions(Collection<Spot> spots, Predicate<Entry> isWanted) {
    Variants variants = new Variants(subject);
    List<Entry> entries =
        new ArrayList<>(
            ranked(
                spots.stream()
                    .map(
                        spot ->
                            new Entry(
                                spot, subject, List.of(), new GuessCheck(spot, variants, lab)))
                    .toList()));
    if (variants.guesses.isEmpty()) {
      return entries;
    }
    stage.accept("other values for the assumptions");
    lab.within(
        VARYING, () -> entries.stream().filter(isWanted).forEach(entry -> entry.check().test()));
    if (wishes
        .hasBaseline()) { // both sides have the same guesses, and only their difference counts
      return entries;
    }
    for (Entry entry : List.copyOf(entries)) {
      if (entry.check().comparesGuesses()) {
        entries.remove(entry);
        notes.add(
            "Whether it matters if %s: that only compares assumptions about load and capacity."
                .formatted(entry.spot().smallest().disturbance().clauses()));
      }
    }
    lab.within(
        ALTERNATIVES,
        () ->
            new AlternativeSearch(lab, variants, effects, wishes.only())
                .run(notes)
                .forEach(
                    found ->
                        entries.add(
                            new Entry(
                                found.spot(),
                                found.subject(),
                                found.choices(),
                                new GuessCheck(found.spot(), variants, lab)))));
    return entries;
  }

  private List<Entry> ranked(List<Entry> entries) {
    return Ranking.of(
            entries,
            entry ->
                new Ranking.Traits(
                    entry.spot(),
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
                    entry.untested().stream().filter(any -> entry.spot().isPlain()))
                .anyMatch(one -> one.topic() == Topic.CALL && known.lacksPaths(one.owner()))
            || known.isTriggerAssumed(entry.spot()));
  }

  private Finding finding(
      String id, Entry entry, RemedySearch.Outcome outcome, @Nullable String change) {
    boolean isFullSize = entry.spot().isFullSize();
    Spot spot = isFullSize ? entry.spot() : entry.spot().withoutAmounts();
    boolean wasReduced = !entry.found().isFullSize();
    Part part = spot.part();
    Effect effect = spot.smallest();
    List<Flow> flows =
        Objects.requireNonNull(lab.usual(subject, lab.seed)).all().stream()
            .map(Observation.Counts::flow)
            .toList();
    FindingWords words =
        new FindingWords(
            spot,
            flows,
            new Knowledge(entry.subject()),
            !isFullSize
                ? FindingWords.Size.REDUCED
                : wasReduced ? FindingWords.Size.REPEATED : FindingWords.Size.FULL);
    List<Assumption> assumptions = words.assumptions(entry.alternatives(), entry.check());
    FindingText text =
        words.text(
            entry.alternatives(),
            entry.check(),
            subject.scenario().guesses().stream().anyMatch(GuessedValue::declared));
    List<String> doubts = words.doubts(subject.scenario().metadata().doubts());
    doubts.forEach(doubt -> text.add(Line.Label.NOTE, Line.Rank.CAVEAT, doubt));
    return new Finding(
        id,
        spot.kind(),
        words.title(),
        part == null ? null : part.name(),
        spot.setting(),
        null,
        spot.isPlain() && !Ranking.defeatsFallback(spot, subject.outline),
        assumptions,
        effect.harmedShares(spot.victims()),
        wishes.accepted().get(id),
        effect.disturbance().triggers(),
        effect.harms(),
        effect.violated(),
        effect.outlasts(),
        effect.lastsToEnd(),
        spot.resource(),
        spot.chain(),
        text.sentences(),
        spot.seeds(),
        isFullSize,
        spot.members().stream()
            .map(member -> member.disturbance().clauses())
            .filter(clauses -> !clauses.equals(effect.disturbance().clauses()))
            .map(known::renamed)
            .toList(),
        Stream.concat(entry.alternatives().stream(), entry.check().decisive.stream())
            .map(choice -> choice.guess().value())
            .toList(),
        entry.untested().stream().map(Guess::value).toList(),
        FindingFile.of(
            spot,
            words.title(),
            entry.subject(),
            Objects.requireNonNull(lab.usual(isFullSize ? entry.subject() : subject, lab.seed)),
            lab),
        Stream.ofNullable(outcome.remedy()).toList(),
        outcome.note(),
        change,
        spot.mechanism(),
        text.lines(),
        part == null ? null : known.service(part.name()),
        LintRules.of(spot, subject.outline),
        !doubts.isEmpty()
            || !entry.untested().isEmpty()
            || (assumptions.isEmpty()
                && !(entry.alternatives().isEmpty() && entry.check().decisive.isEmpty())));
  }
}
