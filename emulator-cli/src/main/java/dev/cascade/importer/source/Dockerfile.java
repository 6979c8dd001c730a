package dev.cascade.importer.source;

import dev.cascade.importer.draft.Clues.Clue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One stage of a Dockerfile: its base image, variables, copied files and command. */
public final class Dockerfile {
  /** A file or folder of the build's context, and its path in the image. */
  record Copy(String source, String target) {}

  private static final Pattern INSTRUCTION =
      Pattern.compile("(?is)\\s*+(FROM|ENV|CMD|ENTRYPOINT|COPY|ADD|WORKDIR)\\s++(.*+)");
  private static final Pattern FROM =
      Pattern.compile("(?i)(?:--platform=\\S++\\s++)?(\\S++)(?:\\s++AS\\s++(\\S++))?\\s*+");
  private static final Pattern PAIR =
      Pattern.compile("(?<!\\S)(\\w++)=(\"[^\"]*+\"|'[^']*+'|\\S*+)");
  private static final int MAX_STAGES = 50;

  final Map<String, Clue> variables = new LinkedHashMap<>();

  /** The base images of the stages before this one. */
  final List<Clue> builders = new ArrayList<>();

  final List<Copy> copies = new ArrayList<>();

  /** The paths that this stage and the earlier ones copy from the context. */
  final List<String> sources = new ArrayList<>();

  /** The working directory, with a slash at its end. */
  String folder = "/";

  @Nullable Clue image;
  @Nullable Clue entrypoint;
  @Nullable Clue command;

  /** Reads the stage of this name, or the last one. */
  public static Dockerfile read(Clue file, String target) {
    Map<String, Dockerfile> stages = new LinkedHashMap<>();
    Dockerfile stage = new Dockerfile();
    List<String> lines = file.known().lines().toList();
    int next = 0;
    while (next < lines.size() && stage.builders.size() < MAX_STAGES) {
      int first = next;
      StringBuilder text = new StringBuilder();
      for (boolean goesOn = true; goesOn && next < lines.size(); next++) {
        String line = lines.get(next).strip();
        boolean isComment = line.startsWith("#");
        goesOn = isComment ? next > first : line.endsWith("\\");
        text.append(isComment ? "" : line.substring(0, line.length() - (goesOn ? 1 : 0)))
            .append(' ');
      }
      Matcher instruction = INSTRUCTION.matcher(text);
      if (instruction.matches()) {
        Clue clue = file.part("", instruction.group(2).strip(), first + 1);
        switch (instruction.group(1).toUpperCase(Locale.ROOT)) {
          case "FROM" -> stage = stage.next(clue, stages);
          case "COPY", "ADD" -> stage.copy(clue.known());
          case "WORKDIR" -> stage.enter(unquoted(clue.known()));
          case "ENV" -> stage.set(clue);
          case "CMD" -> stage.command = words(clue);
          default -> stage.entrypoint = words(clue);
        }
      }
    }
    return stages.getOrDefault(target, stage);
  }

  private Dockerfile next(Clue line, Map<String, Dockerfile> stages) {
    Dockerfile next = new Dockerfile();
    next.builders.addAll(builders);
    next.sources.addAll(sources);
    if (image != null) {
      next.builders.add(image);
    }
    Matcher from = FROM.matcher(line.known());
    if (from.matches()) {
      Dockerfile base = stages.get(from.group(1));
      next.image = base == null ? line.part("", from.group(1), 0) : base.image;
      if (base != null) {
        next.variables.putAll(base.variables);
        next.copies.addAll(base.copies);
        next.entrypoint = base.entrypoint;
        next.command = base.command;
        next.folder = base.folder;
      }
      if (from.group(2) != null) {
        stages.put(from.group(2), next);
      }
    }
    return next;
  }

  /** Files from another stage or image are not those of the context. */
  private void copy(String line) {
    if (line.contains("--from=")) {
      return;
    }
    List<String> paths =
        Arrays.stream(line.split("[\\s\\[\\]\",]++", -1))
            .filter(word -> !word.isEmpty() && !word.startsWith("--"))
            .toList();
    for (int i = 0; i < paths.size() - 1; i++) {
      sources.add(paths.get(i));
      copies.add(new Copy(paths.get(i), paths.get(paths.size() - 1)));
    }
  }

  private void enter(String path) {
    folder = (path.startsWith("/") ? "" : folder) + path.replaceFirst("/?$", "/");
  }

  private void set(Clue line) {
    String[] single = line.known().split("\\s++", 2);
    if (single.length == 2 && !single[0].contains("=")) {
      variables.put(single[0], line.part(single[0], unquoted(single[1]), 0));
      return;
    }
    for (Matcher pair = PAIR.matcher(line.known()); pair.find(); ) {
      variables.put(pair.group(1), line.part(pair.group(1), unquoted(pair.group(2)), 0));
    }
  }

  private static String unquoted(String value) {
    return value.replaceAll("^[\"']|[\"']$", "");
  }

  /** The form of a JSON list as a line. */
  private static Clue words(Clue line) {
    String text = line.known();
    return text.startsWith("[")
        ? line.part("", text.replaceAll("^\\[|]$|\"\\s*+,\\s*+\"", " "), 0)
        : line;
  }
}
