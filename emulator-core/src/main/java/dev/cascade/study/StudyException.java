package dev.cascade.study;

import dev.cascade.node.Suggestion;
import java.util.Collection;
import java.util.List;

/** A question cannot be asked of a scenario; the message says why, and what to change. */
public final class StudyException extends IllegalArgumentException {
  /** Creates the exception with a message for the user. */
  public StudyException(String message) {
    super(message);
  }

  /** Throws if a name is not among the scenario's, and suggests the nearest. */
  public static void requireKnown(String kind, List<String> names, Collection<String> known) {
    for (String name : names) {
      if (!known.contains(name)) {
        throw new StudyException(
            "The scenario has no %s (%s).%s".formatted(kind, name, Suggestion.maybe(name, known)));
      }
    }
  }
}
