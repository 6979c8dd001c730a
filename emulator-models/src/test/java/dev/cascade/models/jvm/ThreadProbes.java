package dev.cascade.models.jvm;

import static dev.cascade.models.jvm.ConcurrencyProbes.go;
import static dev.cascade.models.jvm.ConcurrencyProbes.log;
import static dev.cascade.models.jvm.ConcurrencyProbes.nap;

import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.time.Instant;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.Vector;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Threads and monitors, of the program and inside the JDK. */
final class ThreadProbes {
  private static volatile boolean isSet;

  private ThreadProbes() {}

  @Gives("[NEW, BLOCKED, WAITING, TERMINATED]")
  public static Object states() throws Exception {
    Object lock = new Object();
    List<Object> seen = log();
    seen.add(new Thread(() -> {}).getState());
    Thread other;
    synchronized (lock) {
      other =
          go(
              () -> {
                synchronized (lock) {
                  lock.wait();
                }
              });
      nap(200);
      seen.add(other.getState());
    }
    nap(200);
    seen.add(other.getState());
    other.interrupt();
    other.join();
    seen.add(other.getState());
    return seen;
  }

  @Gives("[monitor, lock]")
  public static Object busyOwnerStarvesNobody() {
    List<Object> winners = log();
    Object monitor = new Object();
    ReentrantLock lock = new ReentrantLock();
    go(
        () -> {
          nap(20);
          synchronized (monitor) {
            winners.add("monitor");
          }
          nap(20);
          lock.lock();
          winners.add("lock");
          lock.unlock();
        });
    while (winners.isEmpty()) {
      synchronized (monitor) {
        nap(1);
      }
    }
    while (winners.size() < 2) {
      lock.lock();
      nap(1);
      lock.unlock();
    }
    return winners;
  }

  @Gives("7")
  public static Object pollsAQueue() {
    Queue<Integer> queue = new ConcurrentLinkedQueue<>();
    go(() -> queue.add(7));
    Integer taken;
    while ((taken = queue.poll()) == null) {}
    return taken;
  }

  @Gives("5")
  public static Object lambdasHaveTheirOwnHashes() {
    return Stream.<IntSupplier>concat(
            IntStream.range(0, 3).mapToObj(number -> () -> number), Stream.of(() -> 3, () -> 4))
        .map(Object::hashCode)
        .distinct()
        .count();
  }

  @Gives("5000")
  public static Object pipedStreams() throws Exception {
    PipedInputStream in = new PipedInputStream();
    PipedOutputStream out = new PipedOutputStream(in);
    go(
        () -> {
          out.write(new byte[5000]);
          out.close();
        });
    return in.readAllBytes().length;
  }

  @Gives("2")
  public static Object waitsInASynchronizedMethodOfTheJdk() throws Exception {
    Hashtable<String, Integer> table = new Hashtable<>(Map.of("count", 0));
    Runnable add =
        () ->
            table.compute(
                "count",
                (key, count) -> {
                  nap(100);
                  return count + 1;
                });
    Thread other = go(add::run);
    add.run();
    other.join();
    return table.get("count");
  }

  @Gives("[first, second]")
  public static Object sharesAMonitorWithTheJdk() throws Exception {
    Vector<String> vector = new Vector<>();
    Thread other;
    synchronized (vector) {
      other = go(() -> vector.add("second"));
      nap(200);
      vector.add("first");
    }
    other.join();
    return vector;
  }

  @Gives("true")
  public static Object spinsOnAField() {
    go(
        () -> {
          nap(100);
          isSet = true;
        });
    while (!isSet) {}
    return isSet;
  }

  @Gives("true")
  public static Object pollsTheClock() {
    LongSupplier clock = System::currentTimeMillis;
    long end = clock.getAsLong() + 50;
    while (clock.getAsLong() < end) {}
    return Instant.now().toEpochMilli() >= end;
  }

  private static final class SlowClass {
    static final int VALUE;

    static {
      nap(200);
      VALUE = 7;
    }
  }

  @Gives("[7, 7]")
  public static Object waitsForAnInitializer() throws Exception {
    List<Object> seen = log();
    Thread other = go(() -> seen.add(SlowClass.VALUE));
    seen.add(SlowClass.VALUE);
    other.join();
    return seen;
  }

  @Gives("[true, true]")
  public static Object subclassInheritsNativeMethods() throws Exception {
    List<Object> seen = log();
    Thread own =
        new Thread() {
          @Override
          public void run() {
            long start = System.nanoTime();
            try {
              sleep(100);
            } catch (InterruptedException e) {
              throw new IllegalStateException(e);
            }
            seen.add(System.nanoTime() - start >= 100_000_000);
            seen.add(currentThread() == this);
          }
        };
    own.start();
    own.join();
    return seen;
  }

  @Gives("rang 499500")
  public static Object timerAndCommonPool() throws Exception {
    CompletableFuture<String> rung = new CompletableFuture<>();
    new Timer(true)
        .schedule(
            new TimerTask() {
              @Override
              public void run() {
                rung.complete("rang");
              }
            },
            100);
    return rung.thenApplyAsync(word -> word + " " + IntStream.range(0, 1000).parallel().sum())
        .orTimeout(30, TimeUnit.SECONDS)
        .get();
  }

  @Gives("[true]")
  public static Object virtualThreads() throws Exception {
    ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor();
    Set<Object> seen = ConcurrentHashMap.newKeySet();
    for (Future<Object> one :
        pool.invokeAll(
            Collections.<Callable<Object>>nCopies(
                50,
                () -> {
                  nap(100);
                  return Thread.currentThread().isVirtual();
                }))) {
      seen.add(one.get());
    }
    return seen;
  }

  @SuppressWarnings("WaitNotInLoop") // each return counts
  private static void waitOnce(Object lock, long millis) {
    synchronized (lock) {
      try {
        lock.wait(millis);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Gives("TERMINATED")
  public static Object notifySkipsEndedWaits() throws Exception {
    Object lock = new Object();
    Thread timed = new Thread(() -> waitOnce(lock, 300));
    Thread interrupted = new Thread(() -> waitOnce(lock, 0));
    Thread patient = new Thread(() -> waitOnce(lock, 0));
    for (Thread one : List.of(timed, interrupted, patient)) {
      one.start();
      Thread.sleep(30);
    }
    synchronized (lock) {
      interrupted.interrupt();
      Thread.sleep(400);
      lock.notify();
    }
    patient.join(1000);
    return patient.getState();
  }

  @Gives("interrupted")
  @SuppressWarnings("LockNotBeforeTry") // the locks end with the probe
  public static Object interruptOpensCycleOfReadLocks() throws Exception {
    ReentrantReadWriteLock first = new ReentrantReadWriteLock();
    ReentrantReadWriteLock second = new ReentrantReadWriteLock();
    first.writeLock().lock();
    new Thread(
            () -> {
              second.writeLock().lock();
              first.readLock().lock();
            })
        .start();
    Thread.sleep(100);
    CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS)
        .execute(Thread.currentThread()::interrupt);
    try {
      second.readLock().lockInterruptibly();
      return "locked";
    } catch (InterruptedException opened) {
      return "interrupted";
    } finally {
      first.writeLock().unlock();
    }
  }

  @Gives("0")
  public static Object sleepsInFullAfterManyReadings() throws Exception {
    int tooShort = 0;
    for (int round = 0; round < 20; round++) {
      long start = 0;
      for (int i = 0; i < 1500; i++) {
        start = System.nanoTime();
      }
      Thread.sleep(1);
      tooShort += System.nanoTime() - start < 1_000_000 ? 1 : 0;
    }
    return tooShort;
  }

  @Gives("[true, false]")
  public static Object endNeedsOwnMonitor() throws Exception {
    Thread other = new Thread(() -> {});
    synchronized (other) {
      other.start();
      Thread.sleep(100);
      boolean wasAlive = other.isAlive();
      other.join();
      return List.of(wasAlive, other.isAlive());
    }
  }
}
