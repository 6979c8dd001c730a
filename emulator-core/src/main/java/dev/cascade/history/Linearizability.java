package dev.cascade.history;

import dev.cascade.history.RecordedOperation.Point;
import dev.cascade.history.RecordedOperation.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each operation of a history can have taken effect at one instant between its start
 * and its end. A failed operation has no effect; an unknown one has it at any time after its start,
 * or never.
 */
public final class Linearizability {
  /**
   * The default limit: about a second of work and 300 MB at most. Both grow in proportion to it.
   */
  public static final long STEP_LIMIT = 1_000_000;

  /**
   * The verdict. UNKNOWN means that the limit was reached or the memory was full, and is never a
   * pass.
   */
  public enum Outcome {
    LINEARIZABLE,
    VIOLATED,
    UNKNOWN
  }

  /**
   * The result of a check.
   *
   * @param violationNanos the end of the culprit; -1 without one
   * @param culprit the first operation whose end no order reaches, among the objects that were
   *     decided. Operations in progress at that time count with their later outcome.
   * @param unexplained at most eight operations that show the violation, by their start
   * @param explanation text for people, in lines of less than 72 columns
   */
  public record Judgement(
      Outcome outcome,
      long violationNanos,
      @Nullable RecordedOperation culprit,
      List<RecordedOperation> unexplained,
      String explanation) {
    /** Copies the list. */
    public Judgement {
      unexplained = List.copyOf(unexplained);
    }
  }

  private record Part(List<RecordedOperation> history, ObjectSearch search) {}

  private Linearizability() {}

  /**
   * Judges a history. Its objects take turns, so that a hard one does not hide a violated one.
   *
   * @param stepLimit for all objects together; explaining a violation may take 30 % more
   * @throws IllegalArgumentException if a model is misused, so that a verdict could be false
   */
  public static Judgement check(List<RecordedOperation> history, long stepLimit) {
    if (stepLimit <= 0) {
      throw new IllegalArgumentException(
          "The stepLimit (" + stepLimit + ") must be positive. Maybe Linearizability.STEP_LIMIT?");
    }
    try {
      return search(history, stepLimit);
    } catch (OutOfMemoryError full) { // the search's memory is free again here
      return new Judgement(
          Outcome.UNKNOWN,
          -1,
          null,
          List.of(),
          "The JVM's memory (%d MB) is too small to check %d operations.\nMaybe allow more with -Xmx, or shorten the run?"
              .formatted(Runtime.getRuntime().maxMemory() >> 20, history.size()));
    }
  }

  private static Judgement search(List<RecordedOperation> history, long stepLimit) {
    Budget budget = new Budget(stepLimit);
    Deque<Part> undecided = new ArrayDeque<>();
    for (List<RecordedOperation> ofObject : byObject(history)) {
      undecided.add(new Part(ofObject, new ObjectSearch(timeline(ofObject), budget)));
    }
    Part violated = null;
    long violationOrder = Long.MAX_VALUE;
    while (!undecided.isEmpty() && !budget.isSpent()) {
      Part part = undecided.remove();
      Outcome outcome = part.search().advance();
      if (outcome == Outcome.LINEARIZABLE
          || part.search().firstUnexplained().end() > violationOrder) {
        continue;
      }
      if (outcome == Outcome.VIOLATED) {
        violated = part;
        violationOrder = part.search().firstUnexplained().end();
      } else {
        undecided.add(part);
      }
    }
    if (violated != null) {
      return violation(violated, stepLimit / 10);
    }
    return undecided.isEmpty()
        ? new Judgement(Outcome.LINEARIZABLE, -1, null, List.of(), "The history is linearizable.")
        : new Judgement(
            Outcome.UNKNOWN,
            -1,
            null,
            List.of(),
            Explanation.unknown(undecided.getLast().history(), stepLimit));
  }

  private static Judgement violation(Part part, long steps) {
    Call call = part.search().firstUnexplained();
    Conflict.Selection selection = new Conflict(part.history(), call, new Budget(steps)).select();
    RecordedOperation culprit = call.recorded();
    return new Judgement(
        Outcome.VIOLATED,
        Objects.requireNonNull(culprit.ended()).timeNanos(),
        culprit,
        selection.operations(),
        Explanation.violated(culprit, selection, ExpectedResults.of(part.history(), call, steps)));
  }

  private static Timeline timeline(List<RecordedOperation> history) {
    List<@Nullable Object> initials = new ArrayList<>();
    initials.add(history.get(0).operation().initial());
    return new Timeline(
        history.stream().filter(each -> each.status() != Status.FAILED).map(Call::of).toList(),
        initials,
        Long.MAX_VALUE);
  }

  private static Collection<List<RecordedOperation>> byObject(List<RecordedOperation> history) {
    List<RecordedOperation> sorted = new ArrayList<>(history);
    sorted.sort(Comparator.comparingLong(each -> each.invoked().order()));
    Map<Object, List<RecordedOperation>> objects = new LinkedHashMap<>();
    Set<Long> orders = new LinkedHashSet<>();
    for (RecordedOperation recorded : sorted) {
      List<RecordedOperation> ofObject =
          objects.computeIfAbsent(recorded.operation().object(), object -> new ArrayList<>());
      ofObject.add(recorded);
      validatePoints(recorded, orders);
      validateValues(recorded, ofObject.get(0).operation().initial());
    }
    return objects.values();
  }

  private static void validatePoints(RecordedOperation recorded, Set<Long> orders) {
    long start = recorded.invoked().order();
    Point ended = recorded.ended();
    if (!orders.add(start)
        || (recorded.status() == Status.OK
            && (ended == null || ended.order() < start || !orders.add(ended.order())))) {
      throw new IllegalArgumentException(
          "The points of "
              + recorded.operation()
              + " by "
              + recorded.client()
              + " must have unique orders, with an end after the start.");
    }
  }

  private static void validateValues(RecordedOperation recorded, @Nullable Object initial) {
    SequentialOperation<?, ?> operation = recorded.operation();
    Values.requireEquals(recorded.result());
    if (operation instanceof Access<?, ?> access) {
      access.validate(recorded);
    } else {
      Values.requireEquals(operation.object());
      Values.requireEquals(initial);
    }
    if (!Objects.equals(initial, operation.initial())) {
      throw new IllegalArgumentException(
          "There are two initial values ("
              + initial
              + " and "
              + operation.initial()
              + ") for "
              + operation.object()
              + ". Maybe use one value of one type in all clients, or tell the objects apart with named(...)?");
    }
  }
}
