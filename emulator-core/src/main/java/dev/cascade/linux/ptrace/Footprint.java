package dev.cascade.linux.ptrace;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The real memory of a program's processes. They take it without a stop, by touching pages, so it
 * can only be sampled.
 */
public final class Footprint {
  /** The system property with the limit. */
  public static final String PROPERTY = "cascade.linuxMemoryMiB";

  /** The default is the memory that a program sees in sysinfo(2). */
  public final long limitMiB = Long.getLong(PROPERTY, 4096);

  /** The real ids of the living processes. */
  final Set<Integer> processes = ConcurrentHashMap.newKeySet();

  Footprint() {}

  /** The resident sizes are cheap to read, but count a shared page once for each process. */
  boolean exceedsLimit() {
    long limitKiB = limitMiB << 10;
    return processes.stream().mapToLong(Footprint::residentKiB).sum() > limitKiB
        && processes.stream().mapToLong(Footprint::ownKiB).sum() > limitKiB;
  }

  private static long residentKiB(int id) {
    return field(id, "status", "VmRSS:").orElse(0);
  }

  /** Linux has this file from 4.14 on. */
  private static long ownKiB(int id) {
    return field(id, "smaps_rollup", "Pss:").orElseGet(() -> residentKiB(id));
  }

  private static OptionalLong field(int id, String file, String name) {
    try (Stream<String> lines =
        Files.lines(Path.of("/proc/" + id, file), StandardCharsets.ISO_8859_1)) {
      return lines
          .filter(line -> line.startsWith(name))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .findFirst();
    } catch (IOException | UncheckedIOException ended) {
      return OptionalLong.empty();
    }
  }
}
