package dev.cascade.run;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.text.Wrapping;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The minor versions of the three jars of Jackson 2, which the user's project chooses. Unfit ones
 * throw a LinkageError in some features only, so they get a warning and no refusal. No API.
 */
public record JacksonVersions(int annotations, int core, int databind) {
  /** The line of {@code jackson-cbor.version} in pom.xml. */
  private static final int OLDEST = 16;

  private static final int UNKNOWN = Integer.MAX_VALUE;
  private static final Pattern MINOR = Pattern.compile("2\\.(\\d{1,3})");

  public static JacksonVersions onClassPath() {
    return new JacksonVersions(
        minorOf(JsonProperty.class), minorOf(JsonToken.class), minorOf(JsonNode.class));
  }

  private static int minorOf(Class<?> type) {
    Matcher version = MINOR.matcher(String.valueOf(type.getPackage().getImplementationVersion()));
    return version.lookingAt() ? Integer.parseInt(version.group(1)) : UNKNOWN;
  }

  void warnIfUnfit() {
    problem().ifPresent(text -> Wrapping.of("warning: " + text, 2).forEach(System.err::println));
  }

  public Optional<String> problem() {
    int oldest = Math.min(databind, Math.min(annotations, core));
    if (oldest < OLDEST) {
      return Optional.of(
          "This project has Jackson 2.%d, and Cascade needs 2.%d or later. Maybe give the tests a newer one? See \"Shared libraries\" in docs/guide/install.md."
              .formatted(oldest, OLDEST));
    } else if (oldest < databind && databind != UNKNOWN) {
      return Optional.of(
          "This project mixes jars of Jackson 2.%d and 2.%d. Maybe import jackson-bom in your version? See \"Shared libraries\" in docs/guide/install.md."
              .formatted(oldest, databind));
    }
    return Optional.empty();
  }
}
