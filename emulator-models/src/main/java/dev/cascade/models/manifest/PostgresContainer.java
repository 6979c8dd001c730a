package dev.cascade.models.manifest;

import static dev.cascade.models.manifest.Trees.put;

import dev.cascade.linux.kernel.Command;
import dev.cascade.os.fs.ContainerMounts.Rights;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a container as the entry point of the image postgres would, for the model postgres. */
record PostgresContainer(Reading reading, Node container, ContainerEnvironment environment) {
  /** The image's default, up to PostgreSQL 17; later ones lie beside it. */
  private static final String PGDATA = "/var/lib/postgresql/data";

  static final String SCRIPTS = "/docker-entrypoint-initdb.d/";

  private static final Pattern SETTING =
      Pattern.compile("(?:-c|--)([\\w.-]+)=(.*)", Pattern.DOTALL);

  /** The innermost mount at or above PGDATA holds the server's files. */
  private boolean holdsData(Node mount) {
    return container.items("volumeMounts").stream()
        .map(VolumeMounts::folderOf)
        .filter(folder -> (dataFolder() + "/").startsWith(folder + "/"))
        .max(Comparator.comparingInt(String::length))
        .equals(Optional.of(VolumeMounts.folderOf(mount)));
  }

  private String dataFolder() {
    return environment.variables().getOrDefault("PGDATA", PGDATA).replaceFirst("/+$", "");
  }

  /** Only the volumes of the server's files, its shared memory and its scripts have an effect. */
  private void mount(Node mount, boolean hasSchema, Map<String, DataSource.Entry> scripts) {
    String folder = VolumeMounts.folderOf(mount);
    if (VolumeMounts.isEmptyDir(environment.volumes.find(mount)) && holdsData(mount)) {
      if (folder.equals(dataFolder())
          && environment.volumes.user.rightsToEmptyDirs() != Rights.OWNER) {
        reading.refuse(
            mount,
            "The volume (%s) belongs to root and is PGDATA itself, so initdb fails in a container of another user. Maybe set PGDATA to %s/pgdata?",
            mount.text("name"),
            folder);
      }
      environment.volumes.addEmptyDir(mount, Command.HOME, environment.partOf(mount));
    } else if (folder.equals("/dev/shm")) {
      environment.mount(mount);
    } else if ((folder + "/").startsWith(SCRIPTS) && !hasSchema) {
      scripts.putAll(scriptsOf(mount));
    } else {
      reading.omissions.add("the volume at " + folder, mount);
    }
  }

  /** The entry point ignores folders, and files with other endings. */
  private Map<String, DataSource.Entry> scriptsOf(Node mount) {
    List<DataSource> sources = environment.sourcesOf(mount);
    Map<String, DataSource.Entry> files = environment.filesOf(mount);
    files
        .keySet()
        .removeIf(path -> !path.matches(SCRIPTS + "[^./][^/]*\\.(sh|sql(\\.(gz|xz|zst))?)"));
    if (sources.isEmpty()
        || sources.stream().anyMatch(source -> environment.binaryDataOf(source).isPresent())
        || !files.keySet().stream().allMatch(path -> path.endsWith(".sql"))) {
      reading.refuse(
          mount,
          "The model postgres runs only .sql files of ConfigMaps and Secrets from %s. Maybe give the model a schema, which replaces the volume (%s)?",
          SCRIPTS,
          mount.text("name"));
    }
    return files;
  }

  private static Tree script(String path, DataSource.Entry sql) {
    Node place = sql.place();
    Mapping named = put(Trees.empty(place), "file", path.substring(SCRIPTS.length()), place);
    return put(named, "sql", sql.text(), place);
  }

  /**
   * Adds the container's variables, its scripts and the words of its command to the user's
   * settings.
   */
  Mapping addTo(Mapping config, Deque<String> words) {
    Mapping read = config.only(List.of());
    Map<String, DataSource.Entry> scripts = new TreeMap<>();
    container
        .items("volumeMounts")
        .forEach(mount -> mount(mount, config.get("schema") != null, scripts));
    if (!scripts.isEmpty()) {
      List<Tree> all =
          scripts.entrySet().stream().map(one -> script(one.getKey(), one.getValue())).toList();
      read = put(read, "schema", new Tree.Sequence(container.location(), all), container);
      read = put(read, "database", "postgres", container); // unless a variable names another
    }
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
      read = put(read, "owner", user.text(), user.place());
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
