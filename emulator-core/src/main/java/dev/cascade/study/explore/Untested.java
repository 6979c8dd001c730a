package dev.cascade.study.explore;

import dev.cascade.engine.check.Usage;
import dev.cascade.engine.check.Usage.Topic;
import dev.cascade.engine.check.Usages;
import dev.cascade.fault.FaultKind;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges what no run of a search has exercised. What leaves a check unable to fail is a gap, which
 * makes the search inconclusive; what may be intended is a warning.
 */
final class Untested {
  /** Attempts of a kind of operation, of which one should succeed despite all faults; a guess. */
  private static final int ATTEMPTS_MIN = 10;

  /** A timer this many times longer than any that fired is another timeout, not jitter; a guess. */
  private static final int LONGER = 8;

  /** Warnings about one topic. */
  private static final int SHOWN_MAX = 5;

  private final Usages usages;
  private final List<String> gaps = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  /**
   * Judges the sums of all runs.
   *
   * @param drawn the number of faults of each kind that was named
   * @param hasChecks whether any invariant, property or operation was judged
   */
  Untested(Usages usages, Map<FaultKind.Type, Integer> drawn, boolean hasChecks) {
    this.usages = usages;
    faults(drawn);
    states();
    instants();
    operations();
    warn(
        usages.of(Topic.TIMER).stream()
            .filter(one -> one.asked() / LONGER > one.met())
            .map(Untested::timer));
    warn(
        unmet(Topic.ADDRESS).stream()
            .map(
                one ->
                    "Messages go to %s, where no process ever ran. Maybe it is misspelt?"
                        .formatted(one.subject())));
    if (!hasChecks && usages.met(Topic.EFFECTS, "", "") == 0) {
      gaps.add(
          "Nothing was checked: there is no invariant, property or checked operation, and no process sends or writes. Maybe add always(…)?");
    } else if (!hasChecks) {
      warnings.add(
          "Only assertions and exceptions in the actors were checked: there is no invariant, property or checked operation.");
    }
  }

  List<String> gaps() {
    return gaps;
  }

  List<String> warnings() {
    return warnings;
  }

  /** Returns the unit of a fault's effects, such as a message; null if it cannot miss. */
  static @Nullable String subjectOf(FaultKind.Type kind) {
    return switch (kind) {
      case PARTITION, LOSS, LATENCY -> "message";
      case DUPLICATE -> "datagram";
      case DISK -> "disk wait";
      case CLOCK -> "clock reading";
      case THREAD_STALL -> "thread";
      case CONNECTION_RESET, CONNECTION_DROP -> "connection";
      case DNS_FAILURE -> "look-up";
      case PAUSE, CRASH, KILL, ROLLING_RESTART, JOIN, FAILOVER -> null;
    };
  }

  /** That a system never reads the wall clock is a result, so such a search may pass. */
  private void faults(Map<FaultKind.Type, Integer> drawn) {
    List<String> idle = new ArrayList<>();
    drawn.forEach(
        (kind, count) -> {
          String subject = subjectOf(kind);
          if (count == 0) {
            idle.add(
                "No fault of the kind (%s) was drawn. Maybe more runs, or other targets?"
                    .formatted(kind));
          } else if (subject != null && usages.met(Topic.FAULT, "", kind.toString()) == 0) {
            idle.add(
                "The kind (%s) had no effect: its faults met no %s.%s"
                    .formatted(
                        kind,
                        subject,
                        kind == FaultKind.Type.DUPLICATE
                            ? " Requests and ordered messages are never duplicated."
                            : ""));
          }
        });
    if (drawn.values().stream().anyMatch(count -> count > 0)) {
      boolean isAll = idle.size() == drawn.size() && !drawn.containsKey(FaultKind.Type.CLOCK);
      (isAll ? gaps : warnings).addAll(idle);
    }
  }

  private void states() {
    for (Usage type : unmet(Topic.STATE)) {
      boolean canFail = usages.met(Topic.LAPSE, type.owner(), "") > 0;
      (canFail ? warnings : gaps)
          .add(
              "\"%s\" reads %s, which no process published. Maybe env.publish(…) is missing? To forbid a state, use world.neverHad."
                  .formatted(type.owner(), type.subject()));
    }
  }

  /**
   * A busy system is consistent only for instants in all runs, and one whose timers shift is so for
   * any share of the time. Two distinct groups of runs mean that some have not recovered.
   */
  private void instants() {
    for (Usage brief : usages.of(Topic.INSTANTS)) {
      long lasting = usages.met(Topic.LASTING, brief.owner(), "");
      if (Math.min(brief.met(), lasting) > brief.asked() - brief.met() - lasting) {
        gaps.add(
            "\"%s\" stays true in %d runs, but is true only for instants in %d, which shows no recovery. Maybe test it with atEnd, once the clients have stopped?"
                .formatted(brief.owner(), lasting, brief.met()));
      }
    }
  }

  private void operations() {
    List<Usage> failing = unmet(Topic.OPERATION);
    if (failing.size() == usages.of(Topic.OPERATION).size()) {
      return; // the coverage says that none succeeded
    }
    List<String> perhaps = new ArrayList<>();
    for (Usage kind : failing) {
      boolean mayBeRight =
          kind.asked() < ATTEMPTS_MIN || usages.met(Topic.REFUSAL, "", kind.subject()) > 0;
      (mayBeRight ? perhaps : gaps)
          .add(
              "No \"%s\" succeeded, of %d. Maybe its request or its ok() is wrong?"
                  .formatted(kind.subject(), kind.asked()));
    }
    warn(perhaps.stream());
  }

  private static String timer(Usage timer) {
    return "The timer \"%s\" of %s was set for up to %s, but %s. Maybe a longer run?"
        .formatted(
            timer.subject(),
            timer.owner(),
            DurationText.brief(Duration.ofNanos(timer.asked())),
            timer.met() == 0
                ? "never fired"
                : "never fired after more than "
                    + DurationText.brief(Duration.ofNanos(timer.met())));
  }

  private List<Usage> unmet(Topic topic) {
    return usages.of(topic).stream().filter(one -> one.met() == 0).toList();
  }

  private void warn(Stream<String> sentences) {
    List<String> all = sentences.toList();
    warnings.addAll(all.subList(0, Math.min(SHOWN_MAX, all.size())));
    if (all.size() > SHOWN_MAX) {
      warnings.add("%d more are like the last warning.".formatted(all.size() - SHOWN_MAX));
    }
  }
}
