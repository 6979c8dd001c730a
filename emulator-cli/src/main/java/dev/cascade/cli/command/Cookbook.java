package dev.cascade.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The recipes of the manual, read from the tables of its index page. */
record Cookbook(List<Recipe> recipes) {
  /** A link to a recipe, then its keywords. */
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| \\[(.+)]\\(([\\w-]+\\.md)\\) \\| (.+) \\|$");

  record Recipe(String question, Path page, List<String> keywords) {}

  /** Reads the index; an installation without the manual has no recipes. */
  static Cookbook read(Path index) {
    if (!Files.isRegularFile(index)) {
      return new Cookbook(List.of());
    }
    try {
      return new Cookbook(
          ROW.matcher(Files.readString(index))
              .results()
              .map(
                  row ->
                      new Recipe(
                          row.group(1),
                          index.resolveSibling(row.group(2)),
                          List.of(row.group(3).split(", ", -1))))
              .toList());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** The recipes that have one of these words as a keyword. */
  List<Recipe> about(String... words) {
    List<String> wanted = Stream.of(words).map(Cookbook::normalized).toList();
    return recipes.stream()
        .filter(one -> one.keywords().stream().map(Cookbook::normalized).anyMatch(wanted::contains))
        .toList();
  }

  /** Makes "CronJob", "cron jobs" and "cron-job" equal. */
  private static String normalized(String word) {
    return word.toLowerCase(Locale.ROOT).replaceAll("[-_ ]|(?<=...)s$", "");
  }
}
