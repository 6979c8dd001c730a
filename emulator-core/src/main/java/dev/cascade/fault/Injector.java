package dev.cascade.fault;

import dev.cascade.network.LinkFault;
import dev.cascade.node.Slowdown;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The effects that faults are made of. A fault may apply each effect once to a host; a target that
 * draws among the same candidates draws the same hosts for each. The run lists the affected hosts
 * in its journal, and undoes the effects after the fault's duration.
 *
 * <p>Not API: it grows with the engine.
 */
public interface Injector {
  /** Stops hosts or processes at once. They start again when their last crash is undone. */
  void crash(Target target);

  /** Starts hosts or processes, after a crash of those that run. It is never undone. */
  void restart(Target target);

  /** Freezes hosts or processes, until their last pause is undone. */
  void pause(Target target);

  /** Lets paused hosts or processes go on. It is never undone. */
  void resume(Target target);

  /**
   * Takes cores from hosts, or keeps them busy within processes. Overlapping faults add up.
   *
   * @param ratio a share of the cores that each may use, in addition to the number; 0 to 1
   */
  void takeCores(Target target, double cores, double ratio);

  /** Shifts the wall clocks of hosts. Overlapping faults add up. */
  void skewClocks(Target target, Duration offset);

  /** Adds to {@code Env.diskLatency()} of hosts. Overlapping faults add up. */
  void slowDisks(Target target, Duration latency);

  /**
   * Takes free disk space of hosts.
   *
   * @param usedRatio the share of each disk that is in use afterwards, at least; 0 to 1
   */
  void fillDisks(Target target, long bytes, double usedRatio);

  /** Enlarges the disks of hosts, and deletes their old files. It is never undone. */
  void makeRoom(Target target, long addedBytes, long deletedBytes);

  /**
   * Limits the sending rate of hosts or processes. Of overlapping faults the lowest limit holds.
   */
  void narrowInterfaces(Target target, double bytesPerSecond);

  /** Applies an effect to the links between the two sides of a fault. */
  void impairLinks(Fault.OnLinks links, LinkFault.Effect effect);

  /** Answers requests with an error status before their server sees them. */
  void failRequests(Fault.Errors requests);

  /** Holds requests back before their server sees them. Overlapping faults add up. */
  void delayRequests(Fault.OnRequests requests, Duration time);

  /** Makes servers work longer on requests. Overlapping faults add up, and factors multiply. */
  void slowRequests(Fault.OnRequests requests, Slowdown slowdown);

  /** Lets a fault wait for a connection, a look-up or a thread of real programs. */
  void impairPrograms(ProgramFault fault);

  /**
   * Mends cut links. It is never undone.
   *
   * @param step the step that cut them; null for all cuts
   */
  void mendCuts(@Nullable String step);
}
