package dev.cascade.scenario.patch;

import dev.cascade.node.Suggestion;
import dev.cascade.scenario.Forms;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.Timing;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One change of a patch.
 *
 * @param value ignored by a removal
 * @param at where the path was written, for errors
 */
record Change(Operation operation, String path, Tree value, Location at) {
  private static final String SPEC = "spec";
  private static final int MAX_DEPTH = 50;

  /** The operation applied at a change's path. */
  enum Operation {
    SET,
    /** As a values file does: mappings key by key, list items by name. */
    MERGE,
    ADD,
    REMOVE;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The changed document. An invalid path is reported and changes nothing. */
  Mapping applyTo(Mapping document, Problems problems) {
    try {
      return new Descent(document, problems).changed();
    } catch (BadPathException bad) {
      problems.error(at, String.valueOf(bad.getMessage()));
      return document;
    }
  }

  @Override
  public String toString() {
    String shown = value instanceof Scalar scalar ? scalar.shown() : "(" + value.kind() + ")";
    return operation.word() + " " + path + (operation == Operation.REMOVE ? "" : "=" + shown);
  }

  private static final class BadPathException extends RuntimeException {
    private static final long serialVersionUID = 1;

    BadPathException(String message) {
      super(message, null, false, false);
    }
  }

  /** Descends the path, and rebuilds the nodes along it. */
  private final class Descent {
    private final List<String> segments = List.of(path.split("\\.", -1));
    private final Mapping document;
    private final Problems problems;

    Descent(Mapping document, Problems problems) {
      this.document = document;
      this.problems = problems;
      if (segments.size() > MAX_DEPTH) {
        throw new BadPathException("The path has more than %d parts.".formatted(MAX_DEPTH));
      }
    }

    Mapping changed() {
      String first = segments.get(0);
      if (first.equals(SPEC) || first.equals("metadata")) {
        Mapping changed = intoKey(document, 0, false);
        if (document.get(first) instanceof Mapping && !(changed.get(first) instanceof Mapping)) {
          throw new BadPathException("The key (%s) must hold a mapping.".formatted(first));
        }
        return changed;
      }
      List<String> known = new ArrayList<>(Section.keys());
      known.addAll(RecordShape.of(Timing.class).names());
      if (!known.contains(first)) {
        throw nowhere("there is no " + first, Suggestion.maybe(first, known));
      }
      return document.get(SPEC) instanceof Mapping spec
          ? document.with(SPEC, document.keyLocation(SPEC), intoKey(spec, 0, false))
          : document; // reported by the reader
    }

    private BadPathException nowhere(String why, String maybe) {
      return new BadPathException(
          "The path (%s) cannot be resolved: %s.%s".formatted(path, why, maybe));
    }

    /** The changed node; null if it is removed. */
    private @Nullable Tree into(Tree tree, int depth) {
      if (depth == segments.size()) {
        return switch (operation) {
          case SET -> value;
          case MERGE -> merged(tree);
          case ADD -> appended(tree);
          case REMOVE -> null;
        };
      }
      if (tree instanceof Sequence sequence) {
        return intoItem(sequence, depth);
      }
      if (tree instanceof Mapping mapping) {
        return intoKey(mapping, depth, isIn(Section.TOPOLOGY, depth - 1));
      }
      if (guessed((Scalar) tree) instanceof Mapping guess) {
        return intoKey(guess, depth, false);
      }
      throw isValue(segments.get(depth - 1), (Scalar) tree);
    }

    /** The guess that a value refers to, or null. A correction changes a copy, in one place. */
    private @Nullable Tree guessed(Scalar scalar) {
      String text = scalar.text();
      return text.startsWith("$(" + GuessedValue.PREFIX)
              && new ScenarioDocument(document).get(Section.CONFIGURATION) instanceof Mapping values
          ? values.get(text.substring(2, text.length() - 1))
          : null;
    }

    private BadPathException isValue(String key, Scalar scalar) {
      String text = scalar.shown();
      String maybe =
          text.matches("\\$\\([^()]*\\)")
              ? " Maybe %s configuration.%s?"
                  .formatted(
                      operation == Operation.ADD ? "add to" : "set",
                      text.substring(2, text.length() - 1))
              : "";
      return nowhere("(%s) is a value (%s)".formatted(key, text), maybe);
    }

    /** Where the name that begins at this depth ends: it may contain dots. */
    private int endOfName(int depth, Predicate<String> exists) {
      for (int end = segments.size(); end > depth + 1; end--) {
        if (exists.test(name(depth, end))) {
          return end;
        }
      }
      return depth + 1;
    }

    private String name(int depth, int end) {
      return String.join(".", segments.subList(depth, end));
    }

    private Tree intoItem(Sequence sequence, int depth) {
      int end = endOfName(depth, name -> sequence.find(name) >= 0);
      String name = name(depth, end);
      int index = sequence.find(name);
      if (index < 0) {
        throw nowhere(
            "no item is called (%s)".formatted(name),
            Suggestion.maybe(
                name, sequence.labels().stream().flatMap(Stream::ofNullable).toList()));
      }
      Tree item = into(sequence.items().get(index), end);
      return item == null ? sequence.without(index) : sequence.with(index, item);
    }

    private Mapping intoKey(Mapping mapping, int depth, boolean isEntry) {
      int end = endOfName(depth, name -> mapping.get(name) != null);
      String key = name(depth, end);
      Tree child = mapping.get(key);
      if (child != null) {
        Tree changed = into(child, end);
        return changed == null || isEmptiedSection(changed, depth)
            ? mapping.without(List.of(key))
            : mapping.with(key, mapping.keyLocation(key), changed);
      }
      if (isEntry && !RecordShape.of(Forms.Entry.class).names().contains(key)) {
        Tree config = mapping.get("config");
        if (config instanceof Scalar scalar && scalar.text().startsWith("$(")) {
          throw isValue("config", scalar); // its other settings would be lost
        }
        Mapping inner = config instanceof Mapping given ? given : Tree.emptyMapping(at);
        return mapping.with("config", mapping.keyLocation("config"), intoKey(inner, depth, false));
      }
      return mapping.with(key, at, created(mapping, key, depth));
    }

    /** The value of a key that the mapping lacks. */
    private Tree created(Mapping mapping, String key, int depth) {
      Set<String> keys = mapping.entries().keySet();
      if (depth > 0 && segments.get(depth - 1).equals(Section.CONFIGURATION.key)) {
        throw nowhere(
            "the configuration has no entry (%s)".formatted(key),
            keys.isEmpty()
                ? " It has none. Maybe a value by its own path, topology.NAME.replicas?"
                : among(key, keys));
      }
      if (operation == Operation.REMOVE) {
        throw nowhere("there is no " + key, keys.isEmpty() ? "" : among(key, keys));
      }
      if (depth == segments.size() - 1) {
        return operation == Operation.ADD ? new Sequence(at, List.of(value)) : value;
      }
      if (Section.isList(key)) {
        throw nowhere("there is no " + key, "");
      }
      return intoKey(Tree.emptyMapping(at), depth + 1, false);
    }

    /** Suggests the closest name, or lists all names if none is close. */
    private static String among(String word, Set<String> known) {
      String maybe = Suggestion.maybe(word, known);
      return maybe.isEmpty() ? " It has: " + String.join(", ", known) + "." : maybe;
    }

    /** The depth of the keys of the spec. */
    private int sectionDepth() {
      return segments.get(0).equals(SPEC) ? 1 : 0;
    }

    /** Whether the segment at this depth names an item of a section. */
    private boolean isIn(Section section, int depth) {
      return depth == sectionDepth() + 1 && segments.get(depth - 1).equals(section.key);
    }

    /** Whether a section has lost its last item; it is then left out. */
    private boolean isEmptiedSection(Tree changed, int depth) {
      boolean isEmpty =
          changed instanceof Sequence sequence
              ? sequence.items().isEmpty()
              : changed instanceof Mapping mapping && mapping.entries().isEmpty();
      return isEmpty
          && operation == Operation.REMOVE
          && depth == sectionDepth()
          && Section.keys().contains(segments.get(depth));
    }

    private Tree appended(Tree tree) {
      if (tree instanceof Sequence list) {
        return new Sequence(
            list.location(), Stream.concat(list.items().stream(), Stream.of(value)).toList());
      }
      if (!(tree instanceof Scalar scalar)) {
        throw nowhere("it is a mapping, and only lists take items", " Maybe set one of its keys?");
      }
      if (!scalar.isNull()) {
        throw isValue(segments.get(segments.size() - 1), scalar);
      }
      return new Sequence(at, List.of(value));
    }

    private Tree merged(Tree old) {
      if (old instanceof Scalar
          || !(value instanceof Mapping changes)
          || changes.get("distribution") != null) {
        return value;
      }
      Tree result = old;
      for (Map.Entry<String, Mapping.Entry> entry : changes.entries().entrySet()) {
        Mapping.Entry part = entry.getValue();
        Change below = new Change(operation, path + "." + entry.getKey(), part.value(), part.key());
        try {
          Tree changed = below.new Descent(document, problems).into(result, segments.size());
          result = changed == null ? result : changed;
        } catch (BadPathException bad) {
          problems.error(part.key(), String.valueOf(bad.getMessage()));
        }
      }
      return result;
    }
  }
}
