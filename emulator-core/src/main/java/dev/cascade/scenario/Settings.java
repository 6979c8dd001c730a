package dev.cascade.scenario;

import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordBinder;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlParser;
import java.util.Optional;

/** Builds a model's settings in Java, with the defaults and checks of a scenario file. */
public final class Settings {
  private Settings() {}

  /**
   * A record with all its defaults.
   *
   * @throws ScenarioException if it has a required key
   */
  public static <T extends Record> T defaults(Class<T> type) {
    return of(type, "{}");
  }

  /**
   * A record with some keys set, and the defaults of the others.
   *
   * @param yaml the keys as in a scenario file: {@code {consul: servers, leases: 2000}}
   * @throws ScenarioException if a key is unknown, missing or has a wrong value
   */
  public static <T extends Record> T of(Class<T> type, String yaml) {
    Problems problems = new Problems();
    Tree tree = YamlParser.parse(new ScenarioSource(type.getSimpleName(), yaml), problems);
    Optional<T> bound =
        tree == null ? Optional.empty() : new RecordBinder(problems).bind(tree, type);
    problems.throwIfAny();
    return bound.orElseThrow();
  }
}
