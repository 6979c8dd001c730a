package dev.cascade.cli.batch;

import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.text.Figures;
import dev.cascade.run.IoReason;
import dev.cascade.run.Version;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.batch.ResultLog;
import dev.cascade.text.Wrapping;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A file that keeps runs from one command to the next. A command that comes to its end leaves only
 * its own runs in it, which bounds its size.
 */
final class CacheFile {
  /** The first line, so that no other file is taken for one and overwritten. */
  private static final byte[] HEAD = "cascade-cache".getBytes(StandardCharsets.US_ASCII);

  private static final String OTHER_CACHE = "choose another with --cache";

  private final Path path;
  private final ResultLog log;
  private final OutputOptions output;

  /**
   * Opens or creates the file.
   *
   * @param purpose all that the saved values depend on beside build and runs
   * @throws UsageException if it has other content
   */
  CacheFile(Path path, String purpose, OutputOptions output) throws IOException {
    this.path = path.toAbsolutePath();
    this.output = output;
    if (!Files.exists(path) || (Files.isRegularFile(path) && Files.size(path) == 0)) {
      new WholeFiles(OTHER_CACHE).makingFolders().addBytes(path, out -> out.write(HEAD)).write();
    } else if (!hasHead(path)) {
      throw new UsageException(
          "The --cache (%s) exists, and is no cache file. Maybe name a new file?".formatted(path));
    }
    this.log = ResultLog.open(path, Version.of() + Models.fingerprint() + purpose, true);
  }

  private static boolean hasHead(Path path) throws IOException {
    if (!Files.isRegularFile(path)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(path)) {
      return Arrays.equals(in.readNBytes(HEAD.length), HEAD);
    }
  }

  ResultLog log() {
    return log;
  }

  /** Closes the file; it keeps all runs unless the command has done all of its own. */
  void close(boolean isFinished) {
    if (log.reused() > 0 && !output.quiet) {
      tell("Took %s from the cache.".formatted(Figures.count(log.reused(), "run")));
    }
    if (log.withheld() > 0 && !output.quiet) {
      tell(
          "The cache lacks %s with a secret in a name, such as a path."
              .formatted(Figures.count(log.withheld(), "run")));
    }
    IOException problem = log.problem();
    try (log) {
      if (isFinished
          && problem == null
          && log.reused() + log.saved() > 0
          && log.reused() < log.earlier()) {
        dropUnused();
      }
    } catch (IOException failed) {
      problem = failed;
    } catch (WriteException failed) {
      tell("warning: " + failed.getMessage());
    }
    if (problem != null) {
      tell(
          "warning: The cache (%s) was not written in full: %s."
              .formatted(path, IoReason.of(problem)));
    }
  }

  private void dropUnused() {
    new WholeFiles(OTHER_CACHE)
        .addBytes(
            path,
            out -> {
              out.write(HEAD);
              log.copyUsedTo(out);
            })
        .write();
  }

  private void tell(String notice) {
    PrintWriter err = output.screen().err();
    Wrapping.of(notice, 0, 80).forEach(err::println);
    err.flush();
  }
}
