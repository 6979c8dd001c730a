package dev.cascade.testkit;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The example of docs/guide/protocols.md fails as the page shows, and passes with the page's fix.
 */
@Tag("incident")
class ProtocolsPageTest {
  @TempDir private Path folder;

  @Test
  void exampleFailsAsShown() throws IOException {
    List<String> shown =
        block("text").lines().map(String::strip).filter(line -> !line.equals("…")).toList();

    assertThatThrownBy(() -> run(block("java"))).message().containsSubsequence(shown);
  }

  @Test
  void examplePassesWithASync() {
    assertThatCode(() -> run(block("java").replaceFirst("\\.write.*", "$0 disk().sync();")))
        .doesNotThrowAnyException();
  }

  @Test
  void exampleFailsWithASyncAfterTheReply() {
    assertThatThrownBy(
            () ->
                run(
                    block("java")
                        .replaceFirst("\\.send.*", "$0 disk().sync();")
                        .replace("holdsIn(100)", "holdsIn(500)")))
        .hasMessageStartingWith("\"one owner\" is violated");
  }

  private static String block(String language) throws IOException {
    return Files.readString(Path.of("../docs/guide/protocols.md"))
        .split("```" + language + "\n", -1)[1]
        .split("```", -1)[0];
  }

  private void run(String source) throws IOException, ReflectiveOperationException {
    Path file = Files.writeString(folder.resolve("TicketsTest.java"), source);
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", file.toString()))
        .isZero();
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
      Class<?> test = loader.loadClass("TicketsTest");
      ReflectionSupport.invokeMethod(
          test.getDeclaredMethod("numbersAreUnique"), ReflectionSupport.newInstance(test));
    }
  }
}
