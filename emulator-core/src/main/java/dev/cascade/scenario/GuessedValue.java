package dev.cascade.scenario;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.cascade.node.Bandwidth;
import dev.cascade.node.Rate;
import dev.cascade.node.Ratio;
import dev.cascade.node.Size;
import dev.cascade.node.Timeout;
import dev.cascade.random.DurationDistribution;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.config.Scalars;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A default that is a guess and that a scenario leaves as it is.
 *
 * @param path as {@code --set} takes it: {@code topology.shop.cores}
 * @param value the value in file syntax, with its unit: {@code 50ms}, {@code 4}
 * @param unit the kind of value: time, rate, size, ratio, count, number or switch
 * @param note the basis of the guess
 * @param others its realistic alternatives; if there are none, half and twice the value are tried
 * @param samePaths further paths that have this value, and change with it
 * @param declared whether the file marks it as a guess, as import does; a default has a source
 */
public record GuessedValue(
    String path,
    String value,
    String unit,
    String note,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<String> others,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<String> samePaths,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean declared) {
  /** The start of the names under {@code configuration} that declare their values as guesses. */
  public static final String PREFIX = "guessed-";

  static final String TIME = "time";
  static final String RATE = "rate";
  static final String SIZE = "size";
  static final String RATIO = "ratio";
  static final String NUMBER = "number";

  /** An integer; 1 cannot be halved. */
  static final String COUNT = "count";

  static final String SWITCH = "switch";

  /** A time in a mapping: {@code {latency: 500us, jitter: 100us}}. */
  private static final Pattern PART =
      Pattern.compile("(?<=: ?)(?:" + DurationText.PATTERN + ")(?=[,}])");

  private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

  public GuessedValue {
    others = List.copyOf(others);
    samePaths = List.copyOf(samePaths);
  }

  /** A guessed default. */
  public GuessedValue(
      String path,
      String value,
      String unit,
      String note,
      List<String> others,
      List<String> samePaths) {
    this(path, value, unit, note, others, samePaths, false);
  }

  /** A guess in one place, without alternatives of its own. */
  public GuessedValue(String path, String value, String unit, String note) {
    this(path, value, unit, note, List.of(), List.of());
  }

  /** All paths that have this value. */
  public List<String> paths() {
    return Stream.concat(Stream.of(path), samePaths.stream()).toList();
  }

  /** The unit name for values of a type. */
  static String unitOf(Class<?> type) {
    if (type == Duration.class
        || type == Timeout.class
        || type == DurationDistribution.class
        || type == Link.class) {
      return TIME;
    } else if (type == Rate.class) {
      return RATE;
    } else if (type == Size.class || type == Bandwidth.class) {
      return SIZE;
    } else if (type == Ratio.class) {
      return RATIO;
    } else if (type == boolean.class || type == Boolean.class) {
      return SWITCH;
    }
    return Scalars.isWhole(type) ? COUNT : NUMBER;
  }

  /** A user-supplied value, with its unit inferred from its syntax; null if it cannot be scaled. */
  public static @Nullable GuessedValue own(String path, String value) {
    for (String unit : List.of(COUNT, NUMBER, TIME, RATE, SIZE, RATIO, SWITCH)) {
      GuessedValue own = new GuessedValue(path, value, unit, "yours");
      boolean looksSo =
          switch (unit) {
            case COUNT -> value.matches("[0-9]{1,18}");
            case SWITCH -> value.matches("true|false");
            default -> !own.alternatives().isEmpty();
          };
      if (looksSo) {
        return own;
      }
    }
    return null;
  }

  /**
   * Alternative values to try, keyed by {@code half} and {@code double}, or by {@code other},
   * {@code other-2} and so on.
   */
  public Map<String, String> alternatives() {
    Map<String, String> alternatives = new LinkedHashMap<>();
    if (!others.isEmpty()) {
      for (String other : others) {
        alternatives.put(
            alternatives.isEmpty() ? "other" : "other-" + (alternatives.size() + 1), other);
      }
      return alternatives;
    }
    if (unit.equals(SWITCH)) {
      alternatives.put("other", Boolean.toString(!Boolean.parseBoolean(value)));
      return alternatives;
    }
    times(new BigDecimal("0.5")).ifPresent(half -> alternatives.put("half", half));
    times(BigDecimal.valueOf(2)).ifPresent(twice -> alternatives.put("double", twice));
    return alternatives;
  }

  /** The value multiplied by a factor; empty if the result is unchanged or invalid. */
  private Optional<String> times(BigDecimal factor) {
    try {
      String scaled = value.startsWith("{") ? mapping(factor) : scalar(value, factor);
      return scaled.equals(value) ? Optional.empty() : Optional.of(scaled);
    } catch (IllegalArgumentException notANumber) {
      return Optional.empty();
    }
  }

  /** Scales each duration in a distribution or link. */
  private String mapping(BigDecimal factor) {
    return PART.matcher(value)
        .replaceAll(part -> Matcher.quoteReplacement(scalar(part.group(), factor)));
  }

  private String scalar(String text, BigDecimal factor) {
    return switch (unit) {
      case TIME -> {
        BigDecimal nanos = BigDecimal.valueOf(DurationText.parse(text).toNanos());
        yield DurationText.format(
            Duration.ofNanos(nanos.multiply(factor).setScale(0, RoundingMode.HALF_UP).longValue()));
      }
      case RATE -> new Rate(Rate.parse(text).perSecond() * factor.doubleValue()).toString();
      case SIZE ->
          text.endsWith("/s")
              ? new Bandwidth(Bandwidth.parse(text).bytesPerSecond() * factor.doubleValue())
                  .toString()
              : new Size(Math.round(Size.parse(text).bytes() * factor.doubleValue())).toString();
      case RATIO -> {
        BigDecimal percent = BigDecimal.valueOf(Ratio.parse(text).value()).multiply(HUNDRED);
        yield plain(percent.multiply(factor).min(HUNDRED)) + "%";
      }
      case COUNT -> plain(new BigDecimal(text).multiply(factor).setScale(0, RoundingMode.HALF_UP));
      default -> plain(new BigDecimal(text).multiply(factor));
    };
  }

  private static String plain(BigDecimal number) {
    BigDecimal rounded = number.round(MathContext.DECIMAL64);
    return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
  }
}
