package dev.cascade.scenario.guide;

import com.fasterxml.jackson.databind.JavaType;
import dev.cascade.node.Model;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.RecordShape.RecordKey;
import dev.cascade.scenario.config.Variants;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Generates a model's default configuration as YAML, with comments on units, sources and guesses
 * taken from the configuration records. Keys without a default are commented out.
 */
public final class ModelDefaults {
  private static final int COLUMNS = 100;

  private final StringBuilder text = new StringBuilder();
  private final Deque<Class<?>> inside = new ArrayDeque<>();

  private final Map<Class<?>, String> lists = new LinkedHashMap<>(); // the first key of each type

  private ModelDefaults() {}

  /** The defaults file of a model. */
  public static String of(Model<?> model) {
    ModelDefaults defaults = new ModelDefaults();
    defaults.comment(
        "", "Generated from the model's configuration by SchemaFileTest: not to be edited.");
    defaults.comment("", "%s: %s".formatted(model.name(), model.summary()));
    defaults.comment(
        "",
        "Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and"
            + " sources: %s.".formatted(ModelPage.of(model.getClass())));
    defaults.keys(model.configType(), "", false);
    return defaults.text.toString();
  }

  private void keys(Class<?> type, String indent, boolean isComment) {
    inside.push(type);
    for (RecordKey key : RecordShape.of(type).keys()) {
      key(key, indent, isComment);
    }
    inside.pop();
  }

  private void key(RecordKey key, String indent, boolean isComment) {
    text.append('\n');
    String about = key.description() == null ? "" : key.description() + " ";
    comment(
        indent, about + "(" + FieldGuide.type(key.type()) + (key.required() ? "; required)" : ")"));
    if (key.defaultText() == null) {
      String empty =
          key.required() || key.nullable() || key.sameAs() != null
              ? ""
              : key.type().isMapLikeType() ? " {}" : " []";
      line(indent, isComment || empty.isEmpty(), key.name() + ":" + empty);
    } else {
      line(indent, isComment, key.name() + ": " + key.defaultText());
    }
    mapping(key.type()).ifPresent(type -> expand(key, type, indent + "  "));
  }

  private void expand(RecordKey key, Class<?> type, String indent) {
    String first = key.type().isContainerType() ? lists.putIfAbsent(type, key.name()) : null;
    if (first == null) {
      keys(type, indent, true);
    } else {
      comment(indent, "Items have the keys of the first `" + first + "` above.");
    }
  }

  /** The record type to expand for a value; empty if there is none or it would recurse. */
  private Optional<Class<?>> mapping(JavaType type) {
    if (type.isContainerType()) {
      return mapping(type.getContentType());
    }
    Class<?> raw = type.getRawClass();
    boolean isOneOfSeveral = Variants.of(raw).isPresent();
    return isOneOfSeveral || !RecordShape.isMapping(raw) || inside.contains(raw)
        ? Optional.empty()
        : Optional.of(raw);
  }

  private void line(String indent, boolean isComment, String line) {
    text.append(isComment ? "# " + indent : indent).append(line).append('\n');
  }

  private void comment(String indent, String sentence) {
    StringBuilder line = new StringBuilder("#" + indent);
    for (String word : sentence.split("\\s+", -1)) {
      if (line.length() + 1 + word.length() > COLUMNS) {
        text.append(line).append('\n');
        line = new StringBuilder("#" + indent);
      }
      line.append(' ').append(word);
    }
    text.append(line).append('\n');
  }
}
