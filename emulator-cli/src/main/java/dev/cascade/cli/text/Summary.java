package dev.cascade.cli.text;

import dev.cascade.cli.report.Marks;
import dev.cascade.cli.report.RealTimeWords;
import dev.cascade.cli.report.Reasons;
import dev.cascade.cli.report.ScenarioUnits;
import dev.cascade.cli.report.TeamworkWords;
import dev.cascade.engine.MessageCounts;
import dev.cascade.engine.RunFailure;
import dev.cascade.engine.dump.ThreadMetrics;
import dev.cascade.metrics.Readings;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.OccupancyMeter;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.Expression;
import dev.cascade.property.ProbeResult;
import dev.cascade.property.PropertyResult;
import dev.cascade.property.Result;
import dev.cascade.property.Vocabulary;
import dev.cascade.property.analysis.Claim;
import dev.cascade.property.analysis.Units;
import dev.cascade.random.DurationText;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.PortReport;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.ThresholdVerdict;
import dev.cascade.run.Verdict;
import dev.cascade.run.diagram.FaultWords;
import dev.cascade.run.result.Answer;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints a run summary in the style of k6. */
public final class Summary {
  static final String EXPECTED = " (expected)";

  /** Sentences are wrapped for a terminal of the usual width. */
  private static final int TERMINAL_COLUMNS = 80;

  private static final int DROPS_SHOWN = 3;

  private final RunResult result;
  private final Paint paint;
  private final PrintWriter out;
  private final Vocabulary vocabulary;
  private final ScenarioUnits units;

  private Summary(RunResult result, Paint paint, PrintWriter out) {
    this.result = result;
    this.paint = paint;
    this.out = out;
    this.units = ScenarioUnits.of(result.scenario());
    this.vocabulary = MetricVocabulary.vocabulary(result.scenario());
  }

  /**
   * Prints everything but the last lines, which need the run's files.
   *
   * @param command the command that repeats the run
   */
  public static void print(
      RunResult result,
      Answer answer,
      String command,
      boolean isVerbose,
      Paint paint,
      PrintWriter out) {
    Summary summary = new Summary(result, paint, out);
    AnswerText.print(answer, command, result.isOpenToTrials(), isVerbose, paint, out);
    summary.checks();
    summary.drawnFaults();
    summary.warnings();
    summary.properties();
    summary.thresholds();
    summary.timeline();
    summary.steadyState();
    summary.measurements();
    summary.totals();
    summary.work();
    summary.verdict(answer);
    out.flush();
  }

  private void checks() {
    section(
        "CHECKS",
        result.findings().checks().results().stream()
            .flatMap(check -> CheckText.lines(check, 4, paint).stream())
            .toList());
  }

  private void warnings() {
    section(
        "WARNINGS",
        result.findings().checks().unused().stream()
            .flatMap(warning -> Wrapping.ofLines("    " + warning).stream())
            .toList());
  }

  private void drawnFaults() {
    section(
        "DRAWN FAULTS",
        FaultWords.ofDrawn(result).stream()
            .flatMap(fault -> Wrapping.ofLines("    " + fault).stream())
            .toList());
  }

  private void section(String title, List<String> lines) {
    if (!lines.isEmpty()) {
      heading(title);
      lines.forEach(out::println);
      out.println();
    }
  }

  private void properties() {
    List<PropertyVerdict> properties =
        result.findings().properties().stream().filter(p -> p.thresholds().isEmpty()).toList();
    if (properties.isEmpty()) {
      return;
    }
    heading("PROPERTIES");
    int width = width(properties.stream().map(PropertyVerdict::name).toList());
    int resultWidth = width(properties.stream().map(Summary::said).toList());
    for (PropertyVerdict property : properties) {
      Match match = property.conclusion().match();
      println(
          "    %s %s  %s  %s%s%s"
              .formatted(
                  paint.mark(property.result().result(), match),
                  pad(property.name(), width),
                  pad(said(property), resultWidth),
                  Marks.words(property.result().result(), property.expected(), match),
                  measured(property, units),
                  property.result().reason() == null
                      ? ""
                      : paint.dim("  (" + property.result().reason() + ")")),
          8);
      for (String note : property.result().notes()) {
        Wrapping.of("        " + note, 8, TERMINAL_COLUMNS)
            .forEach(line -> out.println(paint.dim(line)));
      }
    }
    out.println();
  }

  static String said(PropertyVerdict property) {
    PropertyResult result = property.result();
    Duration first = result.firstViolation();
    Duration slowest = result.slowestResponse();
    if (result.result() == Result.VIOLATED && first != null) {
      return "violated at " + DurationText.rounded(first);
    }
    return result.result() == Result.HOLDS && slowest != null
        ? "holds, after " + DurationText.rounded(slowest)
        : property.word();
  }

  static String measured(PropertyVerdict property, ScenarioUnits units) {
    Double measured = property.result().measured();
    if (measured == null || !ComparisonText.isTold(property.spec())) {
      return "";
    }
    return "  measured: " + units.judged(property.spec().expression(), measured);
  }

  /** Prints thresholds as k6 does: by metric, each with its measured value. */
  private void thresholds() {
    List<PropertyVerdict> metrics =
        result.findings().properties().stream().filter(p -> !p.thresholds().isEmpty()).toList();
    if (metrics.isEmpty()) {
      return;
    }
    heading("THRESHOLDS");
    for (PropertyVerdict metric : metrics) {
      out.println(
          "    %s %s  %s  %s"
              .formatted(
                  paint.mark(metric.result().result(), metric.conclusion().match()),
                  metric.name(),
                  metric.result().result().word(),
                  Marks.words(
                      metric.result().result(), metric.expected(), metric.conclusion().match())));
      int width =
          width(
              metric.thresholds().stream()
                  .map(threshold -> threshold.limit().textWithUnit())
                  .toList());
      for (ThresholdVerdict threshold : metric.thresholds()) {
        out.println(
            "        %s  %s"
                .formatted(pad(threshold.limit().textWithUnit(), width), measured(threshold))
                .stripTrailing());
      }
    }
    out.println();
  }

  static String measured(ThresholdVerdict threshold) {
    Double measured = threshold.measured();
    if (measured == null) {
      return "no data";
    }
    String number =
        switch (threshold.limit().measure()) {
          case SECONDS -> Figures.seconds(measured);
          case SHARE -> Figures.of(100 * measured) + "%";
          case NUMBER -> Figures.of(measured);
        };
    String verdict = threshold.result() == Result.VIOLATED ? "  violated" : "";
    return "%s=%s%s".formatted(threshold.limit().aggregation(), number, verdict);
  }

  private void timeline() {
    TimelineText timeline = TimelineText.of(List.of(result.findings()));
    if (!timeline.isEmpty()) {
      out.println("  " + timeline.heading(paint));
      out.println(timeline.table(paint).text("    "));
    }
  }

  private void steadyState() {
    if (result.findings().steadyBefore().isEmpty() && result.findings().steadyAfter().isEmpty()) {
      return;
    }
    heading("STEADY STATE");
    probes("before", result.findings().steadyBefore());
    probes("after", result.findings().steadyAfter());
    out.println();
  }

  private void probes(String when, List<ProbeResult> probes) {
    for (ProbeResult probe : probes) {
      boolean isExpected = isExpected(result, when, probe);
      out.println(
          "    %s %s  %s  %s%s"
              .formatted(
                  isExpected ? paint.mark(probe.result(), Match.MET) : paint.mark(probe.result()),
                  pad(when, 6),
                  probe.name(),
                  probe.result().word() + (isExpected ? EXPECTED : ""),
                  measured(probe, units)));
    }
  }

  static String measured(ProbeResult probe, ScenarioUnits units) {
    Double measured = probe.measured();
    return measured == null
        ? probe.reason() == null ? "" : "  " + probe.reason()
        : "  measured: " + units.probe(probe.name(), measured);
  }

  static String measurement(
      RunResult result, ScenarioUnits units, String name, @Nullable Double value) {
    return value == null
        ? result.findings().unmeasured().getOrDefault(name, "no data")
        : units.measurement(name, value);
  }

  private void measurements() {
    Map<String, @Nullable Double> numbers = result.findings().measurements();
    if (numbers.isEmpty()) {
      return;
    }
    heading("MEASUREMENTS");
    int width = width(List.copyOf(numbers.keySet()));
    numbers.forEach((name, value) -> line(name, width, measurement(result, units, name, value)));
    out.println();
  }

  private void totals() {
    heading("TOTAL RESULTS");
    List<MetricInfo> seen = new ArrayList<>();
    for (MetricInfo info : result.recording().metrics()) {
      if (result.recording().series().names().contains(info.name())
          && !info.name().equals(OccupancyMeter.METRIC.name())
          && !ThreadMetrics.ALL.contains(info)) {
        seen.add(info);
      }
    }
    List<String> names = new ArrayList<>(seen.stream().map(MetricInfo::name).toList());
    names.add("messages_accounted");
    int width = width(names);
    for (MetricInfo info : seen) {
      String text = total(info);
      if (text != null) {
        line(info.name(), width, text);
      }
    }
    MessageCounts messages = result.recording().messages();
    double seconds = result.end().virtualTime().toNanos() / 1e9;
    line("messages_sent", width, count(messages.sent(), seconds));
    line("messages_accounted", width, account(messages));
    if (messages.droppedTotal() > 0) {
      String most = Figures.drops(messages.dropped(), DROPS_SHOWN);
      line(
          "messages_dropped", width, dropped(messages.droppedTotal(), seconds) + "; most: " + most);
    }
    line("virtual_time", width, DurationText.format(result.end().virtualTime()));
    line(
        "wall_time",
        width,
        "%s (%s events)"
            .formatted(
                String.format(Locale.ROOT, "%.1fs", result.end().wallTime().toMillis() / 1e3),
                result.recording().events()));
    out.println();
  }

  /** Gives drops the rate of their metric, which leaves out the warm-up. */
  private String dropped(long count, double seconds) {
    Double total = number("sum(total('messages_dropped_total'))");
    Double rate = number("sum(rate('messages_dropped_total'))");
    return total == null || rate == null
        ? count(count, seconds)
        : "%d  %s/s%s"
            .formatted(
                count, Figures.of(rate), Math.round(total) < count ? " after the warm-up" : "");
  }

  private void work() {
    heading("WORK BY OUTCOME");
    WorkLines.of(result.recording().work()).forEach(out::println);
    out.println();
  }

  /** Formats the message balance; both sides are equal unless the run failed. */
  private static String account(MessageCounts messages) {
    return "%d sent + %d duplicated = %d handled + %d dropped + %d lost in crashes + %d queued + %d in flight"
        .formatted(
            messages.sent(),
            messages.duplicated(),
            messages.handled(),
            messages.droppedTotal(),
            messages.lostInCrashes(),
            messages.queued(),
            messages.inFlight());
  }

  private static String count(long count, double seconds) {
    return count + "  " + Figures.of(seconds > 0 ? count / seconds : 0) + "/s";
  }

  private @Nullable String total(MetricInfo info) {
    String name = info.name();
    return switch (info.kind()) {
      case COUNTER -> {
        Double total = number("sum(total('" + name + "'))");
        Double rate = number("sum(rate('" + name + "'))");
        if (total == null || rate == null) {
          yield null;
        }
        yield Units.isCpuTime(name)
            ? Claim.Unit.CPU_NANOSECONDS.write(total)
                + "  "
                + Claim.Unit.CPU_NANOSECONDS_PER_SECOND.write(rate)
            : Figures.of(total) + "  " + Figures.of(rate) + "/s";
      }
      case HISTOGRAM -> {
        Double mean = number("mean('" + name + "')");
        yield mean == null
            ? null
            : "avg=%s med=%s p(95)=%s p(99)=%s max=%s"
                .formatted(
                    Figures.seconds(mean),
                    quantile(name, "0.5"),
                    quantile(name, "0.95"),
                    quantile(name, "0.99"),
                    quantile(name, "1.0"));
      }
      case GAUGE -> null;
    };
  }

  private String quantile(String name, String quantile) {
    Double value = number("quantile(" + quantile + ", '" + name + "')");
    return value == null ? "-" : Figures.seconds(value);
  }

  private @Nullable Double number(String expression) {
    Readings readings =
        new Readings(result.recording().series(), result.scenario().timing().warmup().toNanos());
    return Expression.number(expression, vocabulary)
        .measure(readings, result.recording().series().ticks() - 1);
  }

  static Match match(RunResult result) {
    return switch (result.verdict()) {
      case PASS -> Match.MET;
      case FAIL -> Match.DEVIATED;
      case INCONCLUSIVE -> Match.INCONCLUSIVE;
    };
  }

  private static boolean isReproduced(RunResult result) {
    return result.verdict() == Verdict.PASS
        && result.findings().properties().stream()
            .anyMatch(property -> property.result().result() == Result.VIOLATED);
  }

  /** Whether a probe fails at the end of a run whose harm the scenario expects. */
  static boolean isExpected(RunResult result, String when, ProbeResult probe) {
    return when.equals("after") && probe.result() == Result.VIOLATED && isReproduced(result);
  }

  static String reason(RunResult result, Answer answer) {
    String reproduced = (answer.harm() == null ? "violation" : "outage") + " reproduced, ";
    return (isReproduced(result) ? reproduced : "") + Reasons.of(result);
  }

  private void verdict(Answer answer) {
    RunFailure failure = result.end().failure();
    if (failure != null && failure.kind() != RunFailure.Kind.VIOLATION) {
      return; // reported on stderr
    }
    String word = result.verdict().word();
    String line = "  verdict  %s: %s".formatted(word, reason(result, answer));
    out.println(
        String.join(System.lineSeparator(), Wrapping.of(line, 11, TERMINAL_COLUMNS))
            .replaceFirst(word, paint.of(match(result), word)));
    long seed = result.scenario().timing().seed();
    List<String> jvms = TeamworkWords.of(result);
    for (int i = 0; i < jvms.size(); i++) {
      Wrapping.of((i == 0 ? "  jvms     " : "           ") + jvms.get(i), 13, TERMINAL_COLUMNS)
          .forEach(out::println);
    }
    PortReport ports = result.recording().ports();
    if (ports != null) {
      println("  clients  " + ports.words(), 11);
    }
    if (result.options().isRealTime()) {
      out.println("  seed     %d".formatted(seed));
      realTime(result, out);
    } else {
      out.println("  trace    %s, seed %d".formatted(result.recording().traceHash(), seed));
    }
  }

  /** Prints that a run followed the wall clock, and whether it kept up. */
  static void realTime(RunResult result, PrintWriter out) {
    String lag = RealTimeWords.lag(result);
    Wrapping.of("  time     " + RealTimeWords.NOTE, 11, TERMINAL_COLUMNS).forEach(out::println);
    Wrapping.of("           " + lag, 11, TERMINAL_COLUMNS).forEach(out::println);
  }

  private void heading(String text) {
    out.println("  " + paint.bold(text));
  }

  private void line(String name, int width, String value) {
    println("    %s: %s".formatted(name + ".".repeat(width - name.length() + 3), value), 8);
  }

  /** Prints a line that a terminal of 80 columns does not break within a word. */
  private void println(String line, int hang) {
    Wrapping.of(line, hang, TERMINAL_COLUMNS).forEach(out::println);
  }

  private static int width(List<String> texts) {
    return texts.stream().mapToInt(String::length).max().orElse(0);
  }

  private static String pad(String text, int width) {
    return text + " ".repeat(width - text.length());
  }
}
