package dev.cascade.cli.importer;

import dev.cascade.cli.importer.draft.Draft;
import java.util.Comparator;
import java.util.List;

/** The file for the user's corrections. Import writes it once, and never changes it. */
final class ValuesFile {
  static final String NAME = "values.yaml";

  private ValuesFile() {}

  /** Its first text: comments, with examples for one of the system's servers. */
  static String template(Draft draft, Placement placement, List<Load> loads) {
    StringBuilder text =
        new StringBuilder(
            """
        # Your corrections to scenario.yaml. Each run merges them into it, and importing
        # again keeps them. A line is a path and a value; list items go by their names.
        #
        """);
    text.append("# load.%s.rate: 50/s\n".formatted(loads.get(0).name()));
    draft.services.values().stream()
        .filter(service -> Model.of(service) == Model.SERVICE)
        .max(Comparator.comparing(service -> service.name.equals(loads.get(0).target())))
        .ifPresent(
            service -> {
              String path = placement.settingsPath(service);
              String endpoint =
                  path + ".endpoints." + Names.ofPaths(service).values().iterator().next();
              text.append("# %s.threads: 32\n".formatted(path));
              text.append("# %s.cpu: {p50: 4ms, p99: 20ms}\n".formatted(endpoint));
              text.append("#\n# A call that the files do not show:\n");
              text.append(
                  "# %s.calls: [{target: NAME, path: PATH, timeout: 1s}]\n".formatted(endpoint));
            });
    return text.toString();
  }
}
