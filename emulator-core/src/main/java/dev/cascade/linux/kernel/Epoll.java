package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EPERM;

import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.Errno;
import dev.cascade.os.net.IpSocket;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A set of interests; see epoll(7). As in Linux's fs/eventpoll.c, a wake-up puts an interest on a
 * list, and a wait reports those of the list that still have events.
 */
public final class Epoll extends Description {
  /** The events that count, wanted or not. */
  public static final int ALWAYS = IpSocket.ERROR | IpSocket.HANG_UP;

  public static final int INVALID = 0x20;
  private static final int READ_NORMAL = 0x40;
  private static final int WRITE_NORMAL = 0x100;

  private static final int EPOLL_CTL_ADD = 1;
  private static final int EPOLL_CTL_DEL = 2;
  private static final int EPOLL_CTL_MOD = 3;
  private static final int EPOLLEXCLUSIVE = 1 << 28;
  private static final int EPOLLWAKEUP = 1 << 29;
  private static final int EPOLLONESHOT = 1 << 30;
  private static final int EPOLLET = 1 << 31;
  private static final int EPOLLEXCLUSIVE_OK_BITS =
      IpSocket.IN | IpSocket.OUT | ALWAYS | EPOLLWAKEUP | EPOLLET | EPOLLEXCLUSIVE;
  private static final int EP_MAX_NESTS = 4;
  private static final int EVENT_BYTES = 12;

  private record Key(int number, Description target) {}

  /** The interest in one descriptor. */
  final class Interest {
    private final Key key;

    /** Its events and flags; none once a one-shot interest has been reported. */
    private int wanted;

    private long data;

    /** The {@link Description#changes} of its target when it was last reported. */
    private long seenChanges = -1;

    private Interest(Key key) {
      this.key = key;
    }

    private Epoll owner() {
      return Epoll.this;
    }

    private boolean has(int flag) {
      return (wanted & flag) != 0;
    }

    private int events(Task task) {
      return eventsOf(key.target, task) & wanted;
    }

    private void wake() {
      ready.add(this);
      changed(IpSocket.IN);
    }

    void remove() {
      interests.remove(key);
      ready.remove(this);
      key.target.watchers.remove(this);
    }
  }

  private final Map<Key, Interest> interests = new LinkedHashMap<>();
  private final Set<Interest> ready = new LinkedHashSet<>();

  public Epoll(Machine machine) {
    super(machine, READ_WRITE);
  }

  /** Wakes the interests in some events. Exclusive ones take turns until a thread is woken. */
  static void wake(Description target, int events) {
    boolean isTaken = false;
    for (Interest one : target.watchers) {
      if (one.has(withOlderNames(events)) && !(isTaken && one.has(EPOLLEXCLUSIVE))) {
        isTaken |= one.has(EPOLLEXCLUSIVE) && one.owner().hasSleeper();
        one.wake();
      }
    }
  }

  private boolean hasSleeper() {
    return ready.isEmpty() && machine.tasks.stream().anyMatch(task -> task.awaits(this));
  }

  public void control(Task task) {
    Key key = new Key(task.intArgument(2), task.process.descriptors.get(task.intArgument(2)));
    EPERM.failIf(!key.target.canBeWatched());
    int operation = task.intArgument(1);
    EINVAL.failIf(equals(key.target) || operation < EPOLL_CTL_ADD || operation > EPOLL_CTL_MOD);
    if (operation == EPOLL_CTL_DEL) {
      find(key).remove();
      return;
    }
    ByteBuffer event = task.memory.getStruct(task.argument(3), EVENT_BYTES);
    int wanted = event.getInt();
    EINVAL.failIf(
        (wanted & EPOLLEXCLUSIVE) != 0
            && (operation == EPOLL_CTL_MOD
                || key.target instanceof Epoll
                || (wanted & ~EPOLLEXCLUSIVE_OK_BITS) != 0));
    Interest interest = operation == EPOLL_CTL_ADD ? add(key) : find(key);
    EINVAL.failIf(interest.has(EPOLLEXCLUSIVE));
    interest.wanted = wanted | ALWAYS;
    interest.data = event.getLong();
    if (interest.events(task) != 0) {
      interest.wake();
    }
  }

  private Interest find(Key key) {
    Interest found = interests.get(key);
    if (found == null) {
      throw Errno.ENOENT.failure();
    }
    return found;
  }

  private Interest add(Key key) {
    Errno.ELOOP.failIf(key.target instanceof Epoll inner && !inner.fitsIn(this, depth() + 1));
    Interest interest = new Interest(key);
    Errno.EEXIST.failIf(interests.putIfAbsent(key, interest) != null);
    key.target.watchers.add(interest);
    return interest;
  }

  /** The longest chain of epolls around it. */
  private int depth() {
    return watchers.stream().mapToInt(one -> one.owner().depth() + 1).max().orElse(0);
  }

  /** Whether it makes neither a cycle nor too long a chain at a depth within another. */
  private boolean fitsIn(Epoll outer, int depth) {
    return !equals(outer)
        && depth <= EP_MAX_NESTS
        && interests.keySet().stream()
            .allMatch(
                key -> !(key.target instanceof Epoll inner) || inner.fitsIn(outer, depth + 1));
  }

  @Override
  public String name() {
    return "anon_inode:[eventpoll]";
  }

  @Override
  public int events(Task task) {
    catchUp(task);
    ready.removeIf(one -> one.events(task) == 0);
    return ready.isEmpty() ? 0 : IpSocket.IN;
  }

  /** Finds the events that begin without a wake-up, as those of timers and signals do. */
  private void catchUp(Task task) {
    for (Interest one : interests.values()) {
      if (one.key.target instanceof Epoll inner) {
        inner.catchUp(task);
      }
      boolean isLevel = !one.has(EPOLLET | EPOLLEXCLUSIVE);
      long changes = one.key.target.changes(task);
      if ((isLevel || (changes != 0 && changes != one.seenChanges))
          && !ready.contains(one)
          && one.events(task) != 0) {
        one.wake();
      }
    }
  }

  /** Stores the events for an epoll_wait, and returns their number. */
  public int report(Task task) {
    if (events(task) == 0) {
      return 0;
    }
    List<Interest> reported = ready.stream().limit(task.intArgument(2)).toList();
    ByteBuffer all = Struct.ofSize(reported.size() * EVENT_BYTES);
    reported.forEach(one -> all.putInt(one.events(task)).putLong(one.data));
    task.memory.put(task.argument(1), Struct.bytesOf(all));
    for (Interest one : reported) {
      one.seenChanges = one.key.target.changes(task);
      ready.remove(one);
      if (one.has(EPOLLONESHOT)) {
        one.wanted = 0;
      } else if (!one.has(EPOLLET)) {
        ready.add(one); // at the end, so that none starves
      }
    }
    return reported.size();
  }

  @Override
  public void close() {
    List.copyOf(interests.values()).forEach(Interest::remove);
  }

  public static int eventsOf(Description open, Task task) {
    return open.has(Description.O_PATH) ? INVALID : withOlderNames(open.events(task));
  }

  /** Adds the older names of two events. */
  static int withOlderNames(int events) {
    return events
        | ((events & IpSocket.IN) != 0 ? READ_NORMAL : 0)
        | ((events & IpSocket.OUT) != 0 ? WRITE_NORMAL : 0);
  }
}
