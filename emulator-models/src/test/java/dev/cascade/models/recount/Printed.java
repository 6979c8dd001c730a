package dev.cascade.models.recount;

import static dev.cascade.models.recount.Mismatch.require;

import dev.cascade.random.DurationText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The numbers in a text. Those of one unit are matched in their order, whatever words stand between
 * them. Digits in names are no numbers.
 */
final class Printed {
  private static final Pattern NUMBER =
      Pattern.compile(
          "`[^`]*`|(?<![\\w/=.-])(?:(?<time>(?:\\d+(?:\\.\\d+)?(?:ns|us|ms|s|m|h))+)\\b"
              + "|(?<bound>less than |more than )?(?<digits>\\d++(?:,\\d{3})*+(?:\\.\\d+)?+)"
              + "(?!th\\b)(?<unit> ?%|/s)?)");

  enum Unit {
    SECONDS,
    SHARE,
    RATE,
    PLAIN
  }

  /** A number, with the place at which its digits begin. */
  record Token(Unit unit, double value, String bound, int start) {
    /** Whether an exact value is printed like this. */
    boolean rounds(double exact) {
      if (unit == Unit.SHARE && !bound.isEmpty()) {
        return bound.startsWith("less") ? exact > 0 && exact < value : exact > value && exact < 1;
      }
      int digits = BigDecimal.valueOf(value).stripTrailingZeros().precision();
      int least = unit == Unit.SECONDS ? 3 : 2;
      double step = Math.pow(10, Math.floor(Math.log10(exact)) + 1 - Math.max(least, digits));
      if ((unit == Unit.SECONDS || unit == Unit.PLAIN) && value >= 10 && value % 1 == 0) {
        step = 1;
      }
      return Double.isFinite(exact) && Math.abs(exact - value) <= step * 0.500_001;
    }
  }

  private final String text;
  private final List<Token> open = new ArrayList<>();

  Printed(String text) {
    this.text = text;
    for (Matcher found = NUMBER.matcher(text); found.find(); ) {
      if (found.group("time") != null) {
        double seconds = DurationText.parse(found.group("time")).toNanos() / 1e9;
        open.add(new Token(Unit.SECONDS, seconds, "", found.start()));
      } else if (found.group("digits") != null) {
        String sign = found.group("unit");
        Unit unit = sign == null ? Unit.PLAIN : sign.equals("/s") ? Unit.RATE : Unit.SHARE;
        BigDecimal value = new BigDecimal(found.group("digits").replace(",", ""));
        open.add(
            new Token(
                unit,
                value.movePointLeft(unit == Unit.SHARE ? 2 : 0).doubleValue(),
                Objects.requireNonNullElse(found.group("bound"), ""),
                found.start("digits")));
      }
    }
  }

  /** The numbers that nothing has accounted for yet. */
  List<Token> open() {
    return List.copyOf(open);
  }

  List<Token> open(Unit unit) {
    return open.stream().filter(token -> token.unit == unit).toList();
  }

  boolean has(Unit unit) {
    return !open(unit).isEmpty();
  }

  /** Whether the words outside of names match a regular expression. */
  boolean says(String words) {
    return Pattern.compile(words).matcher(text.replaceAll("`[^`]*`", "``")).find();
  }

  List<String> names() {
    return Pattern.compile("`([^`]*)`").matcher(text).results().map(one -> one.group(1)).toList();
  }

  boolean names(String name) {
    return text.contains("`" + name + "`");
  }

  /** The text from the next number of a unit up to the one after it. */
  String wordsOfNext(Unit unit) {
    List<Token> tokens = open(unit);
    return text.substring(
        tokens.get(0).start, tokens.size() > 1 ? tokens.get(1).start : text.length());
  }

  /** Accounts for the next number of a unit, if that is the value. */
  boolean accept(Unit unit, double value) {
    return has(unit) && open(unit).get(0).rounds(value) && open.remove(open(unit).get(0));
  }

  boolean accept(Duration time) {
    return accept(Unit.SECONDS, time.toNanos() / 1e9);
  }

  /** Requires the value as the next number of its unit. A zero may lack the unit. */
  void expect(Unit unit, double value) {
    require(
        (value == 0 && accept(Unit.PLAIN, 0)) || accept(unit, value),
        "the recount gives %s (%s)",
        value,
        unit);
  }

  void expect(Duration time) {
    require(accept(time), "the recount gives the time %s", time);
  }

  /** Requires the value as the count before some words, if the text has such a count. */
  void expectBefore(String words, double value) {
    for (Token token : open(Unit.PLAIN)) {
      if (text.substring(token.start).matches("[\\d,]+ " + words + ".*")) {
        require(token.value == value, "the recount gives %s %s", value, words);
        open.remove(token);
      }
    }
  }

  /** As {@link #expect}, for a share that may be given in a word. */
  void expectShare(double share) {
    if (!(share == 0 && says("\\bnone\\b")) && !(share == 1 && says("\\ball "))) {
      expect(Unit.SHARE, share);
    }
  }

  /** Accounts for the numbers that repeat a part of the scenario. */
  void quote(String source) {
    for (Token given : new Printed(source).open) {
      open.removeIf(
          token ->
              (token.unit == given.unit || given.unit == Unit.PLAIN) && token.rounds(given.value));
    }
  }

  void requireNoneOpen() {
    require(open.isEmpty(), "nothing accounts for %s", open);
  }
}
