package dev.cascade.jvm.hook;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads a list of the JDK's fields; process-statics.txt describes the format. */
final class FieldList {
  private FieldList() {}

  /** Returns the words after each class. */
  static Map<String, List<String>> read(String resource) {
    Map<String, List<String>> byClass = new LinkedHashMap<>();
    try (InputStream in = Objects.requireNonNull(FieldList.class.getResourceAsStream(resource))) {
      new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> List.of(line.split(" +")))
          .forEach(words -> add(words.get(0), words.subList(1, words.size()), byClass));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return byClass;
  }

  private static void add(String name, List<String> words, Map<String, List<String>> byClass) {
    int open = name.indexOf('{');
    int close = name.indexOf('}');
    if (open < 0) {
      byClass.computeIfAbsent(name, any -> new ArrayList<>()).addAll(words);
      return;
    }
    for (String part : name.substring(open + 1, close).split(",", -1)) {
      add(name.substring(0, open) + part + name.substring(close + 1), words, byClass);
    }
  }
}
