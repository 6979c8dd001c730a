package dev.cascade.models.code;

import static dev.cascade.models.code.Shop.failureOf;
import static dev.cascade.models.code.Shop.ran;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Stopwatch;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.EmulationAssertions;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/** Calls that leave the emulation fail the run, even if they are caught; their twins do not. */
@SuppressWarnings({
  "FutureReturnValueIgnored",
  "JavaUtilDate",
  "UnusedCollectionModifiedInPlace"
}) // only the calls matter
class DetectionScenarioTest {
  private static final Random SHARED = new Random(7);
  private static final Clock SYSTEM = Clock.systemUTC();

  private interface Code {
    Object run(Host host) throws Exception;
  }

  private interface Action {
    void run() throws Exception;
  }

  private static Object doing(Action action) throws Exception {
    action.run();
    return "";
  }

  private static Arguments row(String call, Code code) {
    return Arguments.of(call, code);
  }

  private static CompletableFuture<?> request(Host host) {
    return host.httpClient().sendAsync(Shop.order().build(), BodyHandlers.discarding());
  }

  static Stream<Arguments> escapes() {
    return Stream.of(
        row("System.nanoTime", host -> System.nanoTime()),
        row("System.currentTimeMillis", host -> System.currentTimeMillis()),
        row("System.nanoTime", host -> ((LongSupplier) System::nanoTime).getAsLong()),
        row("System.nanoTime", host -> Stopwatch.createStarted()),
        row("Instant.now", host -> Instant.now()),
        row("LocalDateTime.now", host -> LocalDateTime.now(SYSTEM)),
        row("Clock.instant", host -> Clock.offset(SYSTEM, Duration.ofHours(1)).instant()),
        row("Clock.millis", host -> ((LongSupplier) SYSTEM::millis).getAsLong()),
        row("Date.<init>", host -> new Date()),
        row("Math.random", host -> Math.random()),
        row("Random.nextInt", host -> new Random().nextInt(5)),
        row("Random.nextLong", host -> SHARED.nextLong(1, 5)),
        row("Random.nextDouble", host -> ((DoubleSupplier) SHARED::nextDouble).getAsDouble()),
        row("ThreadLocalRandom.nextDouble", host -> ThreadLocalRandom.current().nextDouble(1, 2)),
        row("SplittableRandom.split", host -> new SplittableRandom().split()),
        row("SecureRandom.nextInt", host -> new SecureRandom().nextInt()),
        row("UUID.randomUUID", host -> UUID.randomUUID()),
        row("Collections.shuffle", host -> doing(() -> Collections.shuffle(new ArrayList<>()))),
        row("Thread.start", host -> doing(() -> new Thread(() -> {}).start())),
        row("ForkJoinPool.submit", host -> ForkJoinPool.commonPool().submit(() -> 1)),
        row("CompletableFuture.supplyAsync", host -> CompletableFuture.supplyAsync(() -> 1)),
        row("CompletableFuture.orTimeout", host -> new CompletableFuture<>().orTimeout(1, SECONDS)),
        row(
            "CompletableFuture.runAsync",
            host ->
                CompletableFuture.runAsync(
                    () -> {}, CompletableFuture.delayedExecutor(1, SECONDS))),
        row("URL.openStream", host -> doing(() -> remote().openStream())),
        row("Thread.sleep", host -> doing(() -> Thread.sleep(60_000))),
        row("TimeUnit.sleep", host -> doing(() -> SECONDS.sleep(60))),
        row("CountDownLatch.await", host -> new CountDownLatch(1).await(60, SECONDS)),
        row("CompletableFuture.join", host -> new CompletableFuture<>().join()),
        row("CompletableFuture.get", host -> request(host).thenApply(any -> 1).get()),
        row("Future.get", host -> host.scheduler().submit(() -> 1).get(1, SECONDS)),
        row("invokeAll", host -> host.scheduler().invokeAll(List.of())),
        row("awaitTermination", host -> host.scheduler().awaitTermination(1, SECONDS)),
        row(
            "HttpClient.send",
            host -> host.httpClient().send(Shop.order().build(), BodyHandlers.discarding())));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("escapes")
  void anEscapeIsNamedWithItsWayOut(String call, Code code) {
    Emulation emulation =
        Shop.with(
            host -> CompletableFuture.completedFuture(host).thenAccept(same -> run(code, same)));

    assertThat(failureOf(emulation)).contains("calls " + call + ",", "emulation.expose(");
  }

  static Stream<Arguments> twins() {
    return Stream.of(
        row("own clock", host -> LocalDateTime.now(Clock.offset(host.clock(), Duration.ofDays(1)))),
        row("own reference", host -> ((LongSupplier) host.clock()::millis).getAsLong()),
        row("unused reference", host -> (LongSupplier) System::nanoTime),
        row("unused clock", host -> Clock.systemUTC().getZone()),
        row("fixed clock", host -> Clock.fixed(Instant.EPOCH, SYSTEM.getZone()).millis()),
        row("own seed", host -> new Random(host.number()).nextGaussian()),
        row("split", host -> new SplittableRandom(host.random().nextLong()).split().nextInt()),
        row("factory", host -> RandomGeneratorFactory.of("Random").create(1).nextInt()),
        row("shuffle", host -> doing(() -> Collections.shuffle(new ArrayList<>(), host.random()))),
        row("own executor", host -> CompletableFuture.supplyAsync(() -> 1, host.scheduler())),
        row("own future", host -> request(host).orTimeout(1, SECONDS).thenApplyAsync(any -> 1)),
        row("done future", host -> CompletableFuture.completedFuture(1).join()),
        row("free permit", host -> new Semaphore(1).tryAcquire(1, SECONDS)),
        row("JSON", host -> new ObjectMapper().readValue("{\"a\": [1]}", Object.class)),
        row("log", host -> doing(() -> LoggerFactory.getLogger("code").error("A test logs."))));
  }

  @Slow
  @ParameterizedTest(name = "{0}")
  @MethodSource("twins")
  void aCallThatStaysInsideIsNoAlarm(String name, Code code) {
    ran(Shop.with(host -> run(code, host)));
  }

  private static void run(Code code, Host host) {
    try {
      code.run(host);
    } catch (Exception thrown) {
      throw new IllegalStateException(thrown);
    }
  }

  private static JavaCode stamping() {
    return JavaCode.of(host -> assertThat(Instant.now()).isNotNull());
  }

  @Test
  void theMethodThatAFailureNamesCanBeAllowed() {
    String method = getClass().getName() + ".stamping";

    assertThat(failureOf(Shop.with(stamping(), 1))).contains("allowing(\"" + method + "\")");
    assertThat(failureOf(Shop.with(stamping().allowing(method + "s"), 1))).contains(method);
    ran(Shop.with(stamping().allowing(method), 1));
    ran(Shop.with(stamping().withoutDetection(), 1));
  }

  @Test
  void aFailedRunGivesATestNoNumbers() {
    Emulation emulation = Shop.with(stamping(), 1).start().advanceTo(Duration.ofSeconds(5));

    assertThatThrownBy(() -> emulation.counter("http_client_requests_failed"))
        .hasMessageContaining("calls Instant.now");
    emulation.runToEnd();
    assertThatThrownBy(() -> emulation.counter("http_client_requests_failed"))
        .hasMessageContaining("calls Instant.now");
  }

  @Slow
  @Test
  void aFailedRunPassesNoAssertion() {
    Emulation emulation =
        Shop.with(host -> host.scheduler().schedule(() -> Instant.now(), 5, SECONDS))
            .with(
                ScenarioPatch.EMPTY.add(
                    "properties",
                    "{name: busy, always: \"total('http_client_attempts_total') > 0\"}"));
    List<ThrowingCallable> assertions =
        List.of(
            () -> EmulationAssertions.assertThat(emulation.withSeed(1).run()).violates("busy"),
            () -> EmulationAssertions.assertThat(emulation).isRepeatable(),
            () -> EmulationAssertions.assertThat(emulation).mitigation("second").beats("base"),
            () ->
                EmulationAssertions.assertThat(emulation)
                    .claim("anything", run -> true)
                    .holdsInAtLeast(0.5)
                    .withConfidence(0.8));

    for (ThrowingCallable assertion : assertions) {
      assertThatThrownBy(assertion).hasMessageContaining("calls Instant.now");
    }
  }

  @Test
  void wrapsARefusalAt80Columns() {
    Emulation emulation =
        Shop.with(host -> host.scheduler().schedule(() -> Instant.now(), 1, SECONDS));

    assertThatThrownBy(() -> EmulationAssertions.assertThat(emulation).isRepeatable())
        .satisfies(
            refusal ->
                assertThat(refusal.getMessage().lines().takeWhile(line -> !line.contains("seed:")))
                    .anyMatch(line -> line.contains("JavaCode.allowing"))
                    .allMatch(line -> line.length() <= 80 || !line.strip().contains(" ")));
  }

  @Test
  void aClientThatCopiesShareFailsTheRun() {
    AtomicReference<Host> first = new AtomicReference<>();
    JavaCode sharing =
        JavaCode.of(
            host -> {
              first.compareAndSet(null, host);
              var unused = request(first.get());
            });

    assertThat(failureOf(Shop.with(sharing, 2))).contains("is used by the code on users-");
  }

  private static URL remote() throws IOException {
    return URL.of(URI.create("http://nowhere:1/"), new NoNetwork());
  }

  private static final class NoNetwork extends URLStreamHandler {
    @Override
    protected URLConnection openConnection(URL url) throws IOException {
      throw new IOException("This test has no network.");
    }
  }
}
