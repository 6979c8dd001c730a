package dev.cascade.history;

import dev.cascade.history.RecordedOperation.Point;
import dev.cascade.history.RecordedOperation.Status;
import dev.cascade.text.Wrapping;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The text of a judgement. */
final class Explanation {
  /** Leaves room for indentation within 80 columns. */
  private static final int WIDTH = 71;

  private static final int CLIENT_WIDTH = 20;

  /** Characters of an operation or a result: two lines. */
  private static final int VALUE_WIDTH = 120;

  private static final String BELOW = "      ";

  private Explanation() {}

  static String violated(
      RecordedOperation culprit, Conflict.Selection selection, ExpectedResults expected) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "No order explains these operations on " + cut(culprit.operation().object(), 32) + ":");
    List<RecordedOperation> shown = selection.operations();
    int digits = digits(shown);
    int clients =
        shown.stream().mapToInt(each -> cut(each.client(), CLIENT_WIDTH).length()).max().orElse(0);
    int spans = shown.stream().mapToInt(each -> span(each, digits).length()).max().orElse(0);
    for (RecordedOperation each : shown) {
      String head =
          (each.equals(culprit) ? "> " : "  ")
              + pad(span(each, digits), spans)
              + pad(cut(each.client(), CLIENT_WIDTH), clients);
      String text =
          cut(each.operation(), VALUE_WIDTH)
              + outcome(each)
              + (each.equals(culprit) ? words(expected) : "");
      if (head.length() + text.length() <= WIDTH) {
        lines.add(head + text);
      } else {
        lines.add(head.stripTrailing());
        Wrapping.of(BELOW + text, BELOW.length(), WIDTH)
            .forEach(line -> lines.add(cut(line, WIDTH)));
      }
    }
    Object initial = culprit.operation().initial();
    if (initial != null) {
      lines.add("The initial value is " + cut(initial, 40) + ".");
    }
    lines.add(
        selection.complete()
            ? "No other operation resolves the conflict."
            : "Further operations, not shown, may be part of the conflict.");
    return String.join("\n", lines);
  }

  private static String words(ExpectedResults expected) {
    List<String> results = new ArrayList<>();
    for (Object result : expected.results()) {
      results.add(cut(result, VALUE_WIDTH));
    }
    return results.isEmpty()
        ? ""
        : ", expected "
            + (expected.complete() ? "" : "for example ")
            + String.join(" or ", results);
  }

  static String unknown(List<RecordedOperation> history, long stepLimit) {
    return String.join(
        "\n",
        "Linearizability of " + cut(history.get(0).operation().object(), 40) + " is unknown:",
        "the check reached its limit of " + stepLimit + " steps.",
        "Operations: "
            + history.size()
            + ", with an unknown outcome: "
            + history.stream().filter(each -> each.status() == Status.UNKNOWN).count()
            + ".",
        "Maybe use fewer clients, more keys, a shorter run, or unique writes?");
  }

  private static String outcome(RecordedOperation recorded) {
    boolean reads = Effect.of(recorded).isReadOnly();
    return switch (recorded.status()) {
      case OK ->
          reads || recorded.result() != null ? " -> " + cut(recorded.result(), VALUE_WIDTH) : " ok";
      case FAILED -> " failed";
      case UNKNOWN -> " unknown";
    };
  }

  /** Returns the decimals of a second that keep different times apart. */
  private static int digits(List<RecordedOperation> shown) {
    Set<Long> times = new LinkedHashSet<>();
    for (RecordedOperation each : shown) {
      times.add(each.invoked().timeNanos());
      times.add(Objects.requireNonNullElse(each.ended(), each.invoked()).timeNanos());
    }
    return IntStream.range(3, 9)
        .filter(
            digits ->
                times.stream().map(time -> seconds(time, digits)).distinct().count()
                    == times.size())
        .findFirst()
        .orElse(9);
  }

  /** An unknown operation has no end: it may take effect after the client gave up. */
  private static String span(RecordedOperation recorded, int digits) {
    Point ended = recorded.status() == Status.UNKNOWN ? null : recorded.ended();
    return seconds(recorded.invoked().timeNanos(), digits)
        + ".."
        + (ended == null ? "" : seconds(ended.timeNanos(), digits));
  }

  private static String seconds(long nanos, int digits) {
    return BigDecimal.valueOf(nanos, 9).setScale(digits, RoundingMode.HALF_UP).toPlainString()
        + "s";
  }

  private static String pad(String text, int width) {
    return text + " ".repeat(width - text.length() + 2);
  }

  /** Shortens in the middle, since names and appended values differ at their ends. */
  private static String cut(@Nullable Object value, int width) {
    String text = String.valueOf(value).replace('\n', ' ');
    if (text.length() <= width) {
      return text.isEmpty() ? "\"\"" : text;
    }
    int half = Math.max(0, width - 3) / 2;
    return text.substring(0, half) + "..." + text.substring(text.length() - half);
  }
}
