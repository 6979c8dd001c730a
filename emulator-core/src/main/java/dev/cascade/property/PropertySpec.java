package dev.cascade.property;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A property of a scenario: an expression, and when it must be true. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record PropertySpec(
    @JsonProperty(required = true)
        @JsonPropertyDescription("Name of the property, unique in the scenario.")
        String name,
    @JsonPropertyDescription("Description of the property, in one sentence.")
        @Nullable String description,
    @JsonPropertyDescription("Expression that must be true at every tick.") @Nullable String always,
    @JsonPropertyDescription(
            "Expression that must be true at no tick, or event that must not happen.")
        @Nullable String never,
    @JsonPropertyDescription(
            "Expression that must become true after each trigger, in the time that within allows.")
        @Nullable String eventually,
    @JsonPropertyDescription("Expression that must be true at least once.")
        @Nullable String sometimes,
    @JsonPropertyDescription(
            "Trigger of the property: an event, or an expression that becomes true. If absent, the property applies from the end of the warmup.")
        @Nullable String when,
    @JsonPropertyDescription(
            "Time limit after each trigger. An eventually expression must become true in this time; always and never with when are checked only during it.")
        @Nullable Duration within,
    @JsonPropertyDescription("Time for which an eventually expression must then stay true.")
        @Nullable Duration holdsFor,
    @JsonProperty("for")
        @JsonPropertyDescription(
            "Minimum duration of a violation of always or never. Shorter ones do not count, as in a Prometheus rule.")
        @Nullable Duration forDuration,
    @JsonPropertyDescription(
            "Consequence of a deviation: error fails the run, warn reports the deviation and lets the run pass.")
        @JsonProperty(defaultValue = "error")
        Severity severity,
    @JsonPropertyDescription(
            "Words in which the answer tells a violation, such as: cart got {} health checks. The worst measured value replaces {}.")
        @Nullable String symptom) {

  /** How the expression relates to time. */
  public enum Mode {
    ALWAYS,
    NEVER,
    EVENTUALLY,
    SOMETIMES;

    /** The key that files use. */
    String key() {
      return switch (this) {
        case ALWAYS -> "always";
        case NEVER -> "never";
        case EVENTUALLY -> "eventually";
        case SOMETIMES -> "sometimes";
      };
    }
  }

  /** Checks the relations between the components. */
  public PropertySpec {
    severity = severity == null ? Severity.ERROR : severity;
    if (name == null || name.isBlank()) {
      throw new IllegalArgumentException("A property needs a name. Maybe name: availability.");
    }
    checkOneMode(name, always, never, eventually, sometimes);
    boolean safety = always != null || never != null;
    check(
        eventually == null || within != null,
        name,
        "eventually needs within, the time it may take. Maybe within: 60s, or sometimes instead of eventually.");
    check(
        eventually != null || holdsFor == null,
        name,
        "holdsFor applies only to eventually. Maybe for, which is how long a violation must"
            + " last.");
    check(
        safety || forDuration == null,
        name,
        "for applies only to always and never. Maybe holdsFor, which is how long it must stay"
            + " true.");
    check(
        within == null || eventually != null || (safety && when != null),
        name,
        "within needs eventually, or always or never with when. Maybe when: event('…').");
    checkPositive(name, "within", within);
    checkPositive(name, "holdsFor", holdsFor);
    if (forDuration != null && forDuration.isNegative()) {
      throw new IllegalArgumentException(
          "Property %s: for (%s) must not be negative.".formatted(name, forDuration));
    }
  }

  private static void checkOneMode(String name, @Nullable String... expressions) {
    List<String> given = new ArrayList<>();
    String[] words = {"always", "never", "eventually", "sometimes"};
    for (int i = 0; i < words.length; i++) {
      if (expressions[i] != null) {
        given.add(words[i]);
      }
    }
    check(
        given.size() == 1,
        name,
        "it needs exactly one of always, never, eventually, sometimes, not (%s). Maybe split it in two."
            .formatted(String.join(", ", given)));
  }

  private static void checkPositive(String name, String what, @Nullable Duration duration) {
    if (duration != null && (duration.isNegative() || duration.isZero())) {
      throw new IllegalArgumentException(
          "Property %s: %s (%s) must be longer than zero.".formatted(name, what, duration));
    }
  }

  private static void check(boolean holds, String name, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException("Property %s: %s".formatted(name, otherwise));
    }
  }

  /** How the expression relates to time. */
  public Mode mode() {
    if (always != null) {
      return Mode.ALWAYS;
    } else if (never != null) {
      return Mode.NEVER;
    }
    return eventually != null ? Mode.EVENTUALLY : Mode.SOMETIMES;
  }

  /** The expression of its mode. */
  public String expression() {
    String expression =
        switch (mode()) {
          case ALWAYS -> always;
          case NEVER -> never;
          case EVENTUALLY -> eventually;
          case SOMETIMES -> sometimes;
        };
    return Objects.requireNonNull(expression);
  }

  /** Creates an {@code always} property. */
  public static PropertySpec always(String name, String expression) {
    return new PropertySpec(
        name, null, expression, null, null, null, null, null, null, null, Severity.ERROR, null);
  }

  /** Creates a {@code never} property for an expression or event. */
  public static PropertySpec never(String name, String expression) {
    return new PropertySpec(
        name, null, null, expression, null, null, null, null, null, null, Severity.ERROR, null);
  }

  /** Creates an {@code eventually} property whose time limit starts at the end of the warm-up. */
  public static PropertySpec eventually(String name, String expression, Duration within) {
    return new PropertySpec(
        name, null, null, null, expression, null, null, within, null, null, Severity.ERROR, null);
  }

  /** Creates a {@code sometimes} property. */
  public static PropertySpec sometimes(String name, String expression) {
    return new PropertySpec(
        name, null, null, null, null, expression, null, null, null, null, Severity.ERROR, null);
  }

  /** Returns a copy with this trigger. */
  public PropertySpec when(String trigger) {
    return PropertySpecCopy.of(this).when(trigger).build();
  }

  /** Returns a copy with this time limit after each trigger; see {@link #within()}. */
  public PropertySpec within(Duration duration) {
    return PropertySpecCopy.of(this).within(duration).build();
  }

  /** Returns a copy whose expression must stay true for this duration. */
  public PropertySpec holdsFor(Duration duration) {
    return PropertySpecCopy.of(this).holdsFor(duration).build();
  }

  /** Returns a copy that counts only violations of at least this duration. */
  public PropertySpec lasting(Duration duration) {
    return PropertySpecCopy.of(this).forDuration(duration).build();
  }

  /** Returns a copy with another severity. */
  public PropertySpec withSeverity(Severity other) {
    return PropertySpecCopy.of(this).severity(other).build();
  }
}
