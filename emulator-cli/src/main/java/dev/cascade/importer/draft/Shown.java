package dev.cascade.importer.draft;

import dev.cascade.node.Quantity;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipException;

/**
 * A text that import may print or write. Any other text of a user's file may be a credential.
 *
 * <p>Notes, errors, the bases of guesses and settings that were read accept only these, numbers,
 * quantities and the literals of this program. The table in docs/reference/import/sources.md lists
 * the fields that pass.
 */
public final class Shown {
  private static final Pattern QUANTITY =
      Pattern.compile(Quantity.PATTERN + "|[0-9][0-9., ]*(ms|s|/s|%)?");
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  private final String text;

  private Shown(String text) {
    this.text = text;
  }

  /**
   * Formats a literal.
   *
   * @throws IllegalArgumentException if the format is no literal, or a part may not be shown
   */
  public static Shown of(String format, Object... parts) {
    require(format);
    for (Object part : parts) {
      require(part);
    }
    return new Shown(String.format(Locale.ROOT, format, parts));
  }

  /** The name of a file, object, container or service, or the path of an operation. */
  public static Shown name(String name) {
    return new Shown(printable(name));
  }

  /** Such names, with commas between them. */
  public static Shown names(Collection<String> names) {
    return name(String.join(", ", names));
  }

  /** The text if it {@linkplain Words#isName has the form of a name}, else the literal. */
  public static Shown ifName(String text, String otherwise) {
    return Words.isName(text) ? new Shown(text) : of(otherwise);
  }

  /** The path of a probe, with id for each segment that {@link Words} does not allow. */
  public static Shown probePath(String url) {
    return new Shown(Words.probePath(url));
  }

  /** The cause of a failed read. Only the system and gzip are known not to quote the file. */
  public static Shown reason(IOException failed) {
    boolean isKnown =
        failed.getClass() == IOException.class
            || failed instanceof FileSystemException
            || failed instanceof EOFException
            || failed instanceof ZipException;
    String reason = isKnown ? failed.getMessage() : null;
    return name(reason == null ? failed.getClass().getSimpleName() : reason);
  }

  /** A text that is known to hold only what may be shown, such as a line of the scenario. */
  public static Shown trusted(String text) {
    return new Shown(text);
  }

  /** Replaces the characters that would end a comment or move a cursor. */
  public static String printable(String text) {
    return UNPRINTABLE.matcher(text).replaceAll("?");
  }

  /** Checks a value, and all that a list or a map holds. */
  static void require(Object value) {
    if (value instanceof Map<?, ?> map) {
      require(map.keySet());
      require(map.values());
    } else if (value instanceof Collection<?> items) {
      items.forEach(Shown::require);
    } else if (!isAllowed(value)) {
      throw new IllegalArgumentException(
          "A text that may come from a user's file must pass one of the factories of Shown.");
    }
  }

  private static boolean isAllowed(Object value) {
    return value instanceof String text
        ? isLiteral(text) || QUANTITY.matcher(text).matches()
        : value instanceof Shown || value instanceof Number || value instanceof Boolean;
  }

  /** Constants are interned (JLS §3.10.5), unlike a text that was read or put together. */
  @SuppressWarnings("ReferenceEquality") // only its identity tells a literal from an equal text
  private static boolean isLiteral(String text) {
    return String.valueOf(text.toCharArray()).intern() == text;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Shown shown && text.equals(shown.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
