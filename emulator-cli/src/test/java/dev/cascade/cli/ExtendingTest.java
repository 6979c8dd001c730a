package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The listings in docs/extending.md match the sources of the example and of two tests. */
class ExtendingTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Pattern BLOCK = Pattern.compile("```java\\n(.*?)```", Pattern.DOTALL);

  @Test
  void codeIsThatOfTheExample() throws IOException {
    List<String> sources = new ArrayList<>();
    try (Stream<Path> files = Files.walk(ROOT.resolve("examples/own-model/src/main/java"))) {
      for (Path file : files.filter(file -> file.toString().endsWith(".java")).toList()) {
        sources.add(Files.readString(file));
      }
    }
    sources.add(
        Files.readString(
            ROOT.resolve(
                "emulator-models/src/test/java/dev/cascade/models/workload/GatewayModel.java")));
    sources.add(
        Files.readString(Path.of("src/test/java/dev/cascade/architecture/SettingsGroupTest.java")));
    List<String> shown =
        BLOCK
            .matcher(Files.readString(ROOT.resolve("docs/extending.md")))
            .results()
            .map((MatchResult block) -> block.group(1))
            .toList();

    assertThat(shown).isNotEmpty();
    assertThat(shown).allMatch(block -> sources.stream().anyMatch(text -> text.contains(block)));
  }
}
