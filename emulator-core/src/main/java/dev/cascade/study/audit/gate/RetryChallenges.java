package dev.cascade.study.audit.gate;

import dev.cascade.scenario.graph.Key;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Outline;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the failures that fewer retries no longer hide, and the load that more retries add. */
public record RetryChallenges(ChangedPart part, Difference change, CallPair pair) {
  /**
   * Our choices: a callee's replicas, the threads of each, and the share that old attempts fill.
   */
  private static final int REPLICAS = 4;

  private static final int THREADS = 10;
  private static final double FILLED = 0.85;

  /** The retries of a usual first policy: three attempts, as in Resilience4j and the AWS SDKs. */
  private static final int USUAL_RETRIES = 2;

  private static final double QUICK_SECONDS = 0.01;
  private static final double RATE = 40;

  public static void addTo(ChangedPart part) {
    for (Difference change : part.take("(call\\.|routes\\.)?retries\\.(max|retryOn|statuses)")) {
      CallPair.of(part, change).stream()
          .max(
              Comparator.comparingInt(
                  pair -> Math.abs(pair.now().retries() - pair.old().retries())))
          .ifPresent(pair -> new RetryChallenges(part, change, pair).add());
    }
  }

  private void add() {
    if (pair.now().retries() > pair.old().retries()) {
      double limit = CallChallenges.limit(pair.now());
      addLoad("fail", Math.min(1, limit / 2));
      if (limit <= CallChallenges.LONGEST_SECONDS) {
        addLoad("time out", 1.5 * limit);
      }
      return;
    }
    Map<String, String> share = Bench.pairs("share", "30%", "status", "503");
    addFailure(
        "%s fails 30 %% of its requests for a while".formatted(pair.callee()),
        new Trigger("error", Bench.CALLEE, null, share, Timetable.FAULT));
    addFailure(
        "one of two replicas of %s refuses connections".formatted(pair.callee()),
        new Trigger("crash", Bench.CALLEE, "server", 1, Map.of(), Timetable.FAULT, false, null));
  }

  private void addFailure(String condition, Trigger trigger) {
    part.challenge(
            "fewer-retries",
            change.callee(),
            List.of(change),
            "%s hides fewer failures of %s".formatted(part.label(), pair.callee()))
        .add(
            condition,
            side ->
                pair.caller(side)
                    .callee(false, 2, QUICK_SECONDS)
                    .users(part.label(), RATE, Timetable.FAULT),
            Timetable.FAULT + 2 * Timetable.BUCKET,
            trigger);
  }

  /** The call before or after this one with the most stated retries of work that has begun. */
  private @Nullable CallSite otherLayer() {
    Outline outline = part.now.system().outline;
    return Stream.concat(
            outline.nestedIn(pair.now()).stream(),
            part.now.callers().stream().filter(site -> outline.nestedIn(site).contains(pair.now())))
        .filter(
            site -> site.retries() > 0 && Differences.isStated(site.get(Key.RETRIES).get(Key.MAX)))
        .filter(
            site ->
                site.get(Key.RETRIES)
                    .get(Key.RETRY_ON)
                    .written()
                    .matches("|.*(5xx|timeout|reset).*"))
        .max(Comparator.comparingInt(CallSite::retries))
        .orElse(null);
  }

  /**
   * Whether it adds more than the usual retries, and deeply cuts the calls that the callee bears.
   */
  private boolean isLargeRise() {
    int old = pair.old().retries();
    int now = pair.now().retries();
    return now - old > USUAL_RETRIES && ChangedPart.isDeepCut(1 + now, 1 + old);
  }

  /** The users ask the callee for something else; the failing load stands for the other layer. */
  private void addLoad(String verb, double seconds) {
    CallSite other = otherLayer();
    int further = other == null ? 0 : other.retries();
    double share = FILLED / (1 + pair.old().retries()) / (1 + further);
    double longest = seconds * (1 + pair.now().retries());
    Map<String, String> program = Bench.threads(THREADS, 1);
    program.put("queue", "{capacity: %d}".formatted(THREADS));
    String endpoints =
        "{path: %s, hold: %s, response: {status: 503}}, {path: /other}"
            .formatted(Bench.PATH, Timetable.text(seconds));
    part.challenge(
            "more-retries",
            change.callee(),
            List.of(change),
            "Retries of %s multiply the load on %s".formatted(part.label(), pair.callee()))
        .objectingIf(other != null || isLargeRise())
        .add(
            "calls that need %s %% of the capacity of %s %s%s"
                .formatted(
                    Bench.number(100 * share),
                    pair.callee(),
                    verb,
                    other == null
                        ? ""
                        : ", and the retries %s make %d attempts of each"
                            .formatted(other.words(), (1 + further) * (1 + pair.now().retries()))),
            side ->
                pair.caller(side)
                    .server(Bench.CALLEE, REPLICAS, program, endpoints)
                    .load(
                        "bench-callers",
                        part.label(),
                        Bench.PATH,
                        share * REPLICAS * THREADS / seconds,
                        3 * longest + Timetable.FAULT,
                        further)
                    .load(Bench.USERS, Bench.CALLEE, "/other", 3 / seconds, 0.6 * seconds, 0),
            30 * seconds + Math.min(longest * (1 + further), 100 * seconds));
  }
}
