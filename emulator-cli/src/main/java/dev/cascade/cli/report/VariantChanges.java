package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds what a variant changes, by comparing its saved scenario with that of the base. */
final class VariantChanges {

  /** Sections that say what to try and to expect, and change nothing in a run. */
  private static final List<String> IGNORED =
      List.of("mitigations", "experiments", "expect", "active");

  private static final int VALUE_LENGTH_MAX = 60;

  private VariantChanges() {}

  /** Returns the description that a scenario gives a mitigation or experiment; may be empty. */
  static String description(JsonNode spec, String variant) {
    for (String section : List.of("mitigations", "experiments")) {
      JsonNode entry = parts(spec.path(section)).getOrDefault(variant, MissingNode.getInstance());
      for (String key : List.of("description", "question")) {
        if (entry.path(key).isTextual()) {
          return entry.path(key).asText();
        }
      }
    }
    return "";
  }

  /** Returns a line for each changed value, by its path as in {@code --set}. */
  static List<String> between(JsonNode base, JsonNode variant) {
    List<String> changes = new ArrayList<>();
    if (base.isObject() && variant.isObject()) {
      compare("", base, variant, changes);
    }
    return changes;
  }

  private static void compare(String path, JsonNode before, JsonNode after, List<String> changes) {
    if (before.equals(after)) {
      return;
    }
    Map<String, JsonNode> old = parts(before);
    Map<String, JsonNode> now = parts(after);
    if (now.isEmpty() || (old.isEmpty() && !after.isArray())) {
      String from = before.isMissingNode() || after.isMissingNode() ? "" : text(before) + " → ";
      changes.add(path + ": " + from + (after.isMissingNode() ? "removed" : text(after)));
      return;
    }
    Set<String> keys = new LinkedHashSet<>(now.keySet());
    keys.addAll(old.keySet());
    keys.removeIf(key -> path.isEmpty() && IGNORED.contains(key));
    for (String key : keys) {
      boolean isImplied = key.equals("config") && path.matches("topology\\.[^.]*");
      compare(
          isImplied ? path : path.isEmpty() ? key : path + "." + key,
          old.getOrDefault(key, MissingNode.getInstance()),
          now.getOrDefault(key, MissingNode.getInstance()),
          changes);
    }
  }

  /** The values of a mapping, or the mappings of a list by name or else by index. */
  private static Map<String, JsonNode> parts(JsonNode node) {
    Map<String, JsonNode> parts = new LinkedHashMap<>();
    node.properties().forEach(field -> parts.put(field.getKey(), field.getValue()));
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      if (!node.get(i).isObject()) {
        return Map.of();
      }
      parts.put(node.get(i).path("name").asText(Integer.toString(i)), node.get(i));
    }
    return parts;
  }

  private static String text(JsonNode value) {
    String text =
        value.isValueNode()
            ? value.asText()
            : value.toString().replace("\":", ": ").replace("\"", "").replace(",", ", ");
    return text.length() <= VALUE_LENGTH_MAX ? text : text.substring(0, VALUE_LENGTH_MAX - 1) + "…";
  }
}
