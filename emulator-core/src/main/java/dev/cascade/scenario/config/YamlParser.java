package dev.cascade.scenario.config;

import dev.cascade.scenario.Location;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Tree.Kind;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Quotes;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.AnchorNode;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Parses YAML into a {@link Tree}. SnakeYAML only composes nodes here and constructs nothing; files
 * are untrusted, so depth, aliases and the number of nodes are bounded.
 */
public final class YamlParser {
  /** Maximum number of nodes in a document after alias expansion. */
  static final int MAX_NODES = 1_000_000;

  /** Characters of one key, value or comment; the size of the largest file that 0.1 read. */
  private static final int MAX_TEXT = 4 << 20;

  private static final String TOO_LONG =
      "This text has more than " + MAX_TEXT + " characters. Maybe shorten it?";

  private static final int MAX_DEPTH = 50;
  private static final int MAX_ALIASES = 50;

  /** Custom resource definitions nest deeper than scenarios do. */
  private static final int MAX_FOREIGN_DEPTH = 100;

  /** Compose files merge shared settings into each service; MAX_NODES bounds the expansion. */
  private static final int MAX_FOREIGN_ALIASES = 10_000;

  /** Characters of a foreign text that count as one more node, as aliases can repeat long texts. */
  private static final int CHARACTERS_PER_NODE = 100;

  private static final Pattern INTEGER = Pattern.compile("[-+]?[0-9]+");
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
  private static final Set<String> NULLS = new TreeSet<>(List.of("", "~", "null", "Null", "NULL"));
  private static final Set<String> BOOLEANS =
      new TreeSet<>(List.of("true", "True", "TRUE", "false", "False", "FALSE"));
  private static final Set<String> BOOLEAN_KEYS =
      new TreeSet<>(List.of("yes", "no", "on", "off", "true", "false"));

  private final ScenarioSource source;
  private final Problems problems;
  private final boolean isForeign;
  private final List<Node> open = new ArrayList<>();
  private int nodes;
  private int tooMany;

  private YamlParser(ScenarioSource source, Problems problems, boolean isForeign) {
    this.isForeign = isForeign;
    this.source = source;
    this.problems = problems;
  }

  /** Parses a text that is no file. */
  static @Nullable Tree parse(String name, String text, Problems problems) {
    return parse(new ScenarioSource(name, text), problems);
  }

  /** Parses the document; if it is unusable, reports a problem and returns null. */
  public static @Nullable Tree parse(ScenarioSource source, Problems problems) {
    List<Tree> documents = new YamlParser(source, problems, false).parse();
    return documents.isEmpty() ? null : documents.get(0);
  }

  /**
   * Parses all documents of another tool's file. Any word may be a key, the last of two equal keys
   * counts, and a node with a tag such as {@code !reset} becomes a mapping from the tag to the
   * node. Problems never quote the file, which may hold secrets.
   */
  public static List<Tree> parseForeign(ScenarioSource source, Problems problems) {
    return new YamlParser(source, problems, true).parse();
  }

  private List<Tree> parse() {
    String text = source.text();
    if (!isPrintable(text)) {
      return List.of();
    }
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(ScenarioSource.MAX_BYTES + 1);
    options.setMaxAliasesForCollections(isForeign ? MAX_FOREIGN_ALIASES : MAX_ALIASES);
    options.setNestingDepthLimit(isForeign ? MAX_FOREIGN_DEPTH : MAX_DEPTH);
    try {
      Composer composer =
          new Composer(new ParserImpl(new LinearReader(text), options), new Resolver(), options);
      if (isForeign) {
        List<Tree> documents = new ArrayList<>();
        while (composer.checkNode() && tooMany == 0) {
          documents.add(convert(composer.getNode()));
        }
        return documents;
      }
      Node root = composer.getSingleNode();
      if (root == null) {
        problems.error(at(1, 1), "The file is empty.");
        return List.of();
      }
      return List.of(convert(root));
    } catch (MarkedYAMLException unparsable) {
      Mark mark = unparsable.getProblemMark();
      Location location = mark == null ? at(1, 1) : at(mark.getLine() + 1, mark.getColumn() + 1);
      problems.error(
          location,
          isForeign
              ? "This is not valid YAML or JSON. Maybe the file is cut off, or wrongly indented?"
              : explain(unparsable, lineOf(text, location.line())));
    } catch (YAMLException refused) {
      problems.error(at(1, 1), "The file is refused: " + refused.getMessage() + ".");
    } catch (NumberFormatException beyondUnicode) {
      problems.error(at(1, 1), "The file has an escape (\\U) that stands for no character.");
    } catch (IllegalArgumentException spaceInTag) {
      problems.error(
          at(1, 1), "The file has a tag (!) that ends with a space. Maybe quote the text?");
    }
    return List.of();
  }

  /** Reports the first character that YAML does not allow; returns whether there is none. */
  private boolean isPrintable(String text) {
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      if (!StreamReader.isPrintable(text.codePointAt(i))) {
        problems.error(
            locate(text, i),
            "The character (U+%04X) is not allowed in YAML.".formatted(text.codePointAt(i)));
        return false;
      }
    }
    return true;
  }

  /**
   * Looks ahead in the whole text. SnakeYAML 2.6 copies its window for each 1,024 characters of a
   * word, line or comment, which takes quadratic time.
   */
  private static final class LinearReader extends StreamReader {
    private final int[] characters;

    LinearReader(String text) {
      super(text);
      this.characters = text.codePoints().toArray();
    }

    @Override
    public int peek(int ahead) {
      if (ahead > MAX_TEXT) {
        throw new YAMLException(
            "line %d has a word, text or comment of more than %d characters"
                .formatted(getLine() + 1, MAX_TEXT));
      }
      int index = getIndex() + ahead;
      return index < characters.length ? characters[index] : 0;
    }

    @Override
    public String prefix(int length) {
      return new String(characters, getIndex(), Math.min(length, characters.length - getIndex()));
    }

    @Override
    public String prefixForward(int length) {
      String prefix = prefix(length);
      forward(length);
      return prefix;
    }
  }

  private static String explain(MarkedYAMLException unparsable, String line) {
    String problem = String.valueOf(unparsable.getProblem());
    String context = unparsable.getContext() == null ? "" : " " + unparsable.getContext();
    String message = "This is not valid YAML (" + problem + context + ").";
    if (problem.contains("\\t") || line.stripTrailing().matches("[ -]*\t.*")) {
      return "A tab cannot indent YAML. Maybe use spaces?";
    }
    if (line.contains("${")) {
      return message + " Maybe write $(name): a brace begins a mapping.";
    }
    if (context.contains("flow")) {
      return message + " Maybe quote the text, or give each key a line of its own?";
    }
    if (problem.contains("mapping values are not allowed")) {
      return message + " Maybe quote the text that has a colon in it?";
    }
    return message;
  }

  private Tree convert(Node node) {
    Location location = location(node);
    if (node instanceof AnchorNode anchor) {
      return convert(anchor.getRealNode());
    }
    if (isForeign && tooMany == 0 && node instanceof ScalarNode text) {
      nodes += text.getValue().length() / CHARACTERS_PER_NODE;
    }
    if (++nodes > MAX_NODES) {
      return tooMany++ > 0
          ? broken(location)
          : broken(
              location,
              "The document has more than %d nodes once its aliases are written out. Maybe use fewer aliases?"
                  .formatted(MAX_NODES));
    }
    if (open.contains(node)) {
      return broken(location, "This node contains itself through an alias.");
    }
    boolean isTagged = !node.getTag().startsWith("tag:yaml.org,2002:");
    if (isTagged && !isForeign) {
      return broken(
          location,
          "The tag (%s) is not allowed. Maybe leave it out?".formatted(node.getTag().getValue()));
    }
    open.add(node);
    try {
      Tree content = content(node, location);
      return isTagged
          ? Tree.emptyMapping(location).with(node.getTag().getValue(), location, content)
          : content;
    } finally {
      open.remove(open.size() - 1);
    }
  }

  private Tree content(Node node, Location location) {
    if (node instanceof MappingNode mapping) {
      return mapping(mapping, location);
    }
    if (node instanceof SequenceNode sequence) {
      return sequence(sequence, location);
    }
    return scalar((ScalarNode) node, location);
  }

  private Scalar broken(Location location, String message) {
    problems.error(location, message);
    return broken(location);
  }

  private static Scalar broken(Location location) {
    return Scalar.of(location, "", Kind.BROKEN);
  }

  private Mapping mapping(MappingNode node, Location location) {
    Map<String, Mapping.Entry> entries = new LinkedHashMap<>();
    List<Tree> merged = new ArrayList<>();
    for (NodeTuple tuple : node.getValue()) {
      Location keyLocation = location(tuple.getKeyNode());
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        problems.error(keyLocation, "A key must be a string, not a list or mapping.");
        continue;
      }
      Tree value = convert(tuple.getValueNode());
      if (!checkKey(key, keyLocation)) {
        continue;
      }
      if (isPlain(key) && key.getValue().equals("<<")) {
        merged.addAll(value instanceof Sequence several ? several.items() : List.of(value));
        continue;
      }
      Mapping.Entry before = entries.get(key.getValue());
      if (before != null && !isForeign) {
        problems.error(
            keyLocation,
            "The key ("
                + key.getValue()
                + ") is already defined in line "
                + before.key().line()
                + ". Maybe remove one?");
        continue;
      }
      entries.put(key.getValue(), new Mapping.Entry(keyLocation, value));
    }
    merged.forEach(other -> merge(other, entries));
    return new Mapping(location, entries);
  }

  /** YAML's merge key: adds the keys of another mapping that are not there yet. */
  private void merge(Tree other, Map<String, Mapping.Entry> entries) {
    if (other instanceof Mapping mapping) {
      mapping.entries().forEach(entries::putIfAbsent);
    } else if (!(other instanceof Scalar scalar && scalar.isBroken())) {
      problems.error(
          other.location(),
          "A merge key (<<) takes a mapping, not %s. Maybe <<: *name, after &name on a mapping?"
              .formatted(other.kind()));
    }
  }

  private boolean checkKey(ScalarNode key, Location location) {
    String text = key.getValue();
    if (text.length() > MAX_TEXT) {
      problems.error(location, TOO_LONG);
      return false;
    }
    if (!isPlain(key) || isForeign) {
      return true;
    }
    if (BOOLEAN_KEYS.contains(text.toLowerCase(Locale.ROOT))) {
      problems.error(
          location,
          "The key ("
              + text
              + ") is a boolean to many YAML readers. Maybe quote it, or choose another name?");
      return false;
    }

    if (NULLS.contains(text)) {
      problems.error(location, "A key is missing before the colon.");
      return false;
    }
    return true;
  }

  private Sequence sequence(SequenceNode node, Location location) {
    List<Tree> items = new ArrayList<>();
    for (Node item : node.getValue()) {
      items.add(convert(item));
    }
    return new Sequence(location, items);
  }

  private Scalar scalar(ScalarNode node, Location location) {
    if (node.getValue().length() > MAX_TEXT) {
      return broken(location, TOO_LONG);
    }
    Kind kind = isPlain(node) ? kindOf(node.getValue()) : Kind.TEXT;
    return new Scalar(location, node.getValue(), kind, quotes(node));
  }

  /** Infers the type of an unquoted scalar. */
  public static Kind kindOf(String text) {
    if (NULLS.contains(text)) {
      return Kind.NULL;
    }
    if (BOOLEANS.contains(text)) {
      return Kind.BOOLEAN;
    }
    if (INTEGER.matcher(text).matches()) {
      return Kind.INTEGER;
    }
    return DECIMAL.matcher(text).matches() ? Kind.DECIMAL : Kind.TEXT;
  }

  private static boolean isPlain(ScalarNode node) {
    return node.getScalarStyle() == ScalarStyle.PLAIN;
  }

  private static Quotes quotes(ScalarNode node) {
    Quotes quotes =
        switch (node.getScalarStyle()) {
          case PLAIN -> Quotes.NONE;
          case SINGLE_QUOTED -> Quotes.SINGLE;
          case DOUBLE_QUOTED -> Quotes.DOUBLE;
          default -> Quotes.UNTRACEABLE;
        };
    int typed = quotes == Quotes.NONE ? 0 : 2;
    for (char character : node.getValue().toCharArray()) {
      typed += quotes.typedLength(character);
    }
    // Another length means escapes or folded lines.
    boolean traceable = node.getEndMark().getIndex() - node.getStartMark().getIndex() == typed;
    return traceable ? quotes : Quotes.UNTRACEABLE;
  }

  private Location location(Node node) {
    return at(node.getStartMark().getLine() + 1, node.getStartMark().getColumn() + 1);
  }

  private Location at(int line, int column) {
    return Location.of(source.name(), line, column);
  }

  private Location locate(String text, int index) {
    int line = 1;
    int column = 1;
    for (int i = 0; i < Math.min(index, text.length()); i++) {
      boolean newLine = text.charAt(i) == '\n';
      line += newLine ? 1 : 0;
      column = newLine ? 1 : column + 1;
    }
    return at(line, column);
  }

  private static String lineOf(String text, int line) {
    return text.lines().skip(line - 1L).findFirst().orElse("");
  }
}
