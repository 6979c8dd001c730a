package dev.cascade.scenario;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordBinder;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Relocation;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.regex.Pattern;

/**
 * Turns the services of compose files into entries, before anything else reads a scenario. So its
 * overrides reach them, and its run folder does not need those files. No API.
 */
public interface ComposeReader {
  String KEY = "compose";

  /** The value of that key in a spec. */
  record Keys(
      @JsonPropertyDescription(
              "Compose files, from the scenario's folder. Later ones override earlier ones.")
          List<String> files,
      @JsonPropertyDescription(
              "Profiles that are switched on. If absent, those of COMPOSE_PROFILES.")
          List<String> profiles) {
    @JsonCreator
    public Keys {
      if (files.isEmpty()) {
        throw new IllegalArgumentException("The compose key needs a file. Maybe compose.yaml?");
      }
    }

    /** Reads the name of one file. */
    @JsonCreator
    public static Keys of(String file) {
      return new Keys(List.of(file), List.of());
    }
  }

  /** Returns a spec whose topology begins with the services. Its entries change or replace them. */
  Mapping withServices(Mapping spec, Keys keys, ScenarioSource source, Problems problems);

  /** Returns the scenario for which a compose file stands; empty for any other text. */
  static Optional<Tree> scenarioFor(ScenarioSource source) {
    return isComposeFile(source)
        ? Optional.of(documentOf(String.valueOf(Path.of(source.name()).getFileName()), source))
        : Optional.empty();
  }

  /** Whether a text is a compose file, and no scenario. */
  static boolean isComposeFile(ScenarioSource source) {
    return source.directory() != null
        && hasKey(source, "services|include")
        && !hasKey(source, "apiVersion|spec");
  }

  private static boolean hasKey(ScenarioSource source, String names) {
    return Pattern.compile("(?m)^[\"']?(" + names + ")[\"']? *:").matcher(source.text()).find();
  }

  /** It is named after its folder, and lasts long enough for a start with slow health checks. */
  private static Mapping documentOf(String file, ScenarioSource source) {
    String folder =
        String.valueOf(
            Optional.ofNullable(source.directory())
                .map(one -> one.normalize().getFileName())
                .orElse(null));
    String name =
        folder.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^[^a-z]+|-$", "");
    Map<String, Object> spec = new LinkedHashMap<>();
    spec.put("duration", "3m");
    spec.put(KEY, Map.of("files", List.of(file)));
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("apiVersion", ScenarioReader.API_VERSION);
    document.put("kind", ScenarioReader.KIND);
    document.put("metadata", Map.of("name", name.isEmpty() ? KEY : name));
    document.put("spec", spec);
    return (Mapping) Relocation.of(RecordWriter.write(document), _ -> Location.of(source.name()));
  }

  /** Replaces the key, if a spec has it. */
  static Mapping expanded(Mapping spec, ScenarioSource source, Problems problems) {
    Tree named = spec.get(KEY);
    if (named == null) {
      return spec;
    }
    Mapping rest = spec.without(List.of(KEY));
    Optional<Keys> keys = new RecordBinder(problems).bind(named, Keys.class);
    Optional<ComposeReader> reader =
        ServiceLoader.load(ComposeReader.class, ComposeReader.class.getClassLoader()).findFirst();
    if (source.directory() == null || reader.isEmpty()) {
      problems.error(
          named.location(),
          "Only a scenario in a file can name compose files, and it needs emulator-models.");
    }
    problems.throwIfAny();
    return reader.orElseThrow().withServices(rest, keys.orElseThrow(), source, problems);
  }
}
