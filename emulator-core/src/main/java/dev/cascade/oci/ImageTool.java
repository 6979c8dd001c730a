package dev.cascade.oci;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** The user's programs that have images, and pull them with the user's credentials. */
enum ImageTool {
  DOCKER,
  PODMAN,
  SKOPEO;

  /** Says why a command has failed. */
  static final class Failure extends Exception {
    Failure(String lastLine) {
      super(lastLine);
    }
  }

  static List<ImageTool> installed() {
    String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
    return Stream.of(values())
        .filter(
            tool ->
                Stream.of(path.split(File.pathSeparator))
                    .anyMatch(folder -> Files.isExecutable(Path.of(folder, tool.toString()))))
        .toList();
  }

  /** Returns a text that changes with the image. skopeo has no store, so it pulls a name once. */
  String idOf(String name, boolean mayPull) throws IOException, Failure {
    if (this == SKOPEO) {
      if (!mayPull) {
        throw new Failure("It has no images of its own.");
      }
      return ImageName.full(name);
    }
    try {
      return inspect(name);
    } catch (Failure missing) {
      if (!mayPull) {
        throw missing;
      }
      ImageStore.tell("pulling %s with %s".formatted(name, this));
      var _ = run("pull", "--quiet", "--platform", ImageArchive.PLATFORM, ImageName.full(name));
      return inspect(name);
    }
  }

  private String inspect(String name) throws IOException, Failure {
    return run("image", "inspect", "--format", "{{.Id}}", name);
  }

  /** Writes the image with an id as an archive or a layout. */
  void save(String id, Path target) throws IOException, Failure {
    ImageStore.tell("%s %s".formatted(this == SKOPEO ? "skopeo pulls" : this + " saves", id));
    var _ =
        this == SKOPEO
            ? run(
                "--override-os=linux",
                "--override-arch=amd64",
                "copy",
                "--quiet",
                "docker://" + id,
                "oci:" + target)
            : run("save", "--output", target.toString(), id);
  }

  /** Returns the last line of its output. */
  private String run(String... arguments) throws IOException, Failure {
    Process process =
        new ProcessBuilder(Stream.concat(Stream.of(toString()), Stream.of(arguments)).toList())
            .redirectErrorStream(true)
            .start();
    process.getOutputStream().close();
    String output =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    String last = output.substring(output.lastIndexOf('\n') + 1);
    if (process.onExit().join().exitValue() != 0) {
      throw new Failure(last);
    }
    return last;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
