package dev.cascade.os.decode;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits SQL by the rules of "Lexical Structure" in PostgreSQL's manual. */
final class SqlWords {
  private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?:[\\p{L}_][\\p{L}\\d_]*+)?\\$");

  private final String sql;
  private int at;

  private SqlWords(String sql) {
    this.sql = sql;
  }

  /** Returns the names and signs outside parentheses. A quote stands for a whole string. */
  static List<String> of(String sql) {
    SqlWords reader = new SqlWords(sql);
    List<String> words = new ArrayList<>();
    int depth = 0;
    while (reader.at < sql.length()) {
      String word = reader.next();
      if (depth == 0 && !word.isBlank()) {
        words.add(word);
      }
      depth += word.equals("(") ? 1 : 0;
      depth -= word.equals(")") ? 1 : 0;
    }
    return words;
  }

  private String next() {
    int from = at;
    if (takes("--")) {
      skipPast("\n");
      return "";
    } else if (takes("/*")) {
      skipComment();
      return "";
    } else if (takes("'") || takes("E'") || takes("e'")) {
      skipString(at - from > 1);
      return "'";
    } else if (takes("$")) {
      Matcher quote = DOLLAR_QUOTE.matcher(sql).region(from, sql.length());
      if (quote.lookingAt()) {
        at = quote.end();
        skipPast(quote.group());
      }
      return "'";
    }
    while (at < sql.length()
        && (Character.isLetterOrDigit(sql.charAt(at)) || "_$.\"".indexOf(sql.charAt(at)) >= 0)) {
      if (sql.charAt(at++) == '"') {
        skipPast("\"");
      }
    }
    at = Math.max(at, from + 1);
    return sql.substring(from, at);
  }

  private void skipString(boolean hasEscapes) {
    while (at < sql.length()) {
      char next = sql.charAt(at++);
      if (next == '\'' && !takes("'")) {
        return;
      }
      at += hasEscapes && next == '\\' ? 1 : 0;
    }
  }

  private void skipComment() {
    int depth = 1;
    while (depth > 0 && at < sql.length()) {
      if (takes("/*")) {
        depth++;
      } else if (takes("*/")) {
        depth--;
      } else {
        at++;
      }
    }
  }

  private boolean takes(String text) {
    boolean isNext = sql.startsWith(text, at);
    at += isNext ? text.length() : 0;
    return isNext;
  }

  private void skipPast(String end) {
    int found = sql.indexOf(end, at);
    at = found < 0 ? sql.length() : found + end.length();
  }
}
