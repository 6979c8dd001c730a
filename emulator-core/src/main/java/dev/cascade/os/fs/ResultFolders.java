package dev.cascade.os.fs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Cascade's own results may lie in a mounted project. Each command changes them, so they hide. */
public final class ResultFolders {
  /** The .gitignore of one that Cascade has made. */
  public static final String MARK = "# Written by Cascade.\n*\n";

  private ResultFolders() {}

  public static boolean isOne(Path folder) {
    Path mark = folder.resolve(".gitignore");
    byte[] usual = MARK.getBytes(StandardCharsets.UTF_8);
    try {
      return folder.endsWith(".cascade")
          || (Files.isReadable(mark)
              && Files.size(mark) == usual.length
              && Arrays.equals(Files.readAllBytes(mark), usual));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
