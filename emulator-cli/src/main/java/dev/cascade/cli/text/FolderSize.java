package dev.cascade.cli.text;

import dev.cascade.run.folder.RunFolder;
import java.io.PrintWriter;
import java.util.List;

/** Names the option that keeps large run folders small. */
public final class FolderSize {
  /** Size of a run's metric files from which its full summary says how to do without them. */
  private static final long LARGE_METRIC_FILES_BYTES = 20_000_000;

  /** Size of all files above which every summary names an option. */
  private static final long LARGE_BYTES = 200_000_000;

  private static final long MEGABYTE = 1_000_000;

  private FolderSize() {}

  /** Prints a line if the folder of a single run is large. */
  public static void print(RunFolder folder, boolean isOneScreen, PrintWriter out) {
    long bytes = folder.bytes();
    long tables = folder.metricFilesBytes();
    if (bytes > LARGE_BYTES || (!isOneScreen && tables >= LARGE_METRIC_FILES_BYTES)) {
      out.println(
          line(bytes, tables, "--no-metric-files and a longer --set sampling=… write less"));
    }
  }

  /** Prints a line if the folders of a batch are large together. */
  public static void print(List<RunFolder> folders, PrintWriter out) {
    long bytes = folders.stream().mapToLong(RunFolder::bytes).sum();
    long tables = folders.stream().mapToLong(RunFolder::metricFilesBytes).sum();
    if (bytes > LARGE_BYTES) {
      out.println(line(bytes, tables, "--no-run-folders omits the folders of the runs"));
    }
  }

  private static String line(long bytes, long tables, String ifOtherFilesAreLarge) {
    return bytes - tables > LARGE_BYTES
        ? "  size     %d MB; %s".formatted(bytes / MEGABYTE, ifOtherFilesAreLarge)
        : "  size     metrics.csv and metrics.om take %d MB; --no-metric-files omits them"
            .formatted(tables / MEGABYTE);
  }
}
