package dev.cascade.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunsOptionTest {
  @Test
  void hidesANewFolderFromGitButNotAnExistingOne(@TempDir Path folder) {
    RunsOption.createIgnoredByGit(folder);
    RunsOption.createIgnoredByGit(folder.resolve("runs"));

    assertThat(folder.resolve(".gitignore")).doesNotExist();
    assertThat(folder.resolve("runs/.gitignore")).content().endsWith("\n*\n");
  }
}
