package dev.cascade.jvm;

import java.util.List;
import java.util.Optional;

/**
 * The real system and JVM, as far as their names tell whether JVM programs can run.
 *
 * @param system the value of {@code os.name}
 * @param vm the value of {@code java.vm.name}
 * @param release the feature release of Java, such as 21
 */
public record Platform(String system, String vm, int release) {
  /** A system property that admits a later Java, for contributors who adapt the hooks to it. */
  private static final String TRY_NEWER_JAVA = "cascade.tryNewerJava";

  private static final int RELEASE_MAX = 25;
  private static final List<Integer> RELEASES = List.of(17, 21, RELEASE_MAX);

  /** The releases that the hooks are written for, in words. */
  static final String JDKS = "JDK 17, 21 or 25";

  public static Platform current() {
    return new Platform(
        System.getProperty("os.name", ""),
        System.getProperty("java.vm.name", ""),
        Runtime.version().feature());
  }

  /** Returns a sentence with the way out, if JVM programs are known not to run here. */
  public Optional<String> refusal() {
    if (system.startsWith("Windows")) {
      return Optional.of("JVM programs cannot run on Windows, so use WSL 2 with a " + JDKS + ".");
    }
    if (release > RELEASE_MAX && !Boolean.getBoolean(TRY_NEWER_JAVA)) {
      return Optional.of(
          "JVM programs cannot run on Java %d, so set JAVA_HOME to a %s.".formatted(release, JDKS));
    }
    return Optional.empty();
  }

  /** Whether Cascade's own tests run JVM programs on such a platform. */
  public boolean isTested() {
    boolean isHotSpot = vm.endsWith("64-Bit Server VM");
    return system.equals("Linux") && isHotSpot && RELEASES.contains(release);
  }
}
