package dev.cascade.models.code;

import dev.cascade.node.Metrics;
import java.net.http.HttpClient;
import java.time.Clock;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.ScheduledExecutorService;

/**
 * An emulated host as one copy of a user's code sees it. All tasks and callbacks of a copy run one
 * after another, and take no emulated time. Only that copy may use the host's services.
 */
public interface Host {
  /** The host's name, such as {@code users-7}. */
  String name();

  /** The number of this copy, from 1. */
  int number();

  /**
   * A client for the targets, like {@link HttpClient#newHttpClient}. {@code http://api/orders/7}
   * goes to the entry {@code api}, and {@code http://cart.cluster/} to {@code cluster/cart}. Its
   * blocking {@code send} fails the run.
   */
  HttpClient httpClient();

  /** The same, with {@link HttpClient.Builder#connectTimeout}. */
  HttpClient httpClient(Duration connectTimeout);

  /** The wall clock, in UTC. It starts at 2026-01-01T00:00Z, and a {@code clock} fault skews it. */
  Clock clock();

  /** The monotonic clock, in place of {@link System#nanoTime}. */
  long nanoTime();

  /** Runs tasks in emulated time. A task that throws, and a call that would wait, fail the run. */
  ScheduledExecutorService scheduler();

  /** This copy's random numbers, which the run's seed decides. */
  Random random();

  /** One of the counters that {@link JavaCode#counting} has declared; all copies add to it. */
  Metrics.Counter counter(String name);
}
