package dev.cascade.importer.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.trace.Traces;
import dev.cascade.importer.trace.Traces.Request;
import dev.cascade.importer.trace.Visit;
import dev.cascade.importer.trace.Visit.Attempt;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server without spans gets its own time, without its callers' waiting (issue 47). */
@Tag("incident")
class HiddenWaitingTest {
  private static final int CALLS = 3000;
  private static final int OWN_MICROS = 30_000;

  /** Poisson arrivals at a first-in-first-out queue; own times are even from 15 to 45 ms. */
  private static Traces queue(int slots, double busy, long outsideMicros) {
    Random random = new Random(47);
    PriorityQueue<Long> free = new PriorityQueue<>(Collections.nCopies(slots, 0L));
    List<Request> requests = new ArrayList<>();
    long now = 0;
    for (int i = 0; i < CALLS; i++) {
      now += (long) (-StrictMath.log(random.nextDouble()) * OWN_MICROS / busy);
      long end =
          Math.max(now + outsideMicros / 2, free.remove())
              + OWN_MICROS / 2
              + random.nextInt(OWN_MICROS);
      free.add(end);
      long micros = end + outsideMicros / 2 - now;
      Visit callee = new Visit("ads", null, Role.SERVER, "/", now, micros, false, false, List.of());
      List<Visit.Hop> hops =
          List.of(new Visit.Hop(0, micros, true, callee, new Attempt(0, false, false)));
      Visit root = new Visit("web", null, Role.SERVER, "/", now, micros, false, true, hops);
      requests.add(new Request(random.nextLong(), "traces", null, root));
    }
    return new Traces(requests, 1, new Draft());
  }

  private static double mean(
      Traces traces, HiddenWaiting hidden, ToLongFunction<HiddenWaiting.Parts> part) {
    return traces.requests().stream()
        .map(request -> hidden.of(request.root().hops().get(0).callee()))
        .mapToLong(part)
        .average()
        .orElseThrow();
  }

  /** The bound is four errors of the time outside, which has those of two means of 8.7 ms. */
  @ParameterizedTest
  @CsvSource({"1, 0.7, 0", "3, 2.4, 0", "3, 2.1, 8000"})
  void findsTheTimeInAKnownNumberOfSlots(int slots, double busy, long outside) {
    Traces traces = queue(slots, busy, outside);

    HiddenWaiting hidden = new HiddenWaiting(traces, service -> new Slots(slots, 1));

    assertThat(mean(traces, hidden, HiddenWaiting.Parts::ownMicros))
        .isCloseTo(OWN_MICROS, within(2000.0));
    assertThat(mean(traces, hidden, HiddenWaiting.Parts::outsideMicros))
        .isCloseTo((double) outside, within(2000.0));
  }

  @Test
  void takesTheLeastConcurrentCallsIfTheSlotsAreUnknown() {
    Traces traces = queue(2, 1.6, 0);

    HiddenWaiting hidden = new HiddenWaiting(traces, service -> null);

    assertThat(mean(traces, hidden, HiddenWaiting.Parts::ownMicros))
        .isCloseTo(OWN_MICROS, within(2000.0));
    assertThat(traces.draft().notes.toString()).contains("ads has no spans", "set its threads");
  }

  @Test
  void theScenarioHasTheOwnTimeAtTheServerAndTheRestAtItsCaller() {
    Draft draft = Fitting.of(queue(3, 2.1, 8000), service -> new Slots(3, 1)).draft();

    assertThat(draft.service("web").operations.get(0).calls().get(0).keys().get("work"))
        .isNotNull();
    assertThat(draft.notes.toString()).containsPattern("of which (28|29|30|31|32)ms count");
  }

  @Test
  void changesNothingWhereNoCallWaits() {
    assertThat(new HiddenWaiting(queue(100, 3, 0), service -> null).isEmpty()).isTrue();
    assertThat(new HiddenWaiting(queue(100, 3, 0), service -> new Slots(100, 1)).isEmpty())
        .isTrue();
  }

  @Test
  void takesNoTimeFromAServerThatHasMoreSlotsThanTheFilesSay() {
    Traces traces = queue(100, 2, 0);

    HiddenWaiting hidden = new HiddenWaiting(traces, service -> new Slots(2, 1));

    assertThat(mean(traces, hidden, HiddenWaiting.Parts::ownMicros))
        .isCloseTo(OWN_MICROS, within(2000.0));
  }
}
