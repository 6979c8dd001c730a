package dev.cascade.models.jvm;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A program's properties and open packages, with those that {@code java} takes from variables. */
final class JavaOptions {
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

  private void read(String variable) {
    for (Iterator<String> words = wordsOf(variable).iterator(); words.hasNext(); ) {
      String word = words.next();
      boolean hasTwoWords =
          variable.equals(OF_LAUNCHER) && word.equals(ADD_OPENS) && words.hasNext();
      apply(hasTwoWords ? word + "=" + words.next() : word, variable);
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

  /** Splits at white space outside of quotes, and drops the quotes. There are no escapes. */
  private List<String> wordsOf(String variable) {
    String text = environment.getOrDefault(variable, "") + " ";
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next == '"' || next == '\'') {
        int end = text.indexOf(next, i + 1);
        if (end < 0) {
          throw new IllegalArgumentException(
              "A quote (%s) in %s is not closed. Maybe add the second one?"
                  .formatted(next, variable));
        }
        word.append(text, i + 1, end);
        i = end;
      } else if (!Character.isWhitespace(next)) {
        word.append(next);
      } else if (!word.isEmpty()) {
        words.add(word.toString());
        word.setLength(0);
      }
    }
    return words;
  }
}
