package dev.cascade.importer.draft;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The texts that may reveal a program's stack and limits. Any of them may hold a credential. */
public final class Clues {
  /**
   * A text and its place.
   *
   * @param name that of a variable, annotation or mounted file; empty for other texts
   * @param text null if it comes from a Secret or ConfigMap that the files lack
   * @param line 0 if the text is the whole file
   */
  public record Clue(String name, @Nullable String text, String file, int line) {
    /** A part of this text, which stands in the given line of it. */
    public Clue part(String partName, @Nullable String partText, int partLine) {
      return new Clue(partName, partText, file, line == 0 ? partLine : line);
    }

    /** The text; empty if it is unknown. */
    public String known() {
      return text == null ? "" : text;
    }

    /** The file and line. */
    public String place() {
      return origin().place();
    }

    public Origin origin() {
      return new Origin.Read(file, line, name);
    }

    @Override
    public String toString() {
      return place();
    }
  }

  public final List<Clue> images = new ArrayList<>();

  /** The images of a Dockerfile's earlier stages. */
  public final List<Clue> builders = new ArrayList<>();

  public final List<Clue> commands = new ArrayList<>();
  public final Map<String, Clue> variables = new LinkedHashMap<>();
  public final List<Clue> files = new ArrayList<>();

  /** The properties of its application, by profile and with placeholders filled in. */
  public final List<Clue> properties = new ArrayList<>();

  /** The libraries that reveal a stack, each under the stack's name. */
  public final List<Clue> libraries = new ArrayList<>();

  /** The stacks to which the deployment limits the signs of a doubtful source; empty for all. */
  public final List<String> statedStacks = new ArrayList<>();

  /** Its image or build, which the processes of one application have in common. */
  public String code = "";

  /** The paths that probes ask for. */
  public final List<Clue> probes = new ArrayList<>();

  /** The variables and lines that have the address of a service or group, by its name. */
  public final Map<String, List<Clue>> addresses = new LinkedHashMap<>();

  /** A copy with other names for the targets of its addresses. */
  public Clues renamed(UnaryOperator<String> names) {
    Clues copy = new Clues();
    copy.code = code;
    copy.images.addAll(images);
    copy.builders.addAll(builders);
    copy.commands.addAll(commands);
    copy.variables.putAll(variables);
    copy.files.addAll(files);
    copy.properties.addAll(properties);
    copy.libraries.addAll(libraries);
    copy.probes.addAll(probes);
    addresses.forEach((target, clues) -> copy.addresses.put(names.apply(target), clues));
    return copy;
  }
}
