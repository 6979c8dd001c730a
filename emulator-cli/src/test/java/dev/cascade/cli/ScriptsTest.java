package dev.cascade.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts that users run must work on macOS, whose bash is 3.2. */
class ScriptsTest {
  private static final Pattern NEEDS_LATER_BASH =
      Pattern.compile(
          String.join(
              "|",
              "\\$\\{\\w+\\[@]}[^\"]|[^\"]\\$\\{\\w+\\[@]}", // an array that shares its quotes
              "\\$\\{\\w+([,^@]|\\[-)", // changed case, transformations, negative indexes
              "\\b(mapfile|readarray|coproc|globstar|inherit_errexit|wait -n)\\b",
              "\\b(declare|local) -\\w*[Aglnu]",
              "\\[\\[ -v |&>>|\\|& |;&"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cascade",
        "examples/spring-boot/with-postgres",
        "integrations/comment",
        "integrations/gate",
        "integrations/install",
        "packaging/archive"
      })
  void scriptHasNoFormOfALaterBash(String script) throws IOException {
    assertThat(Files.readAllLines(Path.of("..", script)))
        .filteredOn(NEEDS_LATER_BASH.asPredicate())
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"java \"${flags[@]}=$file\"", "echo ${name,,}", "local -A seen"})
  void formOfALaterBashIsNoticed(String line) {
    assertThat(line).containsPattern(NEEDS_LATER_BASH);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void launcherNamesAJavaThatFails(@TempDir Path home) throws Exception {
    Path java = Files.createDirectory(home.resolve("bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho No runtime here. >&2\nexit 1\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    ProcessBuilder command = new ProcessBuilder("bash", "../cascade", "version");
    command.environment().put("JAVA_HOME", home.toString());

    Process launcher = command.start();

    assertThat(new String(launcher.getErrorStream().readAllBytes(), UTF_8))
        .contains("No runtime here.", java + " does not start. Maybe install a JDK");
    assertThat(launcher.waitFor()).isEqualTo(70);
  }
}
