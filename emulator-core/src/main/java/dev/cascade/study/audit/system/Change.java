package dev.cascade.study.audit.system;

import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.graph.Setting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One usual change of a system.
 *
 * @param values new values by path, in the syntax of a file
 */
public record Change(String words, Map<String, String> values) {
  public Change(String words) {
    this(words, new LinkedHashMap<>());
  }

  /** Adds a value, unless the setting does not exist there or has that value. */
  public Change set(Setting setting, Object value) {
    if (setting.isAccepted() && !setting.text().equals(value.toString())) {
      values.put(setting.path, value.toString());
    }
    return this;
  }

  /** A copy with further words, to which their values are to be added. */
  public Change and(String more) {
    return new Change(words + ", and " + more, new LinkedHashMap<>(values));
  }

  /** The values of several changes; the first to set a path wins. */
  public static Map<String, String> merged(List<Change> changes) {
    Map<String, String> merged = new LinkedHashMap<>();
    changes.forEach(change -> change.values.forEach(merged::putIfAbsent));
    return merged;
  }

  /** Several changes as a values file. */
  public static String text(List<Change> changes) {
    Set<String> written = new TreeSet<>();
    StringBuilder text = new StringBuilder();
    for (Change change : changes) {
      text.append(YamlWriter.comment(change.words));
      change.values.forEach(
          (path, value) ->
              text.append(written.add(path) ? YamlWriter.inFlow(path) + ": " + value + "\n" : ""));
    }
    return text.toString();
  }

  /** The written keys of a group of settings, without some. */
  public static Map<String, String> keys(Setting group, String... without) {
    Map<String, String> keys = new LinkedHashMap<>();
    for (String name : group.writtenKeys()) {
      if (!List.of(without).contains(name)) {
        keys.put(name, group.named(name).written());
      }
    }
    return keys;
  }

  public static String flow(Map<String, String> keys) {
    return keys.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(key -> key.getKey() + ": " + key.getValue())
        .collect(Collectors.joining(", ", "{", "}"));
  }
}
