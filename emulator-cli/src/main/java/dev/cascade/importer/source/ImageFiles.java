package dev.cascade.importer.source;

import dev.cascade.importer.draft.Clues;
import dev.cascade.importer.draft.Clues.Clue;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.manifest.Nodes;
import dev.cascade.importer.manifest.Notes;
import dev.cascade.importer.manifest.Program;
import dev.cascade.importer.manifest.Setting;
import dev.cascade.importer.stack.Products;
import dev.cascade.models.compose.Variables;
import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.config.ProjectLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds what a container's image holds: variables, the command, and the files of its server. */
record ImageFiles(SourceTree tree, Container container, Notes notes) {
  private static final Pattern CONFIG_FLAG =
      Pattern.compile("\\s(?:-c|-C|--config|--ini)[\\s=]++[\"']?([\\w./-]++)");

  /** The deployment's variables, command and mounts hide those of the image. */
  void addBuild(Build build) {
    Dockerfile built = build.dockerfile();
    Program program = container.program;
    for (Dockerfile.Copy copy : built.copies) {
      if (ContainerFiles.mayConfigure(copy.target())) {
        Path source = SourceTree.resolve(build.context(), copy.source());
        boolean isFolder = tree.isFolder(source);
        for (Path file :
            tree.find(
                build.context(),
                List.of(copy.source(), copy.source() + "/*", copy.source() + "/conf.d/*"))) {
          String path =
              isFolder
                  ? copy.target().replaceFirst("/?$", "/")
                      + source.relativize(file).toString().replace('\\', '/')
                  : ContainerFiles.pathOf(SourceTree.name(file), copy.target());
          container.files.addBuilt(path, tree.input(file), program.place);
        }
      }
    }
    Clues clues = program.service.clues;
    built.variables.forEach(
        (name, clue) -> {
          if (program.variables().noneMatch(one -> one.key().equals(name))) {
            program.settings.add(Setting.declared(clue));
          }
        });
    if (program.hasStack()) {
      built.variables.forEach(clues.variables::putIfAbsent);
      Stream.ofNullable(built.image).forEach(clues.images::add);
      clues.builders.addAll(built.builders);
      addCommand(built, clues);
    }
  }

  private void addCommand(Dockerfile built, Clues clues) {
    Variables variables = new Variables(ImportException::of);
    clues.variables.forEach((name, clue) -> variables.values.put(name, clue.known()));
    boolean isReplaced = container.entrypoint.exists();
    List<Clue> parts =
        Stream.of(
                isReplaced ? given(container.entrypoint) : built.entrypoint,
                isReplaced || container.arguments.exists()
                    ? given(container.arguments)
                    : built.command)
            .flatMap(Stream::ofNullable)
            .toList();
    if (!parts.isEmpty()) {
      String line = parts.stream().map(Clue::known).collect(Collectors.joining(" "));
      clues.commands.clear();
      Stream.concat(
              Stream.of(parts.get(parts.size() - 1).part("", line, 0)), scriptEnd(line).stream())
          .forEach(
              one ->
                  clues.commands.add(
                      one.part("", variables.expand(one.known(), container.program.place), 0)));
    }
  }

  private static @Nullable Clue given(Node words) {
    return words.exists() ? Nodes.clue(words, "", words.words()) : null;
  }

  /** The last command of a shell script without arguments, unless an earlier one may replace it. */
  private Optional<Clue> scriptEnd(String command) {
    String[] words = command.replace('"', ' ').strip().split("\\s++", -1);
    Clue script =
        file(words[words.length - 1])
            .filter(one -> one.known().matches("(?s)#![^\\n]{0,40}sh\\b.*"))
            .orElse(null);
    if (script == null) {
      return Optional.empty();
    }
    List<String> lines = script.known().stripTrailing().lines().toList();
    int last = lines.size() - 1;
    while (last > 0 && lines.get(last - 1).endsWith("\\")) {
      last--;
    }
    return lines.subList(0, last).stream().anyMatch(line -> line.strip().startsWith("exec "))
        ? Optional.empty()
        : Optional.of(
            script.part("", String.join("\n", lines.subList(last, lines.size())), last + 1));
  }

  /** The source of a path in the image: a file that is copied there, or one of the project. */
  private Optional<Clue> file(String path) {
    List<Path> found = new ArrayList<>();
    Build build = container.build;
    if (build != null) {
      build.dockerfile().copies.stream()
          .filter(
              copy ->
                  copy.target().equals(path)
                      || ("/" + copy.source())
                          .endsWith("/" + path.substring(path.lastIndexOf('/') + 1)))
          .forEach(copy -> found.addAll(tree.find(build.context(), List.of(copy.source()))));
      String folder = build.dockerfile().folder;
      if (path.startsWith(folder)) {
        found.addAll(tree.find(build.context(), List.of(path.substring(folder.length()))));
      }
    }
    if (container.folder != null) {
      found.addAll(
          tree.find(
              container.folder, List.of(path, path.replaceFirst("^(/usr/src)?/[^/]++/", ""))));
    }
    return found.stream().findFirst().map(tree::settings);
  }

  /** A file that a flag names takes the place, and the name, of its program's usual one. */
  void addConfigFiles(ProjectLayout layout) {
    Clues clues = container.program.service.clues;
    Map<String, String> paths = new TreeMap<>();
    layout.configFiles().forEach(path -> paths.put(path, path));
    String command =
        Stream.concat(
                clues.commands.stream(),
                Stream.ofNullable(clues.variables.get("GUNICORN_CMD_ARGS")))
            .map(Clue::known)
            .collect(Collectors.joining(" "));
    layout
        .programFiles()
        .forEach(
            (program, usual) -> {
              if (Products.words(command).contains(program)) {
                paths.put(
                    usual,
                    CONFIG_FLAG
                        .matcher(command.substring(Math.max(0, command.indexOf(program))))
                        .results()
                        .map(flag -> flag.group(1))
                        .filter(path -> path.contains("."))
                        .findFirst()
                        .orElse(usual));
              }
            });
    paths.forEach(
        (usual, path) -> {
          if (clues.files.stream()
              .noneMatch(mounted -> ("/" + path).endsWith("/" + mounted.name()))) {
            // Puma prefers the file of its environment (puma/puma 6, configuration.rb).
            file(command.contains(path)
                    ? path
                    : path.replace("/puma.rb", "/puma/" + container.environment(layout) + ".rb"))
                .or(() -> file(path))
                .ifPresentOrElse(
                    file ->
                        clues.files.add(file.part(usual.replaceFirst(".*/", ""), file.text(), 0)),
                    () -> {
                      if (command.contains(path)) {
                        notes.gap(
                            container.program.place,
                            "Limits may be wrong, as the file that the command names was not found for",
                            Shown.name(container.program.service.name));
                      }
                    });
          }
        });
  }
}
