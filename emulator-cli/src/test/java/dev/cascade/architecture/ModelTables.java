package dev.cascade.architecture;

import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.RecordShape.RecordKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Markdown tables of a model's settings, metrics and events, from their descriptions in Java. */
final class ModelTables {
  /** Page of the settings that several models have. */
  private static final String SHARED_PAGE = "settings.md";

  private final StringBuilder text = new StringBuilder();
  private final Deque<Class<?>> inside = new ArrayDeque<>();
  private final Set<String> sources = new LinkedHashSet<>();
  private final String home;

  private ModelTables(String home) {
    this.home = home;
  }

  /** Settings of a model, nested ones by their paths; links lead to those that others have too. */
  static String settings(Model<?> model) {
    return settings(model.configType());
  }

  /** The table for any group of settings. */
  static String settings(Class<?> group) {
    ModelTables table = new ModelTables(group.getPackageName());
    table.row("setting", "default", "meaning");
    table.row("---", "---", "---");
    table.keys(group, "");
    return table.text
        + "\nDefined in %s (package `%s`).\n"
            .formatted(String.join(", ", table.sources), table.home);
  }

  /** Metrics of a model. */
  static String metrics(Model<?> model) {
    ModelTables table = new ModelTables("");
    table.row("metric", "labels", "meaning");
    table.row("---", "---", "---");
    for (MetricInfo metric : model.metrics()) {
      table.row("`" + metric.name() + "`", String.join(", ", metric.labels()), metric.help());
    }
    return table.text.toString();
  }

  /** Events of a model. */
  static String events(Model<?> model) {
    ModelTables table = new ModelTables("");
    table.row("event", "fields", "meaning");
    table.row("---", "---", "---");
    for (EventInfo event : model.events()) {
      table.row("`" + event.name() + "`", String.join(", ", event.fields()), event.help());
    }
    return table.text.toString();
  }

  private void keys(Class<?> type, String prefix) {
    inside.push(type);
    addSources(RecordShape.of(type));
    for (RecordKey key : RecordShape.of(type).keys()) {
      String given = key.defaultText();
      String value = key.required() ? "required" : given == null ? "" : "`" + given + "`";
      String about = key.description();
      Class<?> nested = SettingGroups.element(key.type());
      boolean isHere = nested.getPackageName().equals(home);
      String more =
          SettingGroups.isGroup(nested) && !isHere
              ? " [Settings](%s#%s).".formatted(SHARED_PAGE, SettingGroups.title(nested))
              : "";
      row("`" + prefix + key.name() + "`", value, (about == null ? "" : about) + more);
      if (SettingGroups.isGroup(nested) && isHere && !inside.contains(nested)) {
        keys(nested, prefix + key.name() + ".");
      }
    }
    inside.pop();
  }

  /** Adds a record, and the unwrapped ones of its package. */
  private void addSources(RecordShape shape) {
    sources.add("`" + shape.type().getNestHost().getSimpleName() + "`");
    for (RecordShape.Part part : shape.parts()) {
      RecordShape inner = part.unwrapped();
      if (inner != null && inner.type().getPackageName().equals(home)) {
        addSources(inner);
      }
    }
  }

  private void row(String... cells) {
    for (String cell : List.of(cells)) {
      text.append("| ").append(cell.replace("|", "\\|")).append(' ');
    }
    text.append("|\n");
  }
}
