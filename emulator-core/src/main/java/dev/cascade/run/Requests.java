package dev.cascade.run;

import dev.cascade.engine.Engine;
import dev.cascade.engine.RequestSpan;
import java.util.ArrayList;
import java.util.List;

/**
 * Samples the requests that a run records. Each tick has a quota, so the sample covers the whole
 * run; other requests are only counted.
 */
final class Requests {
  /** Maximum number of requests recorded per run; about 4 MB. */
  static final int MAX = 20_000;

  private final Engine engine;
  private final long ticks;
  private final List<RequestSpan> kept = new ArrayList<>();
  private long leftOut;
  private long ticksDone;

  /** Creates the sampler for a run with the given number of ticks. */
  Requests(Engine engine, long ticks) {
    this.engine = engine;
    this.ticks = Math.max(1, ticks);
    makeRoom();
  }

  /** Collects a tick's requests while all shards are paused. Unused quota carries over. */
  void tick() {
    leftOut += engine.takeRequests(kept);
    ticksDone++;
    makeRoom();
  }

  private void makeRoom() {
    long upToNow = MAX * Math.min(ticks, ticksDone + 1) / ticks;
    engine.keepRequests((int) (upToNow - kept.size()));
  }

  /** The recorded requests and the number omitted. */
  RunResult.Requests result() {
    return new RunResult.Requests(kept, leftOut);
  }
}
