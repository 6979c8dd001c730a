package dev.cascade.scenario;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A named overlay on a scenario, a lesson of the post-mortem.
 *
 * @param name unique in the scenario
 * @param description one sentence
 * @param paths the paths that it sets, as in {@code --set}
 * @param combine mitigations that it switches on before it sets anything itself
 * @param recommended whether the answer of a run with harm proposes it
 */
public record Mitigation(
    String name,
    @Nullable String description,
    List<String> paths,
    List<String> combine,
    boolean recommended) {
  public Mitigation {
    paths = List.copyOf(paths);
    combine = List.copyOf(combine);
  }

  /** Creates a mitigation that answers do not propose. */
  public Mitigation(
      String name, @Nullable String description, List<String> paths, List<String> combine) {
    this(name, description, paths, combine, false);
  }
}
