package dev.cascade.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.cascade.port.Attempt;
import dev.cascade.port.Payload;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("replaces System.err")
class ClientAssertTest {
  private final ClientAssert client =
      new ClientAssert(
          List.of(
              attempt(1, "/orders/1", 503),
              attempt(2, "/orders/1", 200),
              attempt(3, "/orders/2", 503),
              attempt(4, "/orders/3", 200)),
          ofSeconds(10),
          null,
          null);

  private static Attempt attempt(int second, String uri, int status) {
    return new Attempt(
        ofSeconds(second), "GET", uri, Attempt.End.ANSWERED, status, ofMillis(10), Payload.NONE);
  }

  @Test
  void countsAttemptsOfEachRequest() {
    client.madeAttempts("/orders/1", 2).madeAtMostAttemptsEach(2);
    assertThatThrownBy(() -> client.madeAttempts("/orders/2", 2))
        .hasMessageContaining("3.000s GET /orders/2: 503 after 10 ms");
    assertThatThrownBy(() -> client.madeAtMostAttemptsEach(1))
        .hasMessageContaining("/orders/1 had 2");
  }

  /** Attempts one second apart, each written as "method body key status"; "-" is no key. */
  private static ClientAssert client(String attempts) {
    List<Attempt> all = new ArrayList<>();
    for (String one : attempts.split("; ", -1)) {
      String[] parts = one.split(" ", -1);
      Payload payload =
          Payload.of(
              parts[2].equals("-") ? List.of() : List.of(Map.entry("Idempotency-Key", parts[2])),
              parts[1].getBytes(UTF_8));
      all.add(
          new Attempt(
              ofSeconds(all.size()),
              parts[0],
              "/",
              Attempt.End.ANSWERED,
              Integer.parseInt(parts[3]),
              ofMillis(10),
              payload));
    }
    return new ClientAssert(all, ofSeconds(10), null, null);
  }

  @ParameterizedTest
  @CsvSource({
    "POST a - 503; POST a - 503; POST a - 200, 1",
    "POST a - 503; POST b - 503; POST a - 200, 2",
    "POST a - 503; PUT a - 200, 2",
    "POST a k1 503; POST a k2 200, 2",
    "GET a - 200; GET a - 503; GET a - 200; GET a - 200, 3"
  })
  void tellsRequestsFromRetries(String attempts, int requests) {
    client(attempts).madeRequests(requests);
    assertThatThrownBy(() -> client(attempts).madeRequests(9))
        .hasMessageContaining("there were " + requests)
        .hasMessageContaining("identifiedBy()");
  }

  @ParameterizedTest
  @CsvSource({"9, Accept, true", "10, Accept, false", "9, Idempotency-Key, false"})
  void warnsOfEqualAttemptsThatOverlap(int nextMillis, String header, boolean warns) {
    Payload payload = Payload.of(List.of(Map.entry(header, "a")), new byte[0]);
    List<Attempt> both = new ArrayList<>();
    for (int at : List.of(0, nextMillis)) {
      both.add(
          new Attempt(ofMillis(at), "GET", "/", Attempt.End.ANSWERED, 503, ofMillis(10), payload));
    }
    PrintStream before = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      new ClientAssert(both, ofSeconds(1), null, null).identifiedBy(Attempt::uri).madeRequests(1);
      assertThat(printed.size()).isZero();
      new ClientAssert(both, ofSeconds(1), null, null).madeRequests(1);
    } finally {
      System.setErr(before);
    }

    assertThat(printed.toString(UTF_8).contains("at the same time")).isEqualTo(warns);
  }

  @Test
  void takesATestsOwnIdentityOfRequests() {
    client("POST a k 503; PUT b k 200")
        .madeAttempts("PUT", "/", 1)
        .identifiedBy(one -> one.header("idempotency-key"))
        .madeRequests(1);
  }

  @ParameterizedTest
  @CsvSource({
    "POST a k1 503; POST a k2 200, 2 different ones",
    "POST a - 503; POST a - 200, none had it",
    "POST a k1 200; POST a k2 200, none was made"
  })
  void findsRetriesWithoutTheirKey(String attempts, String problem) {
    client("POST a k1 503; POST a k1 200; POST a k2 200").retriedWithSameHeader("Idempotency-Key");
    assertThatThrownBy(() -> client(attempts).retriedWithSameHeader("Idempotency-Key"))
        .hasMessageContaining(problem);
  }

  @Test
  void recoveryNeedsASuccessAndNoLaterFailure() {
    client.recovered(ofSeconds(1), ofSeconds(3));
    assertThatThrownBy(() -> client.recovered(ofSeconds(1), ofMillis(1500)))
        .hasMessageContaining("1 later attempts failed");
    assertThatThrownBy(() -> client.recovered(ofSeconds(5), ofSeconds(1)))
        .hasMessageContaining("no attempt succeeded");
  }

  @Test
  void recoveryAgreesWithItsDefinitionForEveryShortHistory() {
    int length = 6; // one letter a second: Success, Failure, or no attempt
    for (int history = 0; history < Math.pow(3, length); history++) {
      StringBuilder letters = new StringBuilder();
      List<Attempt> attempts = new ArrayList<>();
      for (int second = 0, rest = history; second < length; second++, rest /= 3) {
        letters.append("SF-".charAt(rest % 3));
        if (rest % 3 < 2) {
          attempts.add(attempt(second, "/", rest % 3 == 0 ? 200 : 503));
        }
      }
      ClientAssert made = new ClientAssert(attempts, ofSeconds(length), null, null);
      String after = letters.substring(1);

      assertThat(catchThrowable(() -> made.recovered(ofSeconds(1), ofMillis(2900))) == null)
          .as("recovered in %s", letters)
          .isEqualTo(
              after.matches(".{0,2}S.*") && after.matches("...[^F]*") && after.matches(".*S-*"));
      assertThat(catchThrowable(() -> made.keptFailing(ofSeconds(1))) == null)
          .as("keptFailing in %s", letters)
          .isEqualTo(after.contains("F") && !after.contains("S"));
    }
  }

  @Test
  void refusedOrHangingAttemptsAreNoRecovery() {
    Attempt good = attempt(1, "/", 200);
    Attempt open =
        new Attempt(ofSeconds(3), "GET", "/", Attempt.End.OPEN, 0, Duration.ZERO, Payload.NONE);
    ClientAssert hanging = new ClientAssert(List.of(good, open), ofSeconds(10), null, null);
    ClientAssert refused = new ClientAssert(List.of(good), ofSeconds(10), ofSeconds(10), null);

    assertThatThrownBy(() -> hanging.recovered(ofSeconds(0), ofSeconds(2)))
        .hasMessageContaining("1 later attempts failed");
    assertThatThrownBy(() -> hanging.recovered(ofSeconds(0), ofSeconds(11)))
        .hasMessageContaining("it is only 10s");
    assertThatThrownBy(() -> refused.recovered(ofSeconds(0), ofSeconds(2)))
        .hasMessageContaining("refused connections");
    assertThatThrownBy(() -> refused.madeAtMostAttemptsEach(4))
        .hasMessageContaining("cannot be counted");
    assertThatThrownBy(() -> refused.keptFailing(ofSeconds(5))).hasMessageContaining("closed port");
  }

  @Test
  void clientWithoutAttemptsPassesNothing() {
    ClientAssert idle = new ClientAssert(List.of(), ofSeconds(10), null, null);
    assertThatThrownBy(() -> idle.madeAtMostAttemptsEach(3)).isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> idle.keptFailing(ofSeconds(0))).isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> client.keptFailing(ofSeconds(3))).hasMessageContaining("1 of 2");
  }

  @Test
  void rejectsAnIdentityThatNoAttemptHas() {
    assertThatThrownBy(
            () ->
                client("POST a - 503; POST b - 200")
                    .identifiedBy(one -> one.header("X-Id"))
                    .madeRequests(1))
        .hasMessageContaining("no attempt has one");
  }
}
