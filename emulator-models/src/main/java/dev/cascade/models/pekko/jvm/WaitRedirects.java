package dev.cascade.models.pekko.jvm;

import static dev.cascade.engine.agent.Redirect.everywhere;

import dev.cascade.engine.agent.Redirect;
import dev.cascade.engine.agent.RedirectedCall;
import dev.cascade.engine.agent.Sentry;
import dev.cascade.engine.agent.UnisolatedNodes;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import scala.concurrent.duration.FiniteDuration;

/** The blocking calls that wait in emulated time. */
public final class WaitRedirects {
  private static final String CONCURRENT = "java.util.concurrent.";
  private static final String QUEUES = CONCURRENT + "\\w*Blocking\\w+";
  private static final String LOCK_SUPPORT = CONCURRENT + "locks.LockSupport";
  private static final Redirect.Answer FALSE = (call, all) -> false;
  private static final Redirect.Answer TIMEOUT =
      (call, all) -> {
        throw new TimeoutException();
      };

  private static final Redirect.Answer FUTURE = once(all -> ((Future<?>) all[0]).isDone(), TIMEOUT);

  /** Answers Scala's Await. */
  static final Redirect.Answer AWAIT =
      managed(
          once(
              all ->
                  !(all[all.length - 2] instanceof scala.concurrent.Future<?> future)
                      || future.isCompleted(),
              TIMEOUT));

  public static final List<Redirect> ALL =
      List.of(
          everywhere(
              CONCURRENT + "TimeUnit",
              "sleep",
              (call, all) -> sleep(call, all, ((TimeUnit) all[0]).toNanos((Long) all[1]))),
          everywhere(
              CONCURRENT + "\\w*Future\\w*",
              "(get|join)\\(",
              (call, all) ->
                  (all[0] instanceof CompletableFuture ? managed(FUTURE) : FUTURE).to(call, all)),
          everywhere("scala.concurrent.package.", "blocking", managed(RedirectedCall::proceed)),
          everywhere(
              CONCURRENT + "CountDownLatch",
              "await",
              once(all -> ((CountDownLatch) all[0]).getCount() == 0, FALSE)),
          everywhere(CONCURRENT + "Semaphore", "acquire|tryAcquire\\(I?J", WaitRedirects::acquire),
          everywhere(CONCURRENT + "Semaphore", "getQueueLength", (call, all) -> waitingAt(all[0])),
          everywhere(
              CONCURRENT + "Semaphore", "hasQueuedThreads", (call, all) -> waitingAt(all[0]) > 0),
          everywhere(
              QUEUES, "take|poll\\w*\\(J", ofQueue(queue -> !queue.isEmpty(), (call, all) -> null)),
          everywhere(
              QUEUES,
              "put|offer\\w*\\(.*TimeUnit",
              ofQueue(queue -> queue.remainingCapacity() > 0, FALSE)),
          everywhere(
              CONCURRENT + "TimeUnit",
              "timedWait",
              (call, all) ->
                  (Long) all[2] <= 0
                      ? null
                      : waitOn(call, all, all[1], ((TimeUnit) all[0]).toNanos((Long) all[2]))),
          everywhere(
              CONCURRENT + "locks.StampedLock",
              "(read|write)Lock",
              (call, all) -> {
                StampedLock lock = (StampedLock) all[0];
                refuseIf(
                    lock.isWriteLocked()
                        || (lock.isReadLocked() && call.name().startsWith("write")),
                    call);
                return call.proceed(all);
              }),
          everywhere(".*", "wait\\((JI?)?\\)V|notify(All)?\\(\\)V", WaitRedirects::onMonitor),
          everywhere(CONCURRENT + "locks.[\\w$]+", "try\\w*Lock\\(J", WaitRedirects::tryLock),
          everywhere(LOCK_SUPPORT, "park(Nanos)?\\(", WaitRedirects::park),
          everywhere(LOCK_SUPPORT, "unpark", WaitRedirects::unpark),
          everywhere(
              "scala.io.StdIn.?",
              "read",
              (call, all) -> {
                forever();
                return call.proceed(all);
              }),
          everywhere("java.io.InputStream", "read\\(", WaitRedirects::withoutInput),
          everywhere(
              "java.util.Scanner|java.io.InputStreamReader",
              "<init>\\(Ljava/io/InputStream",
              WaitRedirects::withoutInput));

  private WaitRedirects() {}

  private static Threads threads() {
    return Jvm.current().threads();
  }

  /** An allowed method may wait for its real threads. */
  static boolean isEmulated(RedirectedCall call) {
    return !Jvm.current().spec().allowed().contains(call.caller()) && threads().canWait();
  }

  /** Makes a call once it would not block. */
  private static Redirect.Answer once(Predicate<Object[]> isOpen, Redirect.Answer onTimeout) {
    return (call, all) -> {
      boolean isInTime =
          isOpen.test(all)
              || !isEmulated(call)
              || threads()
                  .await(
                      new Wait(
                          () -> isOpen.test(all),
                          limit(all),
                          !call.name().matches("join|.*Uninterruptibly"),
                          null));
      return isInTime ? call.proceed(all) : onTimeout.to(call, all);
    };
  }

  /** A fair semaphore serves its waiting threads in the order of their arrival. */
  private static @Nullable Object acquire(RedirectedCall call, Object[] all) throws Throwable {
    Semaphore semaphore = (Semaphore) all[0];
    int wanted = all.length > 1 && all[1] instanceof Integer permits ? permits : 1;
    return inLine(
            semaphore, semaphore.isFair(), () -> semaphore.availablePermits() >= wanted, FALSE)
        .to(call, all);
  }

  /** The waiting threads, by the thing that they wait for. */
  private static Map<Object, Deque<Thread>> lines() {
    return Jvm.current().local(WaitRedirects.class, LinkedHashMap::new);
  }

  private static int waitingAt(Object semaphore) {
    return lines().getOrDefault(semaphore, new ArrayDeque<>()).size();
  }

  private static Redirect.Answer inLine(
      Object awaited, boolean isFair, BooleanSupplier isOpen, Redirect.Answer onTimeout) {
    return (call, all) -> {
      Map<Object, Deque<Thread>> lines = lines();
      Deque<Thread> line = lines.computeIfAbsent(awaited, any -> new ArrayDeque<>());
      Thread self = Thread.currentThread();
      line.add(self);
      try {
        return once(
                same -> (!isFair || self.equals(line.peek())) && isOpen.getAsBoolean(), onTimeout)
            .to(call, all);
      } finally {
        line.remove(self);
        if (line.isEmpty()) {
          lines.remove(awaited);
        }
      }
    };
  }

  private static long limit(Object[] all) {
    Object last = all[all.length - 1];
    if (all.length > 2 && last instanceof TimeUnit unit) {
      return unit.toNanos((Long) all[all.length - 2]);
    }
    return last instanceof FiniteDuration time && !(all[0] instanceof BlockingQueue)
        ? time.toNanos()
        : Wait.FOREVER;
  }

  /**
   * Two kinds of queue do not show whether they would block, so the detection judges their calls.
   */
  private static Redirect.Answer ofQueue(
      Predicate<BlockingQueue<?>> isOpen, Redirect.Answer onTimeout) {
    return (call, all) -> {
      BlockingQueue<?> queue = (BlockingQueue<?>) all[0];
      Differences.useQueue(queue, call.caller());
      if (queue instanceof SynchronousQueue || queue instanceof DelayQueue) {
        return call.proceed(all);
      }
      // It does not tell whether it is fair, and an unfair one may have the same order.
      return (queue instanceof ArrayBlockingQueue && limit(all) > 0
              ? inLine(List.of(queue, isOpen), true, () -> isOpen.test(queue), onTimeout)
              : once(same -> isOpen.test(queue), onTimeout))
          .to(call, all);
    };
  }

  private static Redirect.Answer managed(Redirect.Answer answer) {
    return (call, all) -> {
      Threads threads = threads();
      boolean before = threads.manage(true);
      try {
        return answer.to(call, all);
      } finally {
        threads.manage(before);
      }
    };
  }

  static @Nullable Object sleep(RedirectedCall call, Object[] all, long nanos) throws Throwable {
    if (nanos <= 0 || Sentry.isInitializingClass()) {
      return call.proceed(all);
    }
    threads().await(Wait.until(() -> false, nanos));
    return null;
  }

  /** Reads a Duration, or milliseconds and nanoseconds, from an index on; 0 if there are none. */
  static long nanos(Object[] all, int from) {
    if (all.length == from) {
      return 0;
    }
    return all[from] instanceof Duration time
        ? TimeUnit.NANOSECONDS.convert(time)
        : Math.min(TimeUnit.MILLISECONDS.toNanos((Long) all[from]), Wait.FOREVER)
            + (all.length > from + 1 ? (Integer) all[from + 1] : 0);
  }

  /** Returns only where a thread cannot wait. */
  static void forever() throws InterruptedException {
    if (threads().canWait()) {
      threads().await(new Wait(() -> false, Wait.FOREVER, false, null));
    }
  }

  /** The holder cannot run meanwhile, so a timeout would be a false one. */
  private static Object tryLock(RedirectedCall call, Object[] all) throws Throwable {
    Object isTaken = call.proceed(all);
    refuseIf((isTaken.equals(false) || isTaken.equals(0L)) && limit(all) > 0, call);
    return isTaken;
  }

  private static void refuseIf(boolean isLocked, RedirectedCall call) {
    if (isLocked && isEmulated(call)) {
      throw Jvm.current()
          .sentry()
          .refuse(
              "A thread needs a lock%s under which another one waits. These nodes cannot emulate that. %s."
                  .formatted(Sentry.place(), UnisolatedNodes.ADVICE));
    }
  }

  /** A thread in Object.wait. */
  private static final class Sleeper {
    private final Object monitor;

    Sleeper(Object monitor) {
      this.monitor = monitor;
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private static @Nullable Object onMonitor(RedirectedCall call, Object[] all) throws Throwable {
    if (call.name().equals("wait")) {
      return waitOn(call, all, all[0], nanos(all, 1));
    }
    sleepers().stream()
        .filter(one -> one.monitor == all[0])
        .limit(call.name().equals("notify") ? 1 : Long.MAX_VALUE)
        .toList()
        .forEach(sleepers()::remove);
    return call.proceed(all);
  }

  private static Set<Sleeper> sleepers() {
    return Jvm.current().local(Sleeper.class, LinkedHashSet::new);
  }

  private static @Nullable Object waitOn(
      RedirectedCall call, Object[] all, Object monitor, long nanos) throws Throwable {
    if (!isEmulated(call)) {
      return call.proceed(all);
    }
    if (!Thread.holdsLock(monitor)) {
      throw new IllegalMonitorStateException("current thread is not owner");
    }
    Sleeper self = new Sleeper(monitor);
    Set<Sleeper> sleepers = sleepers();
    sleepers.add(self);
    try {
      threads()
          .await(
              new Wait(
                  () -> !sleepers.contains(self),
                  nanos == 0 ? Wait.FOREVER : nanos,
                  true,
                  monitor));
    } finally {
      sleepers.remove(self);
    }
    return null;
  }

  private static @Nullable Object park(RedirectedCall call, Object[] all) throws Throwable {
    Carrier self = Carrier.current();
    if (self == null || !isEmulated(call)) {
      return call.proceed(all);
    }
    long nanos = call.name().equals("park") ? Wait.FOREVER : (Long) all[all.length - 1];
    threads().await(new Wait(() -> self.isUnparked || self.isInterrupted(), nanos, false, null));
    self.isUnparked = false;
    return null;
  }

  private static @Nullable Object unpark(RedirectedCall call, Object[] all) throws Throwable {
    Carrier carrier = threads().carrierOf(all[0]);
    if (carrier == null) {
      return call.proceed(all);
    }
    carrier.isUnparked = true;
    return null;
  }

  private static Object withoutInput(RedirectedCall call, Object[] all) throws Throwable {
    if (System.in.equals(all[0])) {
      all[0] = new SilentInput();
    }
    return call.proceed(all);
  }

  /** A terminal at which nobody types. */
  @SuppressWarnings("InputStreamSlowMultibyteRead")
  private static final class SilentInput extends InputStream {
    @Override
    public int read() throws IOException {
      try {
        threads().await(new Wait(() -> false, Wait.FOREVER, false, null));
        return -1;
      } catch (InterruptedException impossible) {
        throw new IOException(impossible);
      }
    }
  }
}
