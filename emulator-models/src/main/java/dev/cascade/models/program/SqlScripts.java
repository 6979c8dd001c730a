package dev.cascade.models.program;

import dev.cascade.text.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Reads the scripts of a database's schema, as people save them. */
public final class SqlScripts {
  /** The first bytes of the custom format of pg_dump. */
  private static final String ARCHIVE = "PGDMP";

  private SqlScripts() {}

  /**
   * Reads a resource, or else a file.
   *
   * @throws IllegalArgumentException if it is missing, or neither UTF-8 nor UTF-16
   */
  public static String read(String script) {
    ClassLoader loader =
        Objects.requireNonNullElse(
            Thread.currentThread().getContextClassLoader(), SqlScripts.class.getClassLoader());
    URL resource = loader.getResource(script.replaceFirst("^(classpath:)?/?", ""));
    try (InputStream in =
        resource == null ? Files.newInputStream(Path.of(script)) : resource.openStream()) {
      return decode(script, in.readAllBytes());
    } catch (IOException missing) {
      throw new IllegalArgumentException(
          "The schema (%s) is neither a resource nor a readable file. Maybe put it into src/test/resources?"
              .formatted(script),
          missing);
    }
  }

  /** The same for a file of a scenario. */
  public static String read(Path file) {
    try {
      return decode(file.toString(), Files.readAllBytes(file));
    } catch (IOException missing) {
      throw new IllegalArgumentException(
          "The schema (%s) is no readable file. Maybe check its path?".formatted(file), missing);
    }
  }

  private static String decode(String script, byte[] bytes) throws IOException {
    if (new String(bytes, 0, Math.min(bytes.length, ARCHIVE.length()), StandardCharsets.ISO_8859_1)
        .equals(ARCHIVE)) {
      throw new IllegalArgumentException(
          "The schema (%s) is an archive of pg_dump. Maybe dump with --format=plain?"
              .formatted(script));
    }
    try {
      return FileText.of(bytes);
    } catch (CharacterCodingException wrong) {
      throw new IllegalArgumentException(
          "The schema (%s) cannot be read. %s".formatted(script, FileText.REFUSAL), wrong);
    }
  }
}
