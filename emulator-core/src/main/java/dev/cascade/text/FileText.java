package dev.cascade.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** The text of a file: UTF-8, or UTF-16 if it begins with that byte order mark. */
public final class FileText {
  /** What to tell of a {@link CharacterCodingException}. */
  public static final String REFUSAL = "The file is not text in UTF-8. Maybe save it as UTF-8?";

  private FileText() {}

  /**
   * Decodes a file, without its mark.
   *
   * @throws CharacterCodingException if it has an invalid byte or a NUL
   */
  public static String of(byte[] bytes) throws IOException {
    return checked(new UnicodeReader(new ByteArrayInputStream(bytes)).readAllAsString());
  }

  /**
   * The same for another tool's file, in which an invalid byte becomes an unknown character.
   * Programs such as nginx read bytes, so their users do not notice a letter of Latin-1.
   */
  public static String ofForeign(byte[] bytes) throws IOException {
    return checked(replacing(bytes));
  }

  /** Enough of a file's start to tell its kind, also if the whole will be refused. */
  public static String ofStart(byte[] bytes) throws IOException {
    return replacing(bytes).replace("\0", "");
  }

  private static String replacing(byte[] bytes) throws IOException {
    UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(bytes));
    reader.read(new char[0]); // takes the mark
    return new String(bytes, Charset.forName(reader.getEncoding())).replaceFirst("^\uFEFF", "");
  }

  private static String checked(String text) throws CharacterCodingException {
    if (text.contains("\0")) {
      throw new CharacterCodingException();
    }
    return text;
  }
}
