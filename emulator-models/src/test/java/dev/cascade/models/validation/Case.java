package dev.cascade.models.validation;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * One variant of an experiment. The experiment's folder has the real configuration ({@code
 * real.yaml}), the scenario with a mitigation for each variant, and the recorded figures.
 */
record Case(String experiment, String variant, Setup setup) {
  static final Path FOLDER = Path.of("src", "test", "resources", "validation");
  static final JsonMapper JSON =
      JsonMapper.builder().enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS).build();

  /** The line of a measurement that names the programs' versions. */
  static final String VERSIONS = "versions";

  static final String MEASURED = "measured.csv";

  /** The prediction that was recorded before the case was measured. It is never written again. */
  static final String BLIND = "blind.csv";

  /** The build whose wrong predictions showed what today's models had to learn. */
  private static final String EARLIER_MODELS = "Cascade 86c48bbb";

  private static final Map<String, ScenarioFile> SCENARIOS = new TreeMap<>();

  static List<Case> all() {
    try (Stream<Path> folders = Files.list(FOLDER)) {
      List<Case> cases = new ArrayList<>();
      for (Path folder : folders.sorted().toList()) {
        if (Files.exists(folder.resolve("real.yaml"))) {
          Map<?, ?> base = new Yaml().load(Files.readString(folder.resolve("real.yaml")));
          for (var variant : ((Map<?, ?>) base.remove("variants")).entrySet()) {
            Setup setup = JSON.convertValue(merged(base, variant.getValue()), Setup.class);
            cases.add(new Case(folder.getFileName().toString(), (String) variant.getKey(), setup));
          }
        }
      }
      return cases;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Maps are merged key by key, and a null removes its key. All else is replaced. */
  static Object merged(Object base, Object change) {
    if (!(base instanceof Map<?, ?> before && change instanceof Map<?, ?> after)) {
      return change;
    }
    Map<Object, Object> result = new LinkedHashMap<>(before);
    after.forEach((key, value) -> result.compute(key, (unused, old) -> merged(old, value)));
    return result;
  }

  Procedure procedure() {
    return setup.procedure().procedure;
  }

  Path scenario() {
    return FOLDER.resolve(experiment).resolve("scenario.yaml");
  }

  Emulation emulation(long seed) {
    ScenarioFile file =
        SCENARIOS.computeIfAbsent(
            experiment, unused -> new ScenarioReader(ModelCatalog.load()).read(scenario()));
    List<String> mitigations = variant.equals(Scenario.BASE) ? List.of() : List.of(variant);
    return Emulation.of(file, mitigations, seed);
  }

  Figures predict() {
    Figures figures = new Figures();
    for (int seed = 1; seed <= procedure().seeds(setup); seed++) {
      try (Emulation emulation = emulation(seed)) {
        figures.add(procedure().predict(setup, emulation));
      }
    }
    return figures;
  }

  Figures recorded(String file) {
    return Figures.parse(lines(file), variant);
  }

  /** The versions of the programs that were measured. */
  List<String> versions() {
    return versions(MEASURED);
  }

  /** Whether it has a blind prediction by models that were not built with its figures at hand. */
  boolean isHeldOut() {
    return !recorded(BLIND).isEmpty() && !versions(BLIND).contains(EARLIER_MODELS);
  }

  private List<String> versions(String file) {
    String start = variant + "," + VERSIONS + ",";
    return lines(file).stream()
        .filter(line -> line.startsWith(start))
        .flatMap(line -> Stream.of(line.substring(start.length()).split("; ")))
        .toList();
  }

  /** Replaces this variant's lines in one of the experiment's files. */
  void record(String file, Figures figures, List<String> versions) throws IOException {
    List<String> lines = new ArrayList<>(lines(file));
    lines.removeIf(line -> line.startsWith(variant + ","));
    lines.addAll(figures.lines(variant));
    lines.add(variant + "," + VERSIONS + "," + String.join("; ", versions));
    lines.sort(Comparator.naturalOrder());
    Files.write(FOLDER.resolve(experiment).resolve(file), lines);
  }

  private List<String> lines(String file) {
    try {
      Path path = FOLDER.resolve(experiment).resolve(file);
      return Files.exists(path) ? Files.readAllLines(path) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return experiment + "/" + variant;
  }
}
