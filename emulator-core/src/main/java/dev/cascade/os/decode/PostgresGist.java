package dev.cascade.os.decode;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a client's messages to statements and their values. Drivers send one query in several
 * forms: with its text at first, and later by a name that depends on the session's other queries.
 */
final class PostgresGist {
  /** Characters that are kept of a statement: half of what a story compares one by one. */
  private static final int KEPT_MAX = 2048;

  private final Map<String, String> statements = new LinkedHashMap<>();

  /**
   * Returns the gist of a message; null if its bytes stand for themselves.
   *
   * @param body all that is visible of it, for a Parse or a Bind
   */
  @Nullable String of(char type, ByteBuffer body, boolean isWhole) {
    return switch (type) {
      case 'P' -> parse(body, isWhole);
      case 'B' -> isWhole ? bind(body) : null;
      case 'C', 'D', 'E', 'H', 'S' -> "";
      default -> null;
    };
  }

  /** Descriptions and confirmations come only with some forms of a query. */
  static @Nullable String ofReply(char type) {
    return "123Tnt".indexOf(type) >= 0 ? "" : null;
  }

  private @Nullable String parse(ByteBuffer body, boolean isWhole) {
    String name = PostgresDecoder.name(body);
    String text = PostgresDecoder.string(body);
    Names.remember(
        statements,
        name,
        text.length() <= KEPT_MAX
            ? text
            : "%s %08x".formatted(text.substring(0, KEPT_MAX), text.hashCode()));
    return isWhole ? "" : null;
  }

  private @Nullable String bind(ByteBuffer body) {
    var unusedPortal = PostgresDecoder.name(body);
    String statement = statements.get(PostgresDecoder.name(body));
    if (statement == null) {
      return null;
    }
    StringBuilder gist = new StringBuilder(statement);
    try {
      var unusedFormats = take(body, Short.BYTES * Short.toUnsignedInt(body.getShort()));
      for (int left = Short.toUnsignedInt(body.getShort()); left > 0; left--) {
        int length = body.getInt(); // below zero for NULL
        gist.append(length < 0 ? "\1" : "\0" + take(body, length));
      }
    } catch (BufferUnderflowException malformed) {
      return null;
    }
    return gist.append('\n').toString();
  }

  private static String take(ByteBuffer body, int length) {
    if (length > body.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    body.get(bytes);
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
