package dev.cascade.models.pekko.jvm;

import static dev.cascade.engine.agent.Redirect.everywhere;
import static dev.cascade.engine.agent.Redirect.within;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.cascade.engine.agent.Redirect;
import dev.cascade.engine.agent.RedirectedCall;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.Mailbox;
import org.apache.pekko.stream.SystemMaterializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import scala.concurrent.Future;

/** The calls inside Pekko that put an ActorSystem on an emulated JVM. */
public final class PekkoRedirects {
  private static final String PEKKO = "org.apache.pekko.";
  private static final String DISPATCHER = PEKKO + "dispatch.Dispatcher";
  private static final String MAILBOX = PEKKO + "dispatch.Mailbox";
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
              SYSTEM,
              PEKKO + "actor.ActorSystem.Settings.",
              "amendSlf4jConfig",
              (call, all) -> Jvm.current().spec().configure().apply((Config) all[1])),
          // System properties give a list as an object, which the node's own list would not fit.
          within(
              PEKKO + "actor.ActorSystem$Settings",
              "com.typesafe.config.Config",
              "checkValid",
              (call, all) -> {
                all[1] =
                    ((Config) all[1])
                        .withoutPath("pekko.cluster.seed-nodes")
                        .withoutPath("pekko.loggers");
                return call.proceed(all);
              }),
          within(PEKKO + "actor.ActorSystem$", SYSTEM, "start", PekkoRedirects::start),
          within(PEKKO + "actor.typed.ActorSystem$", SYSTEM, "start", PekkoRedirects::start),
          within(
              DISPATCHER,
              PEKKO + "dispatch.ExecutorServiceFactoryProvider",
              "createExecutorServiceFactory",
              (call, all) -> pools(Jvm.current(), (String) all[1])),
          within(
              DISPATCHER,
              MAILBOX,
              "enqueue",
              (call, all) ->
                  Jvm.current().actors().admits((Mailbox) all[0], (Envelope) all[2])
                      ? call.proceed(all)
                      : null),
          within(
              DISPATCHER,
              PEKKO + "dispatch.(Mailbox|SystemMessageQueue)",
              "systemEnqueue",
              (call, all) -> {
                Jvm.current().actors().signalled((Mailbox) all[0], all[2]);
                return call.proceed(all);
              }),
          everywhere("scala.concurrent.Await.?", "result|ready", PekkoRedirects::await),
          // Supervisors, futures and streams all ask NonFatal before they swallow what was thrown.
          everywhere(
              "scala.util.control.NonFatal.",
              "(un)?apply",
              (call, all) -> {
                Jvm.current().reportAssertion((Throwable) all[1]);
                return call.proceed(all);
              }),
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
          within(
              PEKKO + "event.Logging$StandardOutLogger",
              PEKKO + "event.Logging.*",
              "print\\(",
              (call, all) -> {
                NodeLogger.print(Jvm.current(), all[1]);
                return null;
              }),
          everywhere(
              "org.slf4j.Logger",
              "trace|debug|info|warn|error|is\\w*Enabled|at[A-Z]",
              (call, all) -> {
                all[0] = new NodeLogger(Jvm.current(), ((Logger) all[0]).getName());
                return call.proceed(all);
              }));

  private PekkoRedirects() {}

  private static Object start(RedirectedCall call, Object[] all) throws Throwable {
    Jvm jvm = Jvm.current();
    jvm.adopt((ExtendedActorSystem) all[0]);
    Object started = call.proceed(all);
    SystemMaterializer.get(jvm.system()).materializer(); // waits, which is safe only now
    jvm.system().registerOnTermination((Runnable) jvm.observer()::exitCalled);
    jvm.observer().booted(jvm);
    return started;
  }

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
