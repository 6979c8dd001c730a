package dev.cascade.scenario.config;

import dev.cascade.scenario.config.Tree.Kind;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/** Writes trees as YAML that {@link YamlParser} reads back to the same values. */
public final class YamlWriter {
  private static final int LONGEST_LINE = 100;

  private static final Pattern SIMPLE =
      Pattern.compile("(?!(?:yes|no|on|off)$)[\\w/$][\\w/.%$()-]*");

  /** YAML reads these as line breaks, and keeps them only as escapes in double quotes. */
  private static final Pattern OTHER_LINE_BREAK = Pattern.compile("[\\x85\\p{Zl}\\p{Zp}]");

  private YamlWriter() {}

  public static String write(Tree tree) {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(FlowStyle.BLOCK);
    options.setIndicatorIndent(2);
    options.setIndentWithIndicator(true);
    options.setWidth(LONGEST_LINE);
    options.setSplitLines(false);
    StringWriter text = new StringWriter();
    new Yaml(options).serialize(node(tree), text);
    return text.toString();
  }

  /** Writes a value on one line, as {@code --set} takes it. */
  public static String line(Tree tree) {
    if (tree instanceof Mapping mapping) {
      return mapping.entries().entrySet().stream()
          .map(entry -> inFlow(entry.getKey()) + ": " + line(entry.getValue().value()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (tree instanceof Sequence sequence) {
      return sequence.items().stream()
          .map(YamlWriter::line)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    Scalar scalar = (Scalar) tree;
    return scalar.scalarKind() == Kind.TEXT ? inFlow(scalar.text()) : scalar.text();
  }

  /** A text as it may stand between braces: plain if it is simple, otherwise quoted. */
  public static String inFlow(String text) {
    if (SIMPLE.matcher(text).matches() && YamlParser.kindOf(text) == Kind.TEXT) {
      return text;
    }
    StringBuilder quoted = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      boolean isPlain =
          character >= ' ' && character <= '~' && character != '"' && character != '\\';
      quoted.append(isPlain ? String.valueOf(character) : "\\u%04x".formatted((int) character));
    }
    return quoted.append('"').toString();
  }

  /** A comment line, without the characters that would end it or that YAML refuses. */
  public static String comment(String text) {
    return "# " + text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?") + "\n";
  }

  private static Node node(Tree tree) {
    if (tree instanceof Mapping mapping) {
      List<NodeTuple> tuples = new ArrayList<>();
      mapping
          .entries()
          .forEach((key, entry) -> tuples.add(new NodeTuple(text(key), node(entry.value()))));
      return new MappingNode(Tag.MAP, tuples, FlowStyle.BLOCK);
    }
    if (tree instanceof Sequence sequence) {
      List<Node> items = sequence.items().stream().map(YamlWriter::node).toList();
      boolean words = sequence.items().stream().allMatch(item -> item instanceof Scalar);
      return new SequenceNode(Tag.SEQ, items, words ? FlowStyle.FLOW : FlowStyle.BLOCK);
    }
    Scalar scalar = (Scalar) tree;
    return scalar.scalarKind() == Kind.TEXT ? text(scalar.text()) : plain(scalar.text());
  }

  /** A text, quoted if it would be read as something else. */
  private static Node text(String text) {
    if (OTHER_LINE_BREAK.matcher(text).find()) {
      return new ScalarNode(Tag.STR, text, null, null, ScalarStyle.DOUBLE_QUOTED);
    }
    if (text.indexOf('\n') >= 0) {
      return new ScalarNode(Tag.STR, text, null, null, ScalarStyle.LITERAL);
    }
    boolean plain = YamlParser.kindOf(text) == Kind.TEXT;
    return new ScalarNode(
        Tag.STR, text, null, null, plain ? ScalarStyle.PLAIN : ScalarStyle.DOUBLE_QUOTED);
  }

  /** A number or the like. With the tag that SnakeYAML's older rules give it, it stays unquoted. */
  private static Node plain(String text) {
    Tag tag = new Resolver().resolve(NodeId.scalar, text, true);
    return new ScalarNode(tag, text, null, null, ScalarStyle.PLAIN);
  }
}
