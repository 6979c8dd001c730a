package dev.cascade.cli.audit.gate;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.FileView;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.study.audit.Audit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The differences that the gate would judge, and the changes that it lists; without any run. */
record Compared(List<String> judged, List<String> listed) {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());

  static Compared of(Path old, Path now) throws IOException {
    Sources after =
        new Sources(now, FileView.of(now), List.of(), now.resolveSibling("out/new/shop"));
    Corrections values = Corrections.of(now, Overrides.NONE, note -> {});
    SourceChanges changes =
        new SourceChanges(
            after.at(old, FileView.of(old), now.resolveSibling("out/old/shop")),
            after,
            after.planned(READER, values, facts -> facts),
            values,
            READER);
    return new Compared(
        Audit.of(Sides.emulation(changes.now.corrected()))
            .against(Sides.emulation(changes.old.corrected()))
            .differences(),
        List.copyOf(changes.notJudged));
  }

  /** Compares two sets of files, in which a line {@code == NAME} begins each. */
  static Compared of(Path folder, String old, String now) throws IOException {
    Path own = Files.createTempDirectory(folder, "sides");
    return of(write(own.resolve("old"), old), write(own.resolve("new"), now));
  }

  private static Path write(Path folder, String files) throws IOException {
    for (String file : files.substring("== ".length()).split("(?m)^== ", -1)) {
      String[] parts = file.split("\n", 2);
      Files.createDirectories(folder.resolve(parts[0]).resolveSibling(""));
      Files.writeString(folder.resolve(parts[0]), parts[1]);
    }
    return folder;
  }

  String all() {
    return String.join("\n", Stream.concat(judged.stream(), listed.stream()).toList());
  }
}
