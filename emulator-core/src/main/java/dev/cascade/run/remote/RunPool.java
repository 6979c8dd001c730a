package dev.cascade.run.remote;

import dev.cascade.mesh.Mesh;
import dev.cascade.mesh.MeshBrokenException;
import dev.cascade.run.Emulation;
import dev.cascade.run.Jvms;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.RunTask;
import dev.cascade.run.WallClock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs many emulations at once in this JVM and, if there are any, in others. Each run is done by
 * one JVM as a whole, and where it is done does not change its result.
 *
 * <p>Each JVM does as many runs at once as it has cores for. A run whose JVM is lost is retried in
 * another, and as a last resort in this one.
 */
public final class RunPool implements AutoCloseable {
  /**
   * JVMs that a run may lose before it is executed locally: the run itself may be crashing them.
   */
  private static final int LOSSES_MAX = 2;

  /** Pauses between two searches for idle JVMs, which double until one is found. */
  private static final long PAUSE_MILLIS_MIN = 500;

  private static final long PAUSE_MILLIS_MAX = 30_000;

  /** The heap for each run at once, where runs are costly; a guess from three brokers of Kafka. */
  private static final long COSTLY_RUN_BYTES = 512 << 20;

  private final int here;
  private final @Nullable Workers jvms;
  private final @Nullable Admission admission;
  private final Listener listener;
  private final ThreadPoolExecutor threads;

  private int freeHere;
  private final ArrayDeque<RunClient> free = new ArrayDeque<>();
  private final List<RunClient> clients = new ArrayList<>();

  /** The clients that get no run: those that are not admitted yet, and those that are refused. */
  private final List<RunClient> unadmitted = new ArrayList<>();

  private int admissionsUnderWay;
  private boolean isClosed;

  private final AtomicInteger runsHere = new AtomicInteger();
  private final AtomicInteger runsElsewhere = new AtomicInteger();

  /** Receives notice of where runs are done, which does not change their results. */
  public interface Listener {
    /** Ignores everything. */
    Listener NONE = new Listener() {};

    /**
     * Another JVM was lost.
     *
     * @param runs number of its runs, which are repeated
     * @param reason a sentence that names the JVM
     */
    default void onLost(int runs, String reason) {}

    /** Another JVM could not do a run, so this one does it. */
    default void onReturned(String scenario, String reason) {}

    /** Another JVM gets no run of an assignment. */
    default void onRefused(String jvm, String reason) {}

    /** A pool with other JVMs has closed. The counts include runs that were begun ahead of need. */
    default void onClosed(int runsHere, int runsElsewhere) {}
  }

  /** Lets a job run one emulation. */
  @FunctionalInterface
  public interface Turn {
    /** Runs the emulation in one of the JVMs, and waits for its result. */
    RunResult run(Emulation emulation);
  }

  private RunPool(
      int here, @Nullable Workers jvms, @Nullable Admission admission, Listener listener) {
    this.admission = admission;
    this.here = here;
    this.jvms = jvms;
    this.listener = listener;
    this.freeHere = here;
    this.threads =
        new ThreadPoolExecutor(here, here, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  }

  /** A pool of this JVM's threads only. */
  public static RunPool here(int threads) {
    return new RunPool(threads, null, null, Listener.NONE);
  }

  /**
   * A pool for runs with these options.
   *
   * @param jvms other JVMs, used as soon as they are idle and closed with the pool; null for this
   *     JVM only
   */
  public static RunPool of(RunOptions options, @Nullable Jvms jvms, Listener listener) {
    return over(options, jvms == null ? null : jvms.workers(), listener);
  }

  static RunPool over(RunOptions options, @Nullable Workers jvms, Listener listener) {
    int sharing = jvms == null ? 1 : jvms.onThisMachine();
    return open(new RunServer.Terms(options.shards(), sharing, false), jvms, null, listener);
  }

  /** A pool for {@link #submitAssigned}, which leaves the workers open; not API. */
  public static RunPool forAssignment(Workers jvms, Admission admission, Listener listener) {
    return open(
        new RunServer.Terms(1, jvms.onThisMachine(), true), jvms.borrowed(), admission, listener);
  }

  private static RunPool open(
      RunServer.Terms terms,
      @Nullable Workers jvms,
      @Nullable Admission admission,
      Listener listener) {
    RunPool pool = new RunPool(terms.threads(), jvms, admission, listener);
    if (jvms != null) {
      byte[] task = EmulationWorker.task(terms);
      jvms.hireAwaited(task, pool::begin);
      pool.startThread(() -> pool.hire(jvms, task), "cascade-hiring");
    }
    return pool;
  }

  /** The number of runs with whole programs that fit into this JVM's heap at once; not API. */
  public static int costlyRunsInHeap() {
    return (int)
        Math.min(
            Integer.MAX_VALUE, Math.max(1, Runtime.getRuntime().maxMemory() / COSTLY_RUN_BYTES));
  }

  /**
   * Number of runs at once that this JVM has cores for.
   *
   * @param shards threads of each run
   * @param sharing number of JVMs that share this machine's cores
   */
  static int threads(int shards, int sharing) {
    int cores = Runtime.getRuntime().availableProcessors();
    return Math.max(1, (cores + sharing - 1) / sharing / shards);
  }

  /** Number of runs that are done at once. It changes as other JVMs come and go. */
  public synchronized int size() {
    return here
        + clients.stream()
            .filter(one -> !unadmitted.contains(one))
            .mapToInt(RunClient::threads)
            .sum();
  }

  /** Does a job as soon as a JVM is free for its run. */
  public <T> Future<T> submit(Function<Turn, T> job) {
    return atPlace(false, job::apply);
  }

  /**
   * Makes a run of an {@link Assignment} as soon as a JVM is free for it; not API.
   *
   * @param read gives the result for another JVM's answer; empty if this JVM must repeat the run
   * @param runHere makes the run in this JVM, and gets the answer that was not enough
   */
  public <T> Future<T> submitAssigned(
      String name,
      byte[] request,
      Function<byte[], Optional<T>> read,
      Function<Optional<byte[]>, T> runHere) {
    return atPlace(
        false,
        place -> {
          Optional<byte[]> answer =
              place.elsewhere(name, other -> other.ask(RunServer.ASSIGNED, request));
          Optional<T> result = answer.flatMap(read);
          if (answer.isPresent() && result.isEmpty()) {
            place.move(true);
          }
          (result.isPresent() ? runsElsewhere : runsHere).incrementAndGet();
          return result.orElseGet(() -> runHere.apply(answer));
        });
  }

  /** Does a job as soon as this JVM has a thread free; not API. */
  public <T> Future<T> submitHere(Supplier<T> job) {
    return atPlace(true, place -> job.get());
  }

  /** Waits until each worker that has been hired is admitted, refused or lost; not API. */
  public synchronized void awaitAdmissions() {
    try {
      while (admissionsUnderWay > 0) {
        wait();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for the jobs that go on after {@link #close}; not API. */
  public void awaitJobs() {
    try {
      threads.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private <T> Future<T> atPlace(boolean mustBeHere, Function<Place, T> job) {
    Callable<T> task =
        () -> {
          Place place = new Place(take(mustBeHere));
          try {
            return job.apply(place);
          } finally {
            place.leave();
          }
        };
    return threads.submit(task);
  }

  /** Ends the work of the other JVMs. Jobs under way go on here; stop their emulations before. */
  @Override
  public void close() {
    List<RunClient> left;
    boolean wasOpen;
    synchronized (this) {
      wasOpen = !isClosed;
      isClosed = true;
      left = List.copyOf(clients);
      notifyAll();
    }
    left.forEach(RunClient::close);
    threads.shutdown();
    if (jvms != null) {
      jvms.close();
      if (wasOpen) {
        listener.onClosed(runsHere.get(), runsElsewhere.get());
      }
    }
  }

  // ---- one run

  /** Where a job's run is done. */
  private final class Place implements Turn {
    private @Nullable RunClient client;
    private boolean isTaken = true;

    Place(@Nullable RunClient client) {
      this.client = client;
    }

    @Override
    public RunResult run(Emulation emulation) {
      Optional<byte[]> result =
          elsewhere(emulation.scenario().metadata().name(), other -> other.run(emulation));
      if (result.isEmpty()) {
        RunResult own = emulation.run();
        runsHere.incrementAndGet();
        return own;
      }
      runsElsewhere.incrementAndGet();
      RunTask task = emulation.task();
      RunResult read = ResultFormat.read(result.get(), emulation.scenario(), task.options());
      return task.isBrief() ? read : read.withDrawnSteps();
    }

    /** Returns another JVM's answer, and leaves the place; or nothing, if the place is now here. */
    Optional<byte[]> elsewhere(String name, Function<RunClient, byte[]> run) {
      int losses = 0;
      for (RunClient other = client; other != null; other = client) {
        try {
          byte[] answer = run.apply(other);
          leave(); // the other JVM goes on with another run while this thread reads the answer
          return Optional.of(answer);
        } catch (MeshBrokenException lost) {
          losses++;
          move(losses >= LOSSES_MAX);
        } catch (RunClient.ReturnedException returned) {
          listener.onReturned(name, String.valueOf(returned.getMessage()));
          move(true);
        }
      }
      return Optional.empty();
    }

    private void move(boolean toHere) {
      leave();
      requireOpen();
      client = take(toHere);
      isTaken = true;
    }

    void leave() {
      if (isTaken) {
        isTaken = false;
        giveBack(client);
      }
    }
  }

  private synchronized void requireOpen() {
    if (isClosed) {
      throw new CancellationException("The runs were ended.");
    }
  }

  /** Waits for a free thread and returns its JVM's client; null for a local thread. */
  private synchronized @Nullable RunClient take(boolean mustBeHere) {
    while (true) {
      if (freeHere > 0) {
        freeHere--;
        return null;
      }
      if (!mustBeHere && !free.isEmpty()) {
        return free.remove();
      }
      try {
        wait();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new CancellationException("The thread was interrupted while it waited for its turn.");
      }
    }
  }

  private synchronized void giveBack(@Nullable RunClient client) {
    if (client == null) {
      freeHere++;
    } else if (clients.contains(client)) {
      free.add(client);
    }
    notifyAll();
  }

  // ---- other JVMs

  private void startThread(Runnable work, String name) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.start();
  }

  /** Polls for idle JVMs until closed: more may join, and busy ones may become free. */
  private void hire(Workers from, byte[] task) {
    long pauseMillis = PAUSE_MILLIS_MIN;
    while (true) {
      int known;
      synchronized (this) {
        known = clients.size();
      }
      if (known < from.reachable() && begin(from.one(task))) {
        pauseMillis = PAUSE_MILLIS_MIN;
      } else if (pause(pauseMillis)) {
        pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
      } else {
        return;
      }
    }
  }

  /** Adds the mesh's worker JVM to the pool; returns whether one was added. */
  private boolean begin(Mesh mesh) {
    if (mesh.size() == 1) {
      mesh.close();
      return false;
    }
    RunClient client;
    try {
      client = new RunClient(mesh);
    } catch (MeshBrokenException lost) {
      return false;
    }
    synchronized (this) {
      if (isClosed) {
        client.close();
        return false;
      }
      clients.add(client);
      if (admission == null) {
        offer(client);
      } else {
        unadmitted.add(client);
        admissionsUnderWay++;
        startThread(() -> admit(client, admission), "cascade-admission");
      }
    }
    startThread(() -> listen(client), "cascade-runs-of-" + mesh.name(1));
    return true;
  }

  /** Lets a JVM get runs, unless it has been lost. */
  private synchronized void offer(RunClient client) {
    unadmitted.remove(client);
    for (int i = 0; i < client.threads() && clients.contains(client); i++) {
      free.add(client);
    }
    // Two threads for each run elsewhere: while one reads a result, the other waits for the next.
    int size = Math.max(threads.getCorePoolSize(), 2 * size() - here);
    threads.setMaximumPoolSize(size);
    threads.setCorePoolSize(size);
    notifyAll();
  }

  /** A refused JVM stays hired, as it would otherwise be asked again and again. */
  private void admit(RunClient client, Admission judge) {
    try {
      byte[] answer = client.ask(RunServer.PREPARE, judge.terms());
      if (judge.await()) {
        judge
            .objection(answer)
            .ifPresentOrElse(
                reason -> listener.onRefused(client.name(), reason), () -> offer(client));
      }
    } catch (RunClient.ReturnedException unfit) {
      if (judge.await()) {
        listener.onRefused(client.name(), String.valueOf(unfit.getMessage()));
      }
    } catch (MeshBrokenException | CancellationException over) {
      // listen has reported the loss, or the pool is closed
    } finally {
      synchronized (this) {
        admissionsUnderWay--;
        notifyAll();
      }
    }
  }

  private void listen(RunClient client) {
    String reason = client.listen();
    boolean isLost;
    synchronized (this) {
      isLost = !isClosed;
      clients.remove(client);
      unadmitted.remove(client);
      free.removeIf(other -> other == client);
    }
    if (isLost) {
      listener.onLost(client.pending(), reason);
    }
    client.end(isLost);
  }

  /** Waits; returns whether to go on afterwards. */
  private synchronized boolean pause(long millis) {
    WallClock clock = new WallClock();
    for (long left = millis; left > 0 && !isClosed; left = millis - clock.elapsed().toMillis()) {
      try {
        wait(left);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return !isClosed;
  }
}
