package dev.cascade.study.audit.finding;

import dev.cascade.scenario.graph.Key;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds callers that give up while their callee still waits for a call of its own. */
public final class NestedTimeouts {
  private NestedTimeouts() {}

  /** One sentence for each such caller and callee, unless both timeouts are guesses. */
  public static List<String> of(Outline outline) {
    Set<String> sentences = new LinkedHashSet<>();
    for (CallSite outer : outline.calls) {
      outline.nestedIn(outer).stream()
          .filter(
              inner ->
                  !inner.call().get(Key.AWAIT).text().equals("false")
                      && !hasDeadlines(outline.part(inner.caller())))
          .max(Comparator.comparingDouble(CallSite::longestSeconds))
          .filter(inner -> inner.longestSeconds() > outer.timeoutSeconds())
          .filter(inner -> !isGuess(outer) || !isGuess(inner))
          .ifPresent(
              inner ->
                  sentences.add(
                      "Calls %s time out after %s%s, but calls %s may take %s%s."
                          .formatted(
                              outer.words(),
                              Timetable.text(outer.timeoutSeconds()),
                              isGuess(outer) ? " (assumed)" : "",
                              inner.words(),
                              Double.isInfinite(inner.longestSeconds())
                                  ? "forever"
                                  : Timetable.text(inner.longestSeconds()),
                              isGuess(inner) ? " (assumed)" : "")));
    }
    return List.copyOf(sentences);
  }

  private static boolean isGuess(CallSite site) {
    return site.get(Key.TIMEOUT).isGuess();
  }

  private static boolean hasDeadlines(@Nullable Part part) {
    return part != null && part.config().get(Key.DEADLINES).text().equals("true");
  }
}
