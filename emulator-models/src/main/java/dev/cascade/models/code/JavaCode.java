package dev.cascade.models.code;

import dev.cascade.engine.agent.Instrumenting;
import dev.cascade.scenario.TopologyEntry;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A user's asynchronous client code, to be run in many copies on emulated hosts. Immutable.
 *
 * <pre>{@code
 * emulation.with(JavaCode.of(host -> new Checkout(host.httpClient(), host.scheduler()).start())
 *     .calling("api").entry("users", 200))
 * }</pre>
 *
 * <p>A call to the real clock, to unseeded randomness, to another thread or to anything that blocks
 * fails the run, and is named with its class and method.
 */
public final class JavaCode {
  private final Consumer<Host> start;
  private final List<String> targets;
  private final List<String> counters;
  private final List<String> allowed;
  private final boolean detects;

  private JavaCode(
      Consumer<Host> start,
      List<String> targets,
      List<String> counters,
      List<String> allowed,
      boolean detects) {
    this.start = start;
    this.targets = targets;
    this.counters = counters;
    this.allowed = allowed;
    this.detects = detects;
  }

  /**
   * Creates code without targets.
   *
   * @param start starts one copy, on each boot of its host; it should create all of that copy's
   *     state, since copies and runs share whatever it captures
   */
  public static JavaCode of(Consumer<Host> start) {
    return new JavaCode(start, List.of(), List.of(), List.of(), true);
  }

  /** Adds entries, or services such as {@code cluster/cart}, that its URIs may name. */
  public JavaCode calling(String... names) {
    return new JavaCode(start, plus(targets, names), counters, allowed, detects);
  }

  /** Adds counters for {@link Host#counter}, which properties and tests can read. */
  public JavaCode counting(String... names) {
    return new JavaCode(start, targets, plus(counters, names), allowed, detects);
  }

  /**
   * Allows the calls in one method and its lambdas, such as those that only stamp a log line.
   *
   * @param method as a failure names it: {@code com.example.AuditLog.record}
   */
  public JavaCode allowing(String method) {
    return new JavaCode(start, targets, counters, plus(allowed, method), detects);
  }

  /** Runs without the detection, for a JVM that loads no agents. Results may then be wrong. */
  public JavaCode withoutDetection() {
    return new JavaCode(start, targets, counters, allowed, false);
  }

  /**
   * Returns an entry for {@code Emulation.with} or {@code ScenarioBuilder.entry}, whose processes
   * are {@code <name>-1/<name>} and on.
   *
   * @throws IllegalStateException if this JVM does not permit the detection
   */
  public TopologyEntry<?> entry(String name, int copies) {
    if (detects) {
      Instrumenting.install();
    }
    return new TopologyEntry<>(
        name,
        new CodeModel("code-" + name, start, counters, allowed, detects),
        new CodeModel.Config(targets),
        copies,
        List.of(),
        new TreeMap<>());
  }

  private static List<String> plus(List<String> old, String... added) {
    return Stream.concat(old.stream(), Stream.of(added)).distinct().toList();
  }
}
