package dev.cascade.engine;

import dev.cascade.node.Model;
import dev.cascade.node.Placement;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.function.Consumer;

/**
 * One entry of the topology, ready to be placed.
 *
 * @param name unique in the scenario
 * @param place puts its processes on hosts; called once in every shard
 * @param replicas requested number of replicas
 * @param zones zones of its hosts, at least one; one empty string if the scenario names none
 * @param release name of a configuration rolled out during the run; empty for the initial one
 */
@RecordBuilder
public record Entry(
    String name, Consumer<EntryPlacement> place, int replicas, List<String> zones, String release) {
  /** Creates an entry with the initial configuration. */
  public Entry(String name, Consumer<EntryPlacement> place, int replicas, List<String> zones) {
    this(name, place, replicas, zones, "");
  }

  /** Returns a copy as a named release, for a later rollout. */
  public Entry release(String newRelease) {
    return EntryCopy.of(this).release(newRelease).build();
  }

  /** An entry of a model. */
  public static <C> Entry of(
      String name, Model<C> model, C config, int replicas, List<String> zones) {
    return new Entry(
        name, placement -> model.place(placement.with(config)), replicas, List.copyOf(zones));
  }

  /** An entry without a model, for tests and embedding. */
  public static Entry of(String name, int replicas, Consumer<Placement<Void>> place) {
    return new Entry(name, placement -> place.accept(placement.without()), replicas, List.of(""));
  }
}
