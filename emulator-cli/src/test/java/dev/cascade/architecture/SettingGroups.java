package dev.cascade.architecture;

import com.fasterxml.jackson.databind.JavaType;
import dev.cascade.node.Model;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.RecordShape.RecordKey;
import dev.cascade.scenario.config.Variants;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Documents groups of settings that models share from other packages, such as a server's calls.
 * Each group is described once, however many models use it.
 */
final class SettingGroups {
  private final Map<String, Group> groups = new TreeMap<>();

  /**
   * One group.
   *
   * @param places descriptions of the settings that have this type
   */
  private record Group(Class<?> type, Set<String> places) {}

  private SettingGroups() {}

  /** A section of Markdown for each group of some models: where it occurs, and its settings. */
  static String sections(Collection<Model<?>> models) {
    SettingGroups found = new SettingGroups();
    for (Model<?> model : models) {
      found.add(
          model.configType(),
          "",
          " of [%s](%s)".formatted(model.name(), ModelPagesTest.link(model)));
    }
    StringBuilder sections = new StringBuilder();
    found.groups.forEach(
        (title, group) ->
            sections.append(
                "\n## %s\n\nIn %s.\n\n%s"
                    .formatted(
                        title,
                        String.join(", ", group.places()),
                        ModelTables.settings(group.type()))));
    return sections.toString();
  }

  private void add(Class<?> type, String path, String place) {
    for (RecordKey key : RecordShape.of(type).keys()) {
      Class<?> nested = element(key.type());
      if (!isGroup(nested) || nested == type) {
        continue;
      }
      String at = path + key.name();
      if (nested.getPackageName().equals(type.getPackageName())) {
        add(nested, at + ".", place);
        continue;
      }
      String title = title(nested);
      boolean isNew = !groups.containsKey(title);
      Group group = groups.computeIfAbsent(title, any -> new Group(nested, new TreeSet<>()));
      if (group.type() != nested) {
        throw new IllegalStateException(
            "Two groups of settings have the title (%s): %s and %s. Maybe rename one?"
                .formatted(title, group.type().getName(), nested.getName()));
      }
      group.places().add("`" + at + "`" + place);
      if (isNew) {
        add(nested, "", " of [%s](#%s)".formatted(title, title));
      }
    }
  }

  /** Whether a value of this type is a group of settings. */
  static boolean isGroup(Class<?> type) {
    return RecordShape.isMapping(type) && Variants.of(type).isEmpty();
  }

  /** The type of a setting's value, or of each value where it has several. */
  static Class<?> element(JavaType type) {
    return type.isContainerType() ? element(type.getContentType()) : type.getRawClass();
  }

  /** The title of a group: {@code connection-pool} for ConnectionPool. */
  static String title(Class<?> type) {
    return type.getSimpleName()
        .replaceAll("(Config|Spec)$", "")
        .replaceAll("(?<=[a-z])(?=[A-Z])", "-")
        .toLowerCase(Locale.ROOT);
  }
}
