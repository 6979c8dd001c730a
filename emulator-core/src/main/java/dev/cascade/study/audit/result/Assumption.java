package dev.cascade.study.audit.result;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.jspecify.annotations.Nullable;

/**
 * A value that nobody has stated, and without which a run no longer showed a finding.
 *
 * @param path its place in the scenario
 * @param value the value with which the finding appears
 * @param otherwise a value with which it does not
 * @param isAlternative whether the scenario assumes {@code otherwise}, and so lacks the finding
 * @param question what to ask the owner
 * @param values the line of {@code values.yaml} that answers it, with the alternative as an example
 * @param fact the same for the file of facts; null if that cannot state it
 * @param condition the answer with which the finding appears, such as "If not"
 */
public record Assumption(
    String path,
    String value,
    String otherwise,
    boolean isAlternative,
    String question,
    String values,
    @Nullable String fact,
    @JsonIgnore String condition) {
  /** The question, and what follows from the answer that a finding needs. */
  public String asking(String consequence) {
    return "%s %s, %s.".formatted(question, condition, consequence);
  }
}
