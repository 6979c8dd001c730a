package dev.cascade.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.cascade.history.Linearizability.Judgement;
import dev.cascade.history.Linearizability.Outcome;
import dev.cascade.history.RecordedOperation.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LinearizabilityTest {
  private static final Register<Integer> X = Register.startingAt(0);

  private final Recording recording = new Recording();

  @Test
  void aStaleReadIsShownWithItsWriterAndTheLaterWrite() {
    for (int value = 1; value <= 20; value++) {
      recording.ok("writer", X.write(value), null);
    }
    recording.invoke("other", X.write(99));
    recording.ok("reader", X.read(), 19);

    assertThat(recording.check().explanation())
        .isEqualTo(
            """
        No order explains these operations on the register:
          0.037s..0.038s  writer  write(19) ok
          0.039s..0.040s  writer  write(20) ok
        > 0.042s..0.043s  reader  read() -> 19, expected 20 or 99
        The initial value is 0.
        No other operation resolves the conflict.""");
  }

  @Test
  void longOperationStaysWholeBesideItsExpectedResult() {
    String label = "deposit of 92 into the savings account of alice";
    recording.ok("a", X.write(757), null);
    recording.ok("a", X.updateAndGet(label, balance -> balance + 92), 941);

    assertThat(recording.check().explanation())
        .containsIgnoringWhitespaces(label + " -> 941, expected 849 The initial");
  }

  @Test
  void aReadOfAFailedWriteIsShownWithIt() {
    recording.end(recording.invoke("a", X.write(1)), Status.FAILED, null);
    recording.ok("b", X.read(), 1);

    assertThat(recording.check().unexplained()).isEqualTo(recording.history);
  }

  @Test
  void anUnknownWriteTakesEffectLateButOnlyOnce() {
    recording.end(recording.invoke("a", X.write(1)), Status.UNKNOWN, null);
    recording.ok("a", X.read(), 0);
    recording.ok("a", X.read(), 1);
    recording.ok("a", X.write(2), null);
    assertThat(recording.check().outcome()).isEqualTo(Outcome.LINEARIZABLE);

    recording.ok("a", X.read(), 1);
    assertThat(recording.check().outcome()).isEqualTo(Outcome.VIOLATED);
  }

  @Test
  void anEarlyChoiceAmongUnknownWritesIsRevised() {
    for (int value = 1; value <= 3; value++) {
      recording.invoke("a", X.write(value));
    }
    recording.ok("b", X.compareAndSet(0, 9), false); // needs any one of the three
    for (int i = 0; i < 100; i++) {
      recording.ok("b", X.write(0), null);
    }
    recording.ok("b", X.read(), 1);
    recording.ok("b", X.read(), 2);
    assertThat(recording.check().outcome()).isEqualTo(Outcome.LINEARIZABLE);

    recording.ok("b", X.read(), 3);
    assertThat(recording.check().culprit().result()).isEqualTo(3);
  }

  @Test
  void aLockHasOneHolder() {
    recording.ok("a", Lock.named("l").acquire("a"), null);
    recording.ok("a", Lock.named("l").release("a"), null);
    recording.ok("b", Lock.named("l").acquire("b"), null);
    recording.ok("a", Lock.named("other").acquire("a"), null);
    recording.ok("c", Lock.named("l").acquire("c"), null);

    assertThat(recording.check().unexplained())
        .map(each -> each.operation().toString())
        .containsExactly("acquire(b)", "acquire(c)");
  }

  @Test
  void aDeletedKeyHasTheDefault() {
    KeyValueStore<String, Integer> store = KeyValueStore.withDefault(7);
    recording.ok("a", store.put("k", 1), null);
    recording.ok("a", store.named("other").get("k"), 7);
    recording.ok("a", store.delete("k"), null);
    recording.ok("a", store.updateAndGet("k", "increment", n -> n + 1), 8);

    assertThat(recording.check().outcome()).isEqualTo(Outcome.LINEARIZABLE);
  }

  @Test
  void aHardObjectIsUnknownAndDoesNotHideAViolatedOne() {
    Register<String> log = Register.startingAt("").named("log");
    IntStream.range(0, 20)
        .forEach(i -> recording.invoke("a", log.update("append", old -> old + i)));
    recording.ok("b", log.read(), "never written");
    Judgement hard = Linearizability.check(recording.history, 20_000);
    assertThat(hard.outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(hard.explanation()).contains("register log", "20000 steps");

    recording.ok("b", X.read(), 1);
    assertThat(Linearizability.check(recording.history, 20_000).outcome())
        .isEqualTo(Outcome.VIOLATED);
  }

  @Test
  void longNamesAndValuesAreShortened() {
    String text = "x".repeat(200);
    recording.ok(text, KeyValueStore.withDefault(text).get(text), text + "y");

    assertThat(recording.check().explanation().lines()).allMatch(line -> line.length() < 72);
  }

  @Test
  void valuesComparedByIdentityAreRefused() {
    record Blob(byte[] bytes) {}
    for (Object value :
        List.of(new byte[1], new Object(), List.of(new int[1]), new Blob(new byte[1]))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Register.empty().write(value))
          .withMessageContaining("by identity");
    }
    recording.ok("a", Register.empty().read(), new byte[1]);
    assertRefused("byte[]");
  }

  @Test
  void twoInitialValuesAreRefused() {
    recording.ok("a", X.read(), 0);
    recording.ok("b", Register.startingAt(1).read(), 1);
    assertRefused("two initial values (0 and 1)");
  }

  @Test
  void aCompareAndSetWithoutAResultIsRefused() {
    recording.ok("a", X.compareAndSet(0, 1), null);
    assertRefused("ok(true)");
  }

  @Test
  void aValueChangedAfterItsWriteIsRefused() {
    List<Integer> value = new ArrayList<>();
    recording.ok("a", Register.empty().write(value), null);
    value.add(1);
    assertRefused("changed after the call");
  }

  @Test
  void anUpdateInPlaceIsRefused() {
    UnaryOperator<List<Integer>> append =
        list -> {
          list.add(1);
          return list;
        };
    recording.ok(
        "a", Register.<List<Integer>>startingAt(new ArrayList<>()).update("append", append), null);
    assertRefused("changed the state");
  }

  @Test
  void anUpdateThatThrowsIsNamed() {
    recording.ok("a", Register.<Integer>empty().update("increment", n -> n + 1), null);
    assertRefused("(increment) threw in the state (null)");
  }

  private void assertRefused(String reason) {
    assertThatIllegalArgumentException().isThrownBy(recording::check).withMessageContaining(reason);
  }

  @Test
  void fullMemoryGivesAdviceAndNoVerdict() {
    var hungry =
        Register.startingAt(0)
            .update(
                "grow",
                value -> {
                  throw new OutOfMemoryError();
                });
    var only =
        new RecordedOperation(
            "a",
            hungry,
            new RecordedOperation.Point(0, 0),
            new RecordedOperation.Point(1, 1),
            RecordedOperation.Status.OK,
            null);

    var judgement = Linearizability.check(List.of(only), Linearizability.STEP_LIMIT);

    assertThat(judgement.outcome()).isEqualTo(Linearizability.Outcome.UNKNOWN);
    assertThat(judgement.explanation()).contains("-Xmx");
  }
}
