package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Describes how several JVMs shared a run, from {@code run.json}. */
public final class TeamworkWords {
  private TeamworkWords() {}

  /** A line for each JVM, and for each that was lost; empty if one ran all. */
  public static List<String> of(JsonNode about) {
    List<String> lines = new ArrayList<>();
    JsonNode jvms = about.path("jvms");
    for (JsonNode jvm : jvms) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%s: %,d %s, %,d events%s",
              jvm.path("name").asText(),
              jvm.path("hosts").asLong(),
              jvm.path("hosts").asLong() == 1 ? "host" : "hosts",
              jvm.path("events").asLong(),
              waited(jvm, jvms)));
    }
    for (JsonNode loss : about.path("lostJvms")) {
      lines.add(
          "lost at %s: %s The run was repeated up to there in %s."
              .formatted(
                  span(loss, "atSeconds"),
                  loss.path("reason").asText(),
                  span(loss, "repeatedSeconds")));
    }
    if (isSlower(about)) {
      lines.add("They mostly waited for each other. Maybe run it in one JVM, which is faster.");
    }
    return lines;
  }

  /** Whether even the JVM that worked most spent more than half of the run waiting. */
  private static boolean isSlower(JsonNode about) {
    double least = Double.MAX_VALUE;
    for (JsonNode jvm : about.path("jvms")) {
      least = Math.min(least, waitedSeconds(jvm));
    }
    return about.path("jvms").size() > 1 && least > about.path("wallSeconds").asDouble() / 2;
  }

  private static double waitedSeconds(JsonNode jvm) {
    double sum = 0;
    for (JsonNode seconds : jvm.path("waitedSeconds")) {
      sum += seconds.asDouble();
    }
    return sum;
  }

  /** Describes a JVM's total wait and the JVM that it waited for longest. */
  private static String waited(JsonNode jvm, JsonNode jvms) {
    JsonNode waited = jvm.path("waitedSeconds");
    int longest = 0;
    double sum = waitedSeconds(jvm);
    for (int i = 0; i < waited.size(); i++) {
      longest = waited.path(i).asDouble() > waited.path(longest).asDouble() ? i : longest;
    }
    return sum == 0
        ? ""
        : ", waited %s, longest for %s"
            .formatted(text(sum), jvms.path(longest).path("name").asText());
  }

  private static String span(JsonNode node, String field) {
    return text(node.path(field).asDouble());
  }

  private static String text(double seconds) {
    return DurationText.brief(Duration.ofNanos(Math.round(seconds * 1e9)));
  }
}
