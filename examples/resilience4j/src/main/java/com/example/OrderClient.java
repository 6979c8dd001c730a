package com.example;

import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Fetches orders with retries. Production code: it knows only the JDK and Resilience4j. */
public final class OrderClient {
  /** The two settings that the tests compare. */
  public enum Protection {
    RETRIES_ONLY,
    BREAKER
  }

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final HttpClient http;
  private final URI api;
  private final ScheduledExecutorService scheduler;
  private final Retry retry;
  private final CircuitBreaker breaker;

  public OrderClient(
      HttpClient http,
      URI api,
      ScheduledExecutorService scheduler,
      Clock clock,
      Protection protection) {
    this.http = http;
    this.api = api;
    this.scheduler = scheduler;
    this.retry =
        Retry.of(
            "orders",
            RetryConfig.custom()
                .maxAttempts(4)
                .waitDuration(Duration.ofMillis(100))
                .ignoreExceptions(CallNotPermittedException.class)
                .build());
    this.breaker =
        CircuitBreaker.of(
            "orders",
            CircuitBreakerConfig.custom()
                .slidingWindowSize(10)
                .waitDurationInOpenState(Duration.ofSeconds(5))
                .clock(clock)
                // Without this the breaker times its calls with System.nanoTime.
                .currentTimestampFunction(Clock::millis, TimeUnit.MILLISECONDS)
                .build());
    if (protection == Protection.RETRIES_ONLY) {
      breaker.transitionToDisabledState();
    }
  }

  /** Returns an order as JSON. */
  public CompletionStage<String> order(long id) {
    return retry.executeCompletionStage(
        scheduler, breaker.decorateCompletionStage(() -> attempt(id)));
  }

  private CompletionStage<String> attempt(long id) {
    HttpRequest request =
        HttpRequest.newBuilder(api.resolve("/orders/" + id)).timeout(TIMEOUT).build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
        .thenApply(
            response -> {
              if (response.statusCode() != 200) {
                throw new CompletionException(new IOException("Status " + response.statusCode()));
              }
              return response.body();
            });
  }
}
