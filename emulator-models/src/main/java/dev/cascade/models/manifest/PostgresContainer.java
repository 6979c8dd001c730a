package dev.cascade.models.manifest;

import static dev.cascade.models.manifest.Trees.put;

import dev.cascade.linux.Command;
import dev.cascade.scenario.config.Tree.Mapping;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a container as the entry point of the image postgres would, for the model postgres. */
record PostgresContainer(Reading reading, Node container, ContainerEnvironment environment) {
  /** The image's default, up to PostgreSQL 17; later ones lie beside it. */
  private static final String PGDATA = "/var/lib/postgresql/data";

  private static final Pattern SETTING =
      Pattern.compile("(?:-c|--)([\\w.-]+)=(.*)", Pattern.DOTALL);

  /** Only the emptyDir with the server's files has an effect. */
  void mount(Node mount) {
    String folder = VolumeMounts.folderOf(mount);
    String data = environment.variables().getOrDefault("PGDATA", PGDATA);
    if (VolumeMounts.isEmptyDir(environment.volumes.find(mount))
        && (data + "/").startsWith(folder + "/")) {
      environment.volumes.addEmptyDir(mount, Command.HOME, mount.text("subPath"));
    } else {
      reading.omissions.add("the volume at " + folder, mount);
    }
  }

  /** Adds the container's variables and the words of its command to the user's settings. */
  Mapping addTo(Mapping config, Deque<String> words) {
    Mapping read = config.only(List.of());
    Map<String, DataSource.Entry> variables = environment.ofManifest();
    variables.values().removeIf(entry -> entry.text().isEmpty());
    variables.forEach(
        (name, entry) -> {
          if (!name.matches("PGDATA|POSTGRES_(DB|USER|PASSWORD)")) {
            reading.omissions.add("the variable " + name, entry.place());
          }
        });
    DataSource.Entry user = variables.get("POSTGRES_USER");
    DataSource.Entry database = variables.getOrDefault("POSTGRES_DB", user);
    if (user != null) {
      read = put(read, "roles", List.of(user.text()), user.place());
    }
    if (database != null) {
      read = put(read, "database", database.text(), database.place());
    }
    return Trees.merged(
        words.isEmpty() ? read : put(read, "settings", settingsIn(words), container), config);
  }

  private Mapping settingsIn(Deque<String> words) {
    Node place = container.get("args").or(container.get("command"));
    Mapping settings = Trees.empty(place);
    while (!words.isEmpty()
        && words.getFirst().matches("(.*/)?(docker-entrypoint\\.sh|postgres)")) {
      words.removeFirst();
    }
    while (!words.isEmpty()) {
      String word = words.removeFirst();
      Matcher setting = SETTING.matcher(word.equals("-c") ? word + words.pollFirst() : word);
      if (!setting.matches()) {
        String name = container.text("name");
        reading.refuse(
            place,
            "The model postgres takes only arguments such as -c NAME=VALUE from the container (%s). Maybe %s, and give the model its settings?",
            name,
            reading.wording.without(name + ".command"));
        break;
      }
      settings = put(settings, setting.group(1).replace('-', '_'), setting.group(2), place);
    }
    return settings;
  }
}
