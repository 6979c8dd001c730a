package dev.cascade.importer.patch;

import dev.cascade.importer.Reading;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Rendered;
import dev.cascade.importer.repository.Stage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An object or a compose service as import read it, and the way back to the user's files.
 *
 * @param rendered null if import read the file itself
 * @param path that of the object in the text
 */
record Declared(String source, @Nullable Rendered rendered, YamlText text, List<String> path) {

  private static final Pattern VALUES = Pattern.compile("\\.Values((?:\\.\\w++)++)");
  private static final Pattern ACTIONS = Pattern.compile("(?:\\s*+\\{\\{.*+)*+");

  /** A path in one of the user's files. */
  record Slot(Path file, boolean isTemplate, List<String> path) {
    YamlText in(Texts texts) {
      return new YamlText(texts.of(file), isTemplate);
    }

    /** The number of its steps that the file lacks. */
    int missing(Texts texts) {
      return path.size() - in(texts).depth(path);
    }
  }

  /** A line of a file or of rendered manifests. */
  record Line(String source, int number) {
    /** That of a value which was read; empty for other origins. */
    static Optional<Line> of(Origin origin) {
      return origin instanceof Origin.Read read && read.line() > 0
          ? Optional.of(new Line(read.file(), read.line()))
          : Optional.empty();
    }

    String text(Reading reading, Texts texts) {
      Rendered rendered = reading.rendered(source);
      return rendered == null ? texts.of(Path.of(source)) : rendered.text();
    }
  }

  /** The Kubernetes object that has a line. */
  static Optional<Declared> object(Line line, Reading reading, Texts texts) {
    YamlText text = new YamlText(line.text(reading, texts), false);
    return objects(text)
        .filter(path -> text.line(path) <= line.number())
        .reduce((earlier, later) -> later)
        .map(path -> new Declared(line.source(), reading.rendered(line.source()), text, path));
  }

  /** The service of a compose file. */
  static Optional<Declared> service(Path file, String name, Texts texts) {
    YamlText text = new YamlText(texts.of(file), false);
    return Optional.of(List.of("0", "services", name))
        .filter(path -> text.root.at(path) != null)
        .map(path -> new Declared(file.toString(), null, text, path));
  }

  private static Stream<List<String>> objects(YamlText text) {
    return IntStream.range(0, text.root.children.size())
        .mapToObj(String::valueOf)
        .flatMap(
            document -> {
              YamlNode items = text.root.at(List.of(document, "items"));
              return items == null
                  ? Stream.of(List.of(document))
                  : IntStream.range(0, items.children.size())
                      .mapToObj(item -> List.of(document, "items", String.valueOf(item)));
            });
  }

  YamlNode node() {
    return text.nearest(path);
  }

  static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** The places from which a path in it may come, the likeliest first. */
  List<Slot> slots(List<String> inner, Texts texts) {
    if (rendered == null) {
      return List.of(new Slot(Path.of(source), false, joined(path, inner)));
    }
    List<Path> files = new ArrayList<>(rendered.files());
    Collections.reverse(files);
    Path template = rendered.template();
    return template == null
        ? files.stream()
            .flatMap(file -> namesakes(file, false, inner, texts))
            .sorted(Comparator.comparingInt(slot -> slot.missing(texts)))
            .toList()
        : namesakes(template, true, inner, texts)
            .flatMap(slot -> inChart(slot, inner, files, texts))
            .toList();
  }

  /** A kustomization may add to a name, and a template may compute it. */
  private Stream<Slot> namesakes(Path file, boolean isTemplate, List<String> inner, Texts texts) {
    YamlText other = new YamlText(texts.of(file), isTemplate);
    return objects(other)
        .filter(
            object ->
                fits(other.nearest(object).text("kind"), node().text("kind"))
                    && fits(
                        other.nearest(object).text("metadata", "name"),
                        node().text("metadata", "name")))
        .sorted(
            Comparator.comparing(
                object -> -other.nearest(object).text("metadata", "name").length()))
        .limit(isTemplate ? Long.MAX_VALUE : 1)
        .map(object -> new Slot(file, isTemplate, joined(object, inner)));
  }

  private static boolean fits(String written, String result) {
    return !written.isEmpty()
        && Stream.of(written.split(YamlNode.MASK + "+")).allMatch(result::contains);
  }

  /** The values that a template uses at a path, and else the template itself. */
  private Stream<Slot> inChart(Slot slot, List<String> inner, List<Path> values, Texts texts) {
    YamlText template = slot.in(texts);
    YamlNode node = template.nearest(slot.path());
    int missing = slot.missing(texts);
    boolean isComputed = node.isNull() || node.value.indexOf(YamlNode.MASK) >= 0;
    if (!isComputed) {
      // What an included template adds to a mapping must not be added a second time.
      boolean isIncluded = missing > inner.size() + path.size() - text.depth(joined(path, inner));
      return isIncluded ? Stream.of() : Stream.of(slot);
    }
    Matcher following =
        ACTIONS.matcher(template.text).region(template.lineEnd(node.end), template.text.length());
    int start = template.lineStart(node.entryStart());
    String own =
        template.text.substring(
            start, following.lookingAt() && node.isNull() ? following.end() : node.end);
    String above = template.text.substring(template.lineStart(Math.max(0, start - 1)), start);
    List<String> rest = slot.path().subList(slot.path().size() - missing, slot.path().size());
    return VALUES
        .matcher(own + (above.contains("with ") ? above : ""))
        .results()
        .map(use -> joined(List.of(("0" + use.group(1)).split("\\.")), rest))
        .distinct()
        .flatMap(
            used ->
                values.stream()
                    .map(file -> new Slot(file, false, used))
                    .sorted(Comparator.comparingInt(one -> one.missing(texts))));
  }

  /** The files that it was made of. */
  static List<Path> filesOf(Rendered rendered) {
    List<Path> files = new ArrayList<>(rendered.files());
    Collections.reverse(files);
    return Stream.concat(files.stream(), Stream.ofNullable(rendered.template())).toList();
  }

  /** A chart's values for production. Its other values also count where nothing was audited. */
  static List<Path> productionValues(@Nullable Rendered rendered) {
    Path template = rendered == null ? null : rendered.template();
    return rendered == null || template == null
        ? List.of()
        : rendered.files().stream()
            .filter(
                file ->
                    Stage.of(template.toAbsolutePath().relativize(file.toAbsolutePath()).toString())
                        == Stage.PRODUCTION)
            .toList();
  }
}
