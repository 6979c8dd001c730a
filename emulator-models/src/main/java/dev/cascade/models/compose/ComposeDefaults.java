package dev.cascade.models.compose;

import dev.cascade.models.manifest.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files that Compose loads if it is given none (compose-go e70e961, cli/options.go). No API.
 */
public final class ComposeDefaults {
  /** The names of a project's main file; the first that exists counts. */
  public static final List<String> NAMES =
      List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

  private static final List<String> OVERRIDES =
      List.of(
          "compose.override.yml",
          "compose.override.yaml",
          "docker-compose.override.yml",
          "docker-compose.override.yaml");

  private ComposeDefaults() {}

  /** The files of COMPOSE_FILE if the main file is among them; else that and its override. */
  public static <F> List<F> with(ProjectFiles<F> files, F main) {
    List<F> listed = listedBeside(files, main);
    if (listed.stream()
        .anyMatch(file -> baseName(files.name(file)).equals(baseName(files.name(main))))) {
      return listed;
    }
    return Stream.concat(Stream.of(main), existing(files, main, OVERRIDES.stream()).limit(1))
        .toList();
  }

  /** The files that COMPOSE_FILE names in the .env of this file's folder. */
  public static <F> List<F> listedBeside(ProjectFiles<F> files, F file) {
    Map<String, Node> variables = settings(files, file);
    Node list = variables.get("COMPOSE_FILE");
    Node given = variables.get("COMPOSE_PATH_SEPARATOR");
    String separator =
        given == null || given.text().isEmpty() ? "[:;]" : Pattern.quote(given.text());
    return list == null
        ? List.of()
        : existing(files, file, Pattern.compile(separator).splitAsStream(list.text())).toList();
  }

  /** Compose's own variables in the .env of this file's folder. */
  static <F> Map<String, Node> settings(ProjectFiles<F> files, F file) {
    Map<String, Node> variables = new LinkedHashMap<>();
    F source = files.variablesAt(file, ".env");
    if (source != null) {
      Variables.ofCompose(Map.of(), files::failure)
          .read(files.name(source), files.text(source), variables);
    }
    variables.keySet().removeIf(name -> !name.startsWith("COMPOSE_"));
    return variables;
  }

  public static boolean isMain(String path) {
    return NAMES.contains(baseName(path));
  }

  private static String baseName(String path) {
    return path.replaceFirst(".*[/\\\\]", "");
  }

  private static <F> Stream<F> existing(ProjectFiles<F> files, F beside, Stream<String> paths) {
    return paths.flatMap(path -> Stream.ofNullable(files.sibling(beside, path)));
  }
}
