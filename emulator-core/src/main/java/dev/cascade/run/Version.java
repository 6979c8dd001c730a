package dev.cascade.run;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** This build's version. Builds of the same sources have the same one, on any machine. */
public final class Version {
  /** The label in which a generated scenario names the version that wrote it. */
  public static final String LABEL = "written-by";

  /** Digits kept of the sources' SHA-256: two builds share them once in a trillion times. */
  private static final int HASH_DIGITS = 10;

  private static final String VERSION = read();

  private Version() {}

  /**
   * The release's number and a hash of the main sources, as in {@code 0.5.0-SNAPSHOT+3fa9c1d27e};
   * {@code development} if Maven did not make this build.
   */
  public static String of() {
    return VERSION;
  }

  private static String read() {
    try (InputStream in = Version.class.getResourceAsStream("version.txt")) {
      if (in == null) {
        return "development";
      }
      String whole = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      return whole.substring(0, whole.indexOf('+') + 1 + HASH_DIGITS);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
