package dev.cascade.cli.story;

import dev.cascade.cli.process.UsageException;
import dev.cascade.run.Shell;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.text.Masking;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command or script of a story, and the place of its approvals. */
public final class ScriptOptions {
  /** The request. Only the command can declare it, as it follows the scenario. */
  public final List<String> command = new ArrayList<>();

  @Option(
      names = "--script",
      paramLabel = "FILE",
      description =
          "A script in place of that command. It prepares and checks, and calls story attempt and story settle.")
  @Nullable Path script;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "A text that the command or script finds in its folder; may be repeated.")
  List<Path> files = new ArrayList<>();

  @Option(
      names = "--software",
      paramLabel = "DIR",
      description = "An installation outside /usr that it needs; may be repeated.")
  List<Path> software = new ArrayList<>();

  @Option(
      names = "--approvals",
      paramLabel = "FILE",
      description =
          "The approved end states. Default: SCENARIO.STORY.approved.yaml beside the scenario, where STORY is the script's name or the URL's path.")
  @Nullable Path approvals;

  /** Whether the first start is an attempt, so that the story needs no other. */
  public boolean isOptional;

  private boolean isLeftOut() {
    return isOptional && command.isEmpty() && script == null;
  }

  /** The text of the script. Linux would take a CR for a part of each line. */
  public String text() {
    if (isLeftOut()) {
      return "#!/bin/sh\n";
    } else if (command.isEmpty() == (script == null)) {
      throw new UsageException(
          "A story needs either a command or --script. Maybe add: -- curl -fsS -X POST http://shop:8080/orders");
    } else if (script == null) {
      return ScriptedSystem.scriptOf(command);
    }
    String text = ScenarioSource.file(script).text().replace("\r\n", "\n");
    if (!text.startsWith("#!")) {
      throw new UsageException(
          "The script (%s) must name its interpreter in its first line. Maybe #!/bin/sh"
              .formatted(script));
    }
    return text;
  }

  /** The programs without which it cannot begin. */
  public List<String> programs() {
    List<String> line =
        List.of(text().lines().findFirst().orElseThrow().substring(2).strip().split("\\s+", -1));
    boolean isByEnv = line.size() == 2 && line.getFirst().endsWith("/env");
    return List.of("bash", command.isEmpty() ? line.get(isByEnv ? 1 : 0) : command.getFirst());
  }

  public Map<String, String> files() {
    Map<String, String> texts = new TreeMap<>();
    for (Path file : files) {
      String text = ScenarioSource.file(file).text();
      if (texts.put(String.valueOf(file.getFileName()), text) != null) {
        throw new UsageException(
            "Two files (--file) have the name %s.".formatted(file.getFileName()));
      }
    }
    return texts;
  }

  public List<String> software() {
    return software.stream().map(one -> one.toAbsolutePath().toString()).toList();
  }

  /** A name for files: that of the script, or the path of the command's URL, or its program. */
  public String name() {
    if (isLeftOut()) {
      return "first-start";
    }
    String name =
        script != null
            ? stemOf(script)
            : command.stream()
                .filter(word -> word.matches("https?://[^/]+/[^?#]*\\w.*"))
                .map(url -> url.replaceFirst("https?://[^/]+/([^?#]*).*", "$1"))
                .findFirst()
                .orElse(command.getFirst());
    String plain = Masking.masked(name).replaceAll("\\W+", "-").replaceAll("^-|-$", "");
    return plain.isEmpty() ? "story" : plain.substring(0, Math.min(plain.length(), 60));
  }

  private static String stemOf(Path file) {
    return String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
  }

  public Path approvalsBeside(Path scenario) {
    return approvals != null
        ? approvals
        : scenario.resolveSibling("%s.%s.approved.yaml".formatted(stemOf(scenario), name()));
  }

  /** With a space before each word. The command comes last, or a mask in its place. */
  public String typed(boolean showsCommand) {
    return Stream.of(
            Stream.ofNullable(script).flatMap(one -> Stream.of("--script", one.toString())),
            files.stream().flatMap(one -> Stream.of("--file", one.toString())),
            software.stream().flatMap(one -> Stream.of("--software", one.toString())),
            Stream.ofNullable(approvals).flatMap(one -> Stream.of("--approvals", one.toString())),
            command.isEmpty()
                ? Stream.<String>empty()
                : Stream.concat(
                    Stream.of("--"), showsCommand ? command.stream() : Stream.of(Masking.MASK)))
        .flatMap(words -> words)
        .map(word -> " " + Shell.quoted(word))
        .collect(Collectors.joining());
  }
}
