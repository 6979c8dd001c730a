package dev.cascade.cli.audit.gate;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs git's reading commands in a folder, without hooks.
 *
 * @param mayFetch whether a partial clone may ask its own remote for missing objects
 */
record Git(Path folder, boolean mayFetch) {
  /** Our choice; a tree of 100,000 files is read in under a minute. */
  private static final int LIMIT_MINUTES = 5;

  /** The longest answer, in bytes; our choice, enough for a list of 400,000 files. */
  private static final int MAX_BYTES = 64 << 20;

  /** A hook that calls Cascade has these, relative to another folder than ours. */
  private static final List<String> PLACES = List.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE");

  /** Git without a network. */
  Git(Path folder) {
    this(folder, false);
  }

  /** The id of a revision. */
  String find(String revision) throws IOException {
    String shallow =
        answer("rev-parse", "--is-shallow-repository")
            .orElseThrow(
                () ->
                    new BaselineException(
                        "Git cannot read the repository (%s). Maybe git status tells why?"
                            .formatted(folder)));
    String advice =
        shallow.startsWith("true")
            ? "This clone is shallow. Maybe git fetch --unshallow, or fetch-depth: 0 for actions/checkout?"
            : "Maybe git fetch it first?";
    String id =
        revision.startsWith("-") || revision.indexOf('\0') >= 0
            ? ""
            : answer("rev-parse", "--verify", "--quiet", revision).orElse("").strip();
    return answer("rev-parse", "--verify", "--quiet", id + "^{object}")
        .filter(any -> id.matches("[0-9a-f]+"))
        .orElseThrow(
            () ->
                new BaselineException(
                    "There is no file, folder or git revision (%s). %s"
                        .formatted(revision, advice)))
        .strip();
  }

  /** A path of the work tree as git names it. */
  String name(Path path) {
    return folder.relativize(path).toString().replace(File.separatorChar, '/');
  }

  /** The path of such a name; empty if it leaves the work tree, or is no path on this system. */
  Optional<Path> path(String name) {
    try {
      return Optional.of(folder.resolve(name).normalize()).filter(path -> path.startsWith(folder));
    } catch (InvalidPathException noPath) {
      return Optional.empty();
    }
  }

  /** The items that a command with -z prints; empty if it fails. */
  Optional<List<String>> items(String... words) throws IOException {
    return answer(words)
        .map(text -> Stream.of(text.split("\0", -1)).filter(item -> !item.isEmpty()).toList());
  }

  /** The text that a command prints; empty if it fails. */
  Optional<String> answer(String... words) throws IOException {
    return bytes(words).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  /** The output of a command; empty if it fails. */
  Optional<byte[]> bytes(String... words) throws IOException {
    Process process = start(words);
    try (InputStream output = process.getInputStream()) {
      byte[] bytes = output.readNBytes(MAX_BYTES);
      return output.read() < 0 && process.waitFor() == 0 ? Optional.of(bytes) : Optional.empty();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } finally {
      process.destroyForcibly();
    }
  }

  /** Starts a command, which is killed at the time limit. */
  private Process start(String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of(program(), "-c", "core.fsmonitor=false"));
    command.addAll(List.of(words));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    PLACES.forEach(builder.environment()::remove);
    if (!mayFetch) {
      builder.environment().put("GIT_ALLOW_PROTOCOL", "none");
      builder.environment().put("GIT_NO_LAZY_FETCH", "1");
    }
    builder.environment().put("GIT_TERMINAL_PROMPT", "0");
    builder.environment().put("GIT_LFS_SKIP_SMUDGE", "1");
    builder.environment().put("GIT_OPTIONAL_LOCKS", "0");
    Process process = builder.start();
    CompletableFuture.delayedExecutor(LIMIT_MINUTES, TimeUnit.MINUTES)
        .execute(process::destroyForcibly);
    return process;
  }

  /** A relative entry of the PATH could name a program of the repository. */
  private static String program() {
    return Stream.of(Objects.toString(System.getenv("PATH"), "").split(File.pathSeparator, -1))
        .flatMap(entry -> Stream.of(new File(entry, "git"), new File(entry, "git.exe")))
        .filter(file -> file.isAbsolute() && file.isFile() && file.canExecute())
        .findFirst()
        .orElseThrow(
            () ->
                new BaselineException(
                    "There is no such file, and git is not on the PATH to read a revision. Maybe install git, or name a folder with the old files?"))
        .toString();
  }
}
