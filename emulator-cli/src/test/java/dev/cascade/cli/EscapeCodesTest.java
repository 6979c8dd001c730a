package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An error never passes on a code that controls the terminal (issue 46). */
class EscapeCodesTest {
  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "import FILE --out OUT",
        "import FILE.missing --out OUT -v",
        "validate FILE",
        "run FILE --out OUT",
        "plan FILE -v",
        "why FILE quick",
        "version --FILE"
      })
  void theNameOfABrokenFileIsPrintedWithQuestionMarks(String command) {
    Cli cli = new Cli(folder);
    String file = cli.file("a\u001b[2J\u0007.yaml", "apiVersion: [");
    String[] arguments = command.split(" ");
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = arguments[i].replace("OUT", cli.runs().toString()).replace("FILE", file);
    }

    Cli.Said said = cli.call(arguments);

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.out() + said.err()).contains("a?[2J?.yaml").doesNotContain("\u001b", "\u0007");
  }
}
