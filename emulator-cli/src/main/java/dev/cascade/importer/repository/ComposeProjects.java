package dev.cascade.importer.repository;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.importer.compose.ComposeInputs;
import dev.cascade.importer.draft.FileInput;
import dev.cascade.importer.draft.Input;
import dev.cascade.importer.manifest.Notes;
import dev.cascade.models.compose.ComposeDefaults;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the compose projects of a folder, and the variants that further files make of them. */
final class ComposeProjects {
  private static final List<String> SERVICE_KEYS =
      List.of(
          "image",
          "build",
          "extends",
          "environment",
          "ports",
          "volumes",
          "restart",
          "deploy",
          "networks",
          "command",
          "env_file");
  private static final Pattern SCRIPT =
      Pattern.compile("(?i)README.*|Makefile|justfile|Taskfile.*|.*\\.sh|.*deploy.*\\.(ya?ml|md)");
  private static final Pattern FILE = Pattern.compile("(?<![\\w./-])[\\w./-]{1,200}\\.ya?ml");
  private static final int MAX_SCRIPTS = 200;

  private final Folder folder;
  private final Map<Path, ObjectNode> documents = new TreeMap<>();

  /** The lists of files that the repository's scripts and manuals give to Compose. */
  private final List<List<Path>> stated = new ArrayList<>();

  private ComposeProjects(Survey survey) {
    folder = survey.folder;
    survey.composeFiles.forEach(file -> documents.put(file, Yaml.read(folder.view(), file)));
    if (documents.size() > 1) {
      folder.named(SCRIPT).stream().limit(MAX_SCRIPTS).forEach(this::readCommands);
    }
  }

  static List<Deployment> find(Survey survey) {
    return new ComposeProjects(survey).all();
  }

  /** Other tools' files have a key services too, and an override may have none. */
  static boolean isCompose(JsonNode document) {
    if (!document.has("services")) {
      return Yaml.keys(document).stream()
          .allMatch(key -> key.matches("version|name|volumes|networks|x-.*"));
    }
    return document.path("services").isObject()
        && document
            .path("services")
            .valueStream()
            .anyMatch(
                service ->
                    !service.path("image").isObject()
                        && SERVICE_KEYS.stream().anyMatch(service::has));
  }

  private void readCommands(Path script) {
    for (String line :
        Yaml.text(folder.view(), script).replaceAll("\\\\\\R", " ").lines().toList()) {
      if (line.contains("COMPOSE_FILE") || line.contains("-f ")) {
        for (Path start : List.of(folder.root(), Folder.parent(script))) {
          List<Path> files =
              FILE.matcher(line)
                  .results()
                  .map(name -> Folder.resolve(start, name.group()))
                  .distinct()
                  .toList();
          if (!files.isEmpty() && documents.keySet().containsAll(files) && isComplete(files)) {
            stated.add(files);
          }
        }
      }
    }
  }

  private List<Deployment> all() {
    Set<Path> included = new TreeSet<>();
    Set<Path> parts = new TreeSet<>();
    documents.forEach(
        (file, document) -> {
          for (JsonNode include : Yaml.items(document.path("include"))) {
            Yaml.items(include.isObject() ? include.path("path") : include)
                .forEach(path -> included.add(Folder.resolve(Folder.parent(file), path.asText())));
          }
          document
              .path("services")
              .valueStream()
              .map(
                  service ->
                      Folder.resolve(Folder.parent(file), service.at("/extends/file").asText()))
              .filter(base -> !base.equals(file))
              .forEach(parts::add);
        });
    List<Deployment> found = new ArrayList<>();
    for (Path file : documents.keySet()) {
      Input input = new FileInput(file, folder.view());
      boolean isMain = mainIn(Folder.parent(file)).equals(Optional.of(file));
      List<Path> files =
          (isMain
                  ? ComposeDefaults.with(new ComposeInputs(new Notes()), input)
                  : ComposeDefaults.listedBeside(new ComposeInputs(new Notes()), input))
              .stream().map(one -> Path.of(one.name())).toList();
      if (isMain || files.indexOf(file) == 0) {
        boolean isProduction =
            files.stream().anyMatch(one -> Stage.of(folder.name(one)) == Stage.PRODUCTION);
        // A main file that another includes is a project only at the top.
        if (!included.contains(file) || Folder.parent(file).equals(folder.root())) {
          found.add(
              project(file, isProduction ? Stage.PRODUCTION : Stage.of(folder.name(file)), files));
        }
        parts.addAll(files);
      }
    }
    for (Path file : documents.keySet()) {
      if (!parts.contains(file) && !included.contains(file)) {
        List<Path> files = variant(file);
        Stage stage = Stage.of(folder.name(file));
        if (isComplete(files) || Folder.fileName(file).contains("compose")) {
          found.add(project(file, stage == Stage.UNMARKED ? Stage.OPTION : stage, files));
        }
      }
    }
    return found;
  }

  private Optional<Path> mainIn(Path place) {
    return ComposeDefaults.NAMES.stream()
        .map(place::resolve)
        .filter(documents::containsKey)
        .findFirst();
  }

  /** A file by itself, or over the main file of its folder or the one above. */
  private List<Path> variant(Path file) {
    Optional<List<Path>> known =
        stated.stream().filter(files -> files.contains(file)).min(Comparator.comparing(List::size));
    Path place = Folder.parent(file);
    Optional<Path> main =
        mainIn(place)
            .or(
                () ->
                    documents.keySet().stream()
                        .filter(
                            other ->
                                !other.equals(file)
                                    && Folder.parent(other).equals(place)
                                    && Folder.fileName(other)
                                        .matches("(.*[.-])?(base|common)\\.ya?ml"))
                        .findFirst())
            .or(() -> mainIn(Folder.parent(place)))
            .or(() -> complementOf(file));
    if (known.isPresent() || main.isEmpty()) {
      return known.orElse(List.of(file));
    }
    JsonNode own = services(file);
    JsonNode base = services(main.get());
    boolean standsAlone =
        isComplete(List.of(file))
            && (own.findValue("extends") != null
                || own.isEmpty()
                || (2 * own.size() >= base.size()
                    && (own.findValue("ports") != null || own.size() >= base.size())));
    return standsAlone ? List.of(file) : List.of(main.get(), file);
  }

  /** The only file beside an incomplete one that has the services which that one awaits. */
  private Optional<Path> complementOf(Path file) {
    List<Path> found =
        documents.keySet().stream()
            .filter(
                other ->
                    Folder.parent(other).equals(Folder.parent(file))
                        && !isComplete(List.of(file))
                        && isComplete(List.of(other, file)))
            .toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  private JsonNode services(Path file) {
    return documents.getOrDefault(file, JsonNodeFactory.instance.objectNode()).path("services");
  }

  /** Whether the files give an image to each service that they mention. */
  private boolean isComplete(List<Path> files) {
    Set<String> mentioned = new TreeSet<>();
    Set<String> defined = new TreeSet<>();
    for (Path file : files) {
      services(file)
          .forEachEntry(
              (name, service) -> {
                JsonNode awaited = service.path("depends_on");
                mentioned.add(name);
                mentioned.addAll(
                    awaited.isArray()
                        ? awaited.valueStream().map(JsonNode::asText).toList()
                        : Yaml.keys(awaited));
                if (Stream.of("image", "build", "extends").anyMatch(service::has)) {
                  defined.add(name);
                }
              });
    }
    return (!defined.isEmpty() && defined.containsAll(mentioned))
        || files.stream()
            .map(documents::get)
            .anyMatch(document -> document != null && document.has("include"));
  }

  private Deployment project(Path file, Stage stage, List<Path> files) {
    int size =
        (int) files.stream().flatMap(one -> Yaml.keys(services(one)).stream()).distinct().count();
    return new Deployment(
        folder.name(file),
        Deployment.Form.COMPOSE,
        stage,
        Math.max(1, size),
        List.of(rendering -> files.forEach(rendering::addFile)));
  }
}
