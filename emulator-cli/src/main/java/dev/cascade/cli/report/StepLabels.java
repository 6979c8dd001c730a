package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The steps of a scenario in the words of its file, which are short enough for the map. */
final class StepLabels {

  private static final Pattern REFERENCE = Pattern.compile("\\$\\(([^()\\s]+)\\)");
  private static final List<String> NO_DETAILS =
      List.of("name", "at", "when", "after", "target", "duration", "enabled", "optional", "gap");

  /** Values of the configuration may refer to each other, but not without end. */
  private static final int DEPTH_MAX = 10;

  private final Map<String, Map<String, String>> steps = new TreeMap<>();

  /** The labels of the steps in a scenario's {@code spec}; their names if it is missing. */
  StepLabels(JsonNode spec) {
    for (JsonNode step : spec.path("method")) {
      Map<String, String> values = new LinkedHashMap<>();
      for (Map.Entry<String, JsonNode> key : step.properties()) {
        JsonNode value = resolved(key.getValue(), spec.path("configuration"), 0);
        if (value.isValueNode()) {
          values.put(key.getKey(), value.asText());
        }
      }
      if (!"false".equals(values.get("enabled"))) {
        steps.putIfAbsent(values.getOrDefault("name", ""), values);
      }
    }
  }

  private static JsonNode resolved(JsonNode value, JsonNode configuration, int depth) {
    if (!value.isTextual() || depth == DEPTH_MAX) {
      return value;
    }
    Matcher whole = REFERENCE.matcher(value.asText());
    return whole.matches() && configuration.has(whole.group(1))
        ? resolved(configuration.get(whole.group(1)), configuration, depth + 1)
        : value;
  }

  /** A step's action and settings: {@code cpu 80%}. */
  String deed(String step) {
    String words =
        steps.getOrDefault(step, Map.of()).entrySet().stream()
            .filter(value -> !NO_DETAILS.contains(value.getKey()))
            .map(Map.Entry::getValue)
            .collect(Collectors.joining(" "));
    return words.isBlank() ? step : words;
  }

  /** The workload of its target that a step names; null if it names none. */
  @Nullable String workload(String step) {
    return steps.getOrDefault(step, Map.of()).get("deployment");
  }
}
