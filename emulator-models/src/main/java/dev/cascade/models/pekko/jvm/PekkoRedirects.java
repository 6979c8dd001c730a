package dev.cascade.models.pekko.jvm;

import static dev.cascade.engine.agent.Redirect.everywhere;
import static dev.cascade.engine.agent.Redirect.within;

import com.typesafe.config.ConfigFactory;
import dev.cascade.engine.agent.Redirect;
import dev.cascade.engine.agent.RedirectedCall;
import dev.cascade.models.pekko.adapter.Node;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Future;

/** The calls inside Pekko that an unisolated node must answer, beside the hooks of the adapter. */
public final class PekkoRedirects {
  private static final String PEKKO = "org.apache.pekko.";
  private static final String DISPATCHER = PEKKO + "dispatch.Dispatcher";

  private static final String SYSTEM = PEKKO + "actor.ActorSystemImpl";

  /** ConfigFactory keeps that of one loader, and the engine's own system would displace it. */
  private static final Map<Object, Object> REFERENCE_BY_LOADER =
      Collections.synchronizedMap(new WeakHashMap<>());

  public static final List<Redirect> ALL =
      List.of(
          within(
              SYSTEM,
              "com.typesafe.config.ConfigFactory",
              "defaultReference\\(L",
              (call, all) ->
                  REFERENCE_BY_LOADER.computeIfAbsent(
                      all[0], loader -> ConfigFactory.defaultReference((ClassLoader) loader))),
          within(
              DISPATCHER,
              PEKKO + "dispatch.ExecutorServiceFactoryProvider",
              "createExecutorServiceFactory",
              (call, all) -> pools(Jvm.current(), (String) all[1])),
          everywhere("scala.concurrent.Await.?", "result|ready", PekkoRedirects::await),
          // A thread that outlives the node would keep its whole system.
          within(
              PEKKO + "remote.serialization.ActorRefResolveThreadLocalCache",
              "java.lang.ThreadLocal",
              "get",
              (call, all) -> Jvm.current().local(all[0], () -> take((ThreadLocal<?>) all[0]))),
          within(
              "scala.runtime.Statics",
              "java.lang.Object",
              "hashCode",
              (call, all) -> StableHashes.of(all[0])),
          within(
              PEKKO + "stream.stage.GraphStageLogic$ConcurrentAsyncCallback",
              "java.util.concurrent.atomic.AtomicReference",
              "get\\(",
              (call, all) -> StableHashes.ordered(all[0])),
          // Static counters in the names of actors, which reach the wire and order children.
          counter("event.EventStreamUnsubscriber$"),
          counter("event.ActorClassificationUnsubscriber$"),
          counter("remote.artery.FlushBeforeDeathWatchNotification$"),
          counter("stream.impl.SeqActorNameImpl"),
          everywhere(
              "org.slf4j.Logger",
              "trace|debug|info|warn|error|is\\w*Enabled|at[A-Z]",
              (call, all) -> {
                all[0] = Node.current().loggerFor(all[0]);
                return call.proceed(all);
              }));

  private PekkoRedirects() {}

  private static ExecutorServiceFactory pools(Jvm jvm, String dispatcher) {
    return () ->
        jvm.threads()
            .dispatcher(PoolSizes.of(jvm.system().dispatchers(), dispatcher, jvm.spec().cores()));
  }

  private static @Nullable Object await(RedirectedCall call, Object[] all) throws Throwable {
    if (all[all.length - 2] instanceof Future<?> future) {
      scala.concurrent.package$.MODULE$.blocking(
          () -> { // hands on a batch of callbacks
            if (call.caller().startsWith(PEKKO)) {
              Jvm.current().threads().runUntil(future::isCompleted);
            }
            return future;
          });
    }
    return WaitRedirects.AWAIT.to(call, all);
  }

  private static Object take(ThreadLocal<?> local) {
    Object value = Objects.requireNonNull(local.get());
    local.remove();
    return value;
  }

  private static Redirect counter(String type) {
    return within(
        PEKKO + type,
        "java.util.concurrent.atomic.Atomic(Integer|Long)",
        "incrementAndGet|getAndIncrement",
        (call, all) -> {
          all[0] =
              Jvm.current()
                  .<Number>local(
                      all[0], all[0] instanceof AtomicLong ? AtomicLong::new : AtomicInteger::new);
          return call.proceed(all);
        });
  }
}
