package dev.cascade.models.jvm;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.StampedLock;

/** Idioms of java.util.concurrent. */
@SuppressWarnings("serial")
final class ConcurrencyProbes {
  interface Code {
    void run() throws Exception;
  }

  static void nap(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  static Thread go(Code c) {
    Thread t =
        new Thread(
            () -> {
              try {
                c.run();
              } catch (Exception e) {
              }
            });
    t.start();
    return t;
  }

  static List<Object> log() {
    return new CopyOnWriteArrayList<>();
  }

  @Gives("[true, false]")
  public static Object invokeAllTimed() throws Exception {
    var l = log();
    for (var f :
        Executors.newFixedThreadPool(2)
            .invokeAll(
                List.<Callable<Integer>>of(
                    () -> {
                      nap(3000);
                      return 1;
                    },
                    () -> 2),
                400,
                MILLISECONDS)) l.add(f.isCancelled());
    return l;
  }

  @Gives("1")
  public static Object completionService() throws Exception {
    var s = new ExecutorCompletionService<Integer>(Executors.newFixedThreadPool(2));
    s.submit(() -> 1);
    return s.take().get();
  }

  @Gives("queued 5, shed 14")
  public static Object ownQueue() {
    var q = new LinkedBlockingQueue<Runnable>(100);
    var e = new ThreadPoolExecutor(1, 1, 0, SECONDS, q);
    int shed = 0;
    for (int i = 0; i < 20; i++)
      if (q.size() >= 5) shed++;
      else e.execute(() -> nap(500));
    return "queued " + q.size() + ", shed " + shed;
  }

  @Gives("[first, second]")
  public static Object zeroDelay() {
    var e = Executors.newSingleThreadScheduledExecutor();
    var l = log();
    e.schedule(() -> l.add("first"), 0, SECONDS);
    e.execute(() -> l.add("second"));
    nap(300);
    return l;
  }

  @Gives("[]")
  public static Object policy() throws Exception {
    var e = new ScheduledThreadPoolExecutor(1);
    e.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    var l = log();
    e.schedule(() -> l.add("ran"), 300, MILLISECONDS);
    e.shutdown();
    nap(600);
    return l;
  }

  static class Reply extends CompletableFuture<String> {}

  @Gives("answer")
  public static Object futureSubclass() throws Exception {
    Reply r = new Reply();
    go(
        () -> {
          nap(100);
          r.complete("answer");
        });
    return r.get(1, SECONDS);
  }

  @Gives("[0, 1, 2, 3, 4, 5]")
  public static Object fairQueue() throws Exception {
    var q = new ArrayBlockingQueue<Integer>(1, true);
    q.put(0);
    for (int i = 1; i < 6; i++) {
      int k = i;
      go(() -> q.put(k));
      nap(150);
    }
    var l = log();
    for (int i = 0; i < 6; i++) l.add(q.take());
    return l;
  }

  @Gives("2")
  public static Object waiters() {
    var s = new Semaphore(0);
    go(() -> s.acquire());
    go(() -> s.acquire());
    for (int i = 0; i < 30 && s.getQueueLength() < 2; i++) {
      nap(300);
    }
    return s.getQueueLength();
  }

  @Gives("false")
  public static Object timedWait() throws Exception {
    var t = go(() -> nap(100));
    SECONDS.timedJoin(t, 2);
    return t.isAlive();
  }

  @Gives("tenant")
  public static Object inherit() throws Exception {
    var t = new InheritableThreadLocal<String>();
    t.set("tenant");
    return Executors.newFixedThreadPool(1).submit(() -> t.get()).get();
  }

  @Gives("10")
  public static Object nanoKeys() {
    var m = new TreeMap<Long, String>();
    for (int i = 0; i < 10; i++) m.put(System.nanoTime(), String.format("%d", i));
    return m.size();
  }

  @Gives("TIMED_WAITING")
  public static Object state() {
    var t = go(() -> nap(900));
    nap(300);
    return t.getState();
  }

  @Gives("true")
  public static Object stamped() throws Exception {
    var k = new StampedLock();
    go(
        () -> {
          long s = k.writeLock();
          nap(300);
          k.unlockWrite(s);
        });
    nap(100);
    return k.tryWriteLock(1, SECONDS) != 0;
  }

  @Gives("19207")
  public static Object prng() throws Exception {
    var r = java.security.SecureRandom.getInstance("SHA1PRNG");
    r.setSeed(new byte[] {1, 2});
    return r.nextInt(100000);
  }

  @Gives("[tick, tick, tick, tick, stop]")
  public static Object overdue() throws Exception {
    var e = new ScheduledThreadPoolExecutor(1);
    var l = log();
    e.execute(() -> nap(500));
    var f = e.scheduleAtFixedRate(() -> l.add("tick"), 100, 100, MILLISECONDS);
    e.schedule(
        () -> {
          l.add("stop");
          f.cancel(false);
        },
        450,
        MILLISECONDS);
    nap(900);
    return l;
  }

  @Gives("4")
  public static Object grow() throws Exception {
    var e = new ThreadPoolExecutor(1, 8, 0, SECONDS, new LinkedBlockingQueue<>());
    var n = new AtomicInteger();
    for (int i = 0; i < 4; i++)
      e.execute(
          () -> {
            n.incrementAndGet();
            nap(2000);
          });
    e.setCorePoolSize(4);
    nap(500);
    return n.get();
  }

  @Gives("context lost: true")
  public static Object poolLocals() throws Exception {
    var t = new ThreadLocal<String>();
    var e = Executors.newFixedThreadPool(4);
    e.submit(() -> t.set("user")).get();
    int lost = 0;
    for (int i = 0; i < 20; i++) {
      nap(5);
      if (e.submit(() -> t.get()).get() == null) lost++;
    }
    return "context lost: " + (lost > 0);
  }

  @Gives("next")
  public static Object spin() {
    long t = System.currentTimeMillis();
    while (System.currentTimeMillis() == t) {}
    return "next";
  }
}
