package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.node.World;
import dev.cascade.random.Hash64;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The states of a run. It notes which of them a condition reads, to explain its result. */
final class PublishedStates implements World {
  /** States that are kept for {@link #ever}: some 100 MB. Beyond them invariants are undecided. */
  static final int KEPT_MAX = 1_000_000;

  /** States in an explanation: the latest of those that were read. */
  static final int SHOWN_MAX = 8;

  /** Keys of {@link #agree} whose work is kept. A capturing lambda is a new key at each call. */
  private static final int AGREEMENTS_MAX = 32;

  /** The type whose states replace each other. */
  private static final ClassValue<Class<?>> SLOTS =
      new ClassValue<>() {
        @Override
        protected Class<?> computeValue(Class<?> type) {
          return Stream.concat(
                  Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
              .filter(
                  above -> above.isSealed() && !above.getModule().equals(Object.class.getModule()))
              .findFirst()
              .<Class<?>>map(this::get)
              .orElse(type);
        }
      };

  private final SortedMap<Address, Owner> owners = new TreeMap<>();
  private final List<PublishedState> all = new ArrayList<>();
  private final Map<Class<?>, List<PublishedState>> byType = new LinkedHashMap<>();
  private final Map<List<Object>, Agreement> agreements = new LinkedHashMap<>();
  private final List<List<PublishedState>> read = new ArrayList<>();
  private final List<PublishedState> blamed = new ArrayList<>();
  private final SortedMap<Address, Map<Class<?>, PublishedState>> lost =
      new TreeMap<>(); // in crashes
  private final Set<Address> withdrawn = new TreeSet<>();
  private final Map<Reading.Query, List<PublishedState>> answers = new LinkedHashMap<>();
  private final Set<Class<?>> agreed = new LinkedHashSet<>();
  private boolean hasConflict;
  private ReadTypes asked = new ReadTypes();
  private long hash;
  private boolean hasReadAny;
  private long nowNanos;

  /** A process and its states, oldest first. */
  private record Owner(BooleanSupplier alive, Map<Class<?>, PublishedState> states) {}

  private static final class Agreement {
    private final Map<@Nullable Object, PublishedState> firstByKey = new LinkedHashMap<>();
    private int checked;
    private boolean isWholeKey;
    private List<PublishedState> conflict = List.of();
  }

  /** Adds a state; false if it repeats the current one of its process. */
  boolean add(PublishedState state, BooleanSupplier alive) {
    Owner owner =
        owners.computeIfAbsent(state.process(), any -> new Owner(alive, new LinkedHashMap<>()));
    Class<?> slot = SLOTS.get(state.value().getClass());
    PublishedState before = owner.states().remove(slot);
    boolean isNew = before == null || !before.value().equals(state.value());
    owner.states().put(slot, isNew ? state : before);
    all.add(state);
    hash = Hash64.combine(hash, isNew ? ValueHash.of(state.value()) : 0);
    byType.forEach(
        (type, states) -> {
          if (type.isInstance(state.value())) {
            states.add(state);
          }
        });
    return isNew;
  }

  /** Forgets the current states of a process that has ended; false if it had none. */
  boolean remove(Address process) {
    Owner owner = owners.remove(process);
    if (owner != null) {
      lost.computeIfAbsent(process, any -> new LinkedHashMap<>()).putAll(owner.states());
    }
    return owner != null;
  }

  /** Notes that a process has no state on purpose. */
  void forget(Address process) {
    lost.remove(process);
    withdrawn.add(process);
  }

  boolean hasWithdrawn(Address process) {
    return withdrawn.contains(process);
  }

  /** The last states of processes that have ended since, and have published none in their place. */
  List<PublishedState> unreplaced() {
    List<PublishedState> found = new ArrayList<>();
    lost.forEach(
        (process, states) -> {
          Owner owner = owners.get(process);
          states.forEach(
              (slot, state) -> {
                if (owner == null || !owner.states().containsKey(slot)) {
                  found.add(state);
                }
              });
        });
    return found;
  }

  /** Whether a process has ever published a state that replaces those of this type. */
  boolean hasPublished(Address process, Class<?> type) {
    return of(SLOTS.get(type)).stream().anyMatch(state -> state.process().equals(process));
  }

  /** A hash of the values of all states. */
  long hash() {
    return hash;
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  boolean isFull() {
    return all.size() >= KEPT_MAX;
  }

  /** Begins the test of one condition. */
  void beginReading(long timeNanos, ReadTypes into) {
    into.wholeKeys().clear();
    asked = into;
    nowNanos = timeNanos;
    read.clear();
    blamed.clear();
    answers.clear();
    agreed.clear();
    hasConflict = false;
    hasReadAny = false;
  }

  /** Whether the condition got any state. */
  boolean hasReadAny() {
    return hasReadAny;
  }

  /** The last few states that the condition got, oldest first. */
  List<PublishedState> evidence() {
    if (!blamed.isEmpty()) {
      return blamed.stream().sorted(Comparator.comparingLong(PublishedState::timeNanos)).toList();
    }
    int each = Math.max(2, SHOWN_MAX / Math.max(1, read.size()));
    return read.stream()
        .flatMap(some -> some.subList(Math.max(0, some.size() - each), some.size()).stream())
        .distinct()
        .limit(2L * SHOWN_MAX)
        .sorted(Comparator.comparingLong(PublishedState::timeNanos))
        .toList();
  }

  /** All that the condition got; null if it has named its evidence, by a blame or a conflict. */
  @Nullable Reading reading() {
    if (hasConflict || !blamed.isEmpty()) {
      return null;
    }
    Map<Reading.Query, List<PublishedState>> present = new LinkedHashMap<>();
    answers.forEach((query, states) -> present.put(query, view(states, state -> state)));
    return new Reading(now(), present, List.copyOf(agreed));
  }

  /** Maps the present part of a list that only grows, without a copy. */
  static <T> List<T> view(List<PublishedState> states, Function<PublishedState, T> mapping) {
    int size = states.size();
    return new AbstractList<>() {
      @Override
      public T get(int index) {
        return mapping.apply(states.get(Objects.checkIndex(index, size)));
      }

      @Override
      public int size() {
        return size;
      }
    };
  }

  private void noteRead(List<PublishedState> states) {
    if (!states.isEmpty()) {
      hasReadAny = true;
      if (read.size() < SHOWN_MAX && !read.contains(states)) {
        read.add(states);
      }
    }
  }

  @Override
  public Duration now() {
    return Duration.ofNanos(nowNanos);
  }

  @Override
  public <T> SortedMap<Address, T> byProcess(Class<T> type) {
    asked.all().add(type);
    asked.current().add(type);
    SortedMap<Address, T> values = new TreeMap<>();
    List<PublishedState> states = new ArrayList<>();
    for (Owner owner : owners.values()) {
      PublishedState latest = null;
      for (PublishedState state : owner.states().values()) {
        latest = type.isInstance(state.value()) ? state : latest;
      }
      if (latest != null && owner.alive().getAsBoolean()) {
        states.add(latest);
        values.put(latest.process(), type.cast(latest.value()));
      }
    }
    states.sort(Comparator.comparingLong(PublishedState::timeNanos));
    noteRead(states);
    answers.put(new Reading.Query(type, true), states);
    return values;
  }

  @Override
  public <T> List<T> ever(Class<T> type) {
    asked.counted().add(type);
    asked.all().add(type);
    List<PublishedState> states = of(type);
    noteRead(states);
    answers.put(new Reading.Query(type, false), states);
    return view(states, state -> type.cast(state.value()));
  }

  @Override
  public boolean neverHad(Class<?> type) {
    hasReadAny = true;
    noteRead(of(type));
    answers.put(new Reading.Query(type, false), of(type));
    return of(type).isEmpty();
  }

  @Override
  public <T> void blame(Address process, Class<T> type, Predicate<? super T> test) {
    List<PublishedState> states = of(type);
    for (int i = states.size() - 1; i >= 0 && blamed.size() < SHOWN_MAX; i--) {
      PublishedState state = states.get(i);
      if (state.process().equals(process) && test.test(type.cast(state.value()))) {
        blamed.add(state);
        return;
      }
    }
  }

  private List<PublishedState> of(Class<?> type) {
    return byType.computeIfAbsent(
        type,
        any -> new ArrayList<>(all.stream().filter(one -> type.isInstance(one.value())).toList()));
  }

  @Override
  public <T> boolean agree(Class<T> type, Function<? super T, ?> key) {
    return hasNoConflict(type, key, true);
  }

  @Override
  public <T> boolean unique(Class<T> type, Function<? super T, ?> key) {
    asked.counted().add(type);
    return hasNoConflict(type, key, false);
  }

  private <T> boolean hasNoConflict(Class<T> type, Function<? super T, ?> key, boolean mayRepeat) {
    asked.all().add(type);
    if (agreements.size() == AGREEMENTS_MAX) {
      agreements.clear();
    }
    Agreement agreement =
        agreements.computeIfAbsent(List.of(type, key, mayRepeat), any -> new Agreement());
    List<PublishedState> states = of(type);
    if (mayRepeat && agreement.checked == 0 && !states.isEmpty()) {
      agreement.isWholeKey = WholeKeys.isWhole(type, type.cast(states.get(0).value()), key);
    }
    while (agreement.conflict.isEmpty() && agreement.checked < states.size()) {
      PublishedState next = states.get(agreement.checked++);
      Object own = key.apply(type.cast(next.value()));
      PublishedState first = agreement.firstByKey.putIfAbsent(own, next);
      agreement.isWholeKey = agreement.isWholeKey && WholeKeys.holdsAll(own, next.value());
      if (first != null && !(mayRepeat && first.value().equals(next.value()))) {
        agreement.conflict = List.of(first, next);
      }
    }
    if (agreement.isWholeKey) {
      asked.wholeKeys().add(type);
    }
    hasReadAny |= !states.isEmpty();
    noteRead(agreement.conflict);
    agreed.add(type);
    hasConflict |= !agreement.conflict.isEmpty();
    return agreement.conflict.isEmpty();
  }
}
