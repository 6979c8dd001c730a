package dev.cascade.models.jvm.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A statement in a form that patterns can match.
 *
 * @param text in lower case, with single spaces, no comments, and numbers in place of quoted parts
 * @param quoted the contents of strings and quoted names
 * @param source the statement as it was written
 * @param line its first line in the script
 */
record Sql(String text, List<String> quoted, String source, int line) {
  /** Matches a name, with or without its schema. */
  static final String NAME = "[\\p{L}\\w\"#.$]+";

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)(?<space>\\s+|--[^\\r\\n]*|/\\*.*?\\*/)|(?<quoted>(?:'[^']*+')++|(?:\"[^\"]*+\")++)"
              + "|(?<tag>\\$[A-Za-z_]*\\$)(?<body>.*?)\\k<tag>|\\w+|.");
  private static final Pattern INTERVAL =
      Pattern.compile("'\\d+ (second|minute|hour|day|month|year)s?'");
  private static final Pattern SLOT = Pattern.compile("(['\"])#(\\d+)\\1|\\$(\\d+)");

  /** Splits a script at its semicolons. */
  static List<Sql> parse(String script) {
    List<Sql> all = new ArrayList<>();
    Matcher token = TOKEN.matcher(script);
    int line = 1;
    int counted = 0;
    for (boolean hasMore = true; hasMore; ) {
      StringBuilder text = new StringBuilder();
      List<String> quoted = new ArrayList<>();
      int start = 0;
      int end = 0;
      while ((hasMore = token.find()) && !token.group().equals(";")) {
        if (token.group("space") == null) {
          if (text.isEmpty()) {
            start = token.start();
          } else if (token.start() > end) {
            text.append(' ');
          }
          text.append(masked(token, quoted));
          end = token.end();
        }
      }
      if (!text.isEmpty()) {
        line += (int) script.substring(counted, start).chars().filter(c -> c == '\n').count();
        counted = start;
        all.add(new Sql(text.toString(), quoted, script.substring(start, end), line));
      }
    }
    return all;
  }

  private static String masked(Matcher token, List<String> quoted) {
    String word = token.group();
    String mark = "'";
    if (token.group("body") != null) {
      quoted.add(token.group("body"));
    } else if (token.group("quoted") != null && !INTERVAL.matcher(word).matches()) {
      mark = word.substring(0, 1);
      quoted.add(word.substring(1, word.length() - 1).replace(mark + mark, mark));
    } else {
      return word.toLowerCase(Locale.ROOT);
    }
    return mark + "#" + (quoted.size() - 1) + mark;
  }

  static String quote(String mark, String content) {
    return mark + content.replace(mark, mark + mark) + mark;
  }

  /** Lists names in quotes. */
  static String quoted(Stream<String> names) {
    return names.map(name -> quote("\"", name)).collect(Collectors.joining(","));
  }

  Sql with(String changed) {
    return new Sql(changed, quoted, source, line);
  }

  /** Returns the first word. */
  String verb() {
    return text.chars()
        .dropWhile(c -> c == '(' || c == ' ')
        .takeWhile(Character::isLetter)
        .mapToObj(Character::toString)
        .collect(Collectors.joining());
  }

  /** Returns SQL for H2, with the quoted parts and these literals for the parameters. */
  String filled(String part, List<String> parameters) {
    return SLOT.matcher(part)
        .replaceAll(
            slot ->
                Matcher.quoteReplacement(
                    slot.group(3) == null
                        ? quote(slot.group(1), quoted.get(Integer.parseInt(slot.group(2))))
                        : parameter(Integer.parseInt(slot.group(3)), parameters)));
  }

  private static String parameter(int number, List<String> parameters) {
    if (number < 1 || number > parameters.size()) {
      throw new UnsupportedSqlException("The parameter $" + number + " has no value.");
    }
    return parameters.get(number - 1);
  }

  /** Returns a name or a setting's value without its quotes. */
  String plain(String part) {
    return filled(part, List.of()).replace("\"", "").replace("'", "").strip();
  }

  /** Blanks all that stands in parentheses, so that a pattern sees only the outer clauses. */
  static String outline(String text) {
    char[] all = text.toCharArray();
    int depth = 0;
    for (int i = 0; i < all.length; i++) {
      char next = all[i];
      depth -= next == ')' ? 1 : 0;
      all[i] = depth > 0 ? '_' : next;
      depth += next == '(' ? 1 : 0;
    }
    return new String(all);
  }

  /** Matches the outer clauses, and returns the named groups; an absent one is empty. */
  static Optional<UnaryOperator<String>> clauses(Pattern pattern, String text) {
    Matcher match = pattern.matcher(outline(text));
    return match.matches()
        ? Optional.of(
            name -> match.start(name) < 0 ? "" : text.substring(match.start(name), match.end(name)))
        : Optional.empty();
  }
}
