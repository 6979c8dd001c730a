package dev.cascade.cli.text;

import dev.cascade.engine.CauseLog.Kind;
import dev.cascade.engine.CauseLog.What;
import dev.cascade.node.Purpose;
import dev.cascade.random.DurationText;
import dev.cascade.run.why.Why;
import dev.cascade.run.why.WhyChain.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Why a property was violated, in sentences. */
public final class WhyWords {
  private WhyWords() {}

  /** Describes one step of the causal chain. */
  public static String of(Kind kind) {
    String about = " (" + kind.subject() + purpose(kind.purpose()) + ")";
    String request = "request from " + kind.at() + " to " + kind.other() + about;
    return switch (kind.what()) {
      case STEP ->
          kind.subject().isEmpty()
              ? "step " + kind.at() + " of the method"
              : kind.at() + ": " + kind.subject();
      case START -> "timers of " + kind.at();
      case LOCAL -> "local work at " + kind.at();
      case PROGRAM -> "work of the program at " + kind.at();
      case LAUNCHED -> "new host of " + kind.at();
      case RECORDED -> "event " + kind.subject() + " at " + kind.at();
      case SENT -> "message from " + kind.other() + " to " + kind.at() + about;
      case ASKED -> "request from " + kind.other() + " to " + kind.at() + about;
      case ANSWERED -> "response from " + kind.other() + " to " + kind.at() + about;
      case TIMED_OUT -> request + " timed out";
      case REFUSED -> request + " was refused";
      case RESET -> request + " was reset";
    };
  }

  private static String purpose(@Nullable Purpose purpose) {
    if (purpose == null || purpose == Purpose.REQUEST) {
      return "";
    }
    return switch (purpose) {
      case RETRY -> ", a retry";
      case RECONNECT -> ", a reconnect";
      case HEDGE -> ", a hedge";
      default -> ", a health check";
    };
  }

  /** Formats a step's counts, rates, times and predecessors. */
  static String numbers(Step step) {
    List<String> parts = new ArrayList<>();
    Duration first = step.first();
    Duration last = step.last();
    if (step.kind().what() == What.STEP && first != null) {
      return "at " + time(first);
    }
    if (step.kind().what() != What.START && step.kind().what() != What.PROGRAM) {
      parts.add("×" + step.count());
      Double before = step.perSecondBefore();
      parts.add((before == null ? "" : rate(before) + " → ") + rate(step.perSecond()));
    }
    Duration median = step.median();
    if (median != null && step.kind().what() != What.TIMED_OUT) {
      Duration was = step.medianBefore();
      parts.add("median " + (was == null ? "" : brief(was) + " → ") + brief(median));
    } else if (median != null) {
      parts.add("after " + brief(median));
    }
    if (first != null && last != null) {
      parts.add(
          first.equals(last)
              ? "in the chain at " + time(first)
              : "in the chain from " + time(first) + " to " + time(last));
    }
    List<Integer> after = new ArrayList<>(step.after());
    after.removeAll(step.behind());
    List<String> before = new ArrayList<>();
    if (!after.isEmpty()) {
      before.add(numbers(after));
    }
    if (!step.byState().isEmpty()) {
      before.add(numbers(step.byState()) + " (by state)");
    }
    if (!before.isEmpty()) {
      parts.add("follows " + String.join(" and ", before));
    }
    if (!step.behind().isEmpty()) {
      parts.add("queued behind " + numbers(step.behind()));
    }
    return String.join(", ", parts);
  }

  /** Describes how a method step relates to the causal chain. */
  public static String relation(Why.Deed deed, List<String> provedCauses) {
    List<String> parts = new ArrayList<>();
    if (!deed.leadsTo().isEmpty()) {
      parts.add("its messages are " + numbers(deed.leadsTo()));
    }
    String own = deed.number() == 0 ? "" : "#%d, ".formatted(deed.number());
    if (!deed.strikes().isEmpty()) {
      parts.add(own + "affected the processes of " + numbers(deed.strikes()));
    }
    if (!deed.touches().isEmpty()) {
      parts.add(own + "had sent messages to the processes of " + numbers(deed.touches()));
    }
    if (provedCauses.contains(deed.name())) {
      parts.add("a proved cause of the harm");
    }
    return parts.isEmpty() ? "no message leads back to it" : String.join("; ", parts);
  }

  /** Describes where the causal chain begins. */
  public static String beginning(Why why, List<String> provedCauses) {
    boolean byMessages = why.deeds().stream().anyMatch(deed -> !deed.leadsTo().isEmpty());
    if (why.steps().isEmpty()) {
      return "There is no chain: no series that the property reads changed before the violation.";
    }
    List<Integer> struck =
        why.deeds().stream().map(Why.Deed::number).filter(number -> number > 0).toList();
    if (byMessages) {
      return "Messages lead back to a step of the method.";
    }
    if (why.steps().stream().anyMatch(step -> step.kind().what() == What.PROGRAM)) {
      return "The chain begins in a program, where causes cannot be followed.";
    }
    List<String> proved =
        why.deeds().stream().map(Why.Deed::name).filter(provedCauses::contains).distinct().toList();
    if (!proved.isEmpty()) {
      return "These messages come from background load; %s acted through what they found on their way."
          .formatted(String.join(" and ", proved));
    }
    return "These messages come from background load."
        + (struck.isEmpty()
            ? ""
            : " %s may have affected them through process state: compare the figures before and after."
                .formatted(numbers(struck)));
  }

  /** Formats a list, collapsing three or more consecutive numbers into a range. */
  static String numbers(List<Integer> numbers) {
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < numbers.size(); i++) {
      int first = numbers.get(i);
      int last = i;
      while (last + 1 < numbers.size() && numbers.get(last + 1) == first + last + 1 - i) {
        last++;
      }
      boolean isRow = last >= i + 2;
      parts.add(isRow ? "#" + first + " to #" + numbers.get(last) : "#" + first);
      i = isRow ? last : i;
    }
    return String.join(", ", parts);
  }

  public static String rate(double perSecond) {
    return Figures.of(Math.round(perSecond * 100) / 100.0) + "/s";
  }

  static String brief(Duration duration) {
    return DurationText.brief(duration);
  }

  public static String time(Duration duration) {
    return DurationText.instant(duration);
  }
}
