package dev.cascade.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the pages of the manual that use a word most. */
final class ManualSearch {
  private static final int PAGES_MAX = 3;

  /** A heading counts as this many lines of text; a guess. */
  private static final int HEADING_WEIGHT = 10;

  private record Hit(Path page, int score) {}

  private ManualSearch() {}

  /** Returns the best pages of a folder and its subfolders, the best first. */
  static List<Path> pagesAbout(String word, Path manual) {
    Pattern use = Pattern.compile("(?i)\\b" + Pattern.quote(word) + "s?\\b");
    List<Hit> hits = new ArrayList<>();
    try (Stream<Path> files = Files.walk(manual)) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).sorted().toList()) {
        int score =
            new String(Files.readAllBytes(page), StandardCharsets.UTF_8)
                .lines()
                .filter(use.asPredicate())
                .mapToInt(line -> line.startsWith("#") ? HEADING_WEIGHT : 1)
                .sum();
        hits.add(new Hit(page, score));
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return hits.stream()
        .filter(hit -> hit.score() > 0)
        .sorted(Comparator.comparingInt(Hit::score).reversed())
        .limit(PAGES_MAX)
        .map(Hit::page)
        .toList();
  }
}
