package dev.cascade.study.audit.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a system differs from its baseline.
 *
 * @param changes the settings that differ in parts that both have
 * @param headroomBefore that of the baseline; empty if its load is a guess, or it was not measured
 * @param notJudged changes whose effect no run can show, in words
 */
public record Comparison(
    List<Changed> changes, List<AuditReport.Room> headroomBefore, List<String> notJudged) {
  /** What the runs say of a changed setting. */
  public enum Verdict {
    /** A finding is new or worse because of it. */
    WORSE,
    /** The change gets no objection. */
    PASSED,
    /** It is among those that were not judged. */
    OPEN;

    @JsonValue
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The effect of a change without an objection on its part's spare capacity. */
  public enum Margin {
    /** It only gives more CPU or memory. */
    @JsonProperty("more")
    MORE,
    /** No run showed a loss. */
    @JsonProperty("kept")
    KEPT,
    /** It tolerates less, but the cut is modest or contradicts nothing that is stated. */
    @JsonProperty("less")
    LESS
  }

  /**
   * One changed setting.
   *
   * @param part the node of the graph that has it
   * @param setting its path in the scenario
   * @param before its old value; {@code none} if it had none
   * @param words its owner, name and both values
   * @param margin null unless it has passed, or is open and tolerates less
   * @param shown what its benches showed without an objection, in sentences
   */
  public record Changed(
      String part,
      SettingKind kind,
      String setting,
      String before,
      String after,
      Verdict verdict,
      String words,
      @Nullable Margin margin,
      List<String> shown) {}

  /** Whether there is nothing to tell. */
  public boolean hasNoChange() {
    return changes.isEmpty() && notJudged.isEmpty();
  }

  /** The same with further changes that were not judged. */
  public Comparison alsoNotJudged(List<String> more) {
    return new Comparison(
        changes, headroomBefore, Stream.concat(notJudged.stream(), more.stream()).toList());
  }
}
