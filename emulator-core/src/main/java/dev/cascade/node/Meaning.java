package dev.cascade.node;

import java.util.Arrays;
import java.util.regex.Pattern;

/** The values of {@link Means}. A group and its main key may mean the same. */
public enum Meaning {
  /** The items that answer requests, each for its {@code path}. */
  HANDLERS("endpoints|queries"),
  /** Work that no request waits for. */
  JOBS("jobs"),
  /** One call or a list of them, each with a {@code target} and a {@code path}. */
  CALLS("calls?|then"),
  ROUTES("routes"),
  /** The settings of a workload's program, or the workloads of a cluster. */
  PROGRAM("config|deployments"),
  /** A name or port, which limits nothing. */
  LABEL("name"),
  /** A part's model or stack, or the target of a call. */
  SHAPE("model|preset|target"),
  /** The share of the requests that make a call. */
  SHARE("share"),
  FALLBACK("fallback"),
  /** The time for which an answer is awaited. */
  TIMEOUT("timeout|totalTimeout"),
  /** Any other timeout, as for connecting or for an idle connection. */
  TIME_LIMIT("\\w+Timeout"),
  RETRIES("retries"),
  /** Whether a broken connection ends the process. */
  EXIT_ON_BREAK(""),
  /** A number of connections. */
  POOL("maxConnections|poolSize"),
  /** The requests that are served at once. */
  SLOTS("threads|workers|maxInFlight"),
  /** The requests that may wait. */
  QUEUE("queue|capacity"),
  REPLICAS("replicas"),
  START_TIME("startTime"),
  RATE("rate"),
  /** The CPU time or the wait of one request. */
  WORK("cpu|hold"),
  CORES("cores"),
  /** A container's resources, and those that it requests. */
  RESOURCES("resources"),
  /** The resources that a container may use. */
  LIMITS(""),
  PROBE(""),
  /** The pause and the grace period of a pod that stops. */
  SHUTDOWN(""),
  ROLLOUT(""),
  AUTOSCALING(""),
  OTHER("");

  private final Pattern usualKeys;

  Meaning(String usualKeys) {
    this.usualKeys = Pattern.compile(usualKeys);
  }

  /** The meaning of a key in a record that declares none. */
  public static Meaning ofKey(String name) {
    return Arrays.stream(values())
        .filter(meaning -> meaning.usualKeys.matcher(name).matches())
        .findFirst()
        .orElse(OTHER);
  }
}
