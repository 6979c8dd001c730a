package dev.cascade.models.jvm;

import dev.cascade.jvm.classes.Adapter;
import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.node.Placement;
import dev.cascade.node.Surroundings;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets another model run its entries as JVM programs, with a {@link ProgramAdapter}; no API. */
public record AdaptedProgram(JvmModel model) {
  /** The jars in which the classes of an {@link Adapter} are. */
  public static List<Path> codeOfCascade() {
    return Stream.of(JvmModel.class, Adapter.class)
        .flatMap(type -> Jars.locationOf(type).stream())
        .toList();
  }

  /** Adds the jar or folder of a class to a class path that lacks it. */
  public AdaptedProgram locating(Class<?> type) {
    return with(jars -> jars.locating(type));
  }

  /** Adds Cascade's own libraries to the jars of --models, if those lack a class. */
  public AdaptedProgram completedFor(String type) {
    return with(jars -> jars.completedFor(type));
  }

  private AdaptedProgram with(UnaryOperator<Jars> change) {
    return new AdaptedProgram(
        new JvmModel(
            model.name(), test -> change.apply(model.jars()), model.lines(), model.test()));
  }

  /** The class paths before and after an upgrade; none if the model's check reports their jars. */
  public List<ClassPath> pathsOf(JvmConfig config) {
    try {
      return Stream.of(false, !config.upgradeTo().isEmpty())
          .distinct()
          .map(isUpgraded -> model.jars().open(config, isUpgraded))
          .toList();
    } catch (IllegalArgumentException wrongJars) {
      return List.of();
    }
  }

  public void place(
      Placement<?> placement,
      JvmConfig config,
      @Nullable Surroundings others,
      ProgramAdapter.Factory adapter) {
    model.place(placement, config, others, adapter);
  }
}
