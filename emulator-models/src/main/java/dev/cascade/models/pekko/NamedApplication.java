package dev.cascade.models.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.node.Suggestion;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * The code and configuration that an {@link ApplicationConfig} names. Finding them runs none of
 * that code.
 */
final class NamedApplication {
  /** HOCON's include could read any file or URL. */
  private static final Pattern INCLUDE = Pattern.compile("(?<![\\w.-])include(?![\\w.-])");

  private static final int TYPO_EDITS = 2;

  /** An error, and the value in the entry at which it is shown. */
  static final class MistakeException extends IllegalArgumentException {
    final String where;

    MistakeException(String where, String message, @Nullable Throwable cause) {
      super(message, cause);
      this.where = where;
    }
  }

  private final UserJars jars;
  private final Application application;
  private final SortedMap<String, String> warnings = new TreeMap<>();

  /** Throws a {@link MistakeException} for the first error. Only isolated nodes have a JVM. */
  NamedApplication(ApplicationConfig config, ClassLoader loader, @Nullable JvmConfig jvm) {
    boolean isIsolated = jvm != null;
    String code =
        Objects.requireNonNull(config.guardian() != null ? config.guardian() : config.main());
    jars = at(code, () -> jarsOf(loader, isIsolated));
    PekkoNodes.Main main =
        at(
            code,
            () -> config.guardian() != null ? guardian(code) : mainClass(code, config.arguments()));
    List<Consumer<PekkoNode>> drivers =
        config.onStart().stream().map(name -> at(name, () -> driver(name))).toList();
    ClassLoader plain =
        at(code, () -> isIsolated ? new NodeClassLoader(loader) : NodeClassLoader.over(loader));
    application = new Application(main, drivers, at(code, () -> configured(config, plain, jvm)));
  }

  Application application() {
    return application;
  }

  /** Returns the warning for each override that has one. */
  SortedMap<String, String> warnings() {
    return warnings;
  }

  private static <T> T at(String where, Supplier<T> search) {
    try {
      return search.get();
    } catch (MistakeException placed) {
      throw placed;
    } catch (ConfigException broken) {
      String advice =
          broken instanceof ConfigException.UnresolvedSubstitution
              ? ". Maybe set it in the overrides?"
              : "";
      throw new MistakeException(
          where, "The configuration cannot be read: " + broken.getMessage() + advice, broken);
    } catch (IllegalArgumentException | IllegalStateException wrong) {
      throw new MistakeException(where, String.valueOf(wrong.getMessage()), wrong);
    }
  }

  private static UserJars jarsOf(ClassLoader loader, boolean isIsolated) {
    UserJars jars =
        UserJars.of(loader)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "The application needs its jars. Maybe add --models app.jar,lib? In a JUnit test, use PekkoNodes."));
    if (!isIsolated) {
      jars.checkPekko();
    }
    return jars;
  }

  private PekkoNodes.Main guardian(String name) {
    Method method = jars.method(name);
    if (!Behavior.class.isAssignableFrom(method.getReturnType())) {
      throw new IllegalArgumentException(
          "The guardian (%s) returns %s, not a Behavior of Pekko. Maybe name a main class instead?"
              .formatted(name, method.getReturnType().getName()));
    }
    return node ->
        Application.typed(ConfigFactory.load(), () -> (Behavior<?>) call(method)).start(node);
  }

  private PekkoNodes.Main mainClass(String type, List<String> arguments) {
    Method method = jars.method(type, "main", String[].class);
    return node -> call(method, (Object) arguments.toArray(String[]::new));
  }

  private Consumer<PekkoNode> driver(String name) {
    Method method = jars.method(name, PekkoNode.class);
    return node -> call(method, node);
  }

  private static Object call(Method method, Object... arguments) {
    try {
      return method.invoke(null, arguments);
    } catch (ReflectiveOperationException failed) {
      Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
      if (cause instanceof Error error) {
        throw error;
      }
      throw cause instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(cause);
    }
  }

  private ClassLoader configured(
      ApplicationConfig config, ClassLoader loader, @Nullable JvmConfig jvm) {
    String resource = config.resource();
    Config own =
        resource == null
            ? ConfigFactory.parseResourcesAnySyntax(loader, "application")
            : at(
                resource,
                () -> {
                  jars.checkResource(resource);
                  return ConfigFactory.parseResources(loader, resource);
                });
    Config all = own.withFallback(ConfigFactory.parseResources(loader, "reference.conf"));
    Config overrides = ConfigFactory.empty();
    for (String line : config.overrides()) {
      overrides = at(line, () -> override(line)).withFallback(overrides);
    }
    // A main class may add what is missing, and so may the settings of a JVM.
    if (config.guardian() != null && (jvm == null || jvm.relativeTo() == null)) {
      overrides.withFallback(ConfigFactory.systemProperties()).withFallback(all).resolve();
    }
    config.overrides().forEach(line -> warnOfTypos(line, all));
    return new ConfiguredLoader(loader, own, overrides);
  }

  private Config override(String line) {

    Config parsed =
        INCLUDE.matcher(line).find()
            ? null
            : ConfigFactory.parseString(
                line, ConfigParseOptions.defaults().setOriginDescription("override"));
    if (parsed == null || !parsed.isResolved()) {
      throw new IllegalArgumentException(
          "The override (%s) can have no include, substitution or +=. Maybe put it into a resource?"
              .formatted(line));
    }
    checkValues(parsed.root());
    return parsed;
  }

  private void checkValues(ConfigValue value) {
    if (value instanceof ConfigObject object) {
      new TreeMap<>(object).values().forEach(this::checkValues);
    } else if (value instanceof ConfigList list) {
      list.forEach(this::checkValues);
    } else if (value.unwrapped() instanceof String text) {
      jars.checkValue(text);
    }
  }

  /** A new key can be meant, so only one that is nearly a known key gets a warning. */
  private void warnOfTypos(String line, Config all) {
    SortedSet<String> known;
    try {
      known = keys(all.resolve(ConfigResolveOptions.noSystem().setAllowUnresolved(true)));
    } catch (ConfigException.NotResolved open) {
      return; // the keys depend on a substitution
    }
    for (String key : keys(override(line))) {
      if (!known.contains(key)) {
        known.stream()
            .filter(other -> Suggestion.distance(key, other) <= TYPO_EDITS)
            .findFirst()
            .ifPresent(
                other ->
                    warnings.put(
                        line,
                        "The key (%s) is not in the application's configuration. Maybe \"%s\"?"
                            .formatted(key, other)));
      }
    }
  }

  private static SortedSet<String> keys(Config config) {
    return config.entrySet().stream()
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
