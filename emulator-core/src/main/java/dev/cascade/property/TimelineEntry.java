package dev.cascade.property;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a post-mortem's timeline: the reported time of an occurrence, and the expression that
 * detects it in a run. The first entry aligns the two clocks and must be {@code given}.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TimelineEntry(
    @JsonProperty(required = true)
        @JsonPropertyDescription("Name of the entry, unique in the scenario.")
        String name,
    @JsonPropertyDescription("Description of the entry, in one sentence.")
        @Nullable String description,
    @JsonProperty(required = true)
        @JsonPropertyDescription(
            "Time on the post-mortem's clock: 15:54, 12:43:08.850, or +5m after the first entry. A time of day earlier than the entry before it is on the next day. If only bounds are known: by 13:19, or between 19:45 and 20:35.")
        ClockTime clock,
    @JsonPropertyDescription(
            "Expression or event that the method causes. It is shown, not scored. The first entry must be given, as it aligns the post-mortem's clock with the run's.")
        @Nullable String given,
    @JsonPropertyDescription("Expression or event that must follow by itself. It is scored.")
        @Nullable String emergent,
    @JsonPropertyDescription("Name of an earlier entry. Only what happens after that entry counts.")
        @Nullable String follows,
    @JsonProperty("for")
        @JsonPropertyDescription(
            "Time for which the expression must stay true. The entry's time is when it became true.")
        @Nullable Duration forDuration,
    @JsonPropertyDescription(
            "Maximum deviation from the expected time, early or late. If absent, it is a quarter of the time since the first entry.")
        @Nullable Duration tolerance) {

  /** Checks the relations between the components. */
  public TimelineEntry {
    if (name == null || name.isBlank()) {
      throw new IllegalArgumentException(
          "An entry of the timeline needs a name. Maybe name: alert.");
    }
    check(
        clock != null,
        name,
        "it needs a clock, the time in the post-mortem. Maybe clock: \"15:54\".");
    check(
        (given == null) != (emergent == null),
        name,
        "it needs either given (caused by the method) or emergent (an expected consequence)."
            + " Maybe emergent: event('…').");
    check(
        forDuration == null || forDuration.compareTo(Duration.ZERO) > 0,
        name,
        "for must be longer than zero.");
    check(
        tolerance == null || tolerance.compareTo(Duration.ZERO) > 0,
        name,
        "tolerance must be longer than zero. Maybe leave it out: a quarter of the time since the first entry.");
    check(
        given == null || tolerance == null,
        name,
        "a given entry is not scored, and needs no tolerance. Maybe remove it?");
    check(
        tolerance == null || !clock.isBound(),
        name,
        "a clock with by or between has its own bounds. Maybe remove the tolerance?");
  }

  private static void check(boolean holds, String name, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException("Entry %s: %s".formatted(name, otherwise));
    }
  }

  /** Whether it must emerge from the emulation, and so is scored. */
  public boolean isEmergent() {
    return emergent != null;
  }

  /** The expression that detects it in a run. */
  public String expression() {
    return Objects.requireNonNull(given != null ? given : emergent);
  }

  /**
   * Its expression, compiled.
   *
   * @throws ExpressionException if it does not compile
   */
  public Expression compile(Vocabulary vocabulary) {
    Expression expression = Expression.condition(expression(), vocabulary);
    if (expression.isOfEvents() && forDuration != null) {
      throw new ExpressionException(
          List.of(
              new ExpressionException.Problem(
                  key(), 1, 1, "An event has no duration. Maybe drop for.")));
    }
    return expression;
  }

  /** The key that its expression has in files. */
  public String key() {
    return isEmergent() ? "emergent" : "given";
  }
}
