package dev.cascade.os.decode;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits SQL by "Lexical Structure" in PostgreSQL's manual, or "Language Structure" in MySQL's. */
final class SqlWords {
  enum Dialect {
    POSTGRES,
    MYSQL,
    /** The mode NO_BACKSLASH_ESCAPES. */
    MYSQL_WITHOUT_ESCAPES
  }

  private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?:[\\p{L}_][\\p{L}\\d_]*+)?\\$");

  private final String sql;
  private final Dialect dialect;
  private int at;

  private SqlWords(String sql, Dialect dialect) {
    this.sql = sql;
    this.dialect = dialect;
  }

  /** Returns the names and signs. A quote stands for a whole string. */
  static List<String> of(String sql, Dialect dialect) {
    SqlWords reader = new SqlWords(sql, dialect);
    List<String> words = new ArrayList<>();
    while (reader.at < sql.length()) {
      String word = dialect == Dialect.POSTGRES ? reader.next() : reader.nextOfMySql();
      if (!word.isBlank()) {
        words.add(word);
      }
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
      skipString('\'', at - from > 1);
      return "'";
    } else if (takes("$")) {
      Matcher quote = DOLLAR_QUOTE.matcher(sql).region(from, sql.length());
      if (quote.lookingAt()) {
        at = quote.end();
        skipPast(quote.group());
      }
      return "'";
    }
    return nameOrSign('"');
  }

  /** A comment that the server runs counts as a string, and a name gets the standard's quotes. */
  private String nextOfMySql() {
    if (takes("#")
        || (sql.startsWith("--", at) && (at + 2 == sql.length() || sql.charAt(at + 2) <= ' '))) {
      skipPast("\n");
      return "";
    } else if (takes("/*")) {
      boolean runs = takes("!") || takes("M!");
      skipPast("*/");
      return runs ? "'" : "";
    } else if (takes("'") || takes("\"")) {
      skipString(sql.charAt(at - 1), dialect == Dialect.MYSQL);
      return "'";
    }
    return nameOrSign('`').replace('`', '"');
  }

  private String nameOrSign(char quote) {
    int from = at;
    while (at < sql.length()
        && (Character.isLetterOrDigit(sql.charAt(at))
            || ("_$." + quote).indexOf(sql.charAt(at)) >= 0)) {
      if (sql.charAt(at++) == quote) {
        skipPast(String.valueOf(quote));
      }
    }
    at = Math.max(at, from + 1);
    return sql.substring(from, at);
  }

  private void skipString(char quote, boolean hasEscapes) {
    while (at < sql.length()) {
      char next = sql.charAt(at++);
      if (next == quote && !takes(String.valueOf(quote))) {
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
