package dev.cascade.cli.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.command.Cookbook.Recipe;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Home;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.text.Paint;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.guide.FieldGuide;
import dev.cascade.scenario.guide.FieldGuide.Topic;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Documentation of scenario files, in the manner of {@code kubectl explain}. */
@Command(
    name = "explain",
    description = "Describes a key of scenario files: type, unit, default, meaning.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  ./cascade explain service.endpoints.calls.retries",
      "  ./cascade explain faults.latency",
      "  ./cascade explain gunicorn",
      "  ./cascade explain cron",
      "  ./cascade explain http_client_requests_total"
    })
public final class ExplainCommand implements Callable<Integer> {
  private static final int KEYS_SHOWN = 8;
  private static final String INDENT = "    ";

  /** Shell completion candidates. */
  static final class Topics implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      List<String> names = new ArrayList<>();
      for (Topic topic : FieldGuide.of(Models.catalog()).topics()) {
        names.add(topic.name());
      }
      names.addAll(Models.catalog().names());
      return names.stream().distinct().sorted().iterator();
    }
  }

  @Parameters(
      paramLabel = "PATH",
      arity = "0..1",
      completionCandidates = Topics.class,
      description =
          "A dotted key path, the name of a model, preset, fault or metric, or a keyword of the cookbook.")
  @Nullable String path;

  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    FieldGuide guide = FieldGuide.of(Models.catalog());
    Cookbook cookbook = Cookbook.read(Home.cookbook());
    Topic topic =
        path == null
            ? heading(
                "scenario",
                "The keys of a scenario's spec, then further topics. ./cascade explain NAME describes one.",
                guide.topics())
            : find(path, guide, cookbook);
    List<Recipe> recipes = path == null ? List.of() : cookbook.about(path.split("\\.", -1));
    if (output.isText()) {
      print(topic);
      PrintWriter out = output.screen().out();
      for (Recipe recipe : recipes) {
        out.println();
        wrapped("Recipe: " + recipe.question(), "  ").forEach(out::println);
        out.println(INDENT + recipe.page());
      }
      if (path == null && !cookbook.recipes().isEmpty()) {
        out.println(pointerToCookbook());
      }
      out.flush();
    } else {
      ObjectNode json = json(topic, path == null ? "" : path);
      ArrayNode parts = json.putArray("parts");
      topic.parts().get().forEach(part -> parts.add(json(part, part.name())));
      ArrayNode pages = json.putArray("recipes");
      for (Recipe recipe : recipes) {
        pages.addObject().put("question", recipe.question()).put("page", recipe.page().toString());
      }
      output.print(json);
    }
    return ExitCode.AS_EXPECTED.code;
  }

  /** The guide's topic, or else a heading for a keyword of the cookbook. */
  private static Topic find(String path, FieldGuide guide, Cookbook cookbook) {
    try {
      return guide.find(path);
    } catch (IllegalArgumentException unknown) {
      if (cookbook.about(path).isEmpty()) {
        throw new UsageException(
            unknown.getMessage()
                + (cookbook.recipes().isEmpty() ? "" : pointerToPages(path) + pointerToCookbook()));
      }
      String keys = String.join(", ", guide.pathsOf(path));
      return heading(
          path, keys.isEmpty() ? "" : "For the key, give its path: " + keys + ".", List.of());
    }
  }

  private static Topic heading(String name, String description, List<Topic> parts) {
    return new Topic(name, "", false, null, description, () -> parts);
  }

  private static String pointerToPages(String word) {
    List<Path> pages = ManualSearch.pagesAbout(word, Home.manual());
    return pages.isEmpty()
        ? ""
        : pages.stream()
            .map(page -> "\n" + INDENT + page)
            .collect(Collectors.joining("", "\n  These pages of the manual use that word:", ""));
  }

  private static String pointerToCookbook() {
    return "\n  The cookbook has recipes for common questions:\n" + INDENT + Home.cookbook();
  }

  private static ObjectNode json(Topic topic, String name) {
    return RunJson.MAPPER
        .createObjectNode()
        .put("name", name)
        .put("type", topic.type())
        .put("required", topic.required())
        .put("default", topic.defaultText())
        .put("description", topic.description());
  }

  private void print(Topic topic) {
    PrintWriter out = output.screen().out();
    Paint paint = output.paint();
    out.println(paint.bold(path == null ? topic.name() : path));
    wrapped(facts(topic, false), "  ").forEach(out::println);
    wrapped(topic.description(), "  ").forEach(out::println);
    List<Topic> parts = topic.parts().get();
    if (!parts.isEmpty()) {
      out.println();
    }
    for (Topic part : parts) {
      out.println("  " + paint.bold(part.name()));
      wrapped(facts(part, true), INDENT).forEach(line -> out.println(paint.dim(line)));
      wrapped(part.description(), INDENT).forEach(out::println);
    }
  }

  /** A topic's type and default; for a mapping its keys, unless they are listed below it anyway. */
  private static String facts(Topic topic, boolean withKeys) {
    List<String> facts = new ArrayList<>();
    boolean isList = topic.type().startsWith("a list");
    if (topic.type().isEmpty()) {
      return "";
    } else if (!topic.isJustKeys() || !withKeys) {
      facts.add(topic.type().replace("a text", "a string"));
    } else {
      List<String> keys = topic.parts().get().stream().map(Topic::name).toList();
      String shown = String.join(", ", keys.subList(0, Math.min(keys.size(), KEYS_SHOWN)));
      facts.add(
          keys.isEmpty()
              ? "no keys"
              : (isList ? "a list with the keys " : "keys: ")
                  + shown
                  + (keys.size() > KEYS_SHOWN ? " …" : ""));
    }
    if (topic.required()) {
      facts.add("required");
    } else if (topic.defaultText() != null) {
      facts.add("default " + topic.defaultText());
    }
    return String.join("; ", facts);
  }

  private static List<String> wrapped(String text, String indent) {
    return text.isBlank() ? List.of() : Wrapping.of(indent + text, indent.length());
  }
}
