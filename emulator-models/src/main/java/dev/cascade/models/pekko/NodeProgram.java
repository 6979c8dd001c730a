package dev.cascade.models.pekko;

import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.models.jvm.AdaptedProgram;
import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmConfigCopy;
import dev.cascade.models.jvm.JvmModel;
import dev.cascade.node.Placement;
import dev.cascade.node.Surroundings;
import dev.cascade.scenario.Settings;
import dev.cascade.text.Masking;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns the settings of Pekko nodes into those of a JVM program, and checks them. */
final class NodeProgram {
  private static final String PEKKO = "org.apache.pekko.actor.ActorSystem";
  private static final JvmConfig DEFAULTS = Settings.defaults(JvmConfig.class);

  /** The properties that concern the real JVM or Cascade, and no application. */
  private static final Pattern NOT_INHERITED =
      Pattern.compile("(java|jdk|sun|com\\.sun|file|stdout|stderr|user|cascade|picocli)\\..*");

  private final AdaptedProgram program;
  private final boolean isOfFile;

  private NodeProgram(AdaptedProgram program, boolean isOfFile) {
    this.program = program;
    this.isOfFile = isOfFile;
  }

  static NodeProgram ofFile() {
    return new NodeProgram(new AdaptedProgram(new JvmModel()).completedFor(PEKKO), true);
  }

  static NodeProgram ofTest(JvmModel model) {
    return new NodeProgram(new AdaptedProgram(model), false);
  }

  NodeProgram locating(Class<?> driver) {
    return new NodeProgram(program.locating(driver), isOfFile);
  }

  JvmModel model() {
    return program.model();
  }

  /** Resets the keys that Pekko nodes have themselves. */
  static JvmConfig withoutOwnKeys(JvmConfig jvm) {
    return JvmConfigCopy.of(jvm)
        .main("")
        .arguments(List.of())
        .cores(DEFAULTS.cores())
        .restartAfter(DEFAULTS.restartAfter())
        .grace(DEFAULTS.grace())
        .build();
  }

  /**
   * Whether nodes are cut off from the command's options, variables and real files. The setting
   * classes does not count, as a search sets it.
   */
  static boolean isIsolated(PekkoConfig config) {
    JvmConfig jvm = Objects.requireNonNullElse(config.jvm(), DEFAULTS);
    return Boolean.TRUE.equals(config.isolated())
        || !JvmConfigCopy.of(jvm).classes(null).build().equals(DEFAULTS);
  }

  private JvmConfig programOf(PekkoConfig config) {
    ApplicationConfig application = Objects.requireNonNull(config.application());
    JvmConfig jvm = Objects.requireNonNullElse(config.jvm(), DEFAULTS);
    Map<String, String> properties =
        new TreeMap<>(isIsolated(config) ? jvm.properties() : optionsOfCommand());
    if (application.resource() != null) {
      properties.put("config.resource", application.resource());
    }
    return JvmConfigCopy.of(jvm)
        .main(
            application.main() != null
                ? application.main()
                : classOf(Objects.requireNonNull(application.guardian())))
        .arguments(application.arguments())
        .properties(properties)
        .environment(isIsolated(config) ? jvm.environment() : variablesOfCommand())
        .cores(config.cores())
        .restartAfter(config.restartAfter())
        .grace(config.grace())
        .build();
  }

  private static Map<String, String> optionsOfCommand() {
    Map<String, String> all = new TreeMap<>();
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-D"))
        .map(option -> option.substring(2).split("=", 2))
        .filter(pair -> !NOT_INHERITED.matcher(pair[0]).matches())
        .forEach(pair -> all.put(pair[0], pair.length > 1 ? pair[1] : ""));
    return all;
  }

  private static Map<String, String> variablesOfCommand() {
    Map<String, String> all = new TreeMap<>(System.getenv());
    all.keySet().removeIf(name -> name.matches("TZ|CASCADE_.*|_|OLDPWD|SHLVL"));
    // optionsOfCommand has their properties, and the rest is meant for the real JVM.
    all.keySet().removeIf(name -> name.matches("(JAVA_TOOL|JDK_JAVA|_JAVA)_OPTIONS"));
    Masking.hideVariables(all::containsValue);
    return all;
  }

  private static String classOf(String method) {
    int dot = method.lastIndexOf('.');
    return dot < 1 ? method : method.substring(0, dot);
  }

  void place(
      Placement<PekkoConfig> placement, @Nullable Surroundings others, Deployment deployment) {
    program.place(
        placement,
        programOf(placement.config()),
        others,
        supervisor -> new NodeAdapter(supervisor, deployment));
  }

  String fingerprint(PekkoConfig config) {
    JvmConfig jvm = programOf(config);
    return model().fingerprint(jvm) + (jvm.properties() + " " + jvm.environment()).hashCode();
  }

  PekkoConfig withSharedClasses(PekkoConfig config) {
    JvmConfig shared =
        model().withSharedClasses(Objects.requireNonNullElse(config.jvm(), DEFAULTS));
    return PekkoConfigCopy.of(config).jvm(shared).build();
  }

  void check(String entry, PekkoConfig config, Surroundings others) {
    JvmConfig jvm = programOf(config);
    model().check(entry, jvm, others);

    for (ClassPath path : program.pathsOf(jvm)) {
      if (!path.hasClass(PEKKO) && path.hasClass(jvm.main())) {
        others.problem(
            entry,
            jvm.main(),
            "The jars of the application lack Pekko. Maybe add its libraries? Without Pekko, as with Akka, run it as a plain JVM program.");
      }
      PekkoVersions.misfit(NodeAdapter.HOOKS.unmatched(path::fileOf))
          .ifPresent(problem -> others.problem(entry, jvm.main(), problem));
    }
  }

  /** Finds the code and the configuration that a file names, in the jars of its nodes. */
  Map<String, String> warningsOf(PekkoConfig config, ClassLoader models) {
    ApplicationConfig application = Objects.requireNonNull(config.application());
    JvmConfig jvm = programOf(config);
    Map<String, String> warnings = new TreeMap<>();
    if (isOfFile && jvm.jars().isEmpty()) {
      warnings.putAll(new ApplicationCheck(application, models, jvm).warnings());
    } else if (isOfFile) {
      for (ClassPath path : program.pathsOf(jvm)) {
        try (URLClassLoader jars =
            new URLClassLoader(path.urls(), PekkoModel.class.getClassLoader())) {
          warnings.putAll(new ApplicationCheck(application, jars, jvm).warnings());
        } catch (IOException unclosed) {
          throw new UncheckedIOException(unclosed);
        }
      }
    }
    return warnings;
  }
}
