package dev.cascade.study.story;

import java.util.List;
import java.util.Map;

/**
 * A story as a value, from which another JVM with the same files builds it again.
 *
 * @param classPath the test's, as absolute paths
 * @param properties the test's system properties, which the factory may read
 * @param owner the name of the factory's class
 * @param factory the static method that returns the system
 * @param arguments see {@link StorySystem}
 */
public record StoryRecipe(
    List<String> classPath,
    Map<String, String> properties,
    String owner,
    String factory,
    List<String> arguments,
    StoryTerms terms) {}
