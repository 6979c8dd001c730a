package dev.cascade.importer.patch;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Chunk;
import java.util.List;
import java.util.stream.Collectors;

/** The difference of two texts, as git apply and patch take it. */
final class UnifiedDiff {
  /** The lines around a change, as in git diff. Plain git apply refuses a hunk without any. */
  private static final int CONTEXT = 3;

  private UnifiedDiff() {}

  /** The line of the old text that a line of the new one is, replaces or follows; both from 1. */
  static int oldLine(String before, String after, int line) {
    int gained = 0;
    for (AbstractDelta<String> change :
        DiffUtils.diff(linesOf(before), linesOf(after)).getDeltas()) {
      Chunk<String> old = change.getSource();
      int within = line - change.getTarget().getPosition();
      if (within <= 0) {
        break;
      } else if (within <= change.getTarget().size()) {
        return Math.max(1, old.getPosition() + Math.min(within, old.size()));
      }
      gained += change.getTarget().size() - old.size();
    }
    return Math.max(1, line - gained);
  }

  /** The two lines before the hunks of a file. */
  static String header(String name) {
    String end = name.contains(" ") ? "\t\n" : "\n"; // else patch ends the name at the space
    return "--- a/" + name + end + "+++ b/" + name + end;
  }

  private static List<String> linesOf(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split("(?<=\n)"));
  }

  static String hunks(String before, String after) {
    List<String> old = linesOf(before);
    return UnifiedDiffUtils.generateUnifiedDiff(
            "", "", old, DiffUtils.diff(old, linesOf(after)), CONTEXT)
        .stream()
        .skip(2)
        .map(UnifiedDiff::ended)
        .collect(Collectors.joining());
  }

  private static String ended(String line) {
    if (line.endsWith("\n")) {
      return line;
    }
    return line + (line.startsWith("@@") ? "\n" : "\n\\ No newline at end of file\n");
  }
}
