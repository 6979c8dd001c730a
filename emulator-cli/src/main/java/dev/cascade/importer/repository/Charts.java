package dev.cascade.importer.repository;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.importer.draft.Shown;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the Helm charts of a folder, and their values for each environment. */
final class Charts {
  private static final Pattern CHART = Pattern.compile("Chart\\.yaml");
  private static final Pattern HELMFILE = Pattern.compile("helmfile\\.ya?ml(\\.gotmpl)?");
  private static final Pattern PRODUCTION =
      Pattern.compile("(?m)^ {2,4}(prod|production|prd|live):");
  private static final Pattern WORKLOAD =
      Pattern.compile("(?m)^kind: *[\"']?(Deployment|StatefulSet|DaemonSet|Rollout|\\{\\{)");
  private static final Pattern APPLICATION = Pattern.compile("(?m)^kind: *Application *$");
  private static final Pattern FILLER =
      Pattern.compile(
          "values?|envs?|environments?|helm|charts?|overrides?|config|deploy|k8s|secrets?");

  /** A guess: a chart with no more workloads is one service of a system, such as web and worker. */
  private static final int LARGEST_SERVICE = 2;

  /**
   * A chart that is no part of another.
   *
   * @param values the files of values by their environment, such as production-eu
   * @param samples the other files of values that lie in the chart
   * @param beside those without an environment that lie near it; one alone counts
   * @param hasApplications whether it makes Argo CD install further charts
   */
  private record Chart(
      Path path,
      int size,
      boolean hasApplications,
      Map<String, List<Path>> values,
      List<Path> samples,
      List<Path> beside) {}

  private final Folder folder;
  private final List<Path> folders;

  Charts(Folder folder) {
    this.folder = folder;
    this.folders = folder.named(CHART).stream().map(Folder::parent).toList();
  }

  /** Whether a file is for Helm alone. A chart at the top may have any other files beside it. */
  boolean owns(Path file) {
    return folders.stream()
        .anyMatch(
            chart ->
                Stream.of("Chart.yaml", "values.yaml", "templates", "charts", "crds", "files")
                    .anyMatch(name -> file.startsWith(chart.resolve(name))));
  }

  List<Deployment> deployments(Survey survey) {
    List<Path> parts =
        folders.stream()
            .flatMap(
                chart ->
                    ChartCopy.dependencies(folder.view(), chart).stream()
                        .flatMap(one -> ChartCopy.localFolder(folder.view(), chart, one).stream()))
            .toList();
    List<Chart> charts =
        folders.stream()
            .filter(
                path ->
                    !parts.contains(path)
                        && folders.stream()
                            .noneMatch(other -> path.startsWith(other.resolve("charts"))))
            .filter(
                path ->
                    !Yaml.read(folder.view(), path.resolve("Chart.yaml"))
                        .path("type")
                        .asText()
                        .equals("library"))
            .map(this::chart)
            .toList();
    survey.foreign.stream()
        .filter(file -> Folder.fileName(file).matches(".*\\.ya?ml"))
        .forEach(file -> assign(file, charts));
    List<Deployment> found = new ArrayList<>();
    Map<String, List<Chart>> neighbors =
        charts.stream()
            .filter(chart -> chart.size() > 0)
            .collect(
                Collectors.groupingBy(this::environmentOfPlace, TreeMap::new, Collectors.toList()));
    for (List<Chart> group : neighbors.values()) {
      List<Chart> owners =
          group.stream()
              .filter(chart -> chart.hasApplications() && !chart.values().isEmpty())
              .toList();
      if (!owners.isEmpty()) {
        add(owners, found);
      } else if (isOneSystem(group)) {
        add(group, found);
      } else {
        group.forEach(chart -> add(List.of(chart), found));
      }
    }
    folder.named(HELMFILE).forEach(file -> found.add(helmfile(file, charts)));
    return found;
  }

  private String environmentOfPlace(Chart chart) {
    return Stage.environmentOfFolders(folder.name(chart.path()));
  }

  private Chart chart(Path path) {
    int size = 0;
    boolean hasApplications = false;
    for (Path file : folder.files()) {
      if ((file.startsWith(path.resolve("templates")) || file.startsWith(path.resolve("charts")))
          && !file.toString().endsWith(".tgz")) {
        String text = Yaml.text(folder.view(), file);
        size += (int) WORKLOAD.matcher(text).results().count();
        hasApplications |= APPLICATION.matcher(text).find() && text.contains(" path:");
      }
    }
    return new Chart(
        path,
        size + ChartCopy.dependencies(folder.view(), path).size() + (hasApplications ? 1 : 0),
        hasApplications,
        new TreeMap<>(),
        new ArrayList<>(),
        new ArrayList<>());
  }

  /** Gives a file of values to the chart that it lies in, or names, or lies nearest to. */
  private void assign(Path file, List<Chart> charts) {
    String name = folder.name(file);
    List<String> words = Stage.words(name);
    if (Stage.of(name) == Stage.UNMARKED && !words.contains("values")) {
      return;
    }
    List<Chart> owners = charts.stream().filter(chart -> Folder.isIn(file, chart.path())).toList();
    boolean isInside = !owners.isEmpty();
    if (!isInside) {
      ToIntFunction<Chart> nearness =
          chart ->
              (int)
                  Stage.words(folder.name(chart.path())).stream()
                      .distinct()
                      .filter(words::contains)
                      .count();
      int nearest = charts.stream().mapToInt(nearness).max().orElse(0);
      owners = charts.stream().filter(chart -> nearness.applyAsInt(chart) == nearest).toList();
    }
    for (Chart chart : owners) {
      List<String> own = new ArrayList<>(words);
      Stage.words(folder.name(chart.path())).forEach(own::remove);
      String rest = String.join("-", own);
      Stage stage = Stage.of(rest);
      if (stage == Stage.UNMARKED || stage == Stage.EXAMPLE) {
        if (isInside && words.contains("values") && !own.contains("tests")) {
          chart.samples().add(file);
        } else if (stage == Stage.UNMARKED
            && owners.size() == 1
            && folders.stream().noneMatch(one -> Folder.isIn(file, one))
            && own.stream()
                .allMatch(
                    word ->
                        FILLER.matcher(word).matches()
                            || Stage.words(folder.name(chart.path())).contains(word))
            && fits(Yaml.read(folder.view(), file), chart, false)) {
          chart.beside().add(file);
        }
      } else if (fits(
          Yaml.read(folder.view(), file),
          chart,
          // A chart without values of its own has no keys to compare.
          words.contains("values")
              && (isInside
                  || (owners.size() == 1
                      && !folder.view().isFile(chart.path().resolve("values.yaml")))))) {
        String environment =
            Stream.concat(
                    Stream.of(Stage.environment(rest)),
                    Stage.otherWords(rest).stream().filter(word -> !FILLER.matcher(word).matches()))
                .collect(Collectors.joining("-"));
        chart.values().computeIfAbsent(environment, any -> new ArrayList<>()).add(file);
      }
    }
  }

  /** Whether a file that is not encrypted has mostly keys that the chart knows. */
  private boolean fits(JsonNode values, Chart chart, boolean isCertain) {
    List<String> known =
        new ArrayList<>(Yaml.keys(Yaml.read(folder.view(), chart.path().resolve("values.yaml"))));
    known.add("global");
    ChartCopy.dependencies(folder.view(), chart.path())
        .forEach(one -> known.add(ChartCopy.key(one)));
    return !values.has("sops")
        && (isCertain
            || (!values.isEmpty()
                && 2 * Yaml.keys(values).stream().filter(known::contains).count()
                    >= values.size()));
  }

  /** Charts for one service each are a system, unless one is named after another. */
  private boolean isOneSystem(List<Chart> charts) {
    List<String> names = charts.stream().map(chart -> folder.name(chart.path())).toList();
    return charts.stream().filter(chart -> chart.values().containsKey("production")).count() * 2
            > charts.size()
        || (charts.stream().allMatch(chart -> chart.size() <= LARGEST_SERVICE)
            && names.stream()
                .noneMatch(name -> names.stream().allMatch(other -> other.startsWith(name))));
  }

  private void add(List<Chart> charts, List<Deployment> found) {
    Set<String> environments = new TreeSet<>();
    charts.forEach(chart -> environments.addAll(chart.values().keySet()));
    if (charts.stream()
        .allMatch(
            chart ->
                chart.values().isEmpty()
                    || folder.view().isFile(chart.path().resolve("values.yaml")))) {
      environments.add("");
    }
    for (String environment : environments) {
      List<Deployment.Part> releases = new ArrayList<>();
      for (Chart chart : charts) {
        List<Path> values =
            Stream.of(Stage.environment(environment), environment)
                .distinct()
                .flatMap(key -> chart.values().getOrDefault(key, List.of()).stream())
                .toList();
        releases.add(
            Release.of(
                folder.view(),
                chart.path(),
                Stream.concat(
                        chart.beside().stream().filter(any -> chart.beside().size() == 1),
                        values.stream())
                    .toList(),
                values.isEmpty() ? chart.samples() : List.of()));
      }
      List<String> names = charts.stream().map(chart -> folder.name(chart.path())).toList();
      if (names.size() > 1) {
        releases.add(
            rendering ->
                rendering.gap(
                    folder.root(),
                    "These charts are taken as one system; name a chart's folder for it alone",
                    names));
      }
      found.add(
          new Deployment(
              Deployment.nameOf(names, environment),
              Deployment.Form.HELM,
              Stage.of(environmentOfPlace(charts.get(0)) + "/" + environment),
              charts.stream().mapToInt(Chart::size).sum(),
              releases));
    }
  }

  private Deployment helmfile(Path file, List<Chart> charts) {
    Matcher production = PRODUCTION.matcher(Yaml.text(folder.view(), file));
    String environment = production.find() ? " -e " + production.group(1) : "";
    String command = "helmfile -f " + Folder.word(file) + environment + " template";
    int size =
        1
            + charts.stream()
                .filter(chart -> Folder.isIn(chart.path(), Folder.parent(file)))
                .mapToInt(Chart::size)
                .sum();
    return new Deployment(
        folder.name(file),
        Deployment.Form.HELMFILE,
        Stage.of(folder.name(file) + environment),
        environment.isEmpty() ? 1 : size,
        List.of(
            rendering -> {
              throw Rendering.refusal(
                  file,
                  Shown.of(
                      "A helmfile can run commands and download charts, so import does not render it"),
                  command);
            }));
  }
}
