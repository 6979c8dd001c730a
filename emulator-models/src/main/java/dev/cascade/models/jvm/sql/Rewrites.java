package dev.cascade.models.jvm.sql;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the table rewrites.txt. */
final class Rewrites {
  /** Statements that are remembered; a guess. One more empties the cache. */
  private static final int CACHED = 1000;

  private static final Pattern PRIMARY_KEY =
      Pattern.compile(
          "(alter table (?:if exists )?\\S+) add (?:constraint \\S+ )?primary key ?\\((.*)\\)");

  private record Rule(Pattern pattern, String replacement) {}

  private final List<Rule> rules =
      resource("rewrites.txt")
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(line -> line.split(" => ", 2))
          .map(sides -> new Rule(Pattern.compile(sides[0]), sides[1]))
          .toList();
  private final Map<String, String> known = new LinkedHashMap<>();

  static String resource(String name) {
    try (InputStream in = Objects.requireNonNull(Rewrites.class.getResourceAsStream(name))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  synchronized List<Sql> parse(String script) {
    if (known.size() > CACHED) {
      known.clear();
    }
    return Sql.parse(script).stream()
        .map(sql -> sql.with(known.computeIfAbsent(sql.text(), this::apply)))
        .toList();
  }

  private String apply(String original) {
    String text = original;
    for (Rule rule : rules) {
      text = rule.pattern().matcher(text).replaceAll(rule.replacement());
    }
    return withNotNull(text);
  }

  /** PostgreSQL forbids nulls in the columns of a new primary key; H2 demands that they do. */
  private static String withNotNull(String text) {
    Matcher key = PRIMARY_KEY.matcher(text);
    return !key.matches()
        ? text
        : Stream.of(key.group(2).split(",", -1))
            .map(column -> key.group(1) + " alter column " + column + " set not null; ")
            .collect(Collectors.joining("", "", text));
  }
}
