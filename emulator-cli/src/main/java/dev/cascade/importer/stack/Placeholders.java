package dev.cascade.importer.stack;

import dev.cascade.importer.draft.Clues.Clue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fills in the variables that a file of Ruby, ERB or Python looks up. It evaluates nothing else.
 */
final class Placeholders {
  /** Stands for a value that the files lack, or that takes logic. */
  static final String UNKNOWN = "$";

  private static final int LONGEST_LINE = 500;
  private static final String LITERAL = "(\"[^\"]*+\"|'[^']*+'|[\\w.]++)";
  private static final Pattern LOOKUP =
      Pattern.compile(
          "(?:ENV(?:\\.fetch)?|(?:os\\.)?(?:getenv|environ(?:\\.get)?))[(\\[] *+[\"'](\\w++)[\"'] *+(?:, *+"
              + LITERAL
              + " *+)?[)\\]]"
              + "(?:\\.presence)?(?: *+\\{ *+"
              + LITERAL
              + " *+}| *+(?:\\|\\||or) *+(?!ENV|os\\.)"
              + LITERAL
              + ")?");
  private static final Pattern CONVERSION =
      Pattern.compile(
          "(?:\\b(?:Integer|int|float)|(?<!\\w))\\( *+([\\w.$]++) *+\\)|\\.to_[ifs]\\b");
  private static final Pattern ERB = Pattern.compile("<%(=?)(.*?)-?%>");
  private static final Pattern STATEMENT =
      Pattern.compile(
          "((?:(?:if|unless|elif|elsif|else)\\b[^#]*?(?:: | then |; ))?\\s*+)(\\w++)( *+[-+*/|]{0,2}= *+| ++|\\()([^#]*+).*+");
  private static final Pattern RANGE = Pattern.compile("([0-9]{1,9}) ?, ?([0-9]{1,9})");
  private static final Pattern WORD = Pattern.compile("\\b[A-Za-z_]\\w*+");

  /**
   * A string in triple quotes as group 1, or a comment or short string, which may contain these.
   */
  private static final Pattern PYTHON_TEXT =
      Pattern.compile(
          "(?s)((\"{3}|'{3})(?:\\\\.|(?!\\2).)*+\\2?)|#[^\\r\\n]*+|([\"'])(?:\\\\.|(?!\\3)[^\\r\\n])*+\\3?");

  /** A block comment, a here document or the data after the code as group 1, or a comment. */
  private static final Pattern RUBY_TEXT =
      Pattern.compile(
          "(?sm)(^=begin\\b.*?(?:^=end\\b|\\z)|<<[~-]?[\"']?([A-Z_]\\w*+).*?(?:^[ \\t]*+\\2$|\\z)|^__END__$.*+)|#[^\\r\\n]*+");

  private final Map<String, Clue> variables;
  private final Map<String, Clue> locals = new LinkedHashMap<>();

  /** The place of the value that was last put into the current line. */
  private Clue place;

  /** The open blocks of ERB, whose numbers depend on a condition. */
  private int blocks;

  /** Each line with its values, at the place from which they come. */
  final List<Clue> lines = new ArrayList<>();

  Placeholders(Clue file, Map<String, Clue> variables) {
    this.variables = variables;
    this.place = file;
    boolean isScript = file.name().matches(".*\\.(rb|py)");
    for (String line : (isScript ? code(file) : file.known()).lines().toList()) {
      place = file.part("", "", lines.size() + 1);
      String text =
          line.length() > LONGEST_LINE
              ? line
              : isScript ? statement(line) : replaced(ERB, line, this::tag);
      lines.add(place.part("", blocks > 0 ? text.replaceFirst(": ++[0-9]++", ": \\$") : text, 0));
    }
  }

  /**
   * A script without its texts of several lines, which may look like settings. Lines keep their
   * numbers.
   */
  private static String code(Clue script) {
    return replaced(
        script.name().endsWith(".py") ? PYTHON_TEXT : RUBY_TEXT,
        script.known(),
        text ->
            text.group(1) == null || text.group().lines().count() == 1
                ? text.group()
                : UNKNOWN + text.group().replaceAll("[^\\r\\n]++", ""));
  }

  private String tag(MatchResult tag) {
    if (tag.group(2).matches("-? *+(if|unless|case)\\b(?!.*\\bend\\b).*")) {
      blocks++;
    } else if (blocks > 0 && tag.group(2).matches("-? *+end *+")) {
      blocks--;
    }
    String value = filled(tag.group(2)).strip();
    return tag.group(1).isEmpty()
        ? ""
        : value.matches("[\\w:/@.?=&%-]*+") && !value.matches("[A-Z]\\w*+[.:].*") ? value : UNKNOWN;
  }

  /** A line that is indented, or follows an if, depends on a condition. */
  private String statement(String line) {
    Matcher parts = STATEMENT.matcher(line);
    if (!parts.matches()) {
      return line;
    }
    String written =
        parts.group(3).equals("(") ? parts.group(4).replaceFirst("\\)\\s*$", "") : parts.group(4);
    String value =
        parts.group(1).isEmpty() && parts.group(3).strip().length() < 2
            ? filled(written).strip()
            : UNKNOWN;
    if (parts.group(3).contains("=")) {
      locals.put(parts.group(2), place.part("", value, 0));
    }
    // Puma refuses a minimum above the maximum, so no patch may write one.
    Matcher range = RANGE.matcher(value);
    boolean isReversed =
        range.matches() && Long.parseLong(range.group(1)) > Long.parseLong(range.group(2));
    return parts.group(2) + " = " + (isReversed ? "" : value);
  }

  private String filled(String expression) {
    String text =
        replaced(
            LOOKUP,
            expression,
            use ->
                valueOf(
                    variables.get(use.group(1)),
                    Stream.of(use.group(2), use.group(3), use.group(4))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(UNKNOWN)
                        .replaceAll("[\"']", "")));
    text = replaced(WORD, text, word -> valueOf(locals.get(word.group()), word.group()));
    return text.length() > LONGEST_LINE ? UNKNOWN : CONVERSION.matcher(text).replaceAll("$1");
  }

  private String valueOf(@Nullable Clue known, String otherwise) {
    if (known == null) {
      return otherwise;
    }
    place = known;
    return known.text() == null || known.known().length() > LONGEST_LINE ? UNKNOWN : known.known();
  }

  private static String replaced(
      Pattern pattern, String text, Function<MatchResult, String> value) {
    return pattern.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value.apply(found)));
  }
}
