package dev.cascade.models.pekko.jvm;

import static dev.cascade.engine.agent.Redirect.everywhere;
import static java.lang.invoke.MethodHandles.publicLookup;

import dev.cascade.engine.Guard;
import dev.cascade.engine.agent.RealCall;
import dev.cascade.engine.agent.Redirect;
import dev.cascade.engine.agent.RedirectedCall;
import dev.cascade.engine.agent.Sentry;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** The calls to the JDK that a node answers beside clocks and chance: shared pools and its exit. */
public final class JdkRedirects {
  /** The first that matches a call answers it. */
  public static final List<Redirect> ALL =
      List.of(
          everywhere(
              RealCall.STAGES,
              "\\w+Async\\(.*/Executor;\\)",
              (call, all) -> watched(call.proceed(inOwnPool(call, all)))),
          everywhere(RealCall.STAGES, "\\w+Async\\(", (call, all) -> watched(async(call, all))),
          everywhere(
              RealCall.STAGES,
              "then|acceptEither|applyToEither|runAfter|whenComplete|handle|exceptionally",
              (call, all) -> watched(call.proceed(all))),
          everywhere(
              RealCall.STAGES, "orTimeout|completeOnTimeout", (call, all) -> watched(timeout(all))),
          everywhere(
              "java.lang.Runtime",
              "availableProcessors",
              (call, all) ->
                  Sentry.isInitializingClass() ? call.proceed(all) : Jvm.current().spec().cores()),
          everywhere(
              "java.lang.(System|Runtime)",
              "exit",
              (call, all) -> {
                Jvm.current().observer().exitCalled();
                WaitRedirects.forever();
                throw new Jvm.Exited();
              }),
          everywhere(
              "java.lang.Runtime",
              "halt",
              (call, all) -> {
                Jvm.current().exit();
                WaitRedirects.forever();
                throw new Jvm.Exited();
              }),
          everywhere(
              "java.lang.Runtime",
              "addShutdownHook",
              (call, all) ->
                  Sentry.isInitializingClass()
                      ? call.proceed(all)
                      : Jvm.current().hooks().add((Thread) all[1])),
          everywhere(
              "java.lang.Runtime",
              "removeShutdownHook",
              (call, all) -> Jvm.current().hooks().remove((Thread) all[1])));

  private JdkRedirects() {}

  private static Object[] inOwnPool(RedirectedCall call, Object[] all) {
    all[all.length - 1] = ThreadRedirects.emulated(call, all[all.length - 1]);
    return all;
  }

  /** A stage keeps what its callback throws, and often nobody looks at it. */
  private static Object watched(Object stage) {
    ((CompletionStage<?>) stage)
        .exceptionally(
            thrown -> {
              Sentry inTurn = Sentry.current();
              if (inTurn != null) {
                // A failure of the callback of whenComplete is only attached to an earlier one.
                Stream.concat(Stream.of(thrown), Stream.ofNullable(thrown.getCause()))
                    .flatMap(one -> Stream.concat(Stream.of(one), Stream.of(one.getSuppressed())))
                    .map(Guard::assertionIn)
                    .filter(Objects::nonNull)
                    .forEach(inTurn::fail);
              }
              return null;
            });
    return stage;
  }

  private static Object async(RedirectedCall call, Object[] all) throws Throwable {
    Object[] withPool = Arrays.copyOf(all, all.length + 1);
    withPool[all.length] = Jvm.current().commonPool();
    return call.instead(
        (name, type) ->
            type.parameterCount() == 1
                ? publicLookup()
                    .findStatic(
                        CompletableFuture.class, name, type.appendParameterTypes(Executor.class))
                : publicLookup()
                    .findVirtual(
                        type.parameterType(0),
                        name,
                        type.dropParameterTypes(0, 1).appendParameterTypes(Executor.class)),
        withPool);
  }

  @SuppressWarnings("unchecked") // the caller's value fits its future
  private static CompletableFuture<Object> timeout(Object[] all) {
    CompletableFuture<Object> future = (CompletableFuture<Object>) all[0];
    long nanos = ((TimeUnit) all[all.length - 1]).toNanos((Long) all[all.length - 2]);
    Jvm.current()
        .timers()
        .after(
            Math.min(Math.max(0, nanos), Wait.FOREVER),
            () ->
                Jvm.current()
                    .threads()
                    .unlimited()
                    .execute(
                        all.length == 4
                            ? () -> future.complete(all[1])
                            : () -> future.completeExceptionally(new TimeoutException())));
    return future;
  }
}
