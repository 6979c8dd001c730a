package dev.cascade.models.code;

import static dev.cascade.models.code.Shop.failureOf;
import static dev.cascade.models.code.Shop.ran;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.EmulationAssertions;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import dev.failsafe.RetryPolicy;
import dev.failsafe.RetryPolicyBuilder;
import dev.failsafe.Timeout;
import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.timelimiter.TimeLimiter;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Resilience4j and Failsafe against a server of 50/s that pauses for 4 s. Clients send 25/s and
 * wait 1 s, so with four attempts they offer 100/s, and the queue never drains.
 */
class LibrariesScenarioTest {
  private static final String PAUSE =
      "{name: stop, at: 5s, action: pause, target: api/server, duration: 4s}";

  /** Orders that begin between 30 s and 40 s; all have ended by 45 s. */
  private static final int LATE = 25 * 10;

  private interface Call extends Supplier<CompletionStage<Integer>> {}

  private interface Client extends Function<Host, Call> {}

  private static Emulation outage(int copies, Client client) {
    JavaCode code =
        JavaCode.of(
                host -> {
                  Call call = client.apply(host);
                  Runnable order =
                      () -> {
                        boolean isLate = host.nanoTime() / ofSeconds(10).toNanos() == 3;
                        call.get()
                            .thenRun(() -> host.counter("late_orders_total").add(isLate ? 1 : 0));
                      };
                  var unused =
                      host.scheduler()
                          .scheduleAtFixedRate(
                              order, 40L * host.number(), 40L * copies, MILLISECONDS);
                })
            .counting("late_orders_total");
    return Shop.with(code, copies, PAUSE).with(ScenarioPatch.EMPTY.set("duration", "45s"));
  }

  private static double lateSuccesses(Client client) {
    return ran(outage(1, client)).counter("late_orders_total");
  }

  private static Call plain(Host host) {
    return () ->
        host.httpClient()
            .sendAsync(Shop.order().build(), BodyHandlers.discarding())
            .thenApply(response -> response.statusCode());
  }

  private static Call retried(Host host, IntervalFunction wait, Call call) {
    Retry retry = Retry.of("r", RetryConfig.custom().maxAttempts(4).intervalFunction(wait).build());
    retry.getEventPublisher().onEvent(event -> {}); // events are stamped by the real clock
    return Retry.decorateCompletionStage(retry, host.scheduler(), call)::get;
  }

  private static CircuitBreakerConfig.Builder breaker() {
    return CircuitBreakerConfig.custom()
        .slidingWindowSize(20)
        .waitDurationInOpenState(ofSeconds(5));
  }

  private static CircuitBreakerConfig.Builder breaker(Clock clock) {
    return breaker().clock(clock).currentTimestampFunction(Clock::millis, MILLISECONDS);
  }

  private static Call guarded(Host host, CircuitBreakerConfig.Builder config) {
    CircuitBreaker breaker = CircuitBreaker.of("b", config.build());
    breaker.getEventPublisher().onEvent(event -> {});
    return retried(
        host, IntervalFunction.of(100), breaker.decorateCompletionStage(plain(host))::get);
  }

  private static Call bulkhead(Host host, long waitMillis) {
    BulkheadConfig config =
        BulkheadConfig.custom().maxConcurrentCalls(5).maxWaitDuration(ofMillis(waitMillis)).build();
    return Bulkhead.decorateCompletionStage(Bulkhead.of("b", config), plain(host))::get;
  }

  private static RetryPolicyBuilder<Integer> retryPolicy() {
    return RetryPolicy.<Integer>builder().withMaxAttempts(4).withDelay(ofMillis(100));
  }

  private static Call failsafe(Host host, FailsafeExecutor<Integer> policies) {
    return () -> policies.with(host.scheduler()).getStageAsync(() -> plain(host).get());
  }

  @Test
  void aClientWithoutRetriesRecovers() {
    assertThat(lateSuccesses(LibrariesScenarioTest::plain)).isEqualTo(LATE);
  }

  @Slow
  @Test
  void retriesOfEitherLibraryKeepTheOutageAlive() {
    assertThat(lateSuccesses(host -> retried(host, IntervalFunction.of(100), plain(host))))
        .isZero();
    assertThat(lateSuccesses(host -> failsafe(host, Failsafe.with(retryPolicy().build()))))
        .isZero();
  }

  @Slow
  @Test
  void theAnswerNamesThePauseAsTheCauseOfTheHarm() {
    Emulation storm = outage(1, host -> retried(host, IntervalFunction.of(100), plain(host)));

    EmulationAssertions.assertThat(storm.run()).isCausedBy("stop");
  }

  @Slow
  @Test
  void aBreakerThatIsGivenTheClockEndsIt() {
    assertThat(lateSuccesses(host -> guarded(host, breaker(host.clock())))).isEqualTo(LATE);
  }

  @Test
  void aBulkheadThatDoesNotWaitEndsIt() {
    assertThat(lateSuccesses(host -> retried(host, IntervalFunction.of(100), bulkhead(host, 0))))
        .isEqualTo(LATE);
  }

  @Test
  void aTimeLimiterRunsInEmulatedTime() {
    // A request takes 20 ms.
    for (int limit : new int[] {10, 30}) {
      Client resilience4j =
          host ->
              TimeLimiter.of(ofMillis(limit)).decorateCompletionStage(host.scheduler(), plain(host))
                  ::get;

      assertThat(lateSuccesses(resilience4j)).isEqualTo(limit < 20 ? 0 : LATE);
    }
  }

  private static Arguments row(String message, Client client) {
    return Arguments.of(message, client);
  }

  static Stream<Arguments> escapes() {
    return Stream.of(
        row(
            "io.github.resilience4j.core.IntervalFunctionCompanion.randomize calls Math.random",
            host -> retried(host, IntervalFunction.ofRandomized(100), plain(host))),
        row(
            "currentTimestampFunction(Clock::millis",
            host -> guarded(host, breaker().clock(host.clock()))),
        row("calls Clock.millis", host -> guarded(host, breaker(Clock.systemUTC()))),
        row(
            "calls ScheduledExecutorService.schedule",
            host ->
                guarded(host, breaker(host.clock()).enableAutomaticTransitionFromOpenToHalfOpen())),
        row(
            "SemaphoreBulkhead.tryEnterBulkhead calls Semaphore.tryAcquire",
            host -> bulkhead(host, 10)),
        row(
            "AtomicRateLimiter.<init> calls System.nanoTime",
            host ->
                RateLimiter.decorateCompletionStage(RateLimiter.ofDefaults("l"), plain(host))::get),
        row(
            "dev.failsafe.internal.OpenState.<init> calls System.nanoTime",
            host ->
                failsafe(
                    host,
                    Failsafe.with(
                        retryPolicy().build(),
                        dev.failsafe.CircuitBreaker.<Integer>builder()
                            .withFailureThreshold(10, 20)
                            .withDelay(ofSeconds(5))
                            .build()))),
        row(
            "RetryPolicyExecutor.adjustForJitter calls Math.random",
            host -> failsafe(host, Failsafe.with(retryPolicy().withJitter(0.5).build()))),
        row(
            "calls RetryPolicyConfig.getMaxDuration",
            host ->
                failsafe(host, Failsafe.with(retryPolicy().withMaxDuration(ofSeconds(2)).build()))),
        row(
            "getElapsedTime",
            host ->
                failsafe(
                    host,
                    Failsafe.with(
                        retryPolicy().withDelayFn(context -> context.getElapsedTime()).build()))),
        row( // a Timeout ignores the scheduler that it is given
            "DelegatingScheduler",
            host -> failsafe(host, Failsafe.with(Timeout.<Integer>of(ofSeconds(1))))),
        row(
            "DelegatingScheduler",
            host ->
                () -> Failsafe.with(retryPolicy().build()).getStageAsync(() -> plain(host).get())));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("escapes")
  void aLibraryThatLeavesTheEmulationIsNamed(String message, Client client) {
    assertThat(failureOf(outage(1, client))).contains(message);
  }

  @Tag("long")
  @Test
  void hundredsOfCopiesWithJitterRepeatOnAnyNumberOfShards() {
    Emulation emulation =
        outage(200, host -> retried(host, attempt -> host.random().nextLong(50, 150), plain(host)));

    String hash = ran(emulation).runToEnd().recording().traceHash();
    Emulation onTwo = ran(emulation.withSeed(1).options(RunOptions.DEFAULT.shards(2)));

    assertThat(onTwo.runToEnd().recording().traceHash()).isEqualTo(hash);
    assertThat(emulation.withSeed(2).run().recording().traceHash()).isNotEqualTo(hash);
    EmulationAssertions.assertThat(emulation.withSeed(1)).isRepeatable();
  }
}
