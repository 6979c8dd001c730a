package dev.cascade.cluster;

import com.typesafe.config.Config;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;

/**
 * Runs actors in the thread that sends them a message. Actors that they message run next, in the
 * same thread. A message between two JVMs then wakes two threads (the reader of the socket, the
 * receiver) instead of eight, each of which costs 10 to 50 µs. Named in cascade-cluster.conf.
 */
public final class InPlaceExecutor extends ExecutorServiceConfigurator {
  /** The current thread's pending tasks; null while it runs none. */
  private static final ThreadLocal<ArrayDeque<Runnable>> WAITING = new ThreadLocal<>();

  /** Called by Pekko. */
  public InPlaceExecutor(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    return Executor::new;
  }

  private static final class Executor extends AbstractExecutorService {
    private volatile boolean stopped;

    @Override
    public void execute(Runnable task) {
      ArrayDeque<Runnable> waiting = WAITING.get();
      if (waiting != null) {
        waiting.add(task);
        return;
      }
      waiting = new ArrayDeque<>();
      WAITING.set(waiting);
      try {
        for (Runnable next = task; next != null; next = waiting.poll()) {
          next.run();
        }
      } finally {
        WAITING.remove();
      }
    }

    @Override
    public void shutdown() {
      stopped = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
      stopped = true;
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return stopped;
    }

    @Override
    public boolean isTerminated() {
      return stopped;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return stopped;
    }
  }
}
