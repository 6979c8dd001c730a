package dev.cascade.models.pekko;

import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.models.jvm.AdaptedProgram;
import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmConfigCopy;
import dev.cascade.models.jvm.JvmModel;
import dev.cascade.node.Placement;
import dev.cascade.node.Surroundings;
import dev.cascade.scenario.Settings;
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
final class IsolatedNodes {
  private static final String PEKKO = "org.apache.pekko.actor.ActorSystem";
  private static final JvmConfig DEFAULTS = Settings.defaults(JvmConfig.class);

  /** The properties that concern the real JVM or Cascade, and no application. */
  private static final Pattern NOT_INHERITED =
      Pattern.compile("(java|jdk|sun|com\\.sun|file|stdout|stderr|user|cascade|picocli)\\..*");

  private final AdaptedProgram program;
  private final boolean isOfFile;

  /** Whether JVM programs run here; null until that matters. */
  private @Nullable Boolean isFit;

  private IsolatedNodes(AdaptedProgram program, boolean isOfFile) {
    this.program = program;
    this.isOfFile = isOfFile;
  }

  static IsolatedNodes ofFile() {
    return new IsolatedNodes(new AdaptedProgram(new JvmModel()).completedFor(PEKKO), true);
  }

  static IsolatedNodes ofTest(JvmModel model) {
    return new IsolatedNodes(new AdaptedProgram(model), false);
  }

  IsolatedNodes locating(Class<?> driver) {
    return new IsolatedNodes(program.locating(driver), isOfFile);
  }

  JvmModel program() {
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

  static boolean areWanted(PekkoConfig config) {
    return config.application() != null
        && config.allow().isEmpty()
        && !Boolean.FALSE.equals(config.isolated());
  }

  /** Nodes that do not demand isolation also run where JVM programs cannot. */
  boolean runs(PekkoConfig config) {
    return areWanted(config) && (areDemanded(config) || isFit());
  }

  /** The classes do not count, as a search sets them. */
  static boolean areDemanded(PekkoConfig config) {
    JvmConfig jvm = Objects.requireNonNullElse(config.jvm(), DEFAULTS);
    return Boolean.TRUE.equals(config.isolated())
        || !JvmConfigCopy.of(jvm).classes(null).build().equals(DEFAULTS);
  }

  /**
   * The two kinds of node cannot talk to each other, so all that may follow one that is not
   * isolated.
   */
  static boolean areWanted(PekkoConfig config, Surroundings others) {
    return areWanted(config)
        && (areDemanded(config)
            || others.configs(PekkoConfig.class).values().stream()
                .allMatch(IsolatedNodes::areWanted));
  }

  private synchronized boolean isFit() {
    if (isFit == null) {
      try {
        program().prepare();
        isFit = true;
      } catch (IllegalStateException unfit) {
        isFit = false;
        System.err.println(
            "warning: The Pekko nodes are not isolated, and share their static fields.\n"
                + unfit.getMessage());
      }
    }
    return isFit;
  }

  private JvmConfig programOf(PekkoConfig config) {
    ApplicationConfig application = Objects.requireNonNull(config.application());
    JvmConfig jvm = Objects.requireNonNullElse(config.jvm(), DEFAULTS);
    Map<String, String> properties =
        new TreeMap<>(areDemanded(config) ? jvm.properties() : optionsOfCommand());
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
        .environment(areDemanded(config) ? jvm.environment() : variablesOfCommand())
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
    return program().fingerprint(jvm) + (jvm.properties() + " " + jvm.environment()).hashCode();
  }

  PekkoConfig withSharedClasses(PekkoConfig config) {
    JvmConfig shared =
        program().withSharedClasses(Objects.requireNonNullElse(config.jvm(), DEFAULTS));
    return PekkoConfigCopy.of(config).extras(new PekkoExtras(shared, config.isolated())).build();
  }

  void check(String entry, PekkoConfig config, Surroundings others) {
    JvmConfig jvm = programOf(config);
    program().check(entry, jvm, others);

    for (ClassPath path : program.pathsOf(jvm)) {
      if (!path.hasClass(PEKKO) && path.hasClass(jvm.main())) {
        others.problem(
            entry,
            jvm.main(),
            "The jars of the application lack Pekko. Maybe add its libraries? Without Pekko, as with Akka, run it as a plain JVM program.");
      }
      Rewrites.misfit(NodeAdapter.HOOKS.unmatched(path::fileOf))
          .ifPresent(problem -> others.problem(entry, jvm.main(), problem));
    }
  }

  /** Finds the code and the configuration that a file names, in the jars of its nodes. */
  Map<String, String> warningsOf(PekkoConfig config, ClassLoader models) {
    ApplicationConfig application = Objects.requireNonNull(config.application());
    JvmConfig jvm = programOf(config);
    Map<String, String> warnings = new TreeMap<>();
    if (isOfFile && jvm.jars().isEmpty()) {
      warnings.putAll(new NamedApplication(application, models, jvm).warnings());
    } else if (isOfFile) {
      for (ClassPath path : program.pathsOf(jvm)) {
        try (URLClassLoader jars =
            new URLClassLoader(path.urls(), PekkoModel.class.getClassLoader())) {
          warnings.putAll(new NamedApplication(application, jars, jvm).warnings());
        } catch (IOException unclosed) {
          throw new UncheckedIOException(unclosed);
        }
      }
    }
    return warnings;
  }
}
