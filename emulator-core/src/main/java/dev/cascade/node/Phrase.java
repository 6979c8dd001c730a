package dev.cascade.node;

import dev.cascade.text.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Words for an event or a counter, with which a run's mechanism tells it. See {@link
 * Model#phrases}.
 *
 * @param name the event or the counter
 * @param conditions on its fields or labels; all must hold
 * @param words a clause in the present tense, or {@link #ROUTINE}. It may contain {@link #SELF},
 *     and fields that have few values, as in {@code {reason}}
 * @param key whether it comes before others when a screen has no room for all
 */
public record Phrase(String name, List<Condition> conditions, String words, boolean key) {
  /** The words of what is never told. */
  public static final String ROUTINE = "-";

  /** Stands for the entry or workload at which it happened. */
  public static final String SELF = "{self}";

  /**
   * The condition that gives words to a metric's change, and not to each count: {@code up} or
   * {@code down} for the sum of its series, or {@code peak} for a rise of the greatest gauge.
   */
  public static final String CHANGE = "change";

  private static final String FILE = "cascade-phrases.txt";
  private static final Pattern CONDITION = Pattern.compile("([^!=]+)(!?)=(.*)");

  private static final ClassValue<List<Phrase>> TABLES =
      new ClassValue<>() {
        @Override
        protected List<Phrase> computeValue(Class<?> type) {
          String folder = "/" + type.getName().replace('.', '/');
          while (!folder.isEmpty()) {
            folder = folder.substring(0, folder.lastIndexOf('/'));
            String path = folder + "/" + FILE;
            try (InputStream in = type.getResourceAsStream(path)) {
              if (in != null) {
                return parse(path, FileText.of(in.readAllBytes()));
              }
            } catch (CharacterCodingException notText) {
              throw new UncheckedIOException(path + ": " + FileText.REFUSAL, notText);
            } catch (IOException failed) {
              throw new UncheckedIOException("The resource (" + path + ") cannot be read.", failed);
            }
          }
          return List.of();
        }
      };

  public Phrase {
    conditions = List.copyOf(conditions);
  }

  /** A field has one of some values or, if {@code negated}, none of them. */
  public record Condition(String field, boolean negated, List<String> values) {}

  /** Words for every occurrence. */
  public static Phrase of(String name, String words) {
    return new Phrase(name, List.of(), words, false);
  }

  /** Tells an event by its name. */
  public static Phrase plain(String name) {
    return of(name, SELF + " reports " + name);
  }

  /** The rows of the nearest {@code cascade-phrases.txt} in or above the package of a class. */
  public static List<Phrase> beside(Class<?> type) {
    return TABLES.get(type);
  }

  static List<Phrase> parse(String file, String text) {
    List<Phrase> phrases = new ArrayList<>();
    List<String> lines = text.lines().map(String::strip).toList();
    for (int line = 0; line < lines.size(); line++) {
      String row = lines.get(line);
      if (!row.isEmpty() && !row.startsWith("#")) {
        Phrase phrase = ofCells(row.split("\\|", -1));
        if (phrase == null) {
          throw new IllegalArgumentException(
              "%s:%d: The row (%s) cannot be read. Write: name | field=a,b | words"
                  .formatted(file, line + 1, row));
        }
        phrases.add(phrase);
      }
    }
    return List.copyOf(phrases);
  }

  private static @Nullable Phrase ofCells(String[] cells) {
    boolean isKey = cells.length == 4 && cells[3].strip().equals("key");
    if ((cells.length != 3 && !isKey) || cells[0].isBlank() || cells[2].isBlank()) {
      return null;
    }
    List<Condition> conditions = new ArrayList<>();
    for (String text : cells[1].strip().split(" ", -1)) {
      Matcher parts = CONDITION.matcher(text);
      if (parts.matches()) {
        conditions.add(
            new Condition(
                parts.group(1), !parts.group(2).isEmpty(), List.of(parts.group(3).split(",", -1))));
      } else if (!text.isEmpty()) {
        return null;
      }
    }
    return new Phrase(cells[0].strip(), conditions, cells[2].strip(), isKey);
  }

  /** Whether it is never told. */
  public boolean isRoutine() {
    return words.equals(ROUTINE);
  }

  /** Whether it is for an occurrence with these fields; one that is absent counts as empty. */
  public boolean matches(Map<String, String> fields) {
    for (Condition one : conditions) {
      if (one.values.contains(Objects.requireNonNullElse(fields.get(one.field), ""))
          == one.negated) {
        return false;
      }
    }
    return true;
  }

  /** The words with the values of an occurrence's fields. */
  public String filled(Map<String, String> fields) {
    String text = words;
    for (Map.Entry<String, String> field : fields.entrySet()) {
      text = text.replace("{" + field.getKey() + "}", String.valueOf(field.getValue()));
    }
    return text;
  }
}
