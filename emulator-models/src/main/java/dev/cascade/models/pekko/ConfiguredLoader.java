package dev.cascade.models.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.cascade.engine.agent.Redirect;
import java.util.List;
import java.util.Optional;

/**
 * Gives an entry's nodes the configuration that -D options give a real JVM. It is a class loader
 * because ConfigFactory caches its results by loader.
 */
final class ConfiguredLoader extends ClassLoader {
  private static final String FACTORY = ConfigFactory.class.getName();

  static final List<Redirect> REDIRECTS =
      List.of(
          Redirect.everywhere(
              FACTORY,
              "defaultOverrides",
              (call, all) ->
                  Thread.currentThread().getContextClassLoader() instanceof ConfiguredLoader loader
                      ? loader.overrides.withFallback((Config) call.proceed(all))
                      : call.proceed(all)),
          Redirect.everywhere(
              FACTORY,
              "parseApplicationReplacement",
              (call, all) ->
                  Thread.currentThread().getContextClassLoader() instanceof ConfiguredLoader loader
                      ? Optional.of(loader.application)
                      : call.proceed(all)));

  private final Config application;
  private final Config overrides;

  ConfiguredLoader(ClassLoader parent, Config application, Config overrides) {
    super(parent);
    this.application = application;
    this.overrides = overrides;
  }
}
