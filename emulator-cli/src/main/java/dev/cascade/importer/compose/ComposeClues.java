package dev.cascade.importer.compose;

import dev.cascade.importer.draft.Clues;
import dev.cascade.importer.draft.Clues.Clue;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.manifest.Nodes;
import dev.cascade.importer.manifest.Program;
import dev.cascade.importer.manifest.Setting;
import dev.cascade.models.compose.Variables;
import dev.cascade.models.manifest.Node;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects what reveals the stack of a compose service. */
final class ComposeClues {
  private static final Pattern CONFIGURATION =
      Pattern.compile("(?i).*\\.(conf|cfg|cnf|ini|toml|ya?ml|json|properties|py|rb)");
  private static final Pattern PROBE = Pattern.compile("http://[^/\\s]*+(/[^\\s\"']*+)");

  private final ComposeFiles files;
  private final Node node;
  private final Clues clues;
  private final Variables variables = new Variables(ImportException::of);

  private ComposeClues(ComposeFiles files, Program program) {
    this.files = files;
    this.node = program.place;
    this.clues = program.service.clues;
  }

  /** Reads a program whose variables are among its settings already. */
  static void read(ComposeFiles files, Program program) {
    if (program.hasStack()) {
      new ComposeClues(files, program).read(program);
    }
  }

  private void read(Program program) {

    program.settings.stream()
        .filter(setting -> setting.kind() == Setting.Kind.VARIABLE)
        .forEach(setting -> clues.variables.put(setting.key(), setting.clue(setting.key())));
    clues.variables.forEach((key, clue) -> variables.values.put(key, clue.known()));
    if (node.get("image").exists()) {
      clues.images.add(Nodes.clue(node.get("image"), "", node.text("image")));
    }
    program.settings.stream()
        .filter(one -> one.kind() == Setting.Kind.COMMAND && one.place().exists())
        .forEach(one -> clues.commands.add(one.clue("")));
    for (Node volume : node.items("volumes")) {
      String[] paths = volume.get("source").or(volume).text().split(":", -1);
      addFile(volume, paths[0], paths.length > 1 ? paths[1] : volume.text("target"));
    }
    for (Node use : node.items("configs")) {
      String key = use.get("source").or(use).text();
      Node config = files.project().get("configs", key);
      String target = use.get("target").exists() ? use.text("target") : key;
      addFile(config, config.text("file"), target);
      if (config.get("content").exists()) {
        add(Nodes.clue(config, baseName(target), config.text("content")), config);
      }
    }
    Node test = node.get("healthcheck", "test");
    Matcher probe = PROBE.matcher(test.words());
    if (probe.find()) {
      clues.probes.add(Nodes.clue(test, "", probe.group(1)));
    }
  }

  /** A program knows a file by the name under which it is mounted. */
  private void addFile(Node place, String path, String target) {
    String name = baseName(CONFIGURATION.matcher(target).matches() ? target : path);
    if (CONFIGURATION.matcher(name).matches()) {
      files.clue(place, path, name).ifPresent(file -> add(file, place));
    }
  }

  private void add(Clue file, Node place) {
    clues.files.add(file.part(file.name(), variables.expand(file.known(), place), 0));
  }

  private static String baseName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
