package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A folder with files and links, in which git can run. */
public record WorkTree(Path root) {
  public WorkTree write(String name, String text) throws IOException {
    Files.writeString(vacant(name), text);
    return this;
  }

  public WorkTree link(String name, String target) throws IOException {
    Files.createSymbolicLink(vacant(name), Path.of(target));
    return this;
  }

  private Path vacant(String name) throws IOException {
    Path file = root.resolve(name).normalize();
    Files.createDirectories(file.resolveSibling(""));
    Files.deleteIfExists(file);
    return file;
  }

  /** Commits all files, in a new repository if there is none. */
  public WorkTree commit() throws IOException, InterruptedException {
    return git("init", "-q").git("add", "-A").git("commit", "-qm", "State");
  }

  public WorkTree git(String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git"));
    for (String setting :
        List.of(
            "user.name=A",
            "user.email=a@example.com",
            "commit.gpgsign=false",
            "protocol.file.allow=always")) {
      command.addAll(List.of("-c", setting));
    }
    command.addAll(List.of(words));
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    Process git = builder.start();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(git.waitFor()).as(output).isZero();
    return this;
  }
}
