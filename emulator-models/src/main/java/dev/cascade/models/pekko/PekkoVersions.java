package dev.cascade.models.pekko;

import dev.cascade.text.Wrapping;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.Version;
import org.jspecify.annotations.Nullable;

/** Reports a version of Pekko that is not the intended one, or that the hooks do not fit. */
final class PekkoVersions {
  /** The version that the kit's poms name. */
  static final String KIT_VERSION = "1.7.0";

  /** The versions that .ci/long tests. */
  private static final String TESTED = "1.1.5 or " + KIT_VERSION;

  private PekkoVersions() {}

  static void checkStatedVersion() {
    versionWarning(
            Version.current(),
            System.getProperty("cascade.pekko"),
            System.getProperty("org.gradle.test.worker") != null)
        .ifPresent(warning -> Wrapping.of("warning: " + warning, 2).forEach(System.err::println));
  }

  /** Explains the targets of hooks that a Pekko lacks. */
  static Optional<String> misfit(List<String> unmatched) {
    return unmatched.stream()
        .findFirst()
        .map(
            target ->
                "This Pekko cannot be emulated: it lacks %s. Maybe use Pekko %s?"
                    .formatted(target.replace('/', '.'), TESTED));
  }

  /** Gradle takes the highest version, and leaves no trace of the one that the project named. */
  static Optional<String> versionWarning(String actual, @Nullable String stated, boolean isGradle) {
    String cure =
        "import pekko-bom as an enforcedPlatform (docs/reference/test-kit/pekko-nodes.md).";
    if (stated != null && !stated.equals(actual)) {
      throw new IllegalStateException(
          "The class path has Pekko %s, but the system property cascade.pekko says %s. In Gradle, %s"
              .formatted(actual, stated, cure));
    }
    return isGradle && stated == null && actual.equals(KIT_VERSION)
        ? Optional.of(
            "The nodes run on Pekko %s, to which Gradle raises older versions for the kit. If it is yours, add systemProperty(\"cascade.pekko\", \"%s\") to the test task. Otherwise %s"
                .formatted(actual, actual, cure))
        : Optional.empty();
  }
}
