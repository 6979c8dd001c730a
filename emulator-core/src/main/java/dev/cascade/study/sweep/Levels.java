package dev.cascade.study.sweep;

import dev.cascade.scenario.ScenarioFile;
import dev.cascade.study.StudyException;
import dev.cascade.text.Masking;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The values to try for one setting: {@code 4..40:4} in steps, {@code 25..400:x2} by doubling,
 * {@code 1/s,2/s,5/s} or {@code fifo,lifo} as a list, {@code 1/s..10/s} as the range of a search.
 */
public final class Levels {
  /** Maximum number of levels; more suggests a typo. */
  public static final int MAX = 1000;

  /**
   * Initial levels of a search: both ends and three between, so that a second edge can be found.
   */
  private static final int COARSE = 5;

  private static final Pattern RANGE =
      Pattern.compile("([^.,:]*(?:\\.\\d+)?[^.,:]*)\\.\\.(.+?)(?::(.*))?");
  private static final Pattern BEGINS = Pattern.compile("-?\\d.*");
  private static final Pattern SWITCH = Pattern.compile("(?i)true|false|on|off|yes|no");

  private final String path;
  private final List<SweptValue> all;
  private final @Nullable Amount first;
  private final @Nullable Amount last;
  private final boolean hasStep;

  /** The values of a list, if its levels only number them. */
  private final List<String> withheld;

  private Levels(
      String path,
      List<SweptValue> all,
      @Nullable Amount first,
      @Nullable Amount last,
      boolean step) {
    this(path, all, first, last, step, List.of());
  }

  private Levels(
      String path,
      List<SweptValue> all,
      @Nullable Amount first,
      @Nullable Amount last,
      boolean step,
      List<String> withheld) {
    this.withheld = withheld;
    this.path = path;
    this.all = List.copyOf(all);
    this.first = first;
    this.last = last;
    this.hasStep = step;
  }

  /**
   * The levels of a setting; empty if it sets one value.
   *
   * @throws StudyException if the range or list is invalid
   */
  public static Optional<Levels> of(String setting) {
    int equals = setting.indexOf('=');
    String path = equals < 0 ? "" : setting.substring(0, equals);
    String text = equals < 0 ? "" : setting.substring(equals + 1).strip();
    if (text.isEmpty() || "[{\"'".indexOf(text.charAt(0)) >= 0) {
      return Optional.empty();
    }
    if (text.contains(",")) {
      return Optional.of(list(path, text));
    }
    Matcher range = RANGE.matcher(text);
    boolean isRange = range.matches() && BEGINS.matcher(text).matches();
    return isRange ? Optional.of(range(path, text, range)) : Optional.empty();
  }

  private static Levels list(String path, String text) {
    List<String> parts = new ArrayList<>();
    for (String part : text.split(",", -1)) {
      if (part.isBlank()) {
        throw new StudyException(
            "The list of (%s) has a gap. Maybe one comma too many?".formatted(path));
      }
      parts.add(part.strip());
    }
    List<Amount> amounts = parts.stream().flatMap(part -> Amount.parse(part).stream()).toList();
    List<SweptValue> levels = new ArrayList<>();
    boolean numbers = amounts.size() == parts.size();
    if (numbers) {
      Amount one = amounts.get(0);
      amounts.forEach(amount -> requireSameKind(text, one, amount));
      for (int i = 0; i < parts.size(); i++) {
        levels.add(new SweptValue(parts.get(i), amounts.get(i).value()));
      }
      levels.sort(Comparator.comparingDouble(SweptValue::value));
    } else {
      parts.forEach(part -> levels.add(new SweptValue(part, levels.size())));
    }
    boolean distinct =
        numbers
            ? levels.stream().map(SweptValue::value).distinct().count() == levels.size()
            : new LinkedHashSet<>(parts).size() == parts.size();
    if (!distinct) {
      throw new StudyException("The list of (%s) has a value twice.".formatted(path));
    }
    requireFew(text, levels.size());
    return new Levels(path, levels, null, null, true);
  }

  private static Levels range(String path, String text, Matcher range) {
    Amount from = amount(text, range.group(1));
    Amount to = amount(text, range.group(2));
    requireSameKind(text, from, to);
    if (to.count().compareTo(from.count()) <= 0) {
      throw new StudyException(
          "The range (%s) must go upwards, from the lesser value to the greater. Maybe %s..%s?"
              .formatted(text, to, from));
    }
    String step = range.group(3);
    if (step == null) {
      return new Levels(path, List.of(), from, to, false);
    }
    List<SweptValue> levels =
        step.matches("[x*]\\d+(\\.\\d+)?")
            ? byFactor(text, from, to, new BigDecimal(step.substring(1)))
            : bySteps(text, from, to, step);
    return new Levels(path, levels, from, to, true);
  }

  private static Amount amount(String range, String text) {
    return Amount.parse(text.strip())
        .orElseThrow(
            () ->
                new StudyException(
                    "The range (%s) cannot be read at (%s). Maybe 4..40:4, 2/s..10/s:1/s or 100ms..1s:100ms?"
                        .formatted(range, text)));
  }

  private static List<SweptValue> bySteps(String text, Amount from, Amount to, String stepText) {
    Amount step = amount(text, stepText);
    requireSameKind(text, from, step);
    if (step.count().signum() <= 0) {
      throw new StudyException(
          "The step (%s) of the range (%s) must be more than 0. Maybe %s?"
              .formatted(stepText, text, niceStep(from, to)));
    }
    BigDecimal span = to.count().subtract(from.count());
    BigDecimal steps = span.divide(step.count(), 0, RoundingMode.FLOOR);
    if (steps.signum() == 0) {
      throw new StudyException(
          "The step (%s) is longer than the range (%s). Maybe %s?"
              .formatted(stepText, text, niceStep(from, to)));
    }
    requireFew(text, steps.add(BigDecimal.ONE).min(BigDecimal.valueOf(1L << 40)).longValue());
    List<SweptValue> levels = new ArrayList<>();
    for (int i = 0; i <= steps.intValue(); i++) {
      Amount amount = from.with(from.count().add(step.count().multiply(BigDecimal.valueOf(i))));
      levels.add(level(amount, to));
    }
    return levels;
  }

  private static List<SweptValue> byFactor(String text, Amount from, Amount to, BigDecimal factor) {
    if (factor.compareTo(BigDecimal.ONE) <= 0 || from.count().signum() <= 0) {
      throw new StudyException(
          "The range (%s) cannot grow: it must begin above 0, by a factor above 1. Maybe 25..400:x2?"
              .formatted(text));
    }
    List<SweptValue> levels = new ArrayList<>();
    BigDecimal next = from.count();
    while (next.compareTo(to.count()) <= 0) {
      levels.add(
          level(from.with(from.isWhole() ? next.setScale(0, RoundingMode.HALF_UP) : next), to));
      next = next.multiply(factor).round(MathContext.DECIMAL64);
      requireFew(text, levels.size());
    }
    return levels.stream().distinct().toList();
  }

  /** Uses the range's unit, or the most readable one for times whose ends have different units. */
  private static SweptValue level(Amount amount, Amount last) {
    boolean mixed = amount.kind() == Amount.Kind.TIME && !amount.unit().equals(last.unit());
    return (mixed ? amount.in("") : amount).level();
  }

  private static void requireSameKind(String text, Amount one, Amount other) {
    if (one.kind() != other.kind()) {
      throw new StudyException(
          "In (%s) there is a %s (%s) and a %s (%s). Maybe write the unit with each?"
              .formatted(text, one.kind().word, one, other.kind().word, other));
    }
  }

  private static void requireFew(String text, long count) {
    if (count > MAX) {
      throw new StudyException(
          "The values (%s) make %d levels, and the limit is %d. Maybe a longer step, or --until 1%%?"
              .formatted(text, count, MAX));
    }
  }

  /** Returns a step of 1, 2 or 5 times a power of ten that gives about ten levels. */
  private static String niceStep(Amount from, Amount to) {
    double unit =
        from.with(BigDecimal.valueOf(from.kind().units.getOrDefault(from.unit(), 1L)))
            .count()
            .doubleValue();
    double rough = (to.count().doubleValue() - from.count().doubleValue()) / 10 / unit;
    double ten = Math.pow(10, Math.floor(Math.log10(rough)));
    double nice =
        rough / ten < 1.5
            ? ten
            : rough / ten < 3.5 ? 2 * ten : rough / ten < 7.5 ? 5 * ten : 10 * ten;
    double step = from.isWhole() && to.isWhole() ? Math.max(1, nice) : nice;
    return from.with(new BigDecimal(step * unit).round(new MathContext(6))).toString();
  }

  /**
   * One level of the same setting, which must be a number of the kind of these levels.
   *
   * @throws StudyException if it is not
   */
  public Levels only(String level) {
    Amount own = amount(path, (hasStep ? all : coarse()).get(0).text());
    Amount amount = amount(level, level);
    requireSameKind(own + ", " + level, own, amount);
    return new Levels(path, List.of(new SweptValue(level, amount.value())), null, null, true);
  }

  /**
   * The same levels, numbered in their order if this list is for a Secret, or gives a program
   * anything but amounts and switches.
   */
  public Levels withheldIn(ScenarioFile file) {
    List<String> texts = all.stream().map(SweptValue::text).toList();
    Predicate<String> isWithheld =
        text ->
            isAmountOrSwitch(text)
                ? file.isSecret(path + "=" + text)
                : file.isForProgram(path + "=" + text);
    if (isRange() || texts.stream().noneMatch(isWithheld)) {
      return this;
    }
    List<SweptValue> numbered =
        IntStream.range(0, texts.size())
            .mapToObj(i -> new SweptValue(Masking.MASK + "#" + (i + 1), i))
            .toList();
    return new Levels(path, numbered, null, null, true, texts);
  }

  /** A long number without a unit may be a token. */
  private static boolean isAmountOrSwitch(String text) {
    return Amount.parse(text)
        .map(amount -> !amount.unit().isEmpty() || !Masking.isDistinct(text))
        .orElseGet(() -> SWITCH.matcher(text).matches());
  }

  /** Whether the levels only number the values. */
  public boolean isWithheld() {
    return !withheld.isEmpty();
  }

  /** Refuses levels that would show the values of a Secret. */
  void requireNoSecret(ScenarioFile file) {
    if (!isWithheld() && file.isSecret(path + "=0")) {
      throw new StudyException(
          "The setting (%s) is for a Secret, whose values the results would show. Maybe a list (a,b,c), which the command sweep only numbers?"
              .formatted(path));
    }
  }

  /** Returns the {@code path=value} that sets a level. */
  String setting(SweptValue level) {
    return path + "=" + (isWithheld() ? withheld.get(all.indexOf(level)) : level.text());
  }

  /** Returns the path of the varied setting. */
  public String path() {
    return path;
  }

  /** All values, least first; none if there is no step. */
  public List<SweptValue> all() {
    return all;
  }

  /** Whether the values are explicit; if not, only a search can choose them. */
  public boolean hasStep() {
    return hasStep;
  }

  /** Whether it is a range, in which there are values between any two. */
  public boolean isRange() {
    return first != null;
  }

  /** The range with a step that would make about ten levels. */
  public String withStep() {
    return first == null || last == null
        ? path
        : "%s=%s..%s:%s".formatted(path, first, last.in(first.unit()), niceStep(first, last));
  }

  /** A few levels from end to end, where a search begins. */
  public List<SweptValue> coarse() {
    if (first == null || last == null) {
      throw new IllegalStateException("A list has no levels between those it names.");
    }
    Amount end = last;
    List<SweptValue> levels = new ArrayList<>();
    for (int i = 0; i < COARSE; i++) {
      BigDecimal count =
          first
              .count()
              .add(
                  end.count()
                      .subtract(first.count())
                      .multiply(BigDecimal.valueOf(i))
                      .divide(BigDecimal.valueOf(COARSE - 1), MathContext.DECIMAL64));
      levels.add(level(rounded(count, end.count().subtract(first.count())), last));
    }
    return levels.stream().distinct().toList();
  }

  /** A level about halfway; empty if there is none between. */
  public Optional<SweptValue> between(SweptValue low, SweptValue high) {
    BigDecimal below = count(low);
    BigDecimal above = count(high);
    BigDecimal middle = below.add(above).divide(BigDecimal.valueOf(2), MathContext.DECIMAL64);
    Amount exact = rounded(middle, above.subtract(below));
    SweptValue level = level(exact, Objects.requireNonNull(last));
    return low.value() < level.value() && level.value() < high.value()
        ? Optional.of(level)
        : Optional.empty();
  }

  private BigDecimal count(SweptValue level) {
    return Amount.parse(level.text())
        .orElseThrow(() -> new IllegalStateException(level + " is not a level of " + path))
        .count();
  }

  /** With as many digits as a step of a fiftieth of the span needs: 6.25/s rather than 6.2537/s. */
  private Amount rounded(BigDecimal count, BigDecimal span) {
    Amount one = Objects.requireNonNull(first);
    if (one.isWhole() && last != null && last.isWhole()) {
      return one.with(count.setScale(0, RoundingMode.HALF_UP));
    }
    BigDecimal unit = BigDecimal.valueOf(one.kind().units.getOrDefault(one.unit(), 1L));
    BigDecimal inUnits = count.divide(unit, MathContext.DECIMAL64);
    double step = span.divide(unit, MathContext.DECIMAL64).doubleValue() / 50;
    int digits = (int) Math.max(0, -Math.floor(Math.log10(step)));
    return one.with(inUnits.setScale(Math.min(12, digits), RoundingMode.HALF_EVEN).multiply(unit));
  }

  /**
   * How far apart two levels may be for a search to end.
   *
   * @param until a share of the greater level, {@code 1%}, or a distance, {@code 0.1/s}
   * @throws StudyException if it is neither
   */
  public double tolerance(String until, SweptValue high) {
    Amount wanted = Amount.parse(until).orElse(null);
    if (wanted == null || wanted.count().signum() <= 0 || first == null) {
      throw new StudyException(
          "The --until (%s) must be a share such as 1%%, or a distance such as 0.1/s."
              .formatted(until));
    }
    if (wanted.kind() == Amount.Kind.PERCENT) {
      return Math.abs(high.value()) * wanted.value() / 100;
    }
    requireSameKind(until, first, wanted);
    return wanted.value();
  }

  /** How many levels a grid from end to end would have whose steps are this long. */
  public long gridOf(double step) {
    return first == null || last == null
        ? all.size()
        : 1 + (long) Math.ceil((last.value() - first.value()) / step - 1e-9);
  }
}
