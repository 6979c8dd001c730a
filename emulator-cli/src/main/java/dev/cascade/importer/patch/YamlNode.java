package dev.cascade.importer.patch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/** A node of YAML as it is written: with its first and last character, and with its aliases. */
final class YamlNode {
  /** Stands for each character of a template's action inside a value. */
  static final char MASK = '\u039E';

  private static final Pattern ACTION = Pattern.compile("(?s)\\{\\{.{0,4000}?}}");
  private static final Pattern ANCHOR_AND_TAG = Pattern.compile("(?:[&!]\\S*+\\s++){0,2}");
  private static final int MAX_MERGES = 5;

  enum Kind {
    SCALAR,
    MAPPING,
    LIST,
    ALIAS
  }

  final Kind kind;

  /** The items of a list, or the values of a mapping. */
  final List<YamlNode> children = new ArrayList<>();

  int start;
  int end;
  boolean isFlow;
  boolean isPlain;
  String value = "";

  /** Its key, if it is a value of a mapping. */
  @Nullable YamlNode key;

  private @Nullable YamlNode target;
  private @Nullable YamlNode openKey;

  private YamlNode(Kind kind) {
    this.kind = kind;
  }

  /** The documents of a text, as a list; an empty one if the text is no YAML. */
  static YamlNode parse(String written, boolean isTemplate) {
    // The parser counts code points, and a String does not.
    String text =
        (isTemplate ? masked(written) : written).replaceAll("[^\\x{0}-\\x{FFFF}]", "\uFFFD\uFFFD");
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(text.length() + 1);
    Parser parser = new ParserImpl(new StreamReader(text), options);
    Deque<YamlNode> open = new ArrayDeque<>(List.of(new YamlNode(Kind.LIST)));
    Map<String, YamlNode> anchors = new LinkedHashMap<>();
    try {
      while (!parser.checkEvent(Event.ID.StreamEnd)) {
        Event event = parser.getEvent();
        if (event instanceof CollectionEndEvent) {
          YamlNode node = open.pop();
          node.end = node.isFlow ? event.getEndMark().getIndex() : node.last().end;
        } else if (event instanceof NodeEvent begun) {
          YamlNode node = of(begun, text, anchors);
          open.element().add(node);
          if (event instanceof CollectionStartEvent) {
            open.push(node);
          }
        }
      }
      return open.element();
    } catch (YAMLException | IllegalArgumentException broken) {
      return new YamlNode(Kind.LIST);
    }
  }

  /** A template whose actions are blank where a line has nothing else, and letters elsewhere. */
  private static String masked(String template) {
    String mask = String.valueOf(MASK);
    return ACTION
        .matcher(template)
        .replaceAll(action -> action.group().replaceAll("[^\\r\\n]", mask))
        .replaceAll("(?m)^", "\0")
        .transform(
            text ->
                Pattern.compile("\0[ \\t" + mask + "]++(?=\\R|$)")
                    .matcher(text)
                    .replaceAll(line -> " ".repeat(line.group().length() - 1)))
        .replace("\0", "");
  }

  private static YamlNode of(NodeEvent event, String text, Map<String, YamlNode> anchors) {
    YamlNode node =
        new YamlNode(
            event instanceof ScalarEvent
                ? Kind.SCALAR
                : event instanceof AliasEvent
                    ? Kind.ALIAS
                    : event instanceof MappingStartEvent ? Kind.MAPPING : Kind.LIST);
    node.start = event.getStartMark().getIndex();
    node.end = event.getEndMark().getIndex();
    Matcher before = ANCHOR_AND_TAG.matcher(text).region(node.start, node.end);
    node.start = before.lookingAt() ? before.end() : node.start;
    if (event instanceof ScalarEvent scalar) {
      node.value = scalar.getValue();
      node.isPlain = scalar.isPlain();
      while (node.end > node.start && Character.isWhitespace(text.charAt(node.end - 1))) {
        node.end--;
      }
    } else if (event instanceof CollectionStartEvent collection) {
      node.isFlow = collection.isFlow();
    }
    if (event instanceof AliasEvent) {
      node.target = anchors.get(event.getAnchor());
    } else if (event.getAnchor() != null) {
      anchors.put(event.getAnchor(), node);
    }
    return node;
  }

  private void add(YamlNode node) {
    if (kind == Kind.MAPPING && openKey == null) {
      openKey = node;
    } else {
      node.key = openKey;
      openKey = null;
      children.add(node);
    }
  }

  YamlNode last() {
    return children.get(children.size() - 1);
  }

  /** The node that an alias stands for; else itself. */
  YamlNode real() {
    return target == null ? this : target;
  }

  /** Where its entry begins: at its key, if it has one. */
  int entryStart() {
    return key == null ? start : key.start;
  }

  boolean isNull() {
    return isPlain && value.matches("|~|null");
  }

  boolean isCollection() {
    return real().kind == Kind.MAPPING || real().kind == Kind.LIST;
  }

  /** The value of a key, also a merged one; or the item of this index or name. */
  @Nullable YamlNode get(String step) {
    YamlNode node = real();
    if (node.kind != Kind.LIST) {
      return node.entry(step, MAX_MERGES);
    }
    if (step.matches("[0-9]{1,6}")) {
      int index = Integer.parseInt(step);
      return index < node.children.size() ? node.children.get(index) : null;
    }
    return node.children.stream()
        .filter(item -> item.text("name").equals(step))
        .findFirst()
        .or(
            () ->
                node.children.stream()
                    .filter(one -> one.text("name").indexOf(MASK) >= 0)
                    .findFirst())
        .orElse(null);
  }

  private @Nullable YamlNode entry(String name, int merges) {
    YamlNode found = own(name);
    YamlNode merged = merges == 0 ? null : own("<<");
    if (found == null && merged != null) {
      for (YamlNode other : merged.kind == Kind.LIST ? merged.children : List.of(merged)) {
        found = found != null ? found : other.real().entry(name, merges - 1);
      }
    }
    return found;
  }

  /** Of two equal keys, the last one counts. */
  private @Nullable YamlNode own(String name) {
    YamlNode found = null;
    for (YamlNode child : children) {
      found = child.key != null && child.key.value.equals(name) ? child : found;
    }
    return found;
  }

  @Nullable YamlNode at(List<String> path) {
    YamlNode node = this;
    for (String step : path) {
      node = node == null ? null : node.get(step);
    }
    return node;
  }

  /** The scalar under some keys; empty if there is none. */
  String text(String... keys) {
    YamlNode node = this;
    for (String name : keys) {
      node = node == null ? null : node.real().entry(name, MAX_MERGES);
    }
    return node == null ? "" : node.real().value;
  }

  /** Its content as maps, lists, numbers and texts, to a depth. */
  Object content(int depth) {
    YamlNode node = real();
    if (depth == 0 || !isCollection()) {
      return node.isPlain && node.value.matches("[0-9]{1,9}")
          ? Integer.valueOf(node.value)
          : node.value;
    }
    Map<String, Object> entries = new LinkedHashMap<>();
    List<Object> items = new ArrayList<>();
    for (YamlNode child : node.children) {
      if (child.key == null) {
        items.add(child.content(depth - 1));
      } else {
        entries.put(child.key.value, child.content(depth - 1));
      }
    }
    return node.kind == Kind.LIST ? items : entries;
  }

  /** The keys that lead towards a character of the text, up to the first list. */
  List<String> keysTo(int index) {
    for (YamlNode child : children) {
      if (child.key != null && child.start <= index && index < child.end) {
        return Declared.joined(List.of(child.key.value), child.keysTo(index));
      }
    }
    return List.of();
  }
}
