package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import dev.cascade.run.Checks;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.vertx.core.Promise;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import scala.concurrent.Await;
import scala.concurrent.ExecutionContext;

@OnLinux
class SwallowedAssertionsScenarioTest {
  static final class Tasks {
    static <T> T fail() {
      throw new AssertionError("negative balance");
    }

    static Future<Object> submitted() {
      return Executors.newFixedThreadPool(1).submit(() -> fail());
    }

    static List<Callable<Object>> slowFailure() {
      return List.of(
          () -> {
            Thread.sleep(10);
            return fail();
          });
    }

    static CompletableFuture<Object> stage() {
      return CompletableFuture.supplyAsync(Tasks::fail);
    }

    static ListenableFuture<Object> ofGuava() {
      return MoreExecutors.listeningDecorator(Executors.newFixedThreadPool(1)).submit(() -> fail());
    }

    static io.netty.util.concurrent.Future<Object> ofNetty() {
      return new DefaultEventExecutor().submit(() -> fail());
    }

    /** Fails once a function has added its callbacks. */
    static void ofVertx(Consumer<io.vertx.core.Future<Object>> callbacks) {
      Promise<Object> reply = Promise.promise();
      callbacks.accept(reply.future().map(Tasks::failOn));
      reply.complete("reply");
    }

    static scala.concurrent.Future<Object> ofScala() {
      return scala.concurrent.Future.apply(
          Tasks::fail, ExecutionContext.fromExecutor(Runnable::run));
    }

    static Object failOn(Object reply) {
      return fail();
    }

    static void failTwice(CompletableFuture<?> reply) {
      try {
        fail();
      } catch (AssertionError error) {
        reply.completeExceptionally(error);
        tolerate(reply::join);
        reply.completeExceptionally(error);
      }
    }

    static void tolerate(Callable<?> call) {
      try {
        call.call();
      } catch (Exception | AssertionError expected) {
        System.out.println("tolerated");
      }
    }
  }

  static final class Swallowing {
    static void submit() {
      Tasks.submitted();
    }

    static void invokeAll() throws Exception {
      Executors.newFixedThreadPool(1).invokeAll(Tasks.slowFailure());
    }

    static void timedInvokeAll() throws Exception {
      Executors.newFixedThreadPool(1).invokeAll(Tasks.slowFailure(), 1, TimeUnit.SECONDS);
    }

    static void invokeAllOfGuava() throws Exception {
      var unused =
          MoreExecutors.listeningDecorator(Executors.newFixedThreadPool(1))
              .invokeAll(Tasks.slowFailure());
    }

    static void guava() {
      var unused = Futures.transform(Tasks.ofGuava(), String::valueOf, Runnable::run);
    }

    static void netty() {
      Tasks.ofNetty();
    }

    static void vertx() {
      Tasks.ofVertx(checked -> {});
    }

    static void vertxWithCallbacksForSuccess() {
      Tasks.ofVertx(
          checked ->
              checked
                  .compose(io.vertx.core.Future::succeededFuture)
                  .eventually(io.vertx.core.Future::succeededFuture)
                  .onSuccess(System.out::println));
    }

    static void vertxWithAHandlerThatThrowsIt() {
      Tasks.ofVertx(
          checked ->
              checked.otherwise(
                  error -> {
                    throw new AssertionError(error);
                  }));
    }

    static void vertxAsStage() {
      Tasks.ofVertx(checked -> checked.toCompletionStage());
    }

    static void vertxFromAStage() throws Exception {
      io.vertx.core.Future.fromCompletionStage(Tasks.stage()).onSuccess(System.out::println);
      Thread.sleep(10);
    }

    static void scala() {
      Tasks.ofScala().map(String::valueOf, ExecutionContext.fromExecutor(Runnable::run));
    }

    static void nettyPeriodic() {
      new DefaultEventExecutor().scheduleAtFixedRate(Tasks::fail, 1, 1, TimeUnit.SECONDS);
    }

    static void withATimeout() throws Exception {
      Tasks.stage().orTimeout(5, TimeUnit.SECONDS);
      Thread.sleep(10);
    }

    static void callbackThatFailsOnIt() throws Exception {
      Tasks.stage()
          .whenComplete(
              (value, thrown) -> {
                throw new AssertionError(thrown);
              });
      Thread.sleep(10);
    }

    static void readAndPutBack() {
      Tasks.failTwice(new CompletableFuture<>());
    }

    static void periodic() {
      Executors.newScheduledThreadPool(1).scheduleAtFixedRate(Tasks::fail, 1, 1, TimeUnit.SECONDS);
    }

    static void stages() throws Exception {
      Tasks.stage().thenApply(String::valueOf);
      Thread.sleep(10);
    }

    static void callback() {
      CompletableFuture.completedFuture(1).whenComplete((value, thrown) -> Tasks.fail());
    }

    static void callbackAfterAFailure() {
      CompletableFuture.failedFuture(new Exception()).whenComplete((value, thrown) -> Tasks.fail());
    }

    static void forked() {
      new ForkJoinPool().submit(() -> Tasks.fail()).quietlyJoin();
    }

    static void wrappedInAnother() {
      new FutureTask<>(() -> Tasks.submitted().get()).run();
    }

    static void forwarded() {
      Tasks.stage().exceptionally(new CompletableFuture<>()::completeExceptionally).join();
    }

    static void besideACollectedOne() {
      Tasks.submitted();
      Tasks.tolerate(Tasks.stage()::get);
    }

    static void afterACollectedOne() {
      Tasks.tolerate(Tasks.submitted()::get);
      Tasks.submitted();
    }
  }

  static final class Collecting {
    static void getAfterInvokeAll() throws Exception {
      Tasks.tolerate(Executors.newFixedThreadPool(1).invokeAll(Tasks.slowFailure()).get(0)::get);
    }

    static void getInsideInvokeAll() throws Exception {
      var unused =
          MoreExecutors.newDirectExecutorService()
              .invokeAll(List.of(Executors.callable(() -> Tasks.tolerate(Tasks.submitted()::get))));
    }

    static void lateGet() throws Exception {
      Future<?> task = Tasks.submitted();
      Thread.sleep(20_000);
      Tasks.tolerate(task::get);
    }

    static void guavaGet() {
      Tasks.tolerate(Futures.transform(Tasks.ofGuava(), String::valueOf, Runnable::run)::get);
    }

    static void guavaCallback() {
      var unused = Futures.catching(Tasks.ofGuava(), Error.class, thrown -> 1, Runnable::run);
    }

    static void nettyGet() {
      Tasks.tolerate(Tasks.ofNetty()::get);
    }

    static void nettySync() {
      Tasks.tolerate(Tasks.ofNetty()::sync);
    }

    static void handledBeforeItIsPutBack() {
      CompletableFuture<Object> reply = new CompletableFuture<>();
      reply.exceptionally(thrown -> 1);
      Tasks.failTwice(reply);
    }

    static void join() {
      Tasks.tolerate(Tasks.stage().thenApply(String::valueOf)::join);
    }

    static void allOf() {
      Tasks.tolerate(CompletableFuture.allOf(Tasks.stage(), Tasks.stage())::get);
    }

    static void handle() {
      Tasks.stage().handle((value, thrown) -> 1).join();
    }

    static void exceptionally() {
      Tasks.stage().exceptionallyAsync(thrown -> 1).join();
    }

    static void compose() {
      Tasks.stage().exceptionallyCompose(CompletableFuture::completedFuture).join();
    }

    static void whenComplete() throws Exception {
      Tasks.stage().whenComplete((value, thrown) -> {}).thenRun(() -> {});
      Thread.sleep(10);
    }

    static void forked() {
      Tasks.tolerate(new ForkJoinPool().submit(() -> Tasks.fail())::join);
    }

    static void parallelStream() throws Exception {
      Tasks.tolerate(
          () ->
              IntStream.range(0, 64)
                  .parallel()
                  .mapToObj(
                      i -> {
                        LockSupport.parkNanos(1000);
                        return Tasks.fail();
                      })
                  .toList());
      Thread.sleep(10);
    }

    static void suppressedOutsideAFuture() {
      new Exception().addSuppressed(new AssertionError());
    }

    static void cancelled() throws Exception {
      Future<?> task =
          Executors.newFixedThreadPool(1)
              .submit(
                  () -> {
                    try {
                      Thread.sleep(9000);
                    } catch (InterruptedException stopped) {
                      throw new AssertionError(stopped);
                    }
                  });
      Thread.sleep(10);
      task.cancel(true);
    }

    static void vertxOnFailure() {
      Tasks.ofVertx(checked -> checked.onFailure(System.out::println).map(String::valueOf));
    }

    static void vertxOnCompleteWithAResult() {
      Tasks.ofVertx(checked -> checked.onComplete(result -> System.out.println(result.failed())));
    }

    static void vertxOnComplete() {
      Tasks.ofVertx(checked -> checked.onComplete((value, error) -> System.out.println(value)));
    }

    static void vertxRecover() {
      Tasks.ofVertx(checked -> checked.recover(error -> io.vertx.core.Future.succeededFuture()));
    }

    static void vertxAndThen() {
      Tasks.ofVertx(checked -> checked.andThen((value, error) -> System.out.println(error)));
    }

    static void vertxAndThenWithAResult() {
      Tasks.ofVertx(checked -> checked.andThen(result -> System.out.println(result.failed())));
    }

    static void vertxTransform() {
      Tasks.ofVertx(
          checked -> checked.transform((value, error) -> io.vertx.core.Future.succeededFuture()));
    }

    static void vertxCause() {
      System.out.println(io.vertx.core.Future.succeededFuture().map(Tasks::failOn).cause());
    }

    static void scalaResult() {
      Tasks.tolerate(() -> Await.result(Tasks.ofScala(), scala.concurrent.duration.Duration.Inf()));
    }

    static void scalaOnComplete() {
      Tasks.ofScala().onComplete(result -> 1, ExecutionContext.fromExecutor(Runnable::run));
    }

    static void awaitility() {
      AtomicInteger polls = new AtomicInteger();
      Awaitility.await()
          .untilAsserted(
              () -> {
                assert polls.incrementAndGet() > 3;
              });
      Awaitility.await()
          .ignoreException(AssertionError.class)
          .until(() -> polls.incrementAndGet() > 8 || Tasks.<Boolean>fail());
      Tasks.tolerate(() -> Awaitility.await().until(Tasks::fail, value -> true));
    }
  }

  static final class Late {
    static void collectsAfterFiveSeconds() throws Exception {
      Thread.sleep(4900 - System.currentTimeMillis() % 1000);
      Future<?> task = Tasks.submitted();
      Thread.sleep(200);
      Tasks.tolerate(task::get);
    }
  }

  static Stream<String> swallowing() {
    return namesIn(Swallowing.class);
  }

  static Stream<String> collecting() {
    return namesIn(Collecting.class);
  }

  private static Stream<String> namesIn(Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .filter(one -> !one.isSynthetic())
        .map(Method::getName)
        .sorted();
  }

  @ParameterizedTest
  @MethodSource("swallowing")
  void uncollectedAssertionIsAViolation(String name) {
    for (JvmConfig.Classes classes : JvmConfig.Classes.values()) {
      RunResult run =
          Programs.emulation(Programs.of(1, Swallowing.class, name).classes(classes)).run();

      assertThat(run.verdict()).isEqualTo(Verdict.FAIL);
      assertThat(run.findings().checks().named(Checks.ASSERTIONS).orElseThrow().reason())
          .contains("negative balance", "Tasks.fail(", "never collected");
    }
  }

  @ParameterizedTest
  @MethodSource("collecting")
  void collectedAssertionIsLeftToTheProgram(String name) {
    for (JvmConfig.Classes classes : JvmConfig.Classes.values()) {
      RunResult run =
          Programs.emulation(Programs.of(1, Collecting.class, name).classes(classes)).run();

      assertThat(run.end().failure()).isNull();
      assertThat(run.findings().checks().unused()).isEmpty();
    }
  }

  static final class WithJunit {
    static void check() {
      var unused = Executors.newFixedThreadPool(1).submit(() -> compare());
    }

    static void compare() {
      Assertions.assertAll(() -> assertThat(1).isEqualTo(2));
    }
  }

  static final class WithLibrary {
    /** Netty's executor logs whatever a task throws. */
    static void logs() {
      GlobalEventExecutor.INSTANCE.execute(Tasks::fail);
    }

    static void ownHandlerComesLast() {
      try {
        Assertions.assertDoesNotThrow(() -> Tasks.fail());
      } catch (Throwable expected) {
        System.out.println("expected");
      }
    }
  }

  @Test
  void assertionThatEndsInALibrarysHandlerGivesAWarningWithItsLine() {
    RunResult run = Programs.emulation(Programs.of(1, WithLibrary.class, "logs")).run();

    assertThat(run.end().failure()).isNull();
    assertThat(run.findings().checks().unused())
        .singleElement()
        .asString()
        .contains(
            "a library has caught: 1",
            "SwallowedAssertionsScenarioTest.java:",
            "io.netty",
            "negative balance");
  }

  @Test
  void assertionThatTheProgramCatchesAfterALibraryGivesNoWarning() {
    RunResult run =
        Programs.emulation(Programs.of(1, WithLibrary.class, "ownHandlerComesLast")).run();

    assertThat(run.findings().checks().unused()).isEmpty();
  }

  @Test
  void failureHasTheUsersFrameBelowThoseOfALibrary() {
    RunResult run = Programs.emulation(Programs.of(1, WithJunit.class, "check")).run();

    assertThat(run.findings().checks().named(Checks.ASSERTIONS).orElseThrow().reason())
        .contains("WithJunit.compare(");
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"handled, false", "unhandled, true"})
  void reactorsSubscriberNeedsAHandler(String way, boolean fails) throws Exception {
    JvmProgram program =
        JvmProgram.of("app", 1).main("Subscriber", way).jars(RealSystems.classPath("webclient"));

    assertThat(Programs.emulation(program).run().verdict() == Verdict.FAIL).isEqualTo(fails);
  }

  @Test
  void laterCrashDoesNotHideIt() {
    assertThat(
            Programs.emulation(
                    Programs.of(1, Swallowing.class, "submit"),
                    "{at: 5s, action: crash, target: app}")
                .run()
                .firstViolation(Checks.ASSERTIONS))
        .isLessThan(Duration.ofSeconds(2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "pause"})
  void faultRightBeforeTheCollectionGivesOnlyAWarning(String action) {
    RunResult run =
        Programs.emulation(
                Programs.of(1, Late.class, "collectsAfterFiveSeconds"),
                "{at: 5s, action: %s, target: app}".formatted(action))
            .run();

    assertThat(run.end().failure()).isNull();
    assertThat(run.findings().checks().unused())
        .singleElement()
        .asString()
        .contains("no time to collect: 1");
  }

  @Test
  void closingAnUnfinishedRunThrowsIt() {
    Emulation emulation =
        Programs.emulation(Programs.of(1, Swallowing.class, "submit"))
            .start()
            .advanceTo(Duration.ofSeconds(5));

    assertThat(Programs.failureOf(emulation::close)).contains("negative balance");
  }

  @Test
  void lastCheckViolatesItsOwnCheck() {
    JvmProgram check =
        JvmProgram.of("check", 1)
            .main(Programs.Main.class, Swallowing.class.getName(), "callback")
            .asLastCheck();

    assertThat(Programs.emulation(check).run().firstViolation("the last check")).isNotNull();
  }
}
