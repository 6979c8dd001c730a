package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.ImportException;
import dev.cascade.cli.importer.draft.Input;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The image of a compose service, and the files that its build and its mounts put into it. */
final class ComposeImage {
  private final ComposeFiles files;
  private final Program program;
  private final List<List<String>> stage;

  ComposeImage(ComposeFiles files, Program program) {
    this.files = files;
    this.program = program;
    this.stage = lastStage(program.place.get("build"));
  }

  /** The image that it runs or is built on; the service's name if its Dockerfile is not there. */
  String name() {
    if (!stage.isEmpty()) {
      return stage.get(0).get(1);
    }
    return program.place.get("build").exists() ? program.service.name : program.place.text("image");
  }

  Node place() {
    return program.place.get("build").or(program.place.get("image"));
  }

  /** The words of each line of the Dockerfile's stage that is built, without options. */
  private List<List<String>> lastStage(Node build) {
    String name = build.text("dockerfile").isEmpty() ? "Dockerfile" : build.text("dockerfile");
    Input file = build.exists() ? files.file(build, inContext(build, name)) : null;
    List<List<String>> stage = new ArrayList<>();
    try {
      for (String line : (file == null ? "" : Documents.text(file)).lines().toList()) {
        List<String> words =
            Arrays.stream(line.strip().split("\\s+")).filter(one -> !one.startsWith("--")).toList();
        boolean isFirst = words.size() > 1 && words.get(0).equalsIgnoreCase("FROM");
        if (isFirst && isTarget(stage, build)) {
          break;
        }
        if (isFirst) {
          stage.clear();
        }
        if (isFirst || !stage.isEmpty()) {
          stage.add(words);
        }
      }
    } catch (ImportException unreadable) {
      return List.of();
    }
    return stage;
  }

  private static boolean isTarget(List<List<String>> stage, Node build) {
    return !stage.isEmpty()
        && stage.get(0).size() == 4
        && stage.get(0).get(3).equalsIgnoreCase(build.text("target"));
  }

  private static String inContext(Node build, String path) {
    String context = build.get("context").or(build).text();
    return (context.matches("[./].*") ? "" : "./")
        + (context.isEmpty() ? "" : context + "/")
        + path;
  }

  /** Mounts hide what the image has at their paths, so they come last. */
  void addTo(NginxFiles found) {
    Node build = program.place.get("build");
    for (List<String> words : stage) {
      if (words.size() == 3 && words.get(0).matches("(?i)COPY|ADD")) {
        add(found, build, inContext(build, words.get(1)), words.get(2));
      }
    }
    for (Node volume : program.place.items("volumes")) {
      String[] parts = (volume.text() + ":").split(":", -1);
      boolean isLong = volume.get("target").exists();
      add(
          found,
          volume,
          isLong ? volume.text("source") : parts[0],
          isLong ? volume.text("target") : parts[1]);
    }
    for (Node use : program.place.items("configs")) {
      Node config = files.project().get("configs", use.get("source").or(use).text());
      Node content = config.get("content");
      add(found, config, config.text("file"), use.text("target"));
      if (content.exists()) {
        found.add(use.text("target"), content);
      }
    }
  }

  /** Adds a file, or those of a folder. */
  private void add(NginxFiles found, Node place, String source, String path) {
    if (!path.contains("nginx")) {
      return;
    }
    String folder = path.endsWith("/") ? path : path + "/";
    Input file = files.file(place, source);
    if (file != null) {
      boolean isFolder = path.matches(".*/(conf\\.d|templates|nginx)?");
      found.add(isFolder ? folder + source.replaceFirst(".*/", "") : path, file, place);
    }
    files.folder(place, source).forEach((name, one) -> found.add(folder + name, one, place));
  }
}
