package dev.cascade.models.linux;

import dev.cascade.linux.DiskImages;
import dev.cascade.linux.kernel.Command;
import dev.cascade.models.program.Placeholders;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The command, files and image of one host of an entry, or of one pod. No API.
 *
 * @param podAddress null on a host of its own
 */
public record HostCommands(
    LinuxConfig config, Installed installed, String host, @Nullable String podAddress) {
  private static final String SHELL = "/bin/sh";

  /**
   * Finds the folders and the program.
   *
   * @throws IllegalArgumentException if one is missing, or this command may not start it
   */
  static HostCommands of(LinuxConfig config, String host, @Nullable String podAddress) {
    if (config.command().isEmpty() && config.script() == null) {
      throw new IllegalArgumentException("The program needs an image, a command or a script.");
    }
    HostCommands commands = new HostCommands(config, Installed.of(config), host, podAddress);
    commands.installed.requireAllowed(commands.program());
    if (config.setUp() != null) {
      commands.installed.requireAllowed(SHELL);
    }
    return commands;
  }

  /**
   * The same for a ready-made server, which needs no permission for the shell around it.
   *
   * @param server its binary
   */
  public static HostCommands ofServer(LinuxProgram program, String server, String host) {
    LinuxConfig config = program.entry().config();
    Installed installed = Installed.of(config);
    installed.requireAllowed(installed.locate(server));
    return new HostCommands(config, installed, host, null);
  }

  /** The real path of a program on the host's PATH. */
  public String locate(String program) {
    return installed.locate(program);
  }

  /** The path of the first process's program, as its host sees it. */
  String program() {
    return config.script() != null || startsOwnFile()
        ? SHELL
        : installed.locate(filled(config.command().get(0)));
  }

  /** Whether the command is one of its files, such as a ConfigMap's script. */
  private boolean startsOwnFile() {
    String first = config.command().getFirst();
    return first.startsWith("/") && config.files().containsKey(first);
  }

  /** Takes variables beside those of the settings. */
  public Command command(Map<String, String> variables) {
    if (config.script() != null) {
      return command(List.of(SHELL, "-c", filled(config.script())), variables);
    }
    List<String> arguments = new ArrayList<>(config.command().stream().map(this::filled).toList());
    if (startsOwnFile()) {
      arguments.addAll(0, List.of(SHELL, "-c", "exec \"$0\" \"$@\""));
    } else {
      arguments.set(0, program());
    }
    return command(arguments, variables);
  }

  Command command(List<String> arguments, Map<String, String> variables) {
    Map<String, String> all = new TreeMap<>(variables);
    all.put("PATH", String.join(":", installed.path()));
    all.put("LANG", "C.UTF-8");
    all.put("TZ", "UTC");
    config.environment().forEach((name, value) -> all.put(filled(name), filled(value)));
    return new Command(
        arguments,
        all,
        installed.software().stream().map(Path::toString).toList(),
        config.cores(),
        Objects.toString(installed.app(), null));
  }

  /** A host with a set-up has its own, as that may draw an id. The others share one. */
  public DiskImages.Recipe image() {
    String setUp = config.setUp();
    if (setUp != null) {
      return new DiskImages.Recipe(
          null,
          configuredFiles(),
          command(List.of(SHELL, "-ec", filled(setUp)), Collections.emptyMap()),
          host);
    }
    Command own = command(Collections.emptyMap());
    return new DiskImages.Recipe(
        null,
        Collections.emptyMap(),
        new Command(
            List.of(SHELL, "-c", ":"), Collections.emptyMap(), own.software(), 1, own.app()));
  }

  /** The files that a new host gets beside those of its image. */
  Map<String, String> files() {
    return config.setUp() == null ? configuredFiles() : new TreeMap<>();
  }

  private Map<String, String> configuredFiles() {
    Map<String, String> all = new TreeMap<>();
    config
        .files()
        .forEach(
            (path, text) ->
                all.put(
                    Path.of(Command.HOME).resolve(filled(path)).normalize().toString(),
                    filled(text)));
    return all;
  }

  private String filled(String text) {
    return new Placeholders(host, podAddress, null).fill(text);
  }
}
