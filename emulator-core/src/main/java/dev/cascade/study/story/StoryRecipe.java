package dev.cascade.study.story;

import dev.cascade.run.RunTask;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A story as a value, from which another JVM with the same files builds it again.
 *
 * @param test null if the system is a scenario
 * @param scenario null if it is that of a test
 * @param arguments see {@link StorySystem}
 */
public record StoryRecipe(
    @Nullable Test test, @Nullable RunTask scenario, List<String> arguments, StoryTerms terms) {
  /**
   * The code that makes a test's system.
   *
   * @param classPath as absolute paths
   * @param properties the test's system properties, which the factory may read
   * @param owner the name of the factory's class
   * @param factory the static method that returns the system
   */
  public record Test(
      List<String> classPath, Map<String, String> properties, String owner, String factory) {}
}
