package dev.cascade.models.jvm;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.jvm.classes.JarContents;
import dev.cascade.jvm.classes.TestClassPath;
import dev.cascade.node.Suggestion;
import dev.cascade.os.fs.RealFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the class paths that settings name. It runs none of their code, and needs no agent. */
final class Jars {
  private final List<Path> standard;
  private final List<Class<?>> mains;

  /** By the paths and a main class, as each start of a program would open all jars for it. */
  private final Map<List<Object>, Boolean> hasMain =
      Collections.synchronizedMap(new LinkedHashMap<>());

  /** The command that allows only the standard jars; null if any are allowed. */
  private final @Nullable String strictCommand;

  private Jars(List<Path> standard, List<Class<?>> mains, @Nullable String strictCommand) {
    this.standard = standard;
    this.mains = mains;
    this.strictCommand = strictCommand;
  }

  /** For a scenario file, whose default is the jars of {@code --models}. */
  static Jars ofFile(ClassLoader loader) {
    return new Jars(
        loader.equals(Jars.class.getClassLoader())
            ? List.of()
            : TestClassPath.pathsOf(loader).toList(),
        List.of(),
        System.getProperty(ProgramModel.ONLY_NAMED_JARS));
  }

  /**
   * For a test, whose default is its own class path.
   *
   * @param mains classes whose location is added to jars that lack them
   */
  static Jars ofTest(ClassLoader loader, List<Class<?>> mains) {
    return new Jars(TestClassPath.of(loader), mains, null);
  }

  /** For a program that needs only the jar or folder of its main class. */
  static Jars ofOnly(Class<?> main) {
    return new Jars(locationOf(main), List.of(), null);
  }

  /** Returns one that adds the location of a further class, where the jars lack that. */
  Jars locating(Class<?> type) {
    return new Jars(
        standard, Stream.concat(mains.stream(), Stream.of(type)).toList(), strictCommand);
  }

  /** Returns one whose standard jars are followed by Cascade's own, if they lack a class. */
  Jars completedFor(String type) {
    return standard.isEmpty() || hasClass(standard, type)
        ? this
        : new Jars(
            Stream.concat(
                    standard.stream(),
                    ofTest(Jars.class.getClassLoader(), List.of()).standard.stream())
                .toList(),
            mains,
            strictCommand);
  }

  static List<Path> locationOf(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    return source == null || source.getLocation() == null
        ? List.of()
        : TestClassPath.pathOf(source.getLocation()).toList();
  }

  /** Opens the jars of an entry, before or after its upgrade. */
  ClassPath open(JvmConfig config, boolean isUpgraded) {
    if (strictCommand != null && config.extras().app() != null) {
      throw new IllegalArgumentException(
          "The command %s runs only code of --models, so a JVM program can have no app (%s). Maybe use files?"
              .formatted(strictCommand, config.extras().app()));
    }
    List<Path> paths = pathsOf(config, isUpgraded);
    config.extras().withoutJars().forEach(name -> paths.removeIf(named(name)));
    for (Class<?> main : mains) {
      if (!hasMain.computeIfAbsent(
          List.of(List.copyOf(paths), main), any -> hasClass(paths, main.getName()))) {
        paths.addAll(0, locationOf(main));
      }
    }
    return ClassPath.of(paths);
  }

  private List<Path> pathsOf(JvmConfig config, boolean isUpgraded) {
    List<String> named = isUpgraded ? config.upgradeTo() : config.jars();
    List<Path> paths = new ArrayList<>(named.isEmpty() ? standard : List.of());
    named.forEach(one -> paths.addAll(allowed(one, config.relativeTo())));
    return paths;
  }

  /** Takes a file name in which * stands for any text. */
  private static Predicate<Path> named(String name) {
    Pattern pattern = Pattern.compile(Pattern.quote(name).replace("*", "\\E.*\\Q"));
    return path -> pattern.matcher(String.valueOf(path.getFileName())).matches();
  }

  /** Returns the absolute path of the folder that hosts get a copy of; null if there is none. */
  static @Nullable Path appOf(JvmConfig config) {
    String app = config.extras().app();
    return app == null ? null : resolve(app, config.relativeTo());
  }

  private static Path resolve(String named, @Nullable String folder) {
    return Path.of(Objects.requireNonNullElse(folder, ""))
        .resolve(named)
        .toAbsolutePath()
        .normalize();
  }

  /** Makes no {@link ClassPath}, of which only a few are kept. */
  private static boolean hasClass(List<Path> paths, String type) {
    try {
      URL[] urls = new URL[paths.size()];
      for (int i = 0; i < urls.length; i++) {
        urls[i] = paths.get(i).toUri().toURL();
      }
      try (URLClassLoader finder = new URLClassLoader(urls, null)) {
        return finder.findResource(type.replace('.', '/') + ".class") != null;
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private List<Path> allowed(String named, @Nullable String folder) {
    List<Path> paths = expand(named, folder);
    if (strictCommand != null
        && !standard.stream().map(Path::normalize).toList().containsAll(paths)) {
      throw new IllegalArgumentException(
          "The command %s runs only code of --models, which lacks these jars (%s). Maybe add them there, if you trust them?"
              .formatted(strictCommand, named));
    }
    return paths;
  }

  private static List<Path> expand(String named, @Nullable String folder) {
    boolean isAll = named.matches("(.*[/\\\\])?\\*");
    Path path = resolve(named.substring(0, named.length() - (isAll ? 1 : 0)), folder);
    if (!Files.exists(path)) {
      throw new IllegalArgumentException(
          "The jar or folder (%s) does not exist. Maybe %s?"
              .formatted(
                  path,
                  !isAll && named.contains("*") ? "a * alone, as in lib/*" : "build it first"));
    } else if (!isAll && !Files.isDirectory(path)) {
      return List.of(path);
    }
    try (Stream<Path> listing = Files.list(path)) {
      List<Path> all = listing.sorted().toList();
      List<Path> jars = all.stream().filter(TestClassPath::isJar).toList();
      if (isAll && jars.isEmpty()) {
        throw new IllegalArgumentException(
            "The folder (%s) has no jars. Maybe leave out the *, for a folder of classes?"
                .formatted(path));
      } else if (!isAll && !jars.isEmpty() && jars.equals(all)) {
        throw new IllegalArgumentException(
            "The folder (%s) has jars, and no classes. Maybe add /* to it?".formatted(path));
      }
      return isAll ? jars : List.of(path);
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(
          "The folder (%s) cannot be listed. Maybe it is a file, or lacks a permission?"
              .formatted(path),
          unreadable);
    }
  }

  /** Reports mistakes, each after the value that has it. */
  void check(JvmConfig config, BiConsumer<String, String> problems) {
    if (config.main().isEmpty()) {
      problems.accept("config", "The program has no main class. Maybe main: com.example.Server?");
      return;
    } else if (config.jars().isEmpty() && standard.isEmpty()) {
      problems.accept(
          config.main(),
          "The program has no jars. Maybe jars: [app.jar, lib/*], or --models? In a JUnit test, use JvmProgram.");
      return;
    }
    checkApp(config, problems);
    check(config, false, problems);
    if (!config.upgradeTo().isEmpty()) {
      check(config, true, problems);
    }
    for (String method : JvmCosts.methodsOf(config)) {
      try {
        open(config, false)
            .problemOfCost(method)
            .filter(
                any ->
                    config.upgradeTo().isEmpty()
                        || open(config, true).problemOfCost(method).isPresent())
            .ifPresent(problem -> problems.accept(method, problem));
      } catch (IllegalArgumentException wrongJars) {
        return; // reported above
      }
    }
  }

  private void checkApp(JvmConfig config, BiConsumer<String, String> problems) {
    String named = config.extras().app();
    if (named == null || strictCommand != null) { // open refuses it
      return;
    }
    try {
      Path app = resolve(named, config.relativeTo());
      if (Files.isDirectory(app)) {
        var unused = RealFolder.list(app);
      } else {
        problems.accept(
            named, "The app (%s) is no folder. Maybe build or unpack it first?".formatted(app));
      }
    } catch (IOException | InvalidPathException unreadable) {
      problems.accept(
          named,
          "The app (%s) cannot be copied: %s. Maybe name a folder inside it?"
              .formatted(named, unreadable.getMessage()));
    }
  }

  private static void requireWritable(Path app, List<Path> mounted) {
    for (Path folder : mounted) {
      if (app.startsWith(folder) && !app.equals(folder)) {
        throw new IllegalArgumentException(
            "The app (%s) could not be changed, as it lies in a read-only folder of the program's classes or jars (%s). Maybe move it out of that?"
                .formatted(app, folder));
      }
    }
  }

  private void checkLeftOut(String name, ClassPath rest, JvmConfig config) {
    Optional<Path> kept = rest.paths().stream().filter(named(name)).findFirst();
    if (kept.isPresent()) {
      throw new IllegalArgumentException(
          "The jar or folder (%s) cannot be left out: it has a main class of the program, or another jar's manifest names it. Maybe list the others in jars?"
              .formatted(kept.get()));
    }
    List<Path> all = pathsOf(config, false);
    all.addAll(config.upgradeTo().isEmpty() ? List.of() : pathsOf(config, true));
    if (all.stream().noneMatch(named(name))) {
      throw new IllegalArgumentException(
          "The withoutJars (%s) matches no file name on the class path.%s"
              .formatted(
                  name,
                  Suggestion.maybe(
                      name, all.stream().map(one -> String.valueOf(one.getFileName())).toList())));
    }
  }

  private void check(JvmConfig config, boolean isUpgraded, BiConsumer<String, String> problems) {
    String key = isUpgraded ? "upgradeTo" : "jars";
    String where = config.main();
    try {
      for (String named : isUpgraded ? config.upgradeTo() : config.jars()) {
        where = named;
        var unused = allowed(named, config.relativeTo());
      }
      ClassPath path = open(config, isUpgraded);
      for (String name : config.extras().withoutJars()) {
        where = name;
        checkLeftOut(name, path, config);
      }
      if (config.extras().app() != null) {
        where = config.extras().app();
        requireWritable(resolve(where, config.relativeTo()), path.filesOf(config.main()));
      }
      Optional<String> missing = Recipes.missingJars(config.main(), path::hasClass);
      if (missing.isPresent()) {
        problems.accept(config.main(), missing.get());
        return;
      }
      Stream.concat(Stream.of(config.main()), config.setUp().stream().limit(isUpgraded ? 0 : 1))
          .filter(main -> !path.hasClass(main))
          .forEach(
              main ->
                  problems.accept(
                      main,
                      "The class (%s) is not in the %s. %s"
                          .formatted(
                              main,
                              isUpgraded ? "jars of upgradeTo" : key,
                              JarContents.adviceFor(main, path.paths()))));
    } catch (IllegalArgumentException wrong) {
      problems.accept(where, String.valueOf(wrong.getMessage()));
    }
  }
}
