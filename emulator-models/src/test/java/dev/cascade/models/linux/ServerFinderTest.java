package dev.cascade.models.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerFinderTest {
  @TempDir Path folder;

  @BeforeEach
  void install() throws IOException {
    Path server = Files.createDirectory(folder.resolve("sbin")).resolve("second-server");
    assertThat(Files.createFile(server).toFile().setExecutable(true)).isTrue();
  }

  private static Optional<Path> find(String named, String path) {
    return ServerFinder.of("CASCADE_SERVER", "", "first-server", "second-server")
        .find(Map.of("CASCADE_SERVER", named, "PATH", path));
  }

  @Test
  void emptyVariableLeadsToTheNewestVersionThatHasAllTools() throws IOException {
    for (String file :
        List.of("v14/bin/db", "v14/bin/tool", "v15/bin/db", "v15/bin/tool", "v16/bin/db")) {
      Files.createDirectories(folder.resolve(file).getParent());
      assertThat(Files.createFile(folder.resolve(file)).toFile().setExecutable(true)).isTrue();
    }
    ServerFinder finder =
        new ServerFinder("CASCADE_DB", List.of("db"), List.of("tool"), List.of(folder + "/v"), "");

    assertThat(finder.find(Map.of("CASCADE_DB", "", "PATH", folder + "/v16/bin")))
        .contains(folder.resolve("v15").toRealPath());
    assertThat(finder.find(Map.of("PATH", folder + "/v14/bin")))
        .contains(folder.resolve("v14").toRealPath());
  }

  @Test
  void wrongFolderInTheVariableIsAnErrorAlsoWithAServerOnThePath() {
    String sbin = folder + "/sbin";

    assertThatIllegalArgumentException()
        .isThrownBy(() -> find(sbin, sbin))
        .withMessageContainingAll("CASCADE_SERVER (" + sbin + ")", "first-server or second-server");
  }

  @Test
  void folderInTheVariableNeedsOnlyOneOfTheNames() throws IOException {
    assertThat(find(folder.toString(), "")).contains(folder.toRealPath());
  }

  @Test
  void missingServerIsNoErrorIfTheVariableIsEmpty() {
    assertThat(find("", "")).isEmpty();
  }
}
