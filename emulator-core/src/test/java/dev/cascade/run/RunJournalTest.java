package dev.cascade.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunJournalTest {
  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {"52000, -", "52001, 1", "52007, 7"})
  void aFloodOfOneEventIsCountedAndHidesNoOther(int events, String leftOut) {
    RunJournal journal = new RunJournal(RunListener.NONE);
    for (int i = 0; i < events; i++) {
      journal.event(i, "pod-ready", "a-1/kubelet", new TreeMap<>());
    }

    journal.event(events, "vault-sealed", "b-1/vault", new TreeMap<>());
    journal.end(events, Ending.COMPLETED, Verdict.PASS);

    assertThat(journal.entries()).hasSize(52_002);
    assertThat(journal.entries().get(52_000).name()).isEqualTo("vault-sealed");
    assertThat(journal.entries().get(52_001).fields().get("eventsLeftOut")).isEqualTo(leftOut);
  }
}
