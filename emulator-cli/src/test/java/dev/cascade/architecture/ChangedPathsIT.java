package dev.cascade.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests and steps that {@code .ci/run --changed} selects by {@code .ci/areas}. */
@EnabledOnOs(OS.LINUX)
class ChangedPathsIT {
  @ParameterizedTest
  @ValueSource(
      strings = {"pom.xml", ".ci/run", "packaging/kit/link.xml", "new/file", "README.md\nnew file"})
  void unknownPathSelectsEverything(String paths) throws Exception {
    assertThat(select(paths)).contains("+all");
  }

  @ParameterizedTest
  @CsvSource({
    "emulator-core/src/main/java/dev/cascade/jvm/net/A.java, +programs, importer/**/*",
    "emulator-core/src/main/java/dev/cascade/engine/A.java, models/PinnedRuns*, +archive",
    "emulator-core/src/main/java/dev/cascade/study/audit/A.java, **/*Gate*, +programs",
    "emulator-models/src/main/java/dev/cascade/models/fresh/A.java, models/fresh/**/*, cli/*",
    "emulator-cli/src/test/java/dev/cascade/cli/FreshIT.java, cli/FreshIT, +examples",
    "cascade, +archive, models/PinnedRuns*"
  })
  void knownPathSelectsItsArea(String path, String selected, String spared) throws Exception {
    assertThat(select(path)).contains(selected).doesNotContain("+all", spared);
  }

  @Test
  void eachSelectionNamesAStepOrATest() throws Exception {
    String script = Files.readString(Path.of("../.ci/run"));
    List<String> files = Tree.ofThisProject().javaFiles().stream().map(Path::toString).toList();
    String[] words =
        Files.readString(Path.of("../.ci/areas"))
            .replaceAll("(?m)#.*|^\\S+|\\\\1\\S*", "")
            .strip()
            .split("\\s+");

    assertThat(words)
        .allMatch(
            word ->
                word.startsWith("+")
                    ? script.contains("wants " + word.substring(1))
                    : files.stream().anyMatch(fileOf(word).asPredicate()));
  }

  private static Pattern fileOf(String tests) {
    return Pattern.compile(
        "/test/java/dev/cascade/%s(?<=Test|IT)\\.java"
            .formatted(tests.replace("**/", "(.+/)?").replace("*", "\\w*")));
  }

  private static List<String> select(String paths) throws Exception {
    Process script = new ProcessBuilder("bash", "../.ci/select").start();
    try (OutputStream in = script.getOutputStream()) {
      in.write((paths + "\n").getBytes(UTF_8));
    }
    List<String> lines = script.inputReader(UTF_8).lines().toList();
    assertThat(script.waitFor()).isZero();
    return lines;
  }
}
