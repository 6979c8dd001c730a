package dev.cascade.analysis.words;

import dev.cascade.analysis.harm.Violations;
import dev.cascade.analysis.series.Words;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Result;
import dev.cascade.property.analysis.Claim;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Answer.Violated;
import dev.cascade.run.result.Episode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A run's properties as plain sentences. */
public final class PropertyWords {
  /** Stands in a symptom for the worst measured value. */
  private static final String VALUE = "{}";

  private static final int SYMPTOMS_TOLD = 6;

  private final RunResult result;
  private final Violations violations;

  public PropertyWords(RunResult result, Violations violations) {
    this.result = result;
    this.violations = violations;
  }

  /**
   * The symptoms of the violated properties in the order of time. A property without a symptom is
   * told by its numbers, if it is the first that was violated and no other has a symptom.
   */
  List<String> sentences(@Nullable Violated first) {
    List<String> sentences = new ArrayList<>();
    for (PropertyVerdict verdict : violations.all()) {
      String symptom = verdict.spec().symptom();
      if (symptom != null && sentences.size() < SYMPTOMS_TOLD) {
        sentences.add(symptom(symptom, verdict));
      }
    }
    return sentences.isEmpty() && first != null ? List.of(violated(first)) : sentences;
  }

  /** One violated property, by its symptom or else by its numbers. */
  String sentence(Violated violated) {
    PropertyVerdict verdict = result.property(violated.property());
    String symptom = verdict.spec().symptom();
    return symptom == null ? violated(violated) : symptom(symptom, verdict);
  }

  /**
   * The violations that head the lines of an incident, in the order of time: the longest and, if
   * the incident is no more than violations, the one with a symptom that the scenario lists first.
   */
  List<Violated> leading(Incident incident, @Nullable Violated first) {
    List<Violated> leading = new ArrayList<>();
    List<String> names = result.scenario().properties().stream().map(PropertySpec::name).toList();
    int most = incident.episodes().size() == 1 ? 2 : 1;
    for (Episode episode : incident.episodes()) {
      if (first == null || episode.kind() != Episode.Kind.VIOLATION) {
        continue;
      }
      List<Violated> all = new ArrayList<>(violations.longestFirst(episode, first));
      all.subList(1, all.size())
          .sort(Comparator.comparingInt(one -> names.indexOf(one.property())));
      for (Violated one : all) {
        boolean hasSymptom = result.property(one.property()).spec().symptom() != null;
        if (leading.isEmpty() || (hasSymptom && leading.size() < most)) {
          leading.add(one);
        }
      }
    }
    leading.sort(Comparator.comparing(one -> Objects.requireNonNull(one.from())));
    return leading;
  }

  /** Whether the system is still unwell at the end. A missed deadline or total does not tell. */
  boolean isStillViolated(Violated violated) {
    return violated.lastsToEnd() && violations.passing().contains(violated);
  }

  /** Whether an episode ends at a time that a violated property names. */
  boolean mayEndByClock(Episode episode) {
    return violations.all().stream().anyMatch(one -> violations.mayEndByClock(one, episode.to()));
  }

  /** The sentence of a violation as a clause. */
  String clause(Violated violated) {
    String words = Words.clause(sentence(violated));
    return Character.toLowerCase(words.charAt(0)) + words.substring(1);
  }

  private String symptom(String symptom, PropertyVerdict verdict) {
    Violated violated = violations.violated(verdict);
    Double worst = violated.worst();
    Claim.Unit unit = Objects.requireNonNullElse(violated.unit(), Claim.Unit.NUMBER);
    String words =
        Words.clause(symptom).replace(VALUE, worst == null ? "(not measured)" : unit.write(worst));
    Duration from = violated.from();
    if (from == null) {
      return "In the whole run, %s.".formatted(words);
    }
    Duration to = violated.to();
    if (to == null || violated.lastsToEnd() || to.equals(from)) {
      return "%s %s, %s.".formatted(from.equals(to) ? "At" : "From", Words.time(from), words);
    }
    String end = (violations.mayEndByClock(verdict, to) ? "at least " : "") + Words.time(to);
    return verdict.result().violations().size() > 1
        ? "Between %s and %s, %s.".formatted(Words.time(from), end, words)
        : "From %s to %s, %s.".formatted(Words.time(from), end, words);
  }

  /** A sentence for a run in which no property that counts was violated, if it has properties. */
  List<String> undisturbed() {
    return result.findings().properties().isEmpty() ? List.of() : List.of(held());
  }

  private String held() {
    List<PropertyVerdict> properties = result.findings().properties();
    for (PropertyVerdict warning : properties) {
      if (warning.result().result() == Result.VIOLATED) {
        return "Only a warning: `%s` was violated.".formatted(warning.name());
      }
    }
    if (properties.stream().anyMatch(one -> one.result().result() == Result.UNKNOWN)) {
      return "No property was violated, but not all could be judged.";
    }
    return properties.size() == 1
        ? "`%s` held.".formatted(properties.get(0).name())
        : "All %d properties held.".formatted(properties.size());
  }

  private String violated(Violated violated) {
    Duration from = violated.from();
    Duration to = violated.to();
    Claim claim = violated.claim();
    PropertySpec spec = result.property(violated.property()).spec();
    String name = "`" + violated.property() + "` was violated";
    if (from == null) {
      return claim == null
          ? name + "."
          : "%s: %s was never %s.".formatted(name, claim.quantity(), claim.demanded());
    }
    if (spec.eventually() != null) {
      Duration holdsFor = spec.holdsFor();
      String lasting = holdsFor == null ? "" : " and stayed so for " + Words.time(holdsFor);
      return claim == null
          ? "%s at %s.".formatted(name, Words.time(from))
          : "%s: by %s %s should have been %s%s."
              .formatted(name, Words.time(from), claim.quantity(), claim.demanded(), lasting);
    }
    String when =
        to == null || from.equals(to)
            ? "at " + Words.time(from)
            : Words.period(from, to, violated.lastsToEnd());
    if (result.property(violated.property()).result().violations().size() > 1 && !from.equals(to)) {
      when += ", with breaks";
    }
    Double worst = violated.worst();
    if (claim == null || worst == null) {
      return "%s %s.".formatted(name, when);
    }
    boolean tooHigh = claim.demand().equals("below") || claim.demand().equals("at most");
    String measured =
        "%s %s %s and must be %s"
            .formatted(
                claim.quantity(),
                tooHigh ? "reached" : "fell to",
                claim.unit().write(worst),
                claim.demanded());
    return "%s %s: %s.".formatted(name, when, measured);
  }
}
