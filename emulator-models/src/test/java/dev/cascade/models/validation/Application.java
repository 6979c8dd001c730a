package dev.cascade.models.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A small program on a real server and pool. It is named {@code app}, and its path {@code /item}
 * needs all that it depends on.
 *
 * @param source its only file, below the suite's folder; {@code $(name)} is replaced in it
 * @param command the shell's words that start it
 * @param packages Debian's packages that it needs, by their titles
 * @param modules npm's packages as NAME@VERSION, by their titles; each run installs them
 */
record Application(
    String source, String command, Map<String, String> packages, Map<String, String> modules) {
  private static final String NAME = "app";

  /** Debian's version without its epoch and revision. */
  private static final Pattern INSTALLED = Pattern.compile("installed (?:\\d+:)?(\\d+(\\.\\d+)*)");

  Application {
    modules = Objects.requireNonNullElse(modules, Map.of());
  }

  /** Starts it, and waits until it answers. */
  void start(Processes processes) throws IOException, InterruptedException {
    for (String module : modules.values()) {
      processes.install(
          NAME,
          List.of(
              "npm",
              "install",
              "--prefix=.",
              "--prefer-offline",
              "--ignore-scripts",
              "--no-audit",
              module));
    }
    Path file = Case.FOLDER.resolve(source);
    processes.write(file.getFileName().toString(), Files.readString(file));
    processes.define(NAME, List.of("sh", "-c", "exec " + command));
    processes.start(NAME);
    processes.await(NAME, () -> Attempt.http(processes.port(NAME), "/item", 10).succeeds());
  }

  List<String> missingPackages() {
    return packages.values().stream().filter(name -> version(name).isEmpty()).toList();
  }

  List<String> versions() {
    List<String> versions = new ArrayList<>();
    packages.forEach((title, name) -> versions.add(title + " " + version(name).orElseThrow()));
    modules.forEach((title, module) -> versions.add(title + " " + module.replaceAll(".*@", "")));
    return versions;
  }

  private static Optional<String> version(String name) {
    try {
      Process query =
          new ProcessBuilder("dpkg-query", "-W", "-f=${db:Status-Status} ${Version}", name).start();
      Matcher found = INSTALLED.matcher(new String(query.getInputStream().readAllBytes(), UTF_8));
      return found.lookingAt() ? Optional.of(found.group(1)) : Optional.empty();
    } catch (IOException notDebian) {
      return Optional.empty();
    }
  }
}
