package dev.cascade.study.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Chooses the questions whose answers decide the most. */
final class Questions {
  static final int MAX = 5;

  private Questions() {}

  /** A title inside a sentence; a name at its start keeps its case. */
  private static String clause(Finding finding) {
    String title = finding.title();
    return finding.part() != null && title.startsWith(CallSite.label(finding.part()) + " ")
        ? title
        : title.substring(0, 1).toLowerCase(Locale.ROOT) + title.substring(1);
  }

  /**
   * The first assumption of each finding. The order is that of the findings, so a question that
   * decides a graver one comes first.
   */
  static List<Question> of(List<Finding> findings, boolean hasBaseline) {
    Map<String, List<Integer>> ranks = new LinkedHashMap<>();
    Map<String, Question> first = new LinkedHashMap<>();
    for (int rank = 1; rank <= findings.size(); rank++) {
      Finding finding = findings.get(rank - 1);
      for (Assumption assumption : finding.dependsOn()) {
        ranks.computeIfAbsent(assumption.question(), any -> new ArrayList<>()).add(rank);
      }
      if (finding.accepted() == null
          && (!hasBaseline || finding.change() != null)
          && !finding.dependsOn().isEmpty()
          && (!finding.isPlain() || Topic.of(finding.dependsOn().get(0).path()) == Topic.TIMEOUT)) {
        Assumption assumption = finding.dependsOn().get(0);
        first.putIfAbsent(
            assumption.question(),
            new Question(
                FindingWords.question(assumption, clause(finding)),
                assumption.values(),
                List.of()));
      }
    }
    return first.entrySet().stream()
        .limit(MAX)
        .map(
            one ->
                new Question(
                    one.getValue().text(),
                    one.getValue().values(),
                    ranks.getOrDefault(one.getKey(), List.of()).stream().distinct().toList()))
        .toList();
  }
}
