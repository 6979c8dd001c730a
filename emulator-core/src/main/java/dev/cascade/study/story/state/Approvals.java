package dev.cascade.study.story.state;

import com.google.re2j.Pattern;
import dev.cascade.node.Suggestion;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.config.YamlWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file in which the owners of a story say what is harmless, or known.
 *
 * @param text the file as it is written; empty if there is none
 */
public record Approvals(
    String text, List<String> ignored, List<Approved> approved, List<Accepted> accepted) {
  public static final Approvals NONE = new Approvals("", List.of(), List.of(), List.of());

  private static final String EXAMPLE =
      "Maybe begin it with \"- approve:\", \"- ignore:\" or \"- accept:\"?";

  /** An end state, and its line in the file. */
  public record Approved(int line, Difference difference) {}

  /** The message of a violated assertion, and its line in the file. */
  public record Accepted(int line, String message) {}

  /**
   * Reads a file, which need not exist.
   *
   * @throws dev.cascade.scenario.ScenarioException if it has a mistake
   */
  public static Approvals read(Path file) {
    return Files.exists(file) ? parse(ScenarioSource.file(file)) : NONE;
  }

  static Approvals parse(ScenarioSource source) {
    Approvals all =
        new Approvals(source.text(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    if (source.text().lines().allMatch(line -> line.matches("\\s*(#.*)?"))) {
      return all;
    }
    Problems problems = new Problems();
    Tree tree = YamlParser.parse(source, problems);
    if (tree instanceof Tree.Sequence list) {
      list.items().forEach(item -> all.add(item, problems));
    } else if (tree != null) {
      problems.error(tree.location(), "The file must be a list. " + EXAMPLE);
    }
    problems.throwIfAny();
    return all;
  }

  private void add(Tree item, Problems problems) {
    int line = item.location().line();
    if (!(item instanceof Tree.Mapping entry)) {
      problems.error(item.location(), "This entry has no key. " + EXAMPLE);
    } else if (entry.get("ignore") != null) {
      allow(entry, problems, "ignore");
      // The stars of a mask would ignore more.
      String pattern =
          Objects.requireNonNullElse(entry.text("ignore"), "").strip().replaceAll("\\s+", " ");
      if (!pattern.contains(" ")) {
        problems.error(
            entry.valueLocation("ignore"),
            "It needs a store, and a table, column or key of that. Maybe db payments.attempts?");
      }
      ignored.add(pattern);
    } else if (entry.get("accept") != null) {
      allow(entry, problems, "accept");
      var _ = textOf(entry, "reason", problems);
      accepted.add(new Accepted(line, textOf(entry, "accept", problems)));
    } else if (entry.get("approve") != null) {
      allow(entry, problems, "approve", "difference");
      differenceIn(entry, problems).ifPresent(one -> approved.add(new Approved(line, one)));
    } else {
      problems.error(item.location(), "This entry has no known key. " + EXAMPLE);
    }
  }

  private static void allow(Tree.Mapping entry, Problems problems, String... own) {
    List<String> keys = Stream.concat(Stream.of(own), Stream.of("reason")).toList();
    for (String key : entry.without(keys).entries().keySet()) {
      problems.error(
          entry.keyLocation(key),
          "The key (%s) does not belong here.%s".formatted(key, Suggestion.maybe(key, keys)));
    }
  }

  private static String textOf(Tree.Mapping entry, String key, Problems problems) {
    String text = plain(Objects.requireNonNullElse(entry.text(key), ""));
    if (text.isEmpty()) {
      problems.error(entry.valueLocation(key), "This entry needs a text as its %s.".formatted(key));
    }
    return text;
  }

  private static Optional<Difference> differenceIn(Tree.Mapping entry, Problems problems) {
    String heading = textOf(entry, "approve", problems);
    List<String> lines = Objects.requireNonNullElse(entry.text("difference"), "").lines().toList();
    Optional<Difference> found =
        Stream.of(Difference.Kind.values())
            .filter(kind -> kind.words.equals(heading) && !lines.isEmpty())
            .map(kind -> new Difference(kind, lines))
            .findFirst();
    if (found.isEmpty()) {
      problems.error(
          entry.location(),
          "An approval needs the heading and the difference that a failure has shown. Maybe copy it from the proposed file?");
    }
    return found;
  }

  private static String plain(String text) {
    return Difference.printable(text).replaceAll("\\s+", " ").strip();
  }

  /** Takes the text of a place or a field. A star stands for any text. */
  Predicate<String> isIgnored() {
    return ignored.isEmpty()
        ? _ -> false
        : Pattern.compile(
                ignored.stream()
                    .map(
                        one ->
                            Stream.of(one.split("\\*", -1))
                                .map(Pattern::quote)
                                .collect(Collectors.joining(".*")))
                    .collect(Collectors.joining("|", "(?s)(?:", ")(?:\\..*)?")))
            ::matches;
  }

  /** Returns the line that approves an end state. */
  public Optional<Integer> lineOf(Difference difference) {
    return approved.stream()
        .filter(one -> plain(one.difference.text()).equals(plain(difference.text())))
        .map(Approved::line)
        .findFirst();
  }

  /** Returns the line that accepts a violation. */
  public Optional<Integer> lineOf(String message) {
    return accepted.stream()
        .filter(one -> one.message.equals(plain(message)))
        .map(Accepted::line)
        .findFirst();
  }

  /** The lines of all that it approves or accepts, in their order. */
  public List<Integer> lines() {
    return Stream.concat(
            approved.stream().map(Approved::line), accepted.stream().map(Accepted::line))
        .sorted()
        .toList();
  }

  /** Returns the file with further approvals at its end. */
  public String with(Collection<Difference> differences) {
    StringBuilder all = new StringBuilder(text.isBlank() ? "" : text.stripTrailing() + "\n");
    for (Difference one : differences) {
      all.append("- approve: ").append(one.kind().words).append("\n  difference: |\n");
      all.append(String.join("\n", one.lines()).indent(4));
    }
    return text.contains("\r\n") ? all.toString().replaceAll("\r?\n", "\r\n") : all.toString();
  }

  /** The entry that accepts a violation, once it has a reason. */
  public static List<String> entryFor(String message) {
    return List.of("- accept: " + YamlWriter.inFlow(plain(message)), "  reason: ");
  }
}
