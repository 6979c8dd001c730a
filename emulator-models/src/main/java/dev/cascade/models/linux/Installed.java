package dev.cascade.models.linux;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.linux.kernel.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The real folders of a program. Finding them starts nothing.
 *
 * @param app null if it has none
 */
record Installed(@Nullable Path app, List<Path> software) {
  static final List<String> SYSTEM_PATH =
      List.of("/usr/local/bin", "/usr/bin", "/bin", "/usr/sbin", "/sbin");

  /** The folders of a host's own files, which an installation must not hide. */
  private static final List<String> OWN_FOLDERS =
      List.of("/data", "/tmp", "/var/tmp", "/run", "/etc", "/dev");

  /**
   * Finds those of an entry.
   *
   * @throws IllegalArgumentException if one is missing or unfit
   */
  static Installed of(LinuxConfig config) {
    List<Path> software =
        config.software().stream().map(one -> folder("software", one, config)).toList();
    for (Path one : software) {
      if (one.startsWith(Command.APP)
          || OWN_FOLDERS.stream().anyMatch(own -> Path.of(own).startsWith(one))) {
        throw new IllegalArgumentException(
            "The software (%s) would hide a folder of the host. Maybe name a folder inside it, or make it the app?"
                .formatted(one));
      }
    }
    return new Installed(
        config.app() == null ? null : folder("app", config.app(), config), software);
  }

  private static Path folder(String key, String named, LinuxConfig config) {
    try {
      Path path =
          Path.of(Objects.requireNonNullElse(config.relativeTo(), ""))
              .resolve(named)
              .toAbsolutePath();
      if (Files.isDirectory(path)) {
        return path.toRealPath();
      }
      throw new IllegalArgumentException(
          "The %s (%s) is no folder. Maybe build or install it first?"
              .formatted(key, path.normalize()));
    } catch (IOException | InvalidPathException unreadable) {
      throw new IllegalArgumentException(
          "The %s (%s) cannot be read: %s".formatted(key, named, unreadable.getMessage()),
          unreadable);
    }
  }

  static Path realPathOf(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException missing) {
      return path;
    }
  }

  /** The program's PATH. That of this JVM has no part in it, as it would change the run. */
  List<String> path() {
    return Stream.concat(
            software.stream()
                .flatMap(one -> Stream.of(one.resolve("bin"), one.resolve("sbin")))
                .filter(Files::isDirectory)
                .map(Path::toString),
            SYSTEM_PATH.stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the path by which a host starts a program.
   *
   * @throws IllegalArgumentException if there is none
   */
  String locate(String program) {
    if (!program.contains("/")) {
      return path().stream()
          .map(folder -> folder + "/" + program)
          .filter(one -> new File(one).isFile() && new File(one).canExecute())
          .findFirst()
          .orElseThrow(
              () ->
                  new IllegalArgumentException(
                      program.contains(" ")
                          ? "The program (%s) has a space in its name. Maybe list its arguments one by one, or use script?"
                              .formatted(program)
                          : "The program (%s) is not installed below /usr. Maybe install it, or name its installation in software?"
                              .formatted(program)));
    }
    Optional<Path> real = realFileOf(program);
    if (real.isEmpty() || !Files.isRegularFile(real.get()) || !Files.isExecutable(real.get())) {
      throw new IllegalArgumentException(
          "The program (%s) is no executable file in /usr, the software or %s. Maybe name its folder as the app, and start it as %2$s/%s?"
              .formatted(program, Command.APP, program.substring(program.lastIndexOf('/') + 1)));
    }
    return program;
  }

  /** Returns the real file behind a path of the host; empty for one on the host's own disk. */
  Optional<Path> realFileOf(String shown) {
    Path path = Path.of(shown).normalize();
    Command sight =
        new Command(
            List.of(),
            Collections.emptyMap(),
            software.stream().map(Path::toString).toList(),
            1,
            Objects.toString(app, null));
    return sight.realRoots().stream().anyMatch(path::startsWith)
        ? Optional.of(Path.of(sight.realPathOf(path.toString())))
        : Optional.empty();
  }

  /**
   * Checks that this command may start a program, and show these folders to it.
   *
   * @throws IllegalArgumentException if it runs others' scenarios, and was not given them
   */
  void requireAllowed(String program) {
    Stream.of(
            Stream.ofNullable(app),
            software.stream(),
            realFileOf(program).map(one -> realPathOf(one).resolve("..").normalize()).stream())
        .flatMap(folders -> folders)
        .forEach(Installed::requireAllowed);
  }

  /** The same for one real path. */
  static void requireAllowed(Path folder) {
    if (!ProgramModel.isAllowed(folder)) {
      throw new IllegalArgumentException(
          "The command %s starts no Linux program without your permission. Maybe add --allow-binaries %s to it, if you trust that folder and the scenario?"
              .formatted(System.getProperty(ProgramModel.ONLY_NAMED_JARS), folder));
    }
  }
}
