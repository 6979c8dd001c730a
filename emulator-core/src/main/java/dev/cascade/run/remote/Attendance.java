package dev.cascade.run.remote;

import dev.cascade.mesh.Mesh;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Warns when fewer workers take part than the user asked for, and says why. */
final class Attendance {
  private final int awaited;
  private final Function<List<Mesh>, List<String>> absentFrom;
  private final Consumer<String> notices;
  private List<String> lastWarning = List.of();

  /**
   * Expects a number of workers.
   *
   * @param absentFrom returns a sentence for each worker that is in none of the meshes
   * @param notices receives the lines of a warning
   */
  Attendance(int awaited, Function<List<Mesh>, List<String>> absentFrom, Consumer<String> notices) {
    this.awaited = awaited;
    this.absentFrom = absentFrom;
    this.notices = notices;
  }

  /** Expects no workers, and so never warns. */
  static Attendance none() {
    return new Attendance(0, meshes -> List.of(), line -> {});
  }

  int awaited() {
    return awaited;
  }

  /** Warns if these meshes have too few workers, unless the last warning was the same. */
  synchronized void check(List<Mesh> meshes) {
    int present = meshes.stream().mapToInt(mesh -> mesh.size() - 1).sum();
    List<String> warning = new ArrayList<>();
    if (present < awaited) {
      warning.add(
          "warning: nodes that take part: %d of %d; %s."
              .formatted(
                  present,
                  awaited,
                  present == 0 ? "this JVM works alone" : "going on without the others"));
      absentFrom.apply(meshes).forEach(sentence -> warning.add("  " + sentence));
    }
    if (!warning.equals(lastWarning)) {
      warning.forEach(notices);
    }
    lastWarning = warning;
  }
}
