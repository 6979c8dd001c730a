package dev.cascade.scenario.config;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * The text of a file, in whichever of Unicode's forms it was written: editors and shells of Windows
 * begin files with a byte-order mark, and PowerShell's {@code >} writes UTF-16.
 */
public final class FileText {
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private FileText() {}

  /**
   * Decodes a file, without its byte-order mark.
   *
   * @throws CharacterCodingException if it is not Unicode text
   */
  public static String of(byte[] bytes) throws CharacterCodingException {
    String text = charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    boolean isMarked = !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK;
    return isMarked ? text.substring(1) : text;
  }

  /** Decodes the start of a file, which may end within a character or be no text at all. */
  public static String ofStart(byte[] bytes) {
    return new String(bytes, charset(bytes)).replaceFirst("^" + BYTE_ORDER_MARK, "");
  }

  /**
   * Finds the encoding by the byte-order mark, else by the zeros around a first Latin character.
   */
  private static Charset charset(byte[] bytes) {
    int first = bytes.length < 2 ? -1 : bytes[0] & 0xFF;
    int second = bytes.length < 2 ? -1 : bytes[1] & 0xFF;
    if ((first == 0xFE && second == 0xFF) || (first == 0 && second > 0)) {
      return StandardCharsets.UTF_16BE;
    }
    if ((first == 0xFF && second == 0xFE) || (first > 0 && second == 0)) {
      return StandardCharsets.UTF_16LE;
    }
    return StandardCharsets.UTF_8;
  }
}
