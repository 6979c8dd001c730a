package dev.cascade.importer.patch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.Importer;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.study.audit.result.Place;
import dev.cascade.study.audit.result.RemedyPatch;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A user's files in a folder, and their import beside it. */
record Project(Path top) {
  static boolean hasTool(String name) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, name)));
  }

  Path root() {
    return top.resolve("shop");
  }

  Path scenario() {
    return top.resolve("out/scenario.yaml");
  }

  Project file(String name, String text) throws IOException {
    Path file = root().resolve(name).normalize();
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    return this;
  }

  String text(String name) throws IOException {
    return Files.readString(root().resolve(name));
  }

  UserFiles imported() {
    new Importer(top.resolve("out"), new ScenarioReader(Models.catalog()), stage -> {})
        .run(List.of(root()), InputStream.nullInputStream());
    return new UserFiles(scenario(), new ScenarioReader(Models.catalog()));
  }

  /** The file's name in the folder, and the text of the line. */
  String at(Place place) throws IOException {
    Path file = Path.of(place.file()).toRealPath();
    return root().toRealPath().relativize(file)
        + ": "
        + Files.readAllLines(file).get(place.line() - 1).strip();
  }

  /** The edits of a patch, each with the text at its place. */
  List<String> edits(RemedyPatch patch) throws IOException {
    List<String> all = new ArrayList<>();
    for (RemedyPatch.Edit edit : patch.edits()) {
      all.add(String.join(" | ", at(edit.place()), edit.setting(), edit.before(), edit.after()));
    }
    return all;
  }

  /** The patch for settings such as {@code a=1; b=2}, whose paths have a common beginning. */
  static RemedyPatch patch(UserFiles files, String prefix, String settings) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String setting : settings.split("; ", -1)) {
      values.put(prefix + setting.split("=", 2)[0], setting.split("=", 2)[1]);
    }
    RemedyPatch patch = files.patch(values).orElseThrow();
    assertThat(patch.edits().stream().map(edit -> edit.place().file()).toList())
        .hasSameElementsAs(patch.files());
    return patch;
  }

  /** The changed lines of a diff without their indentation, with bars between them. */
  static String changes(RemedyPatch patch) {
    return String.join(
        " | ",
        patch
            .diff()
            .lines()
            .filter(line -> line.matches("(?!--- a/|\\+\\+\\+ b/)[-+].*"))
            .map(line -> line.charAt(0) + line.substring(1).strip())
            .toList());
  }

  /** Gives a diff to a command in the folder. */
  void apply(String diff, String... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).directory(root().toFile()).redirectErrorStream(true).start();
    try (var input = process.getOutputStream()) {
      input.write(diff.getBytes(StandardCharsets.UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s%n%s", output, diff).isZero();
    assertThat(output).doesNotContain("fuzz", "offset");
  }
}
