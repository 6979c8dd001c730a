package dev.cascade.run.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.Expectation;
import dev.cascade.property.PropertyResult;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Result;
import dev.cascade.property.Stretch;
import dev.cascade.random.DurationText;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Limit;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A property's definition and result, as {@code results.json} has them.
 *
 * @param measured the worst value of what it judges
 * @param rule its definition, with the keys of the scenario file
 * @param conclusion whether the result was as expected
 * @param reasoning the conclusion in words
 * @param reason why the result is unknown
 */
public record PropertyReport(
    String name,
    Result result,
    Expectation expected,
    @Nullable Double measured,
    @Nullable Duration firstViolation,
    @JsonInclude(Include.NON_EMPTY) List<Threshold> thresholds,
    Map<String, String> rule,
    String severity,
    Match conclusion,
    String reasoning,
    Duration longestViolation,
    List<Stretch> violations,
    @Nullable Duration slowestResponse,
    @Nullable String reason,
    List<String> notes) {

  /** One limit of a threshold property. */
  public record Threshold(
      String threshold,
      Result result,
      @Nullable Double measured,
      Limit.@Nullable Measure measure) {}

  /** The part that {@code run -o json} prints. */
  public record Brief(
      String name,
      Result result,
      Expectation expected,
      @Nullable Double measured,
      @Nullable Duration firstViolation,
      @JsonInclude(Include.NON_EMPTY) List<Threshold> thresholds) {}

  static List<PropertyReport> of(RunResult result) {
    return result.findings().properties().stream().map(PropertyReport::of).toList();
  }

  private static PropertyReport of(PropertyVerdict property) {
    PropertyResult found = property.result();
    return new PropertyReport(
        property.name(),
        found.result(),
        property.expected(),
        found.measured(),
        found.firstViolation(),
        property.thresholds().stream()
            .map(
                one ->
                    new Threshold(
                        one.limit().text(), one.result(), one.measured(), one.limit().measure()))
            .toList(),
        rule(property),
        property.spec().severity().name().toLowerCase(Locale.ROOT),
        property.conclusion().match(),
        property.conclusion().reasoning(),
        found.longestViolation(),
        found.violations(),
        found.slowestResponse(),
        found.reason(),
        found.notes());
  }

  private static Map<String, String> rule(PropertyVerdict property) {
    Map<String, String> rule = new LinkedHashMap<>();
    if (!property.thresholds().isEmpty()) {
      rule.put(
          "thresholds",
          property.thresholds().stream()
              .map(one -> one.limit().text())
              .collect(Collectors.joining(", ")));
      return rule;
    }
    PropertySpec spec = property.spec();
    rule.put(spec.mode().name().toLowerCase(Locale.ROOT), spec.expression());
    put(rule, "when", spec.when());
    put(rule, "within", spec.within());
    put(rule, "holdsFor", spec.holdsFor());
    put(rule, "for", spec.forDuration());
    put(rule, "description", spec.description());
    return rule;
  }

  private static void put(Map<String, String> rule, String key, @Nullable Object value) {
    if (value != null) {
      rule.put(key, value instanceof Duration time ? DurationText.format(time) : value.toString());
    }
  }

  /** The expression that is judged; empty for thresholds. */
  public String expression() {
    return Stream.of(PropertySpec.Mode.values())
        .map(mode -> rule.get(mode.name().toLowerCase(Locale.ROOT)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse("");
  }

  Brief brief() {
    return new Brief(name, result, expected, measured, firstViolation, thresholds);
  }
}
