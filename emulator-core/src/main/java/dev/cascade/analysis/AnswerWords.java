package dev.cascade.analysis;

import dev.cascade.fault.FaultText;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Result;
import dev.cascade.property.analysis.Claim;
import dev.cascade.random.DurationText;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Answer.Harm;
import dev.cascade.run.result.Answer.Saturation;
import dev.cascade.run.result.Answer.Trigger;
import dev.cascade.run.result.Answer.Violated;
import dev.cascade.scenario.MethodStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The facts of an answer as plain sentences. */
final class AnswerWords {
  /** An incident that starts within this time after a step is attributed to that step. */
  private static final Duration AT_ONCE = Duration.ofSeconds(15);

  private static final double FEW_FAILURES = 0.1;
  private static final double SLOWER_MIN = 3;

  private static final int ENTRIES_SHOWN = 3;

  private final RunResult result;
  private final Answer facts;
  private final UserHarm users;

  AnswerWords(RunResult result, Answer facts, UserHarm users) {
    this.result = result;
    this.facts = facts;
    this.users = users;
  }

  List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    Harm harm = facts.harm();
    Violated violated = facts.violated();
    if (harm != null) {
      sentences.add(harm(harm));
      sentences.add(cause(harm.from()));
      sentences.add(ending(harm.to(), harm.lastsToEnd()));
      if (violated != null) {
        sentences.add(violated(violated));
      }
    } else {
      if (violated != null) {
        sentences.add(violated(violated));
        if (violated.since() != null) {
          sentences.add(cause(violated.since()));
        }
      }
      if (facts.toll().requests() > 0) {
        sentences.add(
            String.format(
                Locale.ROOT, "All %,d requests of users succeeded.", facts.toll().requests()));
      }
      if (violated == null && !result.findings().properties().isEmpty()) {
        sentences.add(undisturbed());
      }
    }
    return sentences;
  }

  private String undisturbed() {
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

  // ---- user impact

  private String harm(Harm harm) {
    String who = users.loads().size() == 1 ? "Users" : "Users (" + listed(harm.loads()) + ")";
    String when =
        "from %s to %s"
            .formatted(DurationText.rounded(harm.from()), end(harm.to(), harm.lastsToEnd()));
    Double before = harm.failedShareBefore();
    if (harm.failed() == 0) {
      return "%s had to wait %s: 1 request in 20 took %s or longer; before, %s."
          .formatted(who, when, seconds(harm.worstSeconds()), seconds(harm.usualSeconds()));
    }
    String what =
        harm.unanswered() == 0
            ? "errors"
            : harm.unanswered() == harm.failed() ? "no answer" : "errors or no answer";
    return "%s got %s for %s of their requests %s%s%s."
        .formatted(
            who,
            what,
            share(harm.failedShare()),
            when,
            before == null ? "" : "; before, for " + share(before),
            waiting(harm));
  }

  /** Where few requests fail, slow ones are the larger part of the harm. */
  private static String waiting(Harm harm) {
    Double usual = harm.usualSeconds();
    Double worst = harm.worstSeconds();
    return usual == null
            || worst == null
            || harm.failedShare() > FEW_FAILURES
            || worst < SLOWER_MIN * usual
        ? ""
        : "; 1 request in 20 took %s or longer, before %s"
            .formatted(seconds(worst), seconds(usual));
  }

  private static String seconds(@Nullable Double seconds) {
    return seconds == null ? "less" : DurationText.brief(Duration.ofNanos((long) (seconds * 1e9)));
  }

  // ---- trigger

  private String cause(Duration from) {
    Trigger trigger = facts.trigger();
    String through = through();
    if (trigger == null) {
      return "No fault or operator action preceded it%s."
          .formatted(through.isEmpty() ? "" : ": " + through);
    }
    String deed = "the step `%s` %s".formatted(trigger.step(), trigger.deed());
    String rest = through.isEmpty() ? "." : "; " + through + ".";
    return from.minus(trigger.at()).compareTo(AT_ONCE) <= 0
        ? "It began when " + deed + rest
        : "The last step before it, at %s: %s%s"
            .formatted(DurationText.rounded(trigger.at()), deed, rest);
  }

  /** Describes a sign of saturation in words. */
  static String lack(Role sign) {
    return switch (sign) {
      case CONNECTION_QUEUE -> "ran out of connections";
      case REJECTIONS -> "turned requests away";
      case RESTARTS -> "restarted";
      default -> "ran out of threads";
    };
  }

  private String through() {
    List<Saturation> saturated = facts.saturated();
    StringBuilder words = new StringBuilder();
    String lack = "";
    for (int i = 0; i < Math.min(ENTRIES_SHOWN, saturated.size()); i++) {
      Saturation one = saturated.get(i);
      words.append(i == 0 ? "" : i == 1 ? " first, then " : ", then ").append(one.entry());
      words.append(one.lack().equals(lack) ? "" : " " + one.lack());
      lack = one.lack();
    }
    int more = saturated.size() - ENTRIES_SHOWN;
    return more > 0 ? words + " and " + more + " more" : words.toString();
  }

  // ---- how it ended

  private String ending(Duration to, boolean lastsToEnd) {
    Trigger trigger = facts.trigger();
    Duration undone = trigger == null ? null : trigger.undone();
    if (lastsToEnd) {
      return undone != null && undone.compareTo(to) < 0
          ? "It did not recover in the %s after the fault had ended."
              .formatted(DurationText.rounded(to.minus(undone)))
          : "It did not recover before the run ended.";
    }
    JournalEntry last = lastRepair(to);
    if (last != null && (undone == null || last.timeNanos() > undone.toNanos())) {
      return "Users were served again %s after the step `%s`."
          .formatted(DurationText.rounded(to.minusNanos(last.timeNanos())), last.name());
    }
    if (undone != null && undone.compareTo(to) <= 0) {
      return "It recovered %s after the fault had ended."
          .formatted(DurationText.rounded(to.minus(undone)));
    }
    return undone == null
        ? "It recovered on its own."
        : "It recovered on its own before the fault ended.";
  }

  /** The last step after the trigger, up to a time, that may have been a repair. */
  private @Nullable JournalEntry lastRepair(Duration to) {
    Trigger trigger = facts.trigger();
    Harm harm = facts.harm();
    Duration began = harm == null ? Duration.ZERO : harm.from();
    long after = (trigger == null ? began : trigger.at()).toNanos();
    JournalEntry last = null;
    for (JournalEntry entry : result.recording().journal()) {
      if (AnswerSearch.isDeed(entry)
          && isRepair(entry.name())
          && entry.timeNanos() > after
          && entry.timeNanos() <= to.toNanos()) {
        last = entry;
      }
    }
    return last;
  }

  private boolean isRepair(String name) {
    return MetricVocabulary.steps(result.scenario()).stream()
        .filter(step -> step.name().equals(name))
        .noneMatch(
            step -> step.deed() instanceof MethodStep.Inject inject && !inject.fault().repairs());
  }

  // ---- violated property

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
      String lasting =
          holdsFor == null ? "" : " and stayed so for " + DurationText.rounded(holdsFor);
      return claim == null
          ? "%s at %s.".formatted(name, DurationText.rounded(from))
          : "%s: by %s %s should have been %s%s."
              .formatted(
                  name, DurationText.rounded(from), claim.quantity(), claim.demanded(), lasting);
    }
    String when =
        to == null || from.equals(to)
            ? "at " + DurationText.rounded(from)
            : "from %s to %s".formatted(DurationText.rounded(from), end(to, violated.lastsToEnd()));
    String meant = spec.description();
    String broken =
        meant == null ? name : "\"%s\" was not true".formatted(meant.replaceAll("\\.$", ""));
    Double worst = violated.worst();
    if (claim == null || worst == null) {
      return "%s %s.".formatted(broken, when);
    }
    boolean tooHigh = claim.demand().equals("below") || claim.demand().equals("at most");
    String measured =
        "%s %s %s and must be %s"
            .formatted(
                claim.quantity(),
                tooHigh ? "reached" : "fell to",
                claim.unit().write(worst),
                claim.demanded());
    return "%s %s: %s.".formatted(broken, when, measured);
  }

  // ---- number formatting

  /** A share of all, 0 to 1; never rounded to none or all. */
  static String share(double share) {
    if (share <= 0) {
      return "none";
    } else if (share >= 1) {
      return "all";
    }
    double percent = 100 * share;
    if (percent < 0.01) {
      return "less than 0.01 %";
    }
    if (percent > 99.5) {
      return "nearly all";
    }
    return percent < 1 ? FaultText.number(percent) + " %" : Math.round(percent) + " %";
  }

  private static String end(Duration to, boolean lastsToEnd) {
    return lastsToEnd ? "the end of the run" : DurationText.rounded(to);
  }

  private static String listed(List<String> names) {
    return names.size() <= ENTRIES_SHOWN
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, ENTRIES_SHOWN))
            + " and "
            + (names.size() - ENTRIES_SHOWN)
            + " more";
  }
}
