package dev.cascade.importer.trace;

import static dev.cascade.importer.trace.Spans.notes;
import static dev.cascade.importer.trace.Spans.trees;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.cascade.importer.stack.StackTable;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A sample has whole traces, and tells how many there were. */
@Tag("incident")
class SampleTest {
  private static final int TRACES = 8_000;
  private static final int MAX_SPANS = 1_200;

  private static Traces read(Spans spans) {
    return TraceFiles.read(
        List.of(spans.input()), Set.of(), StackTable.BUNDLED.products(), MAX_SPANS);
  }

  private static Spans requests() {
    Spans spans = new Spans();
    for (int i = 1; i <= TRACES; i++) {
      spans
          .trace(i)
          .add(1, 0, "web", "SERVER", "home", i, 9)
          .add(2, 1, "cart", "SERVER", "load", i, 5);
    }
    return spans;
  }

  @Test
  void keepsScatteredTracesWholeAndEstimatesTheirNumber() {
    Spans spans = requests();
    Collections.shuffle(spans.lines(), new Random(1));
    Traces traces = read(spans);

    int kept = MAX_SPANS / 2;
    assertThat(trees(traces)).hasSize(kept).containsOnly("web/home(cart/load)");
    // Three standard deviations of a count.
    assertThat(kept / traces.keptShare())
        .isCloseTo(TRACES, withinPercentage(300 / Math.sqrt(kept)));
    assertThat(traces.requests().stream().filter(request -> request.hash() < 0).count())
        .isCloseTo(kept / 2, withinPercentage(300 / Math.sqrt(kept)));
  }

  @Test
  void addsATraceForEachRareCall() {
    Spans spans = requests();
    spans
        .trace(TRACES + 1)
        .add(1, 0, "web", "SERVER", "home", 0, 9)
        .add(2, 1, "tax", "SERVER", "add", 0, 5);
    Traces traces = read(spans);

    assertThat(trees(traces)).containsOnlyOnce("web/home(tax/add)");
    assertThat(notes(traces)).contains("too rare for the sample were added to it: 1.");
  }

  @Test
  void keepsAConsumerWithItsProducer() {
    Spans spans = new Spans();
    for (int i = 1; i <= TRACES; i++) {
      spans.trace(i).add(1, 0, "web", "PRODUCER", "send", i, 9);
      spans.trace(TRACES + i).add(1, 0, "mail", "CONSUMER", "take", i, 5).link(i, 1);
    }

    assertThat(trees(read(spans))).containsOnly("web/send(~mail/take)");
  }

  @Test
  void cutsAnEndlessTrace() {
    Spans spans = new Spans();
    for (int i = 1; i <= TRACES; i++) {
      spans.add(i, i == 1 ? 0 : 1, "web", "", "work", 0, 1);
    }

    assertThat(notes(read(spans))).contains("left out: " + (TRACES - MAX_SPANS / 4) + ".");
  }
}
