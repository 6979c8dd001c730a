package dev.cascade.study.audit.gate;

import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.execution.Observation;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.result.Acceptance;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.FindingCopy;
import dev.cascade.study.audit.result.Remedy;
import dev.cascade.study.audit.result.RemedyCopy;
import dev.cascade.study.audit.system.Change;
import dev.cascade.text.Masking;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a challenge on both sides, and words the objection. */
public final class ChallengeRun {
  /**
   * Our choices: the new side must lose this multiple of the old one's requests, and so many more.
   */
  private static final double WORSE_FACTOR = 1.5;

  private static final int WORSE_REQUESTS = 5;

  /** The share of failures up to which a load is borne, as for the headroom. */
  private static final double BORNE_SHARE = 0.05;

  /** The share of failures beyond which a run is an outage, and no mere loss; our choice. */
  private static final double OUTAGE_SHARE = 0.5;

  private static final String PROPERTY = "audit-unharmed";

  /** Why the runs do not decide it; null if they do. */
  public @Nullable String undecided;

  /** The result of the runs, as a sentence. */
  public String shown;

  /** Whether that is for lack of runs. */
  public boolean isCutShort;

  /** Whether the new side is worse, and a probe kills it or most of its requests fail. */
  public boolean isOutage;

  private final ExperimentRunner runner;
  private final Challenge challenge;
  private final List<Long> seeds = new ArrayList<>();

  public ChallengeRun(ExperimentRunner runner, Challenge challenge) {
    this.runner = runner;
    this.challenge = challenge;
    this.shown = "Not worse if %s.".formatted(challenge.condition());
  }

  /** The finding, if the new side is worse with every seed. */
  public @Nullable Finding run(Map<String, Acceptance> accepted) {
    try {
      return compare(challenge.before().subject(), challenge.after().subject(), accepted);
    } catch (ScenarioException unfit) {
      undecided =
          "it cannot be tried apart from the system (%s)"
              .formatted(unfit.problems().get(0).message());
      return null;
    }
  }

  private @Nullable Finding compare(
      AuditedSystem old, AuditedSystem now, Map<String, Acceptance> accepted) {
    List<Observation> first = List.of();
    for (long seed = runner.seed; seed <= runner.seed + ExperimentRunner.FURTHER_SEEDS; seed++) {
      List<Observation> both = observe(List.of(old, now), seed);
      if (both.isEmpty()) {
        return null;
      }
      if (!isWorse(both.get(0), both.get(1))) {
        if (!seeds.isEmpty()) {
          undecided = "it is worse with only some seeds";
        } else if (isKilled(both.get(1))
            || WORSE_FACTOR * failures(both.get(1)) > failures(both.get(0))) {
          undecided = "both versions are about equally affected if " + challenge.condition();
        }
        return null;
      }
      first = seeds.isEmpty() ? both : first;
      seeds.add(seed);
    }
    isOutage = isKilled(first.get(1)) || failedShare(first.get(1)) > OUTAGE_SHARE;
    shown = "If %s, %s".formatted(challenge.condition(), outcome(first.get(0), first.get(1)));
    return finding(now, first.get(0), first.get(1), accepted.get(challenge.id()));
  }

  /** One observation for each bench; none if a run is missing or shows nothing. */
  private List<Observation> observe(List<AuditedSystem> benches, long seed) {
    List<Observation> seen =
        runner.observed(benches, challenge.experiment(), seed, challenge.seconds());
    if (seen.size() < benches.size()) {
      undecided = runner.whySpent();
      isCutShort = true;
      return List.of();
    }
    for (Observation one : seen) {
      if (one.problem() != null || users(one) == null) {
        undecided =
            "its experiment shows nothing (%s)"
                .formatted(one.problem() == null ? "no request ended" : one.problem());
        return List.of();
      }
    }
    return seen;
  }

  private static Observation.@Nullable Counts users(Observation seen) {
    return seen.flows().stream()
        .filter(one -> one.flow().load().equals(Bench.USERS))
        .findFirst()
        .orElse(null);
  }

  private static int failures(Observation seen) {
    Observation.Counts counts = users(seen);
    return counts == null ? 0 : counts.failures();
  }

  private static double failedShare(Observation seen) {
    Observation.Counts counts = users(seen);
    return counts == null ? 0 : counts.failedShare();
  }

  private static boolean isKilled(Observation seen) {
    return !seen.podEffects().killed().isEmpty();
  }

  private boolean isWorse(Observation before, Observation after) {
    return (isKilled(after) && !isKilled(before))
        || (failures(after) >= WORSE_FACTOR * failures(before) + WORSE_REQUESTS
            && (challenge.rates() == null || failedShare(before) <= BORNE_SHARE));
  }

  private static List<Double> failedShares(Observation seen) {
    Observation.Counts counts = users(seen);
    return counts == null
        ? List.of()
        : IntStream.range(0, counts.ended().size())
            .mapToObj(
                i ->
                    Math.round(1000.0 * counts.failed().get(i) / Math.max(1, counts.ended().get(i)))
                        / 1000.0)
            .toList();
  }

  private String outcome(Observation before, Observation after) {
    Challenge.Rates rates = challenge.rates();
    if (rates != null) {
      List<Observation> lighter = observe(List.of(rates.lighter().subject()), runner.seed);
      undecided = null;
      isCutShort = false;
      boolean isBorne = !lighter.isEmpty() && failedShare(lighter.get(0)) <= BORNE_SHARE;
      String between = Bench.number(rates.between());
      return "it sustained at least %s/s before%s. At %s/s, %d %% now fail."
          .formatted(
              between,
              isBorne ? ", and now sustains " + Bench.number(rates.below()) + "/s" : "",
              between,
              Math.round(100 * failedShare(after)));
    }
    if (isKilled(after) && !isKilled(before)) {
      return "a probe now kills its containers. Before, none was killed.";
    }
    Observation.Counts counts = Objects.requireNonNull(users(after));
    return "%d of %d requests now fail. Before, %s did."
        .formatted(
            counts.failures(), counts.total(), failures(before) == 0 ? "none" : failures(before));
  }

  private Finding finding(
      AuditedSystem bench, Observation before, Observation after, @Nullable Acceptance accepted) {
    List<Difference> causes = challenge.causes();
    List<Difference> own = causes.stream().filter(one -> !one.isDerived()).toList();
    Change back =
        new Change(
            (own.isEmpty() ? causes : own)
                .stream().map(Difference::reversal).collect(Collectors.joining(", and ")));
    own.stream()
        .filter(one -> !one.before().equals(Masking.MASK))
        .forEach(
            one ->
                back.values()
                    .put(one.setting().path, one.before().isEmpty() ? "null" : one.before()));
    Remedy remedy =
        new Remedy(
            List.of(back.words()),
            Change.text(List.of(back)),
            back.values(),
            failedShares(before),
            failedShares(after),
            List.of(),
            null,
            0,
            0,
            failedShare(before),
            failedShare(after),
            seeds,
            1,
            List.of(),
            true,
            null);
    return new Finding(
        challenge.id(),
        Kind.DIRECT,
        challenge.title(),
        challenge.part().name(),
        causes.get(0).setting().path,
        null,
        false,
        List.of(),
        failedShares(after),
        accepted,
        List.of(),
        List.of(),
        List.of(),
        0,
        false,
        null,
        List.of(),
        List.of(
            causes.stream().map(Difference::words).collect(Collectors.joining("; ", "", ".")),
            shown),
        seeds,
        true,
        List.of(),
        List.of(),
        List.of(),
        scenario(bench, before, after),
        List.of(remedy),
        "",
        "worse");
  }

  /** One objection for two settings of the same limit, with both sentences and both reversals. */
  public static Finding joined(Finding first, Finding second) {
    Remedy one = first.remedies().get(0);
    Remedy other = second.remedies().get(0);
    if (one.settings().keySet().containsAll(other.settings().keySet())) {
      return first;
    }
    List<Change> both =
        Stream.of(one, other)
            .map(remedy -> new Change(String.join(", and ", remedy.changes()), remedy.settings()))
            .toList();
    return FindingCopy.of(first)
        .sentences(Stream.concat(first.sentences().stream(), second.sentences().stream()).toList())
        .remedies(
            List.of(
                RemedyCopy.of(one)
                    .changes(both.stream().map(Change::words).toList())
                    .valuesText(Change.text(both))
                    .settings(Change.merged(both))
                    .build()))
        .build();
  }

  /** The new side's bench, with a property that the old side's would not violate. */
  private String scenario(AuditedSystem bench, Observation before, Observation after) {
    String property =
        isKilled(after) && !isKilled(before)
            ? "never: " + YamlWriter.inFlow("event('pod-restarted')")
            : "always: "
                + YamlWriter.inFlow(
                    "orElse(sum(total('http_client_requests_failed{load=\"%s\"}')), 0.0) < %d.0"
                        .formatted(Bench.USERS, failures(after)));
    return bench
        .document()
        .patched(
            runner
                .times
                .patch(challenge.experiment(), challenge.seconds())
                .set("seed", runner.seed)
                .set("metadata.title", YamlWriter.inFlow(challenge.title()))
                .add("properties", "{name: %s, %s}".formatted(PROPERTY, property))
                .set("expect", "{base: {%s: violated}}".formatted(PROPERTY)))
        .text();
  }
}
