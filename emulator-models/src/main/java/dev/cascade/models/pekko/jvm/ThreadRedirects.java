package dev.cascade.models.pekko.jvm;

import static dev.cascade.engine.agent.Redirect.everywhere;

import dev.cascade.engine.agent.RealCall;
import dev.cascade.engine.agent.Redirect;
import dev.cascade.engine.agent.RedirectedCall;
import dev.cascade.engine.agent.Sentry;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/**
 * Runs the user's threads and executors on the node's. The real objects are never started, so an
 * executor in a static field is another one in each node.
 */
public final class ThreadRedirects {
  private static final String EXECUTORS =
      "scala.concurrent.ExecutionContext\\w*|java.util.concurrent.(\\w*Executor(Service)?|ForkJoinPool)";

  public static final List<Redirect> ALL =
      List.of(
          everywhere(
              ".*", // a call can name a subclass
              "(start|interrupt|isInterrupted|isAlive|getState|currentThread)\\(\\)([VZ]|Ljava/lang/Thread)|(sleep|join)\\((JI?|Ljava/time/Duration;)?\\)[VZ]",
              (call, all) ->
                  call.isDeclaredBy(Thread.class) ? ofThread(call, all) : call.proceed(all)),
          everywhere(
              "java.lang.Thread(.Builder.*)?",
              "start\\w*\\(Ljava/lang/Runnable",
              ThreadRedirects::startNew),
          everywhere(
              EXECUTORS,
              "execute\\(Ljava/lang/Runnable|(submit|schedule).*Future;$|invokeAll\\(Ljava/util/Collection;\\)|shutdown|isShutdown|isTerminated|awaitTermination|close",
              ThreadRedirects::ofExecutor),
          everywhere(
              "java.util.concurrent.\\w*ThreadPoolExecutor",
              "set\\w+(PoolSize|ShutdownPolicy)",
              (call, all) -> {
                call.proceed(all);
                return emulated(call, all[0]);
              }),
          everywhere("java.util.concurrent.TimeUnit", "timedJoin", ThreadRedirects::timedJoin),
          everywhere(
              "java.lang.Thread",
              "getDefaultUncaughtExceptionHandler",
              (call, all) -> Jvm.current().threads().defaultHandler),
          everywhere(
              "java.lang.Thread",
              "setDefaultUncaughtExceptionHandler",
              (call, all) -> {
                Jvm.current().threads().defaultHandler = (Thread.UncaughtExceptionHandler) all[0];
                return null;
              }),
          everywhere(RealCall.STAGES, "delayedExecutor", ThreadRedirects::delayed));

  private ThreadRedirects() {}

  private static boolean staysReal(RedirectedCall call) {
    return Jvm.current().spec().allowed().contains(call.caller()) || Sentry.isInitializingClass();
  }

  private static @Nullable Object ofThread(RedirectedCall call, Object[] all) throws Throwable {
    Threads threads = Jvm.current().threads();
    if (call.name().equals("sleep")) {
      return WaitRedirects.sleep(call, all, WaitRedirects.nanos(all, 0));
    }
    if (call.name().equals("start")) {
      if (staysReal(call) || overrides(all[0], "start") || overrides(all[0], "interrupt")) {
        return call.proceed(all);
      }
      threads.start((Thread) all[0]);
      return null;
    }
    Carrier carrier = all.length == 0 ? Carrier.current() : threads.carrierOf(all[0]);
    if (carrier == null) {
      return call.proceed(all);
    }
    return switch (call.name()) {
      case "currentThread" -> carrier.visible();
      case "getState" ->
          !carrier.hasWork()
              ? Thread.State.TERMINATED
              : carrier.suspendedAfter() == 0
                  ? Thread.State.RUNNABLE
                  : carrier.isTimed ? Thread.State.TIMED_WAITING : Thread.State.WAITING;
      case "isAlive" -> carrier.hasWork();
      case "isInterrupted" -> carrier.isInterrupted();
      case "join" -> {
        long nanos = WaitRedirects.nanos(all, 1);
        boolean isUnlimited = nanos == 0 && !(all[all.length - 1] instanceof Duration);
        yield threads.await(
            Wait.until(() -> !carrier.hasWork(), isUnlimited ? Wait.FOREVER : nanos));
      }
      default -> {
        carrier.interrupt();
        yield null;
      }
    };
  }

  private static Object timedJoin(RedirectedCall call, Object[] all) throws Throwable {
    Threads threads = Jvm.current().threads();
    Carrier carrier = threads.carrierOf(all[1]);
    return carrier == null
        ? call.proceed(all)
        : threads.await(
            Wait.until(() -> !carrier.hasWork(), ((TimeUnit) all[0]).toNanos((Long) all[2])));
  }

  /** A call of super cannot be redirected. */
  private static boolean overrides(Object thread, String method) throws NoSuchMethodException {
    return thread.getClass().getMethod(method).getDeclaringClass() != Thread.class;
  }

  private static Object startNew(RedirectedCall call, Object[] all) throws Throwable {
    if (staysReal(call)) {
      return call.proceed(all);
    }
    Thread thread = new Thread((Runnable) all[all.length - 1], "");
    Jvm.current().threads().start(thread);
    return thread;
  }

  private static @Nullable Object ofExecutor(RedirectedCall call, Object[] all) throws Throwable {
    if (!(emulated(call, all[0]) instanceof Pool pool)) {
      return call.proceed(all);
    }
    if (call.name().equals("close")) {
      pool.shutdown();
      return pool.awaitTermination(Wait.FOREVER, TimeUnit.NANOSECONDS);
    }
    all[0] = pool;
    return call.instead(
        (name, type) ->
            MethodHandles.publicLookup()
                .findVirtual(ScheduledExecutorService.class, name, type.dropParameterTypes(0, 1)),
        all);
  }

  private static Executor delayed(RedirectedCall call, Object[] all) {
    long nanos = Math.min(Math.max(0, ((TimeUnit) all[1]).toNanos((Long) all[0])), Wait.FOREVER);
    return task -> {
      Object target = all.length == 2 ? Jvm.current().commonPool() : emulated(call, all[2]);
      Jvm.current().timers().after(nanos, () -> ((Executor) target).execute(task));
    };
  }

  /** Returns the node's pool in place of an executor of the JDK, and any other as it is. */
  static Object emulated(RedirectedCall call, Object executor) {
    if (executor instanceof Pool || !(executor instanceof ExecutorService)) {
      return executor;
    }
    Jvm jvm = Jvm.current();
    if (executor.equals(ForkJoinPool.commonPool())) {
      return jvm.commonPool();
    }
    if (executor instanceof ForkJoinPool && executor.equals(ExecutionContext.global())) {
      return jvm.local(
          executor,
          () ->
              jvm.threads().dispatcher(Pool.Shape.fixed(Pool.Kind.FORK_JOIN, jvm.spec().cores())));
    }
    Pool.Shape shape = shapeOf(executor);
    if (shape == null || staysReal(call)) {
      return executor;
    }
    if (executor instanceof ThreadPoolExecutor real) {
      Differences.usePool(real, call.caller());
    }
    return jvm.local(
            executor, () -> new Pool(jvm, shape, (pool, task) -> reject(executor, pool, task)))
        .reshaped(
            shape,
            executor instanceof ScheduledThreadPoolExecutor real
                && !real.getExecuteExistingDelayedTasksAfterShutdownPolicy());
  }

  /** Returns null if its behavior is not known, as for a subclass or a queue with priorities. */
  private static Pool.@Nullable Shape shapeOf(Object executor) {
    String type = executor.getClass().getName();
    if (executor instanceof ForkJoinPool pool) {
      return Pool.Shape.fixed(Pool.Kind.FORK_JOIN, pool.getParallelism());
    } else if (!type.startsWith("java.")) {
      return null;
    } else if (executor instanceof ThreadPoolExecutor pool) {
      return pool.getQueue() instanceof PriorityBlockingQueue
              || !pool.getQueue().getClass().getName().startsWith("java.")
              || pool.getRejectedExecutionHandler()
                  instanceof ThreadPoolExecutor.DiscardOldestPolicy
          ? null
          : new Pool.Shape(
              Pool.Kind.PLAIN,
              Math.max(1, pool.getCorePoolSize()),
              pool.getQueue().remainingCapacity(),
              pool.getMaximumPoolSize(),
              pool.getKeepAliveTime(TimeUnit.NANOSECONDS));
    }
    // The others hide a single thread, as the detection refuses Executors.unconfigurable.
    return Pool.Shape.fixed(
        Pool.Kind.PLAIN, type.endsWith("ThreadPerTaskExecutor") ? Integer.MAX_VALUE : 1);
  }

  private static void reject(Object executor, Pool pool, Runnable task) {
    if (executor instanceof ThreadPoolExecutor real
        && !(real.getRejectedExecutionHandler() instanceof ThreadPoolExecutor.AbortPolicy)) {
      if (!(pool.isShutdown()
          && real.getRejectedExecutionHandler() instanceof ThreadPoolExecutor.CallerRunsPolicy)) {
        real.getRejectedExecutionHandler().rejectedExecution(task, real);
      }
    } else {
      throw Pool.rejection(); // the JDK's message has identity hashes
    }
  }
}
