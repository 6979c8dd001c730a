package dev.cascade.importer.source;

import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.manifest.Notes;
import dev.cascade.importer.stack.Products;
import dev.cascade.models.compose.Variables;
import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.ProjectLayout;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlParser;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the source folder and the build of each container, by the strongest evidence. */
final class SourceLinks {
  private static final List<String> DOCKERFILES =
      List.of("Dockerfile.prod*", "Dockerfile", "Containerfile", "docker/Dockerfile");

  /** A last word that only one of an image and its folder may have. */
  private static final Pattern SUFFIX =
      Pattern.compile("(?<=.)(microservice|service|svc|api|app|server)$");

  private final SourceTree tree;
  private final List<ProjectLayout> layouts;
  private final List<Container> containers;
  private final Notes notes;

  /** The folders with a list of libraries or with configuration. */
  final List<Path> projects;

  /** These, and the folders with a Dockerfile. */
  private final List<Path> candidates;

  /** The builds of all compose and Skaffold files, by the last name of their image. */
  private final Map<String, Supplier<Build>> builds = new TreeMap<>();

  SourceLinks(
      SourceTree tree, List<ProjectLayout> layouts, List<Container> containers, Notes notes) {
    this.tree = tree;
    this.layouts = layouts;
    this.containers = containers;
    this.notes = notes;
    this.projects = tree.folders.stream().filter(folder -> !layoutsOf(folder).isEmpty()).toList();
    this.candidates =
        Stream.concat(projects.stream(), tree.findAll("Dockerfile").map(SourceTree::parent))
            .distinct()
            .toList();
    tree.findAll("*compose*.y*ml", "skaffold*.y*ml").forEach(this::addBuilds);
  }

  List<ProjectLayout> layoutsOf(Path folder) {
    return layouts.stream()
        .filter(
            row ->
                Stream.of(
                        row.dependencyFiles(), row.configFiles(), propertyFiles(row, "production"))
                    .anyMatch(patterns -> !tree.find(folder, patterns).isEmpty()))
        .toList();
  }

  static List<String> propertyFiles(ProjectLayout layout, String environment) {
    return layout.propertyFiles().stream().map(file -> file.replace("{env}", environment)).toList();
  }

  private void addBuilds(Path file) {
    for (Tree parsed :
        YamlParser.parseForeign(
            new ScenarioSource(file.toString(), tree.text(file)), new Problems())) {
      Node document = Node.of(parsed);
      for (Node service : document.get("services").entries().values()) {
        Node build = service.get("build");
        if (build.exists()) {
          addBuild(file, service.text("image"), build.get("context").or(build).text(), build);
        }
      }
      document
          .items("build", "artifacts")
          .forEach(
              one -> addBuild(file, one.text("image"), one.text("context"), one.get("docker")));
    }
  }

  /** A build for development starts another server than the deployed image does. */
  private void addBuild(Path file, String image, String context, Node options) {
    Path folder = SourceTree.resolve(SourceTree.parent(file), context);
    String name = options.get("dockerfile").exists() ? options.text("dockerfile") : "Dockerfile";
    String target = options.text("target");
    if (!image.isEmpty()
        && tree.isFolder(folder)
        && !(name + target).matches("(?i).*\\b(dev(elopment)?|test|debug)\\b.*")
        && !target.startsWith("dev")) {
      builds.putIfAbsent(
          Products.baseName(new Variables(ImportException::of).expand(image, options)),
          () -> Build.of(tree, folder, SourceTree.resolve(folder, name), target));
    }
  }

  void link() {
    Map<Container, Path> named = new LinkedHashMap<>();
    for (Container one : containers) {
      Path stated =
          tree.stated.entrySet().stream()
              .filter(fact -> plain(fact.getKey()).equals(plain(one.program.service.name)))
              .map(Map.Entry::getValue)
              .findFirst()
              .orElse(null);
      Supplier<Build> elsewhere = builds.get(Products.baseName(one.image));
      Build build = one.build != null || elsewhere == null ? one.build : elsewhere.get();
      if (stated != null) {
        take(one, stated.normalize());
      } else if (build != null && (one.build != null || !build.startsFrom(one.image))) {
        one.build = build;
        one.folder = projectOf(one, build);
      } else {
        byName(one, candidates).ifPresent(folder -> named.put(one, folder));
      }
    }
    // A vendor's image such as temporalio/ui may have the name of a folder too.
    List<String> owners =
        containers.stream()
            .filter(one -> !one.image.isEmpty() && (one.folder != null || named.containsKey(one)))
            .map(SourceLinks::owner)
            .toList();
    named.forEach(
        (one, folder) -> {
          if (isOfAnotherProduct(one, folder, named.values())) {
            notes.gap(
                one.program.place,
                "A folder elsewhere whose name only ends like a service's is not read. If it is the source, state `folder`",
                Shown.of(
                    "%s for %s",
                    Shown.name(folder.toString()), Shown.name(one.program.service.name)));
          } else if (Collections.frequency(owners, owner(one)) > 1
              || owners.stream().distinct().count() == owners.size()) {
            take(one, folder);
            one.isLinkPartial = !names(one).contains(String.join("", words(folder)));
            one.isFolderGuessed =
                one.build == null
                    && projects.stream()
                        .anyMatch(
                            other ->
                                !named.containsValue(other)
                                    && layoutsOf(other).equals(layoutsOf(folder))
                                    && !tree.find(other, DOCKERFILES).isEmpty());
            if (one.isFolderGuessed) {
              notes.gap(
                  one.program.place,
                  "The source is assumed from a folder's name",
                  Shown.name(folder.toString()));
            }
          }
        });
    linkRoot();
  }

  /**
   * Whether nothing explains the first word of a folder such as Billing.Web for the image web: the
   * folder is not below the deployment's, and neither the image nor another linked folder has it.
   */
  private boolean isOfAnotherProduct(Container container, Path folder, Collection<Path> linked) {
    List<String> words = words(folder);
    if (names(container).stream()
        .anyMatch(name -> stem(name).equals(stem(String.join("", words))))) {
      return false;
    }
    Path deployment =
        SourceTree.parent(
            SourceTree.resolve(Path.of(""), container.program.place.location().source()));
    return !SourceTree.isIn(folder, deployment)
        && !Products.words(container.image).contains(words.get(0))
        && linked.stream()
            .noneMatch(other -> !other.equals(folder) && words(other).indexOf(words.get(0)) == 0);
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
  }

  private static String owner(Container container) {
    return Products.repository(container.image).replaceFirst("/?[^/]*$", "");
  }

  /** A context may hold many projects, of which the Dockerfile or a name picks one. */
  private Path projectOf(Container container, Build build) {
    if (!build.folder().equals(build.context()) && !layoutsOf(build.folder()).isEmpty()) {
      return build.folder();
    }
    List<ProjectLayout> own = layoutsOf(build.context());
    List<Path> inside =
        projects.stream()
            .filter(one -> SourceTree.isIn(one, build.context()) && !one.equals(build.context()))
            .filter(one -> own.isEmpty() || layoutsOf(one).contains(own.get(0)))
            .toList();
    List<Path> copied =
        inside.size() == 1 ? inside : inside.stream().filter(build::copies).toList();
    return byName(container, inside)
        .orElse(own.isEmpty() && copied.size() == 1 ? copied.get(0) : build.context());
  }

  private Optional<Path> byName(Container container, List<Path> folders) {
    List<String> names = names(container);
    List<BiPredicate<String, List<String>>> rules =
        List.of(
            (name, words) -> name.equals(String.join("", words)),
            (name, words) -> stem(name).equals(stem(String.join("", words))),
            (name, words) ->
                IntStream.range(1, words.size())
                    .anyMatch(i -> name.equals(String.join("", words.subList(i, words.size())))));
    for (var rule : rules) {
      for (String name : names) {
        List<Path> all =
            folders.stream()
                .filter(one -> !tree.roots.contains(one) && rule.test(name, words(one)))
                .toList();
        List<Path> best =
            preferring(
                preferring(all, projects::contains), one -> !tree.find(one, DOCKERFILES).isEmpty());
        if (best.size() > 1) {
          notes.gap(
              container.program.place,
              "Several folders may be the source of these, so none is read",
              Shown.name(container.program.service.name));
          return Optional.empty();
        } else if (best.size() == 1) {
          return Optional.of(best.get(0));
        }
      }
    }
    return Optional.empty();
  }

  private static <T> List<T> preferring(List<T> all, Predicate<T> isBetter) {
    return all.stream().anyMatch(isBetter) ? all.stream().filter(isBetter).toList() : all;
  }

  private static String stem(String name) {
    return SUFFIX.matcher(name).replaceFirst("");
  }

  private static List<String> words(Path folder) {
    return Products.words(
        SourceTree.name(folder.endsWith("src") ? SourceTree.parent(folder) : folder));
  }

  /** Its image's name, also without the first words if other images have them; then its own. */
  private List<String> names(Container container) {
    List<String> words = Products.words(Products.baseName(container.image));
    List<String> names = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      List<String> prefix = words.subList(0, i);
      if (Products.words(owner(container)).containsAll(prefix)
          || containers.stream()
              .map(other -> Products.words(Products.baseName(other.image)))
              .anyMatch(
                  other ->
                      !other.equals(words) && Collections.indexOfSubList(other, prefix) == 0)) {
        names.add(String.join("", words.subList(i, words.size())));
      }
    }
    // The processes of one image have one source, whatever they are called.
    if (container.build != null
        || containers.stream().filter(other -> other.image.equals(container.image)).count() == 1) {
      names.add(String.join("", Products.words(container.program.service.name)));
    }
    return names;
  }

  /** The Dockerfile is the folder's own, or one above that copies it or serves all modules. */
  private void take(Container container, Path folder) {
    container.folder = folder;
    if (container.build == null) {
      container.build =
          tree.upFrom(folder)
              .flatMap(
                  above ->
                      tree.find(above, DOCKERFILES).stream()
                          .map(file -> Build.of(tree, file, container.program.service.name))
                          .filter(
                              build ->
                                  above.equals(folder)
                                      || (layoutsOf(above).isEmpty()
                                          ? build.copies(folder)
                                          : layoutsOf(above).equals(layoutsOf(folder)))))
              .findFirst()
              .filter(build -> !build.startsFrom(container.image))
              .orElse(null);
    }
  }

  /** A project at the top is the only application, or the one that the README's title names. */
  private void linkRoot() {
    List<Container> applications =
        containers.stream().filter(one -> one.program.isApplication()).toList();
    List<Path> roots = tree.roots.stream().filter(candidates::contains).toList();
    if (roots.size() != 1 || applications.stream().anyMatch(one -> roots.contains(one.folder))) {
      return;
    }
    List<String> title =
        tree.find(roots.get(0), List.of("README*")).stream()
            .flatMap(
                file ->
                    tree.text(file).lines().filter(line -> line.matches("#.*|.*<h1.*")).limit(1))
            .flatMap(line -> Products.words(line).stream())
            .toList();
    List<Container> own =
        preferring(
            applications, one -> title.containsAll(Products.words(Products.baseName(one.image))));
    if (own.stream().map(one -> one.program.code).distinct().count() == 1) {
      Path root = roots.get(0);
      boolean hasModules =
          projects.stream()
              .anyMatch(
                  one ->
                      !one.equals(root) && !Collections.disjoint(layoutsOf(one), layoutsOf(root)));
      for (Container one : own.stream().filter(any -> any.folder == null).toList()) {
        take(one, root);
        if (hasModules && one.build == null) {
          notes.gap(
              one.program.place,
              "The source is assumed to be the top folder, whose modules are not read. State `folder` for",
              Shown.name(one.program.service.name));
        }
      }
    }
  }
}
