package dev.cascade.oci;

import org.apache.commons.codec.digest.DigestUtils;

/** The SHA-256 by which images name their parts. */
public final class Digests {
  private static final String PREFIX = "sha256:";

  private Digests() {}

  public static String of(String text) {
    return DigestUtils.sha256Hex(text);
  }

  /** Returns the digits alone, which are safe as the name of a file. */
  static String hexOf(String digest) {
    if (!digest.matches(PREFIX + "[0-9a-f]{64}")) {
      throw new BrokenImage("a digest (%.80s) is no SHA-256".formatted(digest));
    }
    return digest.substring(PREFIX.length());
  }
}
