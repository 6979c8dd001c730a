package dev.cascade.property.analysis;

import dev.cascade.metrics.Readings;
import dev.cascade.metrics.Selector;
import dev.cascade.property.CompiledProperty;
import dev.cascade.property.Condition;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Quantity;
import dev.cascade.random.DurationText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The number that a property compares with a constant, in words.
 *
 * @param quantity such as {@code the 95th percentile of request latency}
 * @param demand the required relation, such as {@code below}
 * @param bound the constant
 * @param unit the unit of the quantity and the bound
 */
public record Claim(String quantity, String demand, double bound, Unit unit) {
  /** How to write the numbers. */
  public enum Unit {
    NUMBER,
    PER_SECOND,
    /** 0 to 1. */
    SHARE,
    SECONDS,
    BYTES,
    BYTES_PER_SECOND,
    CPU_NANOSECONDS,
    /** Written as cores. */
    CPU_NANOSECONDS_PER_SECOND;

    /** Formats a value in this unit for display: {@code 4.2 %}, {@code 90.7ms}. */
    public String write(double value) {
      return switch (this) {
        case SHARE -> percent(100 * value) + " %";
        case SECONDS -> DurationText.brief(Duration.ofNanos(Math.round(value * 1e9)));
        case PER_SECOND -> rounded(value, 3) + "/s";
        case NUMBER -> rounded(value, 3);
        case BYTES -> bytes(value);
        case BYTES_PER_SECOND -> bytes(value) + "/s";
        case CPU_NANOSECONDS -> SECONDS.write(value / 1e9);
        case CPU_NANOSECONDS_PER_SECOND -> rounded(value / 1e9, 3) + " cores";
      };
    }
  }

  private static String bytes(double bytes) {
    List<String> units = List.of("B", "kB", "MB", "GB", "TB");
    int power = (int) Math.min(units.size() - 1, Math.log10(Math.max(1, Math.abs(bytes))) / 3);
    return rounded(bytes / Math.pow(1000, power), 3) + " " + units.get(power);
  }

  /** Three significant figures; above 99, enough to distinguish the value from 100. */
  private static String percent(double percent) {
    double missing = 100 - percent;
    int nines = percent < 99 || missing <= 0 ? 0 : (int) Math.ceil(-Math.log10(missing));
    return rounded(percent, 3 + Math.min(nines, 6));
  }

  private static String rounded(double value, int digits) {
    boolean isWhole = value == Math.rint(value) && Math.abs(value) < 1e15;
    BigDecimal exact = new BigDecimal(value);
    return (isWhole ? exact : exact.round(new MathContext(digits)))
        .stripTrailingZeros()
        .toPlainString();
  }

  /** The requirement as text, such as {@code below 5 %}. */
  public String demanded() {
    return demand + " " + unit.write(bound);
  }

  /**
   * Returns a property's first comparison of a single quantity with a constant; null if it has
   * none.
   */
  public static @Nullable Claim of(CompiledProperty property) {
    boolean mustBe = property.spec().mode() != PropertySpec.Mode.NEVER;
    return of(property.expression().condition(), mustBe);
  }

  private static @Nullable Claim of(Condition condition, boolean mustBe) {
    if (condition instanceof Condition.Comparison comparison) {
      return of(comparison, mustBe);
    } else if (condition instanceof Condition.Not not) {
      return of(not.condition(), !mustBe);
    } else if (condition instanceof Condition.And and) {
      return first(of(and.left(), mustBe), of(and.right(), mustBe));
    } else if (condition instanceof Condition.Or or) {
      return first(of(or.left(), mustBe), of(or.right(), mustBe));
    } else if (condition instanceof Condition.OrElse orElse) {
      return of(orElse.condition(), mustBe);
    }
    return null;
  }

  private static @Nullable Claim first(@Nullable Claim one, @Nullable Claim other) {
    return one == null ? other : one;
  }

  private static @Nullable Claim of(Condition.Comparison comparison, boolean mustBe) {
    boolean turned = comparison.left().isConstant();
    Quantity quantity = turned ? comparison.right() : comparison.left();
    Quantity constant = turned ? comparison.left() : comparison.right();
    String words = words(quantity);
    Double bound = constant(constant);
    if (words == null || bound == null) {
      return null;
    }
    Condition.Relation relation = turned ? turned(comparison.relation()) : comparison.relation();
    String demand = demand(mustBe ? relation : opposite(relation));
    return new Claim(words, demand, bound, Units.BY_NAME.of(quantity));
  }

  private static String demand(Condition.Relation relation) {
    return switch (relation) {
      case LESS -> "below";
      case LESS_OR_EQUAL -> "at most";
      case GREATER -> "above";
      case GREATER_OR_EQUAL -> "at least";
      case EQUAL -> "exactly";
      case NOT_EQUAL -> "other than";
    };
  }

  private static Condition.Relation turned(Condition.Relation relation) {
    return switch (relation) {
      case LESS -> Condition.Relation.GREATER;
      case LESS_OR_EQUAL -> Condition.Relation.GREATER_OR_EQUAL;
      case GREATER -> Condition.Relation.LESS;
      case GREATER_OR_EQUAL -> Condition.Relation.LESS_OR_EQUAL;
      case EQUAL, NOT_EQUAL -> relation;
    };
  }

  private static Condition.Relation opposite(Condition.Relation relation) {
    return switch (relation) {
      case LESS -> Condition.Relation.GREATER_OR_EQUAL;
      case LESS_OR_EQUAL -> Condition.Relation.GREATER;
      case GREATER -> Condition.Relation.LESS_OR_EQUAL;
      case GREATER_OR_EQUAL -> Condition.Relation.LESS;
      case EQUAL -> Condition.Relation.NOT_EQUAL;
      case NOT_EQUAL -> Condition.Relation.EQUAL;
    };
  }

  private static @Nullable Double constant(Quantity quantity) {
    if (quantity instanceof Quantity.Constant constant) {
      return constant.value();
    } else if (quantity instanceof Quantity.Negated negated) {
      Double value = constant(negated.quantity());
      return value == null ? null : (Double) (-value);
    } else if (quantity instanceof Quantity.Both both) {
      Double left = constant(both.left());
      Double right = constant(both.right());
      if (left == null || right == null) {
        return null;
      }
      return switch (both.operation()) {
        case PLUS -> left + right;
        case MINUS -> left - right;
        case TIMES -> left * right;
        case DIVIDED_BY -> left / right;
        case LESSER -> (Double) Math.min(left, right);
        case GREATER -> (Double) Math.max(left, right);
      };
    }
    return null;
  }

  /** Names a metric as the scenario does, so that {@code explain} finds it. */
  private static @Nullable String words(Quantity quantity) {
    if (quantity instanceof Quantity.Ratio ratio) {
      return share(ratio.part(), ratio.whole()) + during(ratio.windowNanos());
    } else if (quantity instanceof Quantity.Rate rate) {
      return "the rate of " + words(rate.selector()) + during(rate.windowNanos());
    } else if (quantity instanceof Quantity.Increase increase) {
      return "the count of " + words(increase.selector()) + during(increase.windowNanos());
    } else if (quantity instanceof Quantity.Count count) {
      return "the number of samples of " + words(count.selector()) + during(count.windowNanos());
    } else if (quantity instanceof Quantity.Quantile quantile) {
      return "the %s percentile of %s"
          .formatted(ordinal(100 * quantile.quantile()), words(quantile.selector()));
    } else if (quantity instanceof Quantity.Mean mean) {
      return "the mean of " + words(mean.selector());
    } else if (quantity instanceof Quantity.Gauge gauge) {
      String how = gauge.aggregation() == null ? "" : how(gauge.aggregation().name());
      return how + words(gauge.selector());
    } else if (quantity instanceof Quantity.Gauges gauges) {
      return "the number of series of " + words(gauges.selector());
    } else if (quantity instanceof Quantity.OrElse orElse) {
      return words(orElse.quantity());
    }
    return null;
  }

  private static String how(String aggregation) {
    return switch (aggregation) {
      case "MIN" -> "the minimum of ";
      case "MAX" -> "the maximum of ";
      case "AVG" -> "the mean of ";
      default -> "";
    };
  }

  private static String ordinal(double number) {
    String text = String.format(Locale.ROOT, "%.4g", number).replaceAll("\\.?0*$", "");
    boolean isIrregular = text.matches("[2-9]?[123]");
    return text
        + (isIrregular ? List.of("st", "nd", "rd").get(Integer.parseInt(text) % 10 - 1) : "th");
  }

  private static String during(long windowNanos) {
    return windowNanos == Readings.WHOLE_RUN
        ? ""
        : " over " + DurationText.format(Duration.ofNanos(windowNanos));
  }

  private static String share(Selector part, Selector whole) {
    List<Selector.Matcher> more =
        part.matchers().stream()
            .filter(one -> whole.matchers().stream().noneMatch(other -> isSame(one, other)))
            .toList();
    boolean isOneMetric = part.name().equals(whole.name());
    if (isOneMetric && labels(more).equals("outcome=success")) {
      return "the success rate of " + words(whole);
    }
    boolean hasSameLabels = more.isEmpty() && part.matchers().size() == whole.matchers().size();
    if (hasSameLabels
        && !isOneMetric
        && part.name().equals(whole.name().replaceAll("_total$", "_failed"))) {
      return "the failure rate of " + words(whole);
    }
    return isOneMetric && !more.isEmpty()
        ? "the share of %s with %s".formatted(words(whole), labels(more))
        : "the ratio of %s to %s".formatted(words(part), words(whole));
  }

  private static boolean isSame(Selector.Matcher one, Selector.Matcher other) {
    return one.label().equals(other.label())
        && one.operator() == other.operator()
        && one.value().equals(other.value());
  }

  private static String words(Selector selector) {
    String name =
        switch (selector.name()) {
          case "http_client_requests_total" -> "requests";
          case "http_client_requests_failed" -> "failed requests";
          case "http_client_request_duration_seconds" -> "request latency";
          default -> selector.name();
        };
    return selector.matchers().isEmpty()
        ? name
        : "%s (%s)".formatted(name, labels(selector.matchers()));
  }

  private static String labels(List<Selector.Matcher> matchers) {
    return String.join(
        ", ",
        matchers.stream()
            .map(
                one ->
                    switch (one.operator()) {
                      case EQUAL, LIKE -> one.label() + "=" + one.value();
                      case NOT_EQUAL, NOT_LIKE -> one.label() + "!=" + one.value();
                    })
            .toList());
  }
}
