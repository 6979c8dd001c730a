package dev.cascade.models.pekko.jvm;

import static dev.cascade.engine.agent.Redirect.everywhere;

import dev.cascade.engine.agent.Redirect;
import dev.cascade.engine.agent.RedirectedCall;
import java.security.SecureRandom;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;

/**
 * Warns of calls whose result may differ from a real JVM's. They are not refused, since a correct
 * test may only log that result.
 */
public final class Differences {
  private static final String CONCURRENT = "java.util.concurrent.";

  public static final List<Redirect> ALL =
      Stream.of(
              everywhere(
                  "java.util.(Queue|Deque|concurrent.\\w*(Blocking|Transfer)\\w+)",
                  "size|isEmpty|remainingCapacity|peek|poll|remove|clear|drainTo|contains|iterator|forEach|stream|toArray",
                  (call, all) -> {
                    useQueue(all[0], call.caller());
                    return call.proceed(all);
                  }),
              everywhere(
                  "java.lang.(Inheritable)?ThreadLocal",
                  "(get|set|remove)\\(",
                  Differences::useLocal),
              everywhere(
                  CONCURRENT + "Executors",
                  "new.*ThreadFactory;\\)",
                  (call, all) -> {
                    useFactory(all[all.length - 1], call.caller());
                    return call.proceed(all);
                  }),
              everywhere("java.security.SecureRandom", "setSeed", Differences::seed),
              blind("java.lang.Thread", "getAllStackTraces|activeCount|enumerate"),
              blind(CONCURRENT + "locks.LockSupport", "getBlocker"),
              blind(CONCURRENT + "CompletableFuture", "getNumberOfDependents"),
              blind(
                  CONCURRENT + "\\w*ThreadPoolExecutor", "getLargestPoolSize|isTerminating|purge"),
              blind(
                  CONCURRENT + "ForkJoinPool",
                  "get(PoolSize|\\w+Count)|hasQueuedSubmissions|isQuiescent|awaitQuiescence|isTerminating"))
          .map(Redirect::sparingRuntime)
          .toList();

  private Differences() {}

  private static void warn(String subject, String caller, String how) {
    Jvm.current().unisolated().differs(subject, caller, how);
  }

  private static boolean isApplication(String caller) {
    return Jvm.current().unisolated().isApplication(caller);
  }

  private static Redirect blind(String owner, String method) {
    return everywhere(
        owner,
        method,
        (call, all) -> {
          warn(call.name(), call.caller(), "does not see the node's threads and tasks");
          return call.proceed(all);
        });
  }

  private static Set<Object> queuesOfPools() {
    return Jvm.current().local(Differences.class, LinkedHashSet::new);
  }

  /** Notes a real pool that a {@link Pool} stands in for. */
  static void usePool(ThreadPoolExecutor pool, String caller) {
    queuesOfPools().add(pool.getQueue());
    useFactory(pool.getThreadFactory(), caller);
    if (pool instanceof ScheduledThreadPoolExecutor timer
        && timer.getContinueExistingPeriodicTasksAfterShutdownPolicy()) {
      warn(
          "ScheduledThreadPoolExecutor",
          caller,
          "ends its periodic tasks at a shutdown, against its policy");
    }
  }

  static void useQueue(Object queue, String caller) {
    if (queue instanceof BlockingQueue && queuesOfPools().contains(queue)) {
      warn(
          "BlockingQueue",
          caller,
          "belongs to a pool, but the node keeps that pool's tasks elsewhere");
    }
  }

  private static void useFactory(Object factory, String caller) {
    if (!factory.getClass().getName().startsWith("java.") && isApplication(caller)) {
      warn("ThreadFactory", caller, "is not used, so a pool's threads lack its names and handlers");
    }
  }

  /** Libraries keep buffers there, which any thread may have. */
  private static Object useLocal(RedirectedCall call, Object[] all) throws Throwable {
    Carrier self = Carrier.current();
    Job job = self == null ? null : self.poolJob();
    if (self == null || job == null || !isApplication(call.caller())) {
      return call.proceed(all);
    }
    Job setter = self.localSetters.get(all[0]);
    if (call.name().equals("set") && all[1] != null) {
      self.localSetters.put(all[0], job);
    } else if (!call.name().equals("get")) {
      self.localSetters.remove(all[0]);
    } else if (setter == null && all[0] instanceof InheritableThreadLocal) {
      warn("InheritableThreadLocal", call.caller(), "is not inherited by the threads of a pool");
    } else if (setter != null && !setter.equals(job) && !job.pool().hasOneThread()) {
      warn(
          "ThreadLocal",
          call.caller(),
          "has the value of an earlier task, which a real pool may run on another thread");
    }
    return call.proceed(all);
  }

  /** The other algorithms add a seed to their entropy. */
  private static Object seed(RedirectedCall call, Object[] all) throws Throwable {
    if (((SecureRandom) all[0]).getAlgorithm().equals("SHA1PRNG")) {
      warn(
          "SecureRandom.setSeed",
          call.caller(),
          "has no effect: the run's seed decides the numbers");
    }
    return call.proceed(all);
  }
}
