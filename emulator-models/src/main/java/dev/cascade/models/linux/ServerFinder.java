package dev.cascade.models.linux;

import java.io.File;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the installation of a ready-made server, and starts nothing. No API.
 *
 * @param variable names its folder; an empty one counts as unset
 * @param servers the names that its binary may have, the preferred one first
 * @param tools further programs that the installation must have
 * @param versioned beginnings of folders off the PATH, which two digits of a version complete
 * @param installation the command that installs it
 */
public record ServerFinder(
    String variable,
    List<String> servers,
    List<String> tools,
    List<String> versioned,
    String installation) {
  /** Returns the finder of a server that needs no tools, and lies on the PATH. */
  static ServerFinder of(String variable, String installation, String... servers) {
    return new ServerFinder(variable, List.of(servers), List.of(), List.of(), installation);
  }

  /**
   * Whether this machine has the server and can run it.
   *
   * @throws IllegalArgumentException if the variable's folder lacks it, so that no test is skipped
   */
  public boolean isAvailable() {
    return find(System.getenv()).isPresent() && LinuxProgram.isAvailable();
  }

  /**
   * Returns the folder that the user has named, or else the one that {@link #find} gives.
   *
   * @throws IllegalArgumentException if it lacks the server
   */
  public Path require(@Nullable String folder) {
    return (folder == null
            ? find(System.getenv())
            : Optional.of(Path.of(folder)).filter(this::isComplete))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "There is no %s in %s. Maybe run: %s"
                        .formatted(
                            needs(),
                            folder != null
                                ? "the folder (" + folder + "/bin)"
                                : "the folder of " + variable + ", or else on the PATH",
                            installation)));
  }

  /** Takes the variable's folder, or else the first on the PATH, or else the newest version. */
  Optional<Path> find(Map<String, String> environment) {
    String named = environment.getOrDefault(variable, "");
    if (!named.isBlank()) {
      if (!isComplete(Path.of(named))) {
        throw new IllegalArgumentException(
            "The folder in %s (%s) has no %s in its bin or sbin. Maybe name the folder above these, or unset the variable?"
                .formatted(variable, named, needs()));
      }
      return Optional.of(Installed.realPathOf(Path.of(named)));
    }
    List<String> bins =
        Stream.of(
                Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator)),
                Installed.SYSTEM_PATH.stream(),
                versioned.stream().flatMap(ServerFinder::newestFirst))
            .flatMap(some -> some)
            .filter(bin -> bin.matches(".*/s?bin/?"))
            .toList();
    return servers.stream()
        .flatMap(server -> bins.stream().filter(bin -> new File(bin, server).canExecute()))
        .map(bin -> Installed.realPathOf(Path.of(bin)).resolve("..").normalize())
        .filter(this::isComplete)
        .findFirst();
  }

  private static Stream<String> newestFirst(String prefix) {
    File parent = new File(prefix.substring(0, prefix.lastIndexOf('/')));
    return Stream.of(Objects.requireNonNullElse(parent.list(), new String[0]))
        .map(name -> parent + "/" + name)
        .filter(
            path -> path.startsWith(prefix) && path.substring(prefix.length()).matches("\\d{2}"))
        .sorted(Comparator.reverseOrder())
        .map(path -> path + "/bin");
  }

  private boolean isComplete(Path folder) {
    return servers.stream().anyMatch(server -> has(folder, server))
        && tools.stream().allMatch(tool -> has(folder, tool));
  }

  static boolean has(Path folder, String program) {
    return Stream.of("bin/", "sbin/")
        .anyMatch(bin -> folder.resolve(bin + program).toFile().canExecute());
  }

  private String needs() {
    return String.join(" or ", servers)
        + (tools.isEmpty() ? "" : " with " + String.join(", ", tools));
  }
}
