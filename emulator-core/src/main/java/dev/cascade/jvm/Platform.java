package dev.cascade.jvm;

import java.util.Optional;

/**
 * The real system and JVM, as far as their names tell whether JVM programs can run.
 *
 * @param system the value of {@code os.name}
 * @param vm the value of {@code java.vm.name}
 * @param release the feature release of Java, such as 25
 */
public record Platform(String system, String vm, int release) {
  /** A system property that admits a later Java, for contributors who adapt the hooks to it. */
  private static final String TRY_NEWER_JAVA = "cascade.tryNewerJava";

  /** The release that the hooks are written for. */
  private static final int RELEASE = 25;

  static final String JDK = "JDK " + RELEASE;

  public static Platform current() {
    return new Platform(
        System.getProperty("os.name", ""),
        System.getProperty("java.vm.name", ""),
        Runtime.version().feature());
  }

  /** Returns a sentence with the way out, if JVM programs are known not to run here. */
  public Optional<String> refusal() {
    if (system.startsWith("Windows")) {
      return Optional.of("JVM programs cannot run on Windows, so use WSL 2 with a " + JDK + ".");
    }
    if (release > RELEASE && !Boolean.getBoolean(TRY_NEWER_JAVA)) {
      return Optional.of(
          "JVM programs cannot run on Java %d, so set JAVA_HOME to a %s.".formatted(release, JDK));
    }
    return Optional.empty();
  }

  /** Whether Cascade's own tests run JVM programs on such a platform. */
  public boolean isTested() {
    boolean isHotSpot = vm.endsWith("64-Bit Server VM");
    return system.equals("Linux") && isHotSpot && release == RELEASE;
  }
}
