package dev.cascade.os.decode;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads one direction of RESP 2 or 3 piece by piece, as a value can be larger than what a decoder
 * sees. See "Redis serialization protocol specification" in Redis's manual.
 */
final class RespValues {
  /** The characters that are kept of a text; enough for a name and the start of a key. */
  private static final int TEXT_MAX = 40;

  /** The texts that are kept of a value. */
  private static final int TEXTS_MAX = 3;

  /** A word of an inline command, which may end in quotes; see sdssplitargs in Redis's sds.c. */
  private static final Pattern WORD =
      Pattern.compile("(?=\\S)([^\\s\"']*+)(?:\"((?:\\\\.|[^\"])*+)\"?|'((?:\\\\'|[^'])*+)'?)?");

  /** The pieces that the present value still lacks. */
  private long missing;

  private char type;
  private boolean isNil;
  private boolean hasError;
  private final List<String> texts = new ArrayList<>();

  /**
   * A line, and the bytes that it announces.
   *
   * @param parts the pieces that belong to it
   */
  record Piece(char type, long sizeBytes, long parts, String text, boolean isNil) {}

  /** Returns the piece at a buffer's position; null if that is no RESP. It changes no state. */
  static @Nullable Piece peek(ByteBuffer bytes) {
    int start = bytes.position();
    char type = (char) bytes.get();
    if ("+-:_,#($=!*~>%".indexOf(type)
        < 0) { // Redis sends no attributes (|) but in a debug command
      return null;
    }
    String line = line(bytes);
    int lineBytes = bytes.position() - start;
    if ("+-:_,#(".indexOf(type) >= 0) {
      return new Piece(type, lineBytes, 0, shortened(line), type == '_');
    } else if (line.equals("-1")) {
      return new Piece(type, lineBytes, 0, "", true);
    } else if (!line.matches("\\d{1,10}")) {
      return null;
    }
    long count = Long.parseLong(line);
    if ("$=!".indexOf(type) < 0) {
      return new Piece(type, lineBytes, type == '%' ? 2 * count : count, "", false);
    }
    byte[] head = new byte[(int) Math.min(count, TEXT_MAX + 1)];
    bytes.get(head);
    return new Piece(
        type,
        lineBytes + count + 2,
        0,
        shortened(new String(head, StandardCharsets.ISO_8859_1)),
        false);
  }

  /** Reads up to the next CR LF, and past it. */
  static String line(ByteBuffer bytes) {
    for (int at = bytes.position(); at + 1 < bytes.limit(); at++) {
      if (bytes.get(at) == '\r' && bytes.get(at + 1) == '\n') {
        byte[] line = new byte[at - bytes.position()];
        bytes.get(line).position(at + 2);
        return new String(line, StandardCharsets.ISO_8859_1);
      }
    }
    throw new BufferUnderflowException();
  }

  private static String shortened(String text) {
    return text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "..." : text;
  }

  /** Takes the next piece, and returns whether that completes a value. */
  boolean add(Piece piece) {
    if (isBetweenValues()) {
      missing = 1;
      type = piece.type;
      isNil = piece.isNil;
      hasError = false;
      texts.clear();
    }
    hasError |= piece.type == '-' || piece.type == '!';
    missing += piece.parts - 1;
    if ("*~>%".indexOf(piece.type) < 0 && texts.size() < TEXTS_MAX) {
      texts.add(piece.text);
    }
    return isBetweenValues();
  }

  /**
   * Takes the line of an inline command as an array of its first words. Escapes stay as they are.
   */
  void addInline(String line) {
    List<String> words =
        WORD.matcher(line)
            .results()
            .limit(TEXTS_MAX)
            .map(
                word ->
                    word.group(1)
                        + Objects.toString(word.group(2), Objects.toString(word.group(3), "")))
            .toList();
    var unused = add(new Piece('*', 0, 0, "", false));
    words.forEach(word -> texts.add(shortened(word)));
  }

  boolean isBetweenValues() {
    return missing == 0;
  }

  /** The first character of the latest value. */
  char type() {
    return type;
  }

  boolean isNil() {
    return isNil;
  }

  /** Whether the latest value is an error or holds one, as the results of EXEC can. */
  boolean hasError() {
    return hasError;
  }

  /** One of the first texts or numbers in the latest value; empty if it has fewer. */
  String text(int index) {
    return index < texts.size() ? texts.get(index) : "";
  }
}
