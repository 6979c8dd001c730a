package dev.cascade.cli.live;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.ScenarioException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses a page's commands, such as {@code {"do": "play", "speed": 10}}, and runs them on the
 * session.
 */
final class Commands {
  private static final List<String> KNOWN =
      List.of("play", "pause", "step", "violation", "act", "apply", "remove", "mitigate", "show");

  /** Keys of a step that the session sets itself. */
  private static final List<String> OWN_KEYS = List.of("name", "at", "when", "after", "enabled");

  private static final int KEYS_MAX = 30;
  private static final double SECONDS_MAX = 1e9;

  private final Session session;

  Commands(Session session) {
    this.session = session;
  }

  /** Parses and runs a JSON command. */
  void perform(String text) {
    JsonNode json;
    try {
      json = RunJson.MAPPER.readTree(text);
    } catch (JsonProcessingException broken) {
      throw new RefusedException(
          400, "The body is not JSON: %s".formatted(broken.getOriginalMessage()));
    }
    String command = json.path("do").asText("");
    try {
      perform(command, json);
    } catch (ScenarioException wrong) {
      throw new RefusedException(400, Session.words(wrong));
    }
  }

  private void perform(String command, JsonNode json) {
    if (KNOWN.contains(command) && !command.equals("act") && !command.equals("apply")) {
      session.refuseIfExposed("pause the run, change its speed or go to another history");
    }
    switch (command) {
      case "play" -> {
        double speed = json.path("speed").asDouble(0);
        session.play(
            speed > 0 ? speed : Double.POSITIVE_INFINITY,
            json.has("until") ? seconds(json, "until") : Duration.ofSeconds((long) SECONDS_MAX));
      }
      case "pause" -> session.pause();
      case "step" -> session.step();
      case "violation" -> session.playToViolation();
      case "act" -> session.act(at(json), step(json));
      case "apply" -> session.apply(at(json), json.path("name").asText(""));
      case "remove" -> session.remove(json.path("step").asText(""));
      case "mitigate" ->
          session.mitigate(json.path("name").asText(""), json.path("on").asBoolean(true));
      case "show" -> session.show(json.path("id").asInt(0));
      default ->
          throw new RefusedException(
              400,
              "There is no command (%s). Maybe {\"do\": \"play\"}? All: %s."
                  .formatted(command, String.join(", ", KNOWN)));
    }
  }

  private static @Nullable Duration at(JsonNode json) {
    return json.hasNonNull("at") ? seconds(json, "at") : null;
  }

  private static Duration seconds(JsonNode json, String key) {
    double seconds = json.path(key).asDouble(Double.NaN);
    if (!(seconds >= 0 && seconds <= SECONDS_MAX)) {
      throw new RefusedException(
          400,
          "The value (%s) of %s must be seconds since the start of the run."
              .formatted(json.path(key), key));
    }
    return Duration.ofMillis(Math.round(seconds * 1000));
  }

  private static Map<String, String> step(JsonNode json) {
    Map<String, String> step = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> field : json.path("step").properties()) {
      String value = field.getValue().asText("");
      if (OWN_KEYS.contains(field.getKey())) {
        throw new RefusedException(
            400, "The key (%s) of a step is set automatically.".formatted(field.getKey()));
      }
      if (!value.isBlank()) {
        step.put(field.getKey(), value.strip());
      }
    }
    if (!step.containsKey("action") || step.size() > KEYS_MAX) {
      throw new RefusedException(
          400, "A step needs an action. Maybe {\"action\": \"pause\", \"target\": \"shop\"}?");
    }
    return step;
  }
}
