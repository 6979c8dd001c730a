package dev.cascade.scenario;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.node.WorkloadConfig;
import dev.cascade.node.internal.DeploysPrograms;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A real program that an entry runs, on its hosts or in containers. No API. */
public record EntryProgram<C>(ProgramModel<C> model, C config) {
  /** Returns the programs of an entry; none for a plain model. */
  @SuppressWarnings("unchecked") // a model deploys the programs of its own settings
  public static <C> List<EntryProgram<?>> of(TopologyEntry<C> entry) {
    if (entry.model() instanceof ProgramModel<C> model) {
      return List.of(new EntryProgram<>(model, entry.config()));
    }
    return entry.model() instanceof DeploysPrograms<?> cluster
        ? ((DeploysPrograms<C>) cluster)
            .programs(entry.config()).stream().<EntryProgram<?>>map(EntryProgram::of).toList()
        : List.of();
  }

  @SuppressWarnings("unchecked") // the model of a real program has one type of settings
  private static <C> EntryProgram<C> of(WorkloadConfig<C> container) {
    return new EntryProgram<>((ProgramModel<C>) container.model(), container.config());
  }

  /** Returns an entry's settings after {@link ProgramModel#withSharedClasses} for each program. */
  @SuppressWarnings("unchecked") // as above
  public static <C> C withSharedClasses(TopologyEntry<C> entry) {
    if (entry.model() instanceof ProgramModel<C> model) {
      return model.withSharedClasses(entry.config());
    }
    return entry.model() instanceof DeploysPrograms<?> cluster
        ? ((DeploysPrograms<C>) cluster).withPrograms(entry.config(), EntryProgram::shared)
        : entry.config();
  }

  private static <C> WorkloadConfig<C> shared(WorkloadConfig<C> container) {
    return new WorkloadConfig<>(
        container.model(), of(container).model().withSharedClasses(container.config()));
  }

  /** See {@link ProgramModel#fingerprint}. */
  public String fingerprint() {
    return model.fingerprint(config);
  }

  /** See {@link ProgramModel#binary}. */
  public Optional<String> binary() {
    return model.binary(config);
  }

  /** See {@link ProgramModel#image}. */
  public Optional<Map.Entry<String, String>> image() {
    return model.image(config);
  }

  /** See {@link ProgramModel#needsOneShard}. */
  public boolean needsOneShard() {
    return model.needsOneShard(config);
  }
}
