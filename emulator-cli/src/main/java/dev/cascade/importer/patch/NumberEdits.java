package dev.cascade.importer.patch;

import dev.cascade.importer.draft.Rendered;
import dev.cascade.scenario.config.Stack;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes a number wherever it is written: in a variable, an argument, a URL, a configuration file,
 * the values of a chart. It knows no syntax, and offers each number that could have given the old
 * value, the likeliest first.
 */
final class NumberEdits {
  private static final Pattern NUMBER =
      Pattern.compile(
          "(?:(?<![\\w.])|(?<=[\\s\"']-[a-z]|PT))([0-9]{1,10}+(?:\\.[0-9]{1,9}+)?+)(ms|sec|min|[smhS%]|[MG]i)?+(?![\\w.])");
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^A-Za-z]++|(?<=[a-z])(?=[A-Z])");
  private static final BigDecimal SECOND = BigDecimal.valueOf(1000);

  /** The lines from a value's first one on in which its number may be, as in a mounted file. */
  private static final int MAX_LINES = 500;

  /** A number's new text, and the value that import should make of it. */
  private record Replacement(String text, String expected) {}

  private record Found(Path file, String text, MatchResult number, Replacement replacement) {}

  private final Owner owner;
  private final String key;
  private final String old;
  private final String value;

  NumberEdits(Owner owner, String key, String value) {
    this.owner = owner;
    this.key = key;
    this.old = owner.value(key);
    this.value = value;
  }

  Stream<Attempt> attempts() {
    return owner.line(key).stream().flatMap(this::attempts);
  }

  private Stream<Attempt> attempts(Declared.Line line) {
    String read = line.text(owner.reading(), owner.texts());
    Rendered rendered = owner.reading().rendered(line.source());
    int start = startOf(read, line.number());
    List<Found> near =
        found(
            rendered == null ? Path.of(line.source()) : Path.of(""),
            read,
            start,
            endOfBlock(read, start));
    Set<String> words = words(context(read, start));
    words.addAll(words(key));
    near.stream().limit(1).forEach(one -> words.addAll(words(context(read, one.number().start()))));
    List<Path> others =
        rendered == null ? owner.reading().plainFiles() : Declared.filesOf(rendered);
    Stream<Found> far =
        others.stream()
            .flatMap(
                file ->
                    found(file, owner.texts().of(file), 0, owner.texts().of(file).length())
                        .stream())
            .sorted(Comparator.comparingLong(one -> -likeness(one, words)));
    return Stream.concat(rendered == null ? near.stream() : Stream.of(), far)
        .map(
            one ->
                Declared.productionValues(rendered).stream()
                    .flatMap(file -> override(one, file).stream())
                    .findFirst()
                    .orElseGet(() -> attempt(one)));
  }

  /**
   * Sets a number of a chart's shared values in another file of values. A list cannot be overridden
   * in part.
   */
  private Optional<Attempt> override(Found found, Path file) {
    YamlText shared = new YamlText(found.text(), false);
    List<String> path =
        Declared.joined(List.of("0"), shared.nearest(List.of("0")).keysTo(found.number().start()));
    YamlText own = new YamlText(owner.texts().of(file), false);
    String text = found.replacement().text();
    return !found.file().endsWith("values.yaml")
            || own.root.at(path) != null
            || !shared.nearest(path).value.equals(found.number().group())
        ? Optional.empty()
        : own.with(
                path,
                shared.nearest(path).isPlain && text.matches("[0-9]{1,9}")
                    ? Integer.valueOf(text)
                    : text)
            .map(
                edited ->
                    new Attempt(
                        owner.texts().with(file, edited),
                        file,
                        own.line(path),
                        Map.of(key, found.replacement().expected())));
  }

  private Attempt attempt(Found found) {
    MatchResult number = found.number();
    String text = found.text();
    return new Attempt(
        owner
            .texts()
            .with(
                found.file(),
                text.substring(0, number.start())
                    + found.replacement().text()
                    + text.substring(number.end())),
        found.file(),
        YamlText.lineAt(text, number.start()),
        Map.of(key, found.replacement().expected()));
  }

  private List<Found> found(Path file, String text, int from, int to) {
    return NUMBER
        .matcher(text)
        .region(from, to)
        .results()
        .flatMap(
            number -> replacements(number).stream().map(one -> new Found(file, text, number, one)))
        .filter(
            one ->
                !text.substring(
                        text.lastIndexOf('\n', one.number().start()) + 1, one.number().start())
                    .matches("(.*\\s)?#.*"))
        .sorted(Comparator.comparing(one -> one.number().group().equals("0") && !old.equals("0")))
        .toList();
  }

  /** Counts the words that a number's line and the line above share with these, and its owner. */
  private long likeness(Found found, Set<String> words) {
    Set<String> own = words(context(found.text(), found.number().start()));
    return own.stream()
                .filter(
                    word ->
                        words.stream()
                            .anyMatch(other -> word.startsWith(other) || other.startsWith(word)))
                .count()
            * 2
        + (isBelowOwner(found) ? 1 : 0);
  }

  /** Whether one of the lines that are indented less above it names the service. */
  private boolean isBelowOwner(Found found) {
    String text = found.text();
    Set<String> names = words(owner.service().name);
    int indent = Integer.MAX_VALUE;
    for (int end = found.number().start(), lines = 0;
        end > 0 && indent > 0 && lines < MAX_LINES;
        lines++) {
      int start = text.lastIndexOf('\n', end - 1) + 1;
      String line = text.substring(start, end);
      if (!line.isBlank() && indentOf(line) < indent) {
        indent = indentOf(line);
        if (words(line).stream().anyMatch(names::contains)) {
          return true;
        }
      }
      end = start - 1;
    }
    return false;
  }

  private static String context(String text, int index) {
    int start = text.lastIndexOf('\n', Math.max(0, text.lastIndexOf('\n', index - 1) - 1)) + 1;
    int end = text.indexOf('\n', index);
    return text.substring(
        Math.max(Math.min(start, index), index - 200),
        Math.min(end < 0 ? text.length() : end, index + 200));
  }

  private static Set<String> words(String text) {
    return BETWEEN_WORDS
        .splitAsStream(text)
        .map(word -> word.toLowerCase(Locale.ROOT))
        .filter(word -> word.length() > 1 && !word.matches("name|value"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static int startOf(String text, int line) {
    int start = 0;
    for (int i = 1; i < line && text.indexOf('\n', start) >= 0; i++) {
      start = text.indexOf('\n', start) + 1;
    }
    return start;
  }

  /** The end of the lines from this one on that are indented at least as far. */
  private static int endOfBlock(String text, int start) {
    String[] lines = text.substring(start).split("(?<=\n)", MAX_LINES + 1);
    int end = start;
    for (int i = 0;
        i < Math.min(MAX_LINES, lines.length)
            && (lines[i].isBlank() || indentOf(lines[i]) >= indentOf(lines[0]));
        i++) {
      end += lines[i].length();
    }
    return end;
  }

  private static int indentOf(String line) {
    return line.length() - line.stripLeading().length();
  }

  private List<Replacement> replacements(MatchResult number) {
    BigDecimal amount = new BigDecimal(number.group(1));
    String unit = number.group(2) == null ? "" : number.group(2);
    if (key.matches(".*(cpu|memory)") || value.endsWith("%")) {
      boolean isBare = unit.isEmpty() && old.endsWith("%");
      return Amounts.areSame(key, number.group() + (isBare ? "%" : ""), old)
          ? List.of(new Replacement(isBare ? value.replace("%", "") : value, value))
          : List.of();
    }
    if (value.matches("[0-9]{1,9}") && old.matches("[0-9]{1,9}")) {
      return unit.isEmpty() ? counts(amount) : List.of();
    }
    return durations(amount, unit);
  }

  /** A file may count attempts for retries, or a pool without its overflow. */
  private List<Replacement> counts(BigDecimal amount) {
    Stream<Integer> ofStack =
        owner.stack().stream()
            .flatMap(stack -> stack.overrides().stream())
            .filter(place -> place.key().equals(key))
            .map(Stack.Place::plus)
            .flatMap(Stream::ofNullable);
    return Stream.concat(Stream.of(0, key.equals("retries.max") ? -1 : 0), ofStack)
        .distinct()
        .filter(
            plus ->
                amount.compareTo(BigDecimal.valueOf(Long.parseLong(old) - plus)) == 0
                    || (amount.signum() == 0 && old.equals("100000")))
        .map(plus -> Long.parseLong(value) - plus)
        .filter(count -> count >= 0)
        .map(count -> new Replacement(count.toString(), value))
        .toList();
  }

  /** A bare number keeps its unit, and a whole one stays whole, as a program may require that. */
  private List<Replacement> durations(BigDecimal amount, String unit) {
    BigDecimal before = old.matches("none|3650d") ? BigDecimal.ZERO : Amounts.millis(old);
    BigDecimal after = value.equals("none") ? BigDecimal.ZERO : Amounts.millis(value);
    List<Replacement> all = new ArrayList<>();
    if (before == null || after == null) {
      return all;
    }
    boolean isWhole = after.remainder(SECOND).signum() == 0;
    Replacement seconds = new Replacement(Amounts.plain(after.movePointLeft(3)) + unit, value);
    boolean isInSeconds = amount.multiply(SECOND).compareTo(before) == 0;
    if (unit.isEmpty() && isInSeconds) {
      long rounded = Amounts.seconds(after);
      all.add(
          isWhole || amount.scale() > 0
              ? seconds
              : new Replacement(String.valueOf(rounded), rounded + "s"));
    }
    if (unit.matches("|ms") && amount.compareTo(before) == 0) {
      long rounded = Amounts.seconds(after.multiply(SECOND));
      all.add(new Replacement(rounded + unit, rounded == 0 ? value : rounded + "ms"));
    } else if (unit.equals("S") && isInSeconds) {
      all.add(seconds);
    } else if (unit.matches("s|sec|m|min|h")
        && Amounts.areSame(
            key, Amounts.plain(amount) + unit.charAt(0), Amounts.plain(before) + "ms")) {
      all.add(
          new Replacement(
              isWhole ? Amounts.seconds(after) + "s" : Amounts.plain(after) + "ms", value));
    }
    return all;
  }
}
