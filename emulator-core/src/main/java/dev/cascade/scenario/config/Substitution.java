package dev.cascade.scenario.config;

import dev.cascade.node.Suggestion;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Tree.Kind;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Quotes;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces {@code $(name)} with values from the {@code configuration}. A value that is exactly
 * {@code $(name)} becomes the referenced value, of any type; inside a string, the value is
 * interpolated.
 */
public final class Substitution {
  /** A reference, escaped or not; or an escaped bracket, whatever follows it. */
  private static final Pattern REFERENCE =
      Pattern.compile("\\$?\\$(?:\\(([^()\\s]*)\\)|\\{([^{}\\s]*)\\})|\\$\\$[({]");

  private static final int MAX_DEPTH = 50;

  /** Limit on the total size of expanded references; a few lines could otherwise exhaust memory. */
  private static final int MAX_SIZE = YamlParser.MAX_NODES;

  private static final int TEXT_PER_NODE = 64;

  private final Mapping configuration;
  private final Problems problems;
  private final Map<String, Tree> resolved = new TreeMap<>();
  private final TreeSet<String> used = new TreeSet<>();
  private final List<String> open = new ArrayList<>();
  private int size;

  public Substitution(Mapping configuration, Problems problems) {
    this.configuration = configuration;
    this.problems = problems;
  }

  /** The tree with all references resolved. */
  public Tree in(Tree tree) {
    return replaced(tree, this::scalar);
  }

  private static Tree replaced(Tree tree, Function<Scalar, Tree> replacement) {
    if (tree instanceof Mapping mapping) {
      Map<String, Mapping.Entry> entries = new LinkedHashMap<>();
      mapping
          .entries()
          .forEach(
              (key, entry) ->
                  entries.put(
                      key, new Mapping.Entry(entry.key(), replaced(entry.value(), replacement))));
      return new Mapping(mapping.location(), entries);
    }
    if (tree instanceof Sequence sequence) {
      return new Sequence(
          sequence.location(),
          sequence.items().stream().map(item -> replaced(item, replacement)).toList());
    }
    return replacement.apply((Scalar) tree);
  }

  /** The tree in which what looks like a reference is escaped, so that it reads back as it is. */
  public static Tree escaped(Tree tree) {
    return replaced(
        tree, scalar -> Scalar.of(scalar.location(), escaped(scalar.text()), scalar.scalarKind()));
  }

  /** The same for one text. */
  public static String escaped(String text) {
    return REFERENCE
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement("$" + found.group()));
  }

  /** The values of the configuration that the trees so far have referred to, also indirectly. */
  public List<Tree> usedValues() {
    return used.stream().flatMap(name -> Stream.ofNullable(configuration.get(name))).toList();
  }

  /** Warns of entries that nothing has referred to. */
  public void warnOfUnused() {
    configuration
        .entries()
        .forEach(
            (name, entry) -> {
              in(entry.value());
              if (!used.contains(name)) {
                problems.warn(
                    entry.key(),
                    "The configuration ("
                        + name
                        + ") is used nowhere. Maybe write $("
                        + name
                        + ") where it belongs?");
              }
            });
  }

  private Tree scalar(Scalar scalar) {
    if (!scalar.text().contains("$")) {
      return scalar;
    }
    Matcher reference = REFERENCE.matcher(scalar.text());
    StringBuilder text = new StringBuilder();
    while (reference.find()) {
      String name = reference.group(1);
      Location at = scalar.location(reference.start());
      if (reference.group().startsWith("$$")) {
        reference.appendReplacement(text, Matcher.quoteReplacement(reference.group().substring(1)));
        continue;
      }
      String advice =
          scalar.text().strip().matches("(?s).*\\s.*")
              ? " If it belongs to a script, write $%s.".formatted(reference.group())
              : "";
      if (name == null) {
        problems.error(
            at,
            "The reference ("
                + reference.group()
                + ") has the wrong brackets. Maybe $("
                + reference.group(2)
                + ")?"
                + advice);
        return broken(scalar);
      }

      Tree value = lookUp(name, at, advice);
      if (reference.group().equals(scalar.text())) {
        return value;
      }
      if (!(value instanceof Scalar inner)) {
        problems.error(
            at,
            "The configuration ("
                + name
                + ") is "
                + value.kind()
                + ", which cannot be inserted into a string.");
        return broken(scalar);
      }
      if (inner.isBroken()) {
        return inner;
      }
      reference.appendReplacement(text, Matcher.quoteReplacement(inner.text()));
    }
    reference.appendTail(text);
    if (text.toString().equals(scalar.text())) {
      return scalar;
    }
    Kind kind = scalar.quotes() == Quotes.NONE ? YamlParser.kindOf(text.toString()) : Kind.TEXT;
    return new Scalar(scalar.location(), text.toString(), kind, Quotes.UNTRACEABLE);
  }

  private static Scalar broken(Tree tree) {
    return Scalar.of(tree.location(), "", Kind.BROKEN);
  }

  private Tree lookUp(String name, Location at, String advice) {
    used.add(name);
    Tree known = resolved.get(name);
    if (known == null) {
      known = resolve(name, at, advice);
    }
    if (size <= MAX_SIZE) {
      size += size(known);
      if (size <= MAX_SIZE) {
        return Relocation.of(known, defined -> defined.usedAt(at));
      }
      problems.error(at, "The references to the configuration grow too large.");
    }
    return broken(known);
  }

  /** The size in nodes; a long string counts as several. */
  private static int size(Tree tree) {
    return tree instanceof Scalar scalar
        ? 1 + scalar.text().length() / TEXT_PER_NODE
        : Relocation.nodes(tree);
  }

  private Tree resolve(String name, Location at, String advice) {
    Tree value = configuration.get(name);
    if (value == null) {
      problems.error(
          at,
          "The configuration ("
              + name
              + ") does not exist."
              + Suggestion.maybe(name, configuration.entries().keySet())
              + advice);
    } else if (open.contains(name)) {
      List<String> circle = new ArrayList<>(open.subList(open.indexOf(name), open.size()));
      circle.add(name);
      problems.error(
          configuration.keyLocation(name),
          "The configuration has a circular reference (" + String.join(" -> ", circle) + ").");
      value = null;
    } else if (open.size() == MAX_DEPTH) {
      problems.error(at, "The configuration (" + name + ") is nested too deeply.");
      value = null;
    }
    if (value == null) {
      return Scalar.of(at, "", Kind.BROKEN);
    }
    open.add(name);
    Tree result = in(value);
    open.remove(open.size() - 1);
    resolved.put(name, result);
    return result;
  }
}
