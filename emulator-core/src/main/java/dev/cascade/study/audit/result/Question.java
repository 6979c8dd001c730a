package dev.cascade.study.audit.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A question whose answer decides findings.
 *
 * @param text the question, and what follows from its answer
 * @param values the line of {@code values.yaml} that answers it
 * @param fact the same for the file of facts; null if that cannot state it
 * @param findings the ranks of those findings, from 1
 */
public record Question(String text, String values, @Nullable String fact, List<Integer> findings) {
  public static final String FACTS_FILE = ".cascade/system.yaml";
}
