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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * Checks the code and configuration that an {@link ApplicationConfig} names, and runs none of that
 * code.
 */
final class ApplicationCheck {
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
  private final SortedMap<String, String> warnings = new TreeMap<>();

  /** Throws a {@link MistakeException} for the first error. */
  ApplicationCheck(ApplicationConfig config, ClassLoader loader, JvmConfig jvm) {
    String code =
        Objects.requireNonNull(config.guardian() != null ? config.guardian() : config.main());
    jars = at(code, () -> jarsOf(loader));
    at(
        code,
        () ->
            config.guardian() != null ? guardian(code) : jars.method(code, "main", String[].class));
    config.onStart().forEach(name -> at(name, () -> jars.method(name, PekkoNode.class)));
    Config all = at(code, () -> configuration(config, loader, jvm));
    for (String line : config.overrides()) {
      at(code, () -> typoIn(line, all)).ifPresent(warning -> warnings.put(line, warning));
    }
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

  private static UserJars jarsOf(ClassLoader loader) {
    return UserJars.of(loader)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "The application needs its jars. Maybe add --models app.jar,lib? In a JUnit test, use PekkoNodes."));
  }

  private Method guardian(String name) {
    Method method = jars.method(name);
    if (!Behavior.class.isAssignableFrom(method.getReturnType())) {
      throw new IllegalArgumentException(
          "The guardian (%s) returns %s, not a Behavior of Pekko. Maybe name a main class instead?"
              .formatted(name, method.getReturnType().getName()));
    }
    return method;
  }

  /** Returns the configuration without its overrides. */
  private Config configuration(ApplicationConfig config, ClassLoader loader, JvmConfig jvm) {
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
    if (config.guardian() != null && jvm.relativeTo() == null) {
      overrides.withFallback(ConfigFactory.systemProperties()).withFallback(all).resolve();
    }
    return all;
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
  private Optional<String> typoIn(String line, Config all) {
    SortedSet<String> known;
    try {
      known = keys(all.resolve(ConfigResolveOptions.noSystem().setAllowUnresolved(true)));
    } catch (ConfigException.NotResolved open) {
      return Optional.empty(); // the keys depend on a substitution
    }
    return keys(override(line)).stream()
        .filter(key -> !known.contains(key))
        .flatMap(
            key ->
                known.stream()
                    .filter(other -> Suggestion.distance(key, other) <= TYPO_EDITS)
                    .map(
                        other ->
                            "The key (%s) is not in the application's configuration. Maybe \"%s\"?"
                                .formatted(key, other)))
        .findFirst();
  }

  private static SortedSet<String> keys(Config config) {
    return config.entrySet().stream()
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
