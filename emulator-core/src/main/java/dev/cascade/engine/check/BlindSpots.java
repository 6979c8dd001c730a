package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.node.Invariant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds why an invariant that held may have been unable to fail. Whether a missing state matters is
 * tried, by testing the condition with such a state added.
 */
public final class BlindSpots {
  private static final Address NOBODY = Address.of("any", "any");

  private final InvariantWatch watch;
  private final Invariant invariant;
  private final PublishedStates world;

  BlindSpots(InvariantWatch watch, PublishedStates world) {
    this.watch = watch;
    this.invariant = watch.invariant();
    this.world = world;
  }

  /** Notes which of the types that it reads exist. One that it forbids need not. */
  public void addTypesTo(Usages usages) {
    usages.add(Usage.of(Usage.Topic.LAPSE, invariant.name(), "", watch.wasFalse()));
    for (Class<?> type : watch.readTypes().all()) {
      boolean isTested =
          !world.neverHad(type) || (watch.openLapse().isEmpty() && isFalseWith(NOBODY, type, null));
      usages.add(Usage.of(Usage.Topic.STATE, invariant.name(), type.getSimpleName(), isTested));
    }
  }

  /** Describes a use of {@code agree} that is true for any states. */
  public Optional<String> tautology() {
    return watch.readTypes().wholeKeys().stream()
        .findFirst()
        .map(
            type ->
                "Its agree(%s.class, …) can never be false, as the key is the whole state. Maybe add what must agree, such as the host, or use world.unique?"
                    .formatted(type.getSimpleName()));
  }

  /**
   * Describes a restarted process that the condition overlooks, and whose last state would make it
   * false; other overlooked ones are doubts. A missing state that has a meaning, as with a count of
   * leaders, is none of these.
   */
  public Optional<String> silentProcess(Predicate<Address> isRunning, Usages doubts) {
    for (PublishedState last : world.unreplaced()) {
      Address process = last.process();
      for (Class<?> type : watch.readTypes().current()) {
        if (!type.isInstance(last.value())
            || !isRunning.test(process)
            || world.byProcess(type).containsKey(process)) {
          continue;
        }
        List<?> others = world.current(type);
        boolean isTrue = watch.openLapse().isEmpty();
        if (isTrue && isFalseWith(process, type, others.isEmpty() ? null : others.get(0))) {
          continue;
        }
        String words =
            "%s runs, but has published no %s since its restart, so the condition overlooks it."
                .formatted(process, type.getSimpleName());
        String advice = " Maybe publish at the start, or call env.withdraw() there?";
        if (isTrue && isFalseWith(process, type, last.value())) {
          return Optional.of(words + " With its last state the condition is false." + advice);
        }
        if (!watch.hasReadState()) {
          return Optional.of(words + advice);
        }
        doubts.add(Usage.doubt(invariant.name(), words + advice));
      }
    }
    return Optional.empty();
  }

  /**
   * Describes a write that a crash has doubled, if the condition would be false with both
   * publishes.
   */
  public Optional<String> unseenRepeat(VoidStates states) {
    return states.repeats().stream()
        .filter(
            one ->
                watch.openLapse().isEmpty()
                    && new SupposedWorld(
                            world, one.process(), one.state().getClass(), one.state(), true)
                        .refutes(invariant))
        .findFirst()
        .map(
            one ->
                "%s changed its file (%s) twice for %s, but a crash prevented the first publish. With both, the condition is false. Maybe publish right after the sync that makes it true?"
                    .formatted(one.process(), one.file(), one.state()));
  }

  /**
   * Describes a process that never published what its peers do, if the condition compares them. If
   * it judges each alone, as it may with leaders, such a process is a doubt.
   */
  public Optional<String> muteReplica(List<Address> running, Usages doubts) {
    for (Class<?> type : watch.readTypes().current()) {
      SortedMap<Address, ?> states = world.byProcess(type);
      for (Address process : running) {
        Address peer =
            states.keySet().stream()
                .filter(one -> one.process().equals(process.process()))
                .findFirst()
                .orElse(null);
        if (peer != null
            && !states.containsKey(process)
            && !world.hasPublished(process, type)
            && !world.hasWithdrawn(process)
            && !isFalseWith(process, type, states.get(peer))
            && isFalseWith(process, type, world.ever(type).get(0))) {
          String words =
              "%s runs, but has never published a %s, so the condition overlooks it. Maybe publish at the start, or call env.withdraw() there?"
                  .formatted(process, type.getSimpleName());
          if (!isFalseIfAllHave(world.ever(type).get(0), process, type)) {
            return Optional.of(words);
          }
          doubts.add(Usage.doubt(invariant.name(), words));
        }
      }
    }
    return Optional.empty();
  }

  private boolean isFalseIfAllHave(Object state, Address missing, Class<?> type) {
    SupposedWorld all = new SupposedWorld(world, missing, type, state, false);
    for (Address process : world.byProcess(type).keySet()) {
      all = new SupposedWorld(all, process, type, state, false);
    }
    return all.refutes(invariant);
  }

  private boolean isFalseWith(Address process, Class<?> type, @Nullable Object state) {
    return new SupposedWorld(world, process, type, state, false).refutes(invariant);
  }
}
