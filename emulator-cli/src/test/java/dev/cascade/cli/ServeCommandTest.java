package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the error messages of {@code serve}. */
class ServeCommandTest {
  @TempDir private Path folder;

  private Cli.Said serve(String... options) {
    Cli cli = new Cli(folder);
    String[] all = new String[options.length + 2];
    all[0] = "serve";
    all[1] = cli.queue();
    System.arraycopy(options, 0, all, 2, options.length);
    return cli.call(all);
  }

  @Test
  void portOutOfRangeIsRefused() {
    Cli.Said said = serve("--port", "70000");

    assertThat(said.code()).isEqualTo(ExitCode.USAGE.code);
    assertThat(said.err()).contains("The port (70000) must be from 0 to 65535.");
  }

  @Test
  void portThatIsTakenIsNamed() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      Cli.Said said = serve("--port", Integer.toString(taken.getLocalPort()));

      assertThat(said.code()).isEqualTo(ExitCode.USAGE.code);
      assertThat(said.err())
          .contains("The port (" + taken.getLocalPort() + ") cannot be used")
          .contains("Maybe leave out --port?");
    }
  }

  @Test
  void mitigationThatDoesNotExistIsRefused() {
    Cli.Said said = serve("--mitigation", "no-cat");

    assertThat(said.code()).isEqualTo(ExitCode.USAGE.code);
    assertThat(said.err()).contains("The mitigation (no-cat) does not exist.", "no-cut");
  }
}
