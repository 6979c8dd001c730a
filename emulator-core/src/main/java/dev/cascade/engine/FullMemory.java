package dev.cascade.engine;

import dev.cascade.engine.check.ProgramLife;
import dev.cascade.node.Address;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Reports that JVM programs have filled the real JVM's memory; no API. */
public final class FullMemory {
  /** Room to unwind the programs' threads and build the result; a guess. */
  private static final int RESERVE_BYTES =
      (int) Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 10);

  /** Kept referents that are worth a mention; a guess, above those of a small program. */
  private static final int MANY_REFERENTS = 200;

  private static final int HOSTS_MAX = 8;

  /** The starts of HotSpot's and the JDK's messages for limits of the real JVM or machine. */
  private static final String[] REAL_LIMITS = {
    "Java heap space",
    "GC overhead limit",
    "Metaspace",
    "Compressed class space",
    "C heap space",
    "Cannot reserve ",
    "Unable to allocate ",
    "unable to create native thread"
  };

  private static volatile byte @Nullable [] reserve;

  private FullMemory() {}

  /** Sets memory aside, before a program starts. */
  public static void reserve() {
    if (reserve == null) {
      var unused = isReal(new OutOfMemoryError("")); // linking needs memory too
      reserve = new byte[RESERVE_BYTES];
    }
  }

  /** Frees that memory. Call it before anything is allocated for the report. */
  public static void release() {
    reserve = null;
  }

  /** Whether an error depends on the real JVM, unlike that of a library's limit or an array's. */
  public static boolean isReal(OutOfMemoryError error) {
    String message = error.getClass() == OutOfMemoryError.class ? error.getMessage() : null;
    for (String limit : REAL_LIMITS) {
      if (message != null && message.startsWith(limit)) {
        return true;
      }
    }
    return false;
  }

  /** Returns a copy; the original's stack would keep a program's classes and static fields. */
  static OutOfMemoryError detached(OutOfMemoryError error) {
    OutOfMemoryError copy = new OutOfMemoryError(error.getMessage());
    copy.setStackTrace(error.getStackTrace());
    return copy;
  }

  /**
   * Describes the failure.
   *
   * @param host the one whose turn it was; null between turns
   */
  static String describe(
      OutOfMemoryError error, @Nullable String host, SortedMap<Address, ProgramLife> programs) {
    List<String> hosts = programs.keySet().stream().map(Address::host).limit(HOSTS_MAX).toList();
    String text =
        "The real JVM ran out of memory%s (%s), so the run has no verdict. Its heap of %d MB serves all programs: %s%s. Maybe one leaks, or the JVM needs a larger -Xmx? -XX:+HeapDumpOnOutOfMemoryError shows what fills the heap."
            .formatted(
                host == null ? "" : " while " + host + " ran",
                error.getMessage(),
                Runtime.getRuntime().maxMemory() >> 20,
                String.join(", ", hosts),
                programs.size() > HOSTS_MAX ? " and others" : "");
    return text
        + programs.entrySet().stream()
            .filter(one -> one.getValue().keptReferents() >= MANY_REFERENTS)
            .max(Comparator.comparingInt(one -> one.getValue().keptReferents()))
            .map(
                one ->
                    "\nCascade never clears weak or soft references, and has kept %d on %s. Maybe limit a cache that relies on them?"
                        .formatted(one.getValue().keptReferents(), one.getKey().host()))
            .orElse("");
  }
}
