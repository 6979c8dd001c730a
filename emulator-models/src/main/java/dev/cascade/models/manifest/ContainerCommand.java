package dev.cascade.models.manifest;

import static dev.cascade.models.manifest.Trees.put;

import dev.cascade.models.jvm.JavaOptions;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Sequence;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Joins a container's command with the user's program, which stands for the image's entry point.
 */
final class ContainerCommand {
  private static final Pattern JAVA = Pattern.compile("(.*/)?java");
  private static final Pattern SHELL = Pattern.compile("(.*/)?(ba|da|a|z)?sh|.*\\.sh");
  private static final Pattern PROPERTY = Pattern.compile("-D([^=]+)=?(.*)", Pattern.DOTALL);
  private static final Pattern CLASS_PATH = Pattern.compile("-cp|-classpath|--class-path");
  private static final Pattern WITH_VALUE =
      Pattern.compile("--add-(exports|modules|opens|reads)|--module-path|-p");

  private static final List<String> OPTION_VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  final Deque<String> words = new ArrayDeque<>();
  private final Reading reading;
  private final ContainerEnvironment environment;
  private final String name;
  private final Node command;
  private final Node arguments;
  private Mapping config;
  private Mapping properties;

  ContainerCommand(
      Reading reading, Node container, ContainerEnvironment environment, Mapping config) {
    this.reading = reading;
    this.environment = environment;
    this.config = config;
    this.properties = config.only(List.of());
    this.name = container.text("name");
    this.command = container.get("command");
    this.arguments = container.get("args");
    if (command.or(arguments).exists() && reading.isLeftOut(name + ".command")) {
      command.accept();
      arguments.accept();
    } else {
      command.items().forEach(word -> words.add(environment.expanded(word)));
      arguments.items().forEach(word -> words.add(environment.expanded(word)));
    }
  }

  /** Returns the settings of a Linux program. */
  Mapping ofLinux() {
    if (config.text("script") != null
        || (!command.items().isEmpty() && !Trees.items(config, "command").isEmpty())) {
      if (!words.isEmpty()) {
        reading.omissions.add("the manifest's command of " + name, command.or(arguments));
      }
    } else {
      append("command", words);
    }
    return environment.addTo(config);
  }

  /** Returns those of a Linux program from an image. The user's own come first. */
  Mapping ofImage(Node container) {
    Mapping own = environment.volumes.user.ofImage(Trees.empty(container));
    if (!words.isEmpty() && !command.items().isEmpty()) {
      List<String> entrypoint = command.items().stream().map(_ -> words.removeFirst()).toList();
      own = put(own, "entrypoint", entrypoint, command);
    }
    if (!container.text("workingDir").isEmpty()) {
      own = put(own, "folder", container.text("workingDir"), container.get("workingDir"));
    }
    Mapping read = put(Trees.empty(container), "container", own, container);
    read = words.isEmpty() ? read : put(read, "command", List.copyOf(words), arguments);
    return environment.addTo(Trees.merged(read, config));
  }

  /** Returns the settings of a JVM program. */
  Mapping ofJvm() {
    String first = words.isEmpty() ? "" : words.getFirst();
    if (JAVA.matcher(first).matches()) {
      words.removeFirst();
      takeOptions();
    } else if (!words.isEmpty() && (!command.items().isEmpty() || SHELL.matcher(first).matches())) {
      reading.refuse(
          command.or(arguments),
          "The command of the container (%s) is not java, and a JVM program has no shell or script around it, which could keep SIGTERM from it. Maybe %s, and give the program its arguments?",
          name,
          reading.wording.without(name + ".command"));
    } else if (words.contains("-jar")) {
      takeOptions();
    }
    append("arguments", words);
    OPTION_VARIABLES.forEach(this::keepEmulatedOptions);
    DataSource.Entry ofScripts = environment.ofManifest().get("JAVA_OPTS");
    if (ofScripts != null) {
      reading.omissions.add("JAVA_OPTS, which only an image's script reads", ofScripts.place());
    }
    return environment.addTo(Trees.merged(properties, config));
  }

  /** Takes the words up to the jar or the main class, for which the user's program stands. */
  private void takeOptions() {
    Node place = command.or(arguments);
    while (!words.isEmpty()) {
      String word = words.removeFirst();
      Matcher property = PROPERTY.matcher(word);
      if (WITH_VALUE.matcher(word).matches()) {
        word += "=" + words.pollFirst();
      }
      if (word.matches("-jar|-m|--module")) {
        words.pollFirst();
        return;
      } else if (!word.startsWith("-") && !word.startsWith("@")) {
        return;
      } else if (CLASS_PATH.matcher(word).matches()) {
        words.pollFirst();
      } else if (property.matches()) {
        Mapping one = put(Trees.empty(place), property.group(1), property.group(2), place);
        properties = Trees.merged(properties, put(Trees.empty(place), "properties", one, place));
      } else if (word.matches("--add-opens=.*=ALL-UNNAMED")) {
        append("opens", List.of(word.split("=", -1)[1]));
      } else {
        reading.omissions.add("java's options other than -D and --add-opens", place);
      }
    }
  }

  private void keepEmulatedOptions(String variable) {
    DataSource.Entry entry = environment.ofManifest().get(variable);
    if (entry == null) {
      return;
    }
    List<String> all = JavaOptions.in(entry.text());
    String kept =
        all.stream()
            .filter(option -> option.matches("(?s)[\"']?(-D|--add-opens).*"))
            .collect(Collectors.joining(" "));
    if (!kept.equals(String.join(" ", all))) {
      reading.omissions.add("options other than -D and --add-opens in " + variable, entry.place());
      environment.ofManifest().put(variable, new DataSource.Entry(kept, entry.place()));
    }
  }

  private void append(String key, Iterable<String> added) {
    Node place = arguments.or(command);
    List<Tree> items = new ArrayList<>(Trees.items(config, key));
    added.forEach(word -> items.add(Trees.at(place.location(), word)));
    if (!items.isEmpty() && !(config.get(key) instanceof Tree.Scalar)) {
      config = put(config, key, new Sequence(place.location(), items), place);
    }
  }
}
