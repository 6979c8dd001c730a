package dev.cascade.schedule;

import dev.cascade.random.RandomStream;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Priorities after PCT (Burckhardt, Kothari, Musuvathi and Nagarakatte, ASPLOS 2010), for messages
 * as in PCTCP (Ozkan et al., OOPSLA 2018). Each causal chain of messages has a random priority
 * above the depth − 1 reserved low priorities. The same number of messages is picked at random by
 * send order; each takes one low priority when sent, and its chain keeps it.
 *
 * <p>The first message that a turn sends continues the chain of the message being handled; every
 * other starts a new chain. Causes form a forest, and this gives the fewest possible chains: one
 * per leaf. So a bug of depth d is found with a probability of at least 1/(n k^(d−1)), for n chains
 * and k messages of which none is forced by its window (docs/reference/run/explore.md).
 */
public final class Priorities {
  /**
   * Maximum number of turns, and of messages, whose chain is tracked. Without it, dropped messages
   * and turns that send nothing would be kept forever. A successor of an evicted entry starts a new
   * chain.
   */
  private static final int KEPT_MAX = 200_000;

  private final RandomStream random;
  private final Map<Integer, Long> lowered = new LinkedHashMap<>();
  private final Map<Turn, Long> open = bounded();
  private final Map<Object, Long> arrived = bounded();
  private final Map<Long, Long> clocks = new LinkedHashMap<>();
  private final int depth;
  private int sent;

  /** A turn of a host, which may send messages. */
  private record Turn(long host, long number) {}

  /**
   * Draws which messages are lowered.
   *
   * @param random for this schedule alone
   */
  public Priorities(Schedule schedule, RandomStream random) {
    this.random = random;
    this.depth = schedule.depth();
    for (long low = 0; low < depth - 1; low++) {
      lowered.put(random.nextInt(schedule.steps()), low);
    }
  }

  private static <K> Map<K, Long> bounded() {
    return new LinkedHashMap<>() {
      @Override
      protected boolean removeEldestEntry(Map.Entry<K, Long> eldest) {
        return size() > KEPT_MAX;
      }
    };
  }

  /** The priority of a message that a turn sends: the highest comes first. */
  public long sent(long host, long turn) {
    Long low = lowered.get(sent++);
    Long chain = open.remove(new Turn(host, turn));
    if (low != null) {
      return low;
    }
    return chain != null ? chain : fresh();
  }

  /** Whether a priority is one of the reserved low ones. */
  public boolean isLow(long priority) {
    return priority < depth;
  }

  /** Draws a priority above all reserved low ones. */
  private long fresh() {
    return depth + (random.nextLong() >>> 2);
  }

  /** Remembers an arrived message's priority until a turn handles it. */
  public void arrived(Object message, long priority) {
    arrived.put(message, priority);
  }

  /**
   * Notes that a turn's reply reached the client's kernel; the turn that handles it continues the
   * chain.
   */
  public void returned(long host, long turn, long priority) {
    open.put(new Turn(host, turn), priority);
  }

  /**
   * Notes that a turn handles a message; the first message it sends continues that chain.
   *
   * @param causeHost the sending host, used if the message did not cross the network
   * @param causeTurn that turn
   */
  public void handled(Object message, long host, long turn, long causeHost, long causeTurn) {
    Long chain = arrived.remove(message);
    if (chain == null) {
      chain = open.remove(new Turn(causeHost, causeTurn));
    }
    if (chain != null) {
      open.put(new Turn(host, turn), chain);
    }
  }

  /** Returns the priority of a host's own fixed-time events: timers and finished CPU jobs. */
  public long ofClock(long host) {
    @Nullable Long known = clocks.get(host);
    if (known == null) {
      known = fresh();
      clocks.put(host, known);
    }
    return known;
  }
}
