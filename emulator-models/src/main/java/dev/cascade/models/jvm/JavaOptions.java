package dev.cascade.models.jvm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A program's properties and open packages, with those that {@code java} takes from variables. */
public final class JavaOptions {
  private static final Pattern QUOTED = Pattern.compile("\"([^\"]*+)\"|'([^']*+)'");
  private static final Pattern OPTION =
      Pattern.compile("(?:--add-\\w++\\s++)?+(?:%s|\\S)++".formatted(QUOTED));

  private static final String ADD_OPENS = "--add-opens";
  private static final Pattern OPENS = Pattern.compile(ADD_OPENS + "=(.+)=ALL-UNNAMED");
  private static final Pattern PROPERTY = Pattern.compile("-D([^=]+)=?(.*)", Pattern.DOTALL);
  private static final Pattern AGENT = Pattern.compile("-(javaagent|agentlib|agentpath):");

  /** The only variable that the command reads, not the JVM. Its options may have two words. */
  private static final String OF_LAUNCHER = "JDK_JAVA_OPTIONS";

  private final Map<String, String> environment;
  private final Map<String, String> properties = new TreeMap<>();
  private final List<String> opens;

  /**
   * Reads the options in HotSpot's order, in which a later one wins.
   *
   * @throws IllegalArgumentException for a malformed variable, or an option that would have no
   *     effect
   */
  JavaOptions(JvmConfig config) {
    environment = config.environment();
    environment.forEach(JavaOptions::checkVariable);
    opens = new ArrayList<>(config.opens());
    read("JAVA_TOOL_OPTIONS");
    read(OF_LAUNCHER);
    properties.putAll(config.properties());
    read("_JAVA_OPTIONS");
  }

  Map<String, String> properties() {
    return properties;
  }

  List<String> opens() {
    return opens;
  }

  private static void checkVariable(String name, String value) {
    if (name.contains("=") || (name + value).contains("\0")) {
      throw new IllegalArgumentException(
          "The variable (%s) has a = in its name, or a NUL character. Maybe give name and value apart?"
              .formatted(name));
    }
  }

  /** The options in a variable, as written. Quotes keep spaces, and there are no escapes. */
  public static List<String> in(String text) {
    return OPTION.matcher(text).results().map(MatchResult::group).toList();
  }

  private void read(String variable) {
    for (String written : in(environment.getOrDefault(variable, ""))) {
      String unquoted = QUOTED.matcher(written).replaceAll("");
      if (unquoted.contains("\"") || unquoted.contains("'")) {
        throw new IllegalArgumentException(
            "A quote in %s is not closed. Maybe add the second one?".formatted(variable));
      }
      String option = QUOTED.matcher(written).replaceAll("$1$2");
      apply(
          variable.equals(OF_LAUNCHER)
              ? option.replaceFirst("^" + ADD_OPENS + "\\s++", ADD_OPENS + "=")
              : option,
          variable);
    }
  }

  private void apply(String option, String variable) {
    Matcher property = PROPERTY.matcher(option);
    Matcher opened = OPENS.matcher(option);
    if (property.matches()) {
      properties.put(property.group(1), property.group(2));
    } else if (opened.matches()) {
      JvmConfig.checkOpens(opened.group(1));
      opens.add(opened.group(1));
    } else {
      throw new IllegalArgumentException(
          "The option (%s) in %s is not emulated: %s. Maybe leave it out?"
              .formatted(
                  option,
                  variable,
                  AGENT.matcher(option).lookingAt()
                      ? "a program can have no agent"
                      : "programs share one real JVM, and take only -Dkey=value and --add-opens=module/package=ALL-UNNAMED"));
    }
  }
}
