package dev.cascade.study.audit.system;

import java.util.List;

/** Lists of names for sentences. */
public final class Phrases {
  private static final int MAX_NAMES = 3;

  private Phrases() {}

  public static String list(List<String> words) {
    if (words.size() > MAX_NAMES + 1) {
      return String.join(", ", words.subList(0, MAX_NAMES))
          + " and "
          + (words.size() - MAX_NAMES)
          + " more";
    }
    return words.size() < 2
        ? String.join("", words)
        : String.join(", ", words.subList(0, words.size() - 1))
            + " and "
            + words.get(words.size() - 1);
  }

  public static String labels(List<Part> parts) {
    return list(parts.stream().map(Part::label).toList());
  }
}
