package dev.cascade.study.audit.finding;

import dev.cascade.study.audit.result.Assumption;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Question;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** Chooses the questions whose answers decide the most. */
public final class Questions {
  static final int MAX = 5;

  private Questions() {}

  /** A title inside a sentence; the names of parts have no capitals. */
  private static String clause(Finding finding) {
    String title = finding.title();
    return title.substring(0, 1).toLowerCase(Locale.ROOT) + title.substring(1);
  }

  /** The first assumption of each finding, by rank; those of plain findings come last. */
  public static List<Question> of(List<Finding> findings, boolean hasBaseline) {
    Map<String, Question> asked = new LinkedHashMap<>();
    for (Finding finding :
        findings.stream().sorted(Comparator.comparing(Finding::isPlain)).toList()) {
      if (finding.accepted() == null
          && (!hasBaseline || finding.change() != null)
          && !finding.dependsOn().isEmpty()) {
        Assumption first = finding.dependsOn().get(0);
        List<Integer> ranks =
            IntStream.rangeClosed(1, findings.size())
                .filter(
                    rank ->
                        findings.get(rank - 1).dependsOn().stream()
                            .anyMatch(one -> one.question().equals(first.question())))
                .boxed()
                .toList();
        asked.putIfAbsent(
            first.question(),
            new Question(first.asking(clause(finding)), first.values(), first.fact(), ranks));
      }
    }
    return asked.values().stream().limit(MAX).toList();
  }
}
