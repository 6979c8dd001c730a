package dev.cascade.linux;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A Linux program to start.
 *
 * @param arguments the first is the path of a binary or a script
 * @param software real folders that it may read, beside those of the system
 * @param cores the number that it is told
 */
public record Command(
    List<String> arguments, Map<String, String> environment, List<String> software, int cores) {
  public Command {
    arguments = List.copyOf(arguments);
    environment = Collections.unmodifiableMap(new TreeMap<>(environment));
    software = List.copyOf(software);
  }
}
