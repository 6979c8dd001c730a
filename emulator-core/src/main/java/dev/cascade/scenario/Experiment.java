package dev.cascade.scenario;

import org.jspecify.annotations.Nullable;

/**
 * A named what-if question about a system.
 *
 * @param name unique among the experiments of the scenario
 * @param title the question in one line
 * @param description its purpose and the sources of its numbers
 */
public record Experiment(String name, @Nullable String title, @Nullable String description) {
  /** The label of a scenario that is an experiment of a file; its value is the name. */
  public static final String LABEL = "experiment";
}
