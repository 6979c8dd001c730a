package dev.cascade.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.scenario.ScenarioException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scenario on the class path is decoded as a file is. */
class ScenarioFilesTest {
  @TempDir private Path resources;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void resourceLosesItsMarkAndItsHardSpaces(String charset) throws IOException {
    assertThat(asResource("\uFEFFtitle:\u00A0Café\n".getBytes(charset))).isEqualTo("title: Café\n");
  }

  @Test
  void resourceInLatin1IsRefused() {
    assertThatThrownBy(() -> asResource("title: Café\n".getBytes("ISO-8859-1")))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("cafe.yaml: The file is not text in UTF-8");
  }

  private String asResource(byte[] bytes) throws IOException {
    Files.write(resources.resolve("cafe.yaml"), bytes);
    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {resources.toUri().toURL()})) {
      Thread.currentThread().setContextClassLoader(loader);
      return ScenarioFiles.source("cafe.yaml").text();
    } finally {
      Thread.currentThread().setContextClassLoader(usual);
    }
  }
}
