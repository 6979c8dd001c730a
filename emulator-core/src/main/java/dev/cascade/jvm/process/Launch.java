package dev.cascade.jvm.process;

import java.util.List;
import java.util.Map;

/**
 * The command that starts a program.
 *
 * @param opens packages of the JDK, as for --add-opens: {@code java.base/java.nio}
 */
public record Launch(
    String mainClass,
    List<String> arguments,
    Map<String, String> properties,
    Map<String, String> environment,
    List<String> opens,
    int cores) {}
