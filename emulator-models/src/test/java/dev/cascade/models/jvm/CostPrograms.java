package dev.cascade.models.jvm;

import com.sun.management.OperatingSystemMXBean;
import com.sun.net.httpserver.HttpServer;
import dev.cascade.history.Invocation;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.util.List;
import java.util.Random;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.jar.JarInputStream;

/**
 * Small programs with costs. Each begins at 2 s, and prints its times in hundredths of a second.
 */
final class CostPrograms {
  private static long startNanos;

  private CostPrograms() {}

  /** It has a bridge, and an overload. */
  public static class Job implements Supplier<String> {
    @Override
    public String get() {
      return "";
    }

    synchronized void get(String[] names, int count) {}
  }

  static final class Heir extends Job {}

  interface Plan {
    void follow();
  }

  private static void begin() throws InterruptedException {
    Thread.sleep(Math.max(0, 2000 - System.currentTimeMillis() % 60_000));
    startNanos = System.nanoTime();
  }

  private static void say(Object value) {
    System.out.println("> " + value);
  }

  private static void sayNanos(long nanos) {
    say(Math.round(nanos / 1e7));
  }

  private static void sayTime() {
    sayNanos(System.nanoTime() - startNanos);
  }

  private static void work() {
    Supplier<String> job = new Job();
    var unused = job.get();
  }

  private static void fourTimes(ExecutorService pool, Runnable task) throws Exception {
    begin();
    for (int i = 0; i < 4; i++) {
      pool.execute(
          () -> {
            task.run();
            sayTime();
          });
    }
    Thread.sleep(20_000);
    pool.shutdown();
  }

  static void parallel() throws Exception {
    fourTimes(Executors.newCachedThreadPool(), CostPrograms::work);
  }

  static void pooled() throws Exception {
    fourTimes(Executors.newFixedThreadPool(1), CostPrograms::work);
  }

  static void scheduled() throws Exception {
    fourTimes(Executors.newScheduledThreadPool(1), CostPrograms::work);
  }

  static void forked() throws Exception {
    fourTimes(new ForkJoinPool(1), CostPrograms::work);
  }

  static void prestarted() throws Exception {
    ThreadPoolExecutor pool = (ThreadPoolExecutor) Executors.newFixedThreadPool(1);
    pool.prestartAllCoreThreads();
    fourTimes(pool, () -> {});
  }

  static void coreless() throws Exception {
    fourTimes(
        new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>()), () -> {});
  }

  static void borrowing() throws Exception {
    BlockingQueue<Integer> connections = new LinkedBlockingQueue<>(List.of(1, 2, 3, 4));
    fourTimes(Executors.newFixedThreadPool(1), () -> new FutureTask<>(connections::take).run());
  }

  private static void startWorker(Callable<?> body) {
    new Thread(new FutureTask<>(body), "worker").start();
  }

  static void ownPool() throws Exception {
    begin();
    Runnable task = CostPrograms::sayTime;
    BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>(List.of(task, task));
    startWorker(
        () -> {
          while (true) {
            tasks.take().run();
          }
        });
  }

  static void sleeping() throws Exception {
    begin();
    startWorker(
        () -> {
          for (int i = 0; i < 3; i++) {
            Thread.sleep(500);
            sayTime();
          }
          return 0;
        });
  }

  static void timer() {
    new Timer("worker")
        .schedule(
            new TimerTask() {
              @Override
              public void run() {}
            },
            0,
            2000);
  }

  static void endlessTask() {
    Executors.newFixedThreadPool(1)
        .execute(
            new FutureTask<>(
                () -> {
                  while (true) {
                    Thread.sleep(1000);
                  }
                }));
  }

  /** A task that loops is one task, and the method that it calls counts its rounds. */
  static void mixed() throws Exception {
    ExecutorService pool = Executors.newFixedThreadPool(2);
    pool.execute(
        new FutureTask<>(
            () -> {
              while (true) {
                Thread.sleep(10_000);
                work();
              }
            }));
    fourTimes(pool, () -> {});
  }

  static void stream() throws Exception {
    ServerSocket listener = new ServerSocket(7000);
    startWorker(() -> listener.accept().getInputStream().readAllBytes());
    try (OutputStream out = new Socket("app-1", 7000).getOutputStream()) {
      out.write(1);
      out.write(2);
    }
  }

  static void datagrams() throws Exception {
    begin();
    DatagramSocket socket = new DatagramSocket(7000);
    DatagramPacket packet =
        new DatagramPacket(new byte[1], 1, new InetSocketAddress("app-1", 7000));
    startWorker(
        () -> {
          while (true) {
            socket.receive(packet);
            sayTime();
          }
        });
    socket.send(packet);
    socket.send(packet);
  }

  /** Only some seeds have a worker, which calls the job. */
  static void rare() throws Exception {
    if (new Random().nextBoolean()) {
      Executors.newFixedThreadPool(1, task -> new Thread(task, "worker"))
          .execute(CostPrograms::work);
    }
    while (true) {
      Driver.invoke("rest").ok();
      Thread.sleep(1000);
    }
  }

  static void virtual() throws Exception {
    fourTimes(Executors.newVirtualThreadPerTaskExecutor(), CostPrograms::work);
  }

  static void locked() throws Exception {
    Job job = new Job();
    fourTimes(Executors.newCachedThreadPool(), () -> job.get(new String[0], 0));
  }

  static void busy() {
    ExecutorService pool = Executors.newCachedThreadPool();
    for (int i = 0; i < 3; i++) {
      new Thread(
              () -> {
                while (!Driver.isEnding()) {
                  Invocation<Object> operation = Driver.invoke("work");
                  CompletableFuture.runAsync(CostPrograms::work, pool).join();
                  operation.ok("done");
                }
              })
          .start();
    }
  }

  static void interrupted() throws Exception {
    begin();
    Thread worker =
        new Thread(
            () -> {
              work();
              say(Thread.interrupted());
              LockSupport.park();
              sayTime();
            });
    worker.start();
    Thread.sleep(300);
    worker.interrupt();
    LockSupport.unpark(worker);
    say(worker.getState());
  }

  static void exits() throws Exception {
    begin();
    sayNanos(ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos());
    new Thread(
            () -> {
              work();
              sayTime();
            })
        .start();
    Thread.sleep(300);
    if (new File("/once").mkdir()) {
      System.exit(1);
    }
  }

  static void beans() throws Exception {
    begin();
    OperatingSystemMXBean system =
        (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    var unused = system.getProcessCpuLoad() + system.getCpuLoad();
    work();
    Thread worker = new Thread(CostPrograms::work);
    worker.start();
    Thread.sleep(300);
    sayNanos(threads.getCurrentThreadCpuTime());
    sayNanos(threads.getThreadUserTime(worker.threadId()));
    sayNanos(system.getProcessCpuTime());
    say(Math.round(100 * system.getProcessCpuLoad()));
    say(Math.round(100 * system.getCpuLoad()));
    say(Math.round(1000 * system.getSystemLoadAverage()));
  }

  /** Loads a job from a jar inside a jar. */
  static final class FatMain extends ClassLoader {
    public static void main(String[] arguments) throws Exception {
      try (JarInputStream jar = new JarInputStream(getSystemResourceAsStream("lib/inner.jar"))) {
        jar.getNextEntry();
        byte[] file = jar.readAllBytes();
        Object job =
            new FatMain().defineClass(null, file, 0, file.length).getConstructor().newInstance();
        long start = System.nanoTime();
        var unused = ((Supplier<?>) job).get();
        System.out.println("> " + (System.nanoTime() - start) / 10_000_000);
      }
    }
  }

  /**
   * The first host serves. The second calls once a second, and prints how many of its last ten
   * calls succeed.
   */
  static void storm() throws Exception {
    if (Driver.number() == 1) {
      HttpServer server = HttpServer.create(new InetSocketAddress(80), 100);
      server.setExecutor(Executors.newFixedThreadPool(2));
      server.createContext(
          "/",
          exchange -> {
            work();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
          });
      server.start();
      return;
    }
    begin();
    AtomicInteger served = new AtomicInteger();
    for (int left = 50; left > 0; left--) {
      int weight = left <= 10 ? 1 : 0;
      new Thread(() -> served.addAndGet(call(Integer.getInteger("attempts")) ? weight : 0)).start();
      Thread.sleep(1000);
    }
    say(served);
  }

  private static boolean call(int attempts) {
    try {
      URLConnection call = URI.create("http://app-1/").toURL().openConnection();
      call.setReadTimeout(1000);
      call.getInputStream().close();
      return true;
    } catch (IOException late) {
      return attempts > 1 && call(attempts - 1);
    }
  }
}
