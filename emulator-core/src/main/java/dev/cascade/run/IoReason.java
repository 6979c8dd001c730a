package dev.cascade.run;

import java.io.FileNotFoundException;
import java.nio.file.FileSystemException;
import java.util.Locale;

/** Says why a file could not be read or written; Java's messages often contain only the path. */
public final class IoReason {
  private IoReason() {}

  /** The reason in a few words, such as {@code No space left on device}. */
  public static String of(Exception failed) {
    if (failed instanceof FileSystemException ofFile && ofFile.getReason() != null) {
      return ofFile.getReason();
    }
    String kind = failed.getClass().getSimpleName().replaceFirst("Exception$", "");
    String words = kind.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    String message = failed.getMessage();
    if (message == null || failed instanceof FileSystemException) {
      return words;
    }
    return failed instanceof FileNotFoundException
        ? message.replaceFirst("(?s).* \\((.*)\\)$", "$1") // "path (reason)"
        : message.lines().findFirst().orElse(words);
  }
}
