package dev.cascade.engine.agent;

import static dev.cascade.engine.agent.RealCall.Kind.BLOCKING;
import static dev.cascade.engine.agent.RealCall.Kind.CLOCK;
import static dev.cascade.engine.agent.RealCall.Kind.NETWORK;
import static dev.cascade.engine.agent.RealCall.Kind.RANDOM;
import static dev.cascade.engine.agent.RealCall.Kind.THREAD;

import java.net.HttpURLConnection;
import java.net.URL;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A rule for calls that leave the emulation, and the table of all such rules.
 *
 * @param owner matches the type that a call names, as in {@code java.lang.System}
 * @param method matches the start of its name and descriptor, as in {@code nanoTime()J}
 * @param applies decides by the receiver, if there is one, and the arguments
 * @param isStrict whether it concerns only code that has a {@link Sentry.Emulator}
 */
public record RealCall(
    Kind kind,
    Pattern owner,
    Pattern method,
    BiPredicate<Sentry, @Nullable Object[]> applies,
    boolean isStrict) {

  /** The ways to leave the emulation. */
  public enum Kind {
    CLOCK("which reads the real clock", "Use host.clock() or host.nanoTime()"),
    RANDOM("which draws numbers that the run's seed does not decide", "Use host.random()"),
    THREAD("which runs code on a real thread or timer", "Use host.scheduler()"),
    NETWORK("which uses the real network", "Use host.httpClient()"),
    BLOCKING("which would block the emulation", "Use sendAsync, callbacks and host.scheduler()");

    private final String harm;
    private final String advice;

    Kind(String harm, String advice) {
      this.harm = harm;
      this.advice = advice;
    }

    String harm() {
      return harm;
    }

    String explanation() {
      return harm
          + ". "
          + advice
          + ", or test this code against a real port with emulation.expose(...).";
    }

    /** Whether the call is prevented; others go on, so that no library is left half changed. */
    boolean mustNotRun() {
      return this == NETWORK || this == BLOCKING;
    }
  }

  private static final String CONCURRENT = "java.util.concurrent.[\\w.]+";
  static final String STAGES = "java.util.concurrent.Complet(ableFuture|ionStage)";
  static final String GENERATORS =
      "java.util.(Random|SplittableRandom|concurrent.ThreadLocalRandom|random.RandomGenerator.*)"
          + "|java.security.SecureRandom";

  /** Netty's native transports, under whatever prefix shading has given them. */
  private static final String NETTY = ".*\\.channel\\.(unix|epoll|kqueue|uring)\\.";

  private static final RealCall NATIVE_SOCKET =
      always(NETWORK, NETTY + "(Linux|Bsd)Socket", "newSocket");

  /** The first rule that matches a call judges it. */
  static final List<RealCall> ALL =
      List.of(
          always(CLOCK, "java.lang.System", "nanoTime|currentTimeMillis"),
          ifLast(CLOCK, "java.time.[\\w.]+", "now\\(Ljava/time/Clock", RealCall::isSystemClock),
          always(CLOCK, "java.time.[\\w.]+", "now\\("),
          ifFirst(
              CLOCK, "java.time.(Clock|InstantSource)", "instant|millis", RealCall::isSystemClock),
          always(CLOCK, "java.util.(Date|GregorianCalendar)", "<init>\\(\\)"),
          always(CLOCK, "java.util.Calendar", "getInstance"),
          // Failsafe stamps every attempt, which matters only to code that reads the stamps.
          always(CLOCK, "dev.failsafe.[\\w.]*Execution\\w*", "getElapsed|getStartTime"),
          always(CLOCK, "dev.failsafe.event.\\w+", "getElapsed|getStartTime"),
          ifFirst(
              CLOCK, "dev.failsafe.RetryPolicyConfig", "getMaxDuration", RealCall::hasMaxDuration),
          always(RANDOM, "java.lang.(Strict)?Math", "random"),
          always(RANDOM, "java.util.UUID", "randomUUID"),
          always(RANDOM, "java.util.Collections", "shuffle\\(Ljava/util/List;\\)"),
          rule(RANDOM, "java.util.Collections", "shuffle", (by, all) -> isForeign(by, all[1])),
          rule(
              RANDOM,
              GENERATORS,
              "next|ints|longs|doubles|split|generateSeed",
              (by, all) -> isForeign(by, all[0])),
          always(THREAD, "java.lang.Thread(.Builder.*)?", "start"),
          always(THREAD, "java.util.Timer", "schedule"),
          rule(
              THREAD,
              CONCURRENT,
              "execute|submit|schedule|invoke",
              (by, all) -> isRealExecutor(by, all[0])),
          rule(
                  THREAD,
                  "scala.concurrent.ExecutionContext\\w*|java.util.concurrent.ExecutorCompletionService",
                  "execute|submit|<init>\\(L",
                  (by, all) -> isRealExecutor(by, all[0]))
              .strict(),
          rule(
              THREAD,
              STAGES,
              "\\w+Async\\(.*/Executor;\\)",
              (by, all) -> isRealExecutor(by, all[all.length - 1])),
          ifFirst(THREAD, STAGES, "\\w+Async\\(", stage -> !(stage instanceof Sentry.OwnStage)),
          ifFirst(
              THREAD,
              STAGES,
              "orTimeout|completeOnTimeout",
              stage -> !(stage instanceof Sentry.OwnStage) && isPending(stage)),
          ifFirst(NETWORK, "java.net.http.HttpClient", "send", RealCall::isOfJdk),
          always(
              NETWORK, "java.net.Socket", "connect|<init>\\(Ljava/(lang/String|net/InetAddress)"),
          always(NETWORK, "java.nio.channels.\\w*SocketChannel", "connect|open\\(Ljava/net/Socket"),
          always(
              NETWORK,
              "java.net.HttpURLConnection|javax.net.ssl.HttpsURLConnection",
              "connect|getResponseCode|get(In|Out)putStream"),
          ifFirst(NETWORK, "java.net.URL", "openStream|getContent", RealCall::isRemote),
          ifFirst(
              NETWORK,
              "java.net.URLConnection",
              "connect|get(In|Out)putStream",
              RealCall::isRemote),
          always(NETWORK, "java.net.DatagramSocket", "send"),
          NATIVE_SOCKET,
          always(NETWORK, NETTY + "\\w*Socket", "newSocket|connect|bind|send"),
          always(
              NETWORK,
              NETTY + "Native",
              "epoll(Busy)?Wait|keventWait|ioUringEnter|eventFdWrite|keventTriggerUserEvent"),
          ifFirst(BLOCKING, "java.lang.Thread", "sleep", time -> !isZero(time)),
          ifLast(BLOCKING, "java.util.concurrent.TimeUnit", "sleep", time -> !isZero(time)),
          always(BLOCKING, "java.lang.Object", "wait\\("),
          always(
              BLOCKING,
              "java.util.concurrent.locks.(LockSupport|.*Condition(Object)?)",
              "park|await"),
          ifFirst(
              BLOCKING,
              "java.util.concurrent.\\w*Future\\w*",
              "(get|join)\\(",
              RealCall::isPending),
          rule(
              BLOCKING,
              "java.util.concurrent.(Semaphore|CountDownLatch|\\w*Blocking\\w+)",
              "acquire|await|take|(tryAcquire|poll)\\(J",
              (by, all) ->
                  (isEmpty(all[0]) || (by.emulator() != null && all[0] instanceof DelayQueue))
                      && !(all.length == 3 && isZero(all[1]))),
          ifFirst(
                  BLOCKING,
                  "java.util.concurrent.\\w*Blocking\\w+",
                  "put|offer\\w*\\(.*TimeUnit",
                  RealCall::isFull)
              .strict(),
          rule(
                  BLOCKING,
                  "scala.concurrent.Await.?",
                  "result|ready",
                  (by, all) ->
                      all[all.length - 2] instanceof scala.concurrent.Future<?> future
                          && !future.isCompleted())
              .strict(),
          always(
                  BLOCKING,
                  "java.lang.Thread|java.util.concurrent.(CyclicBarrier|Phaser)",
                  "join|await|arriveAndAwait")
              .strict(),
          always(
                  BLOCKING,
                  "java.util.concurrent.((Synchronous|Delay|\\w*Transfer)Queue|Exchanger)",
                  "take|transfer|exchange|.*TimeUnit")
              .strict(),
          always(BLOCKING, "java.util.concurrent.TimeUnit", "timed(Join|Wait)").strict(),
          always(BLOCKING, "scala.io.StdIn.?", "read").strict(),
          ifFirst(THREAD, ".*", "start\\(\\)V", Thread.class::isInstance).strict(),
          always(THREAD, "java.util.concurrent.Executors", "unconfigurable").strict(),
          always(
                  THREAD,
                  "java.util.concurrent.\\w*ThreadPoolExecutor",
                  "prestart|remove|get(Queue|PoolSize|\\w+Count)")
              .strict(),
          always(THREAD, "java.util.[\\w.]+", "parallel|fork\\(").strict(),
          always(THREAD, "java.lang.(ProcessBuilder|Runtime)", "start|exec").strict(),
          always(NETWORK, "java.net.(Server|Datagram)Socket", "bind|<init>\\(I").strict(),
          always(
                  NETWORK,
                  "java.nio.channels.(\\w*SocketChannel|DatagramChannel|Selector|spi.SelectorProvider)",
                  "open")
              .strict(),
          always(
                  NETWORK,
                  "javax.net.[\\w.]*SocketFactory|com.sun.net.httpserver.Https?Server",
                  "create")
              .strict(),
          always(
                  NETWORK,
                  "java.sql.(DriverManager|Driver)|javax.sql.DataSource",
                  "getConnection|connect")
              .strict(),
          ifFirst(
                  NETWORK,
                  "java.net.Inet(Socket)?Address",
                  "get(All)?ByName|<init>\\(Ljava/lang/String",
                  RealCall::needsLookup)
              .strict(),
          rule(
                  RANDOM,
                  "java.math.BigInteger",
                  "[^(]+\\(.*Random;\\)",
                  (by, all) -> isForeign(by, all[all.length - 1]))
              .strict());

  /** Constructors and methods that seed their receiver. */
  static final Pattern SEEDS_RECEIVER =
      Pattern.compile("java.util.(Splittable)?Random.(<init>|setSeed)\\(J\\)V");

  /** Methods that return a generator that is seeded, or derived from one that was checked. */
  static final Pattern SEEDS_RESULT =
      Pattern.compile(
          "java.util.(random.\\S+|Random|SplittableRandom).(create\\([J\\[]|split\\(|from\\(|copy).*");

  /**
   * Methods whose reading of the clock decides nothing, by the sources of Resilience4j 2.4.0,
   * Failsafe 3.3.2 and Jackson 2.21, which seeds a hash table. Rules above catch the uses of
   * Failsafe's stamps.
   */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "io.github.resilience4j.\\w+.(event|registry).Abstract"
              + "(Bulkhead|CircuitBreaker|RateLimiter|Registry|Retry|TimeLimiter)Event.<init>"
              + "|dev.failsafe.ExecutionImpl.(preExecute|getElapsedTime|getElapsedAttemptTime)"
              + "|dev.failsafe.event.ExecutionEvent.get\\w+"
              + "|dev.failsafe.internal.RetryPolicyExecutor.onFailure"
              + "|com.fasterxml.jackson.core.sym.ByteQuadsCanonicalizer.createRoot");

  /** Whether even a static initializer must not make the call; Netty's own probes do not. */
  boolean concernsInitializers() {
    return equals(NATIVE_SOCKET);
  }

  static boolean isHarmless(String caller) {
    return HARMLESS.matcher(caller).matches();
  }

  /** Returns the way out for a library's method, after a space; empty if none is known. */
  static String hint(String caller) {
    if (caller.startsWith("io.github.resilience4j.circuitbreaker.CircuitBreakerConfig.")) {
      return " Resilience4j's breaker needs clock(clock) and"
          + " currentTimestampFunction(Clock::millis, MILLISECONDS).";
    } else if (caller.startsWith("io.github.resilience4j.core.IntervalFunction")) {
      return " Give Resilience4j an IntervalFunction that draws its jitter from host.random().";
    }
    return "";
  }

  private static RealCall rule(
      Kind kind, String owner, String method, BiPredicate<Sentry, @Nullable Object[]> applies) {
    return new RealCall(kind, Pattern.compile(owner), Pattern.compile(method), applies, false);
  }

  private RealCall strict() {
    return new RealCall(kind, owner, method, applies, true);
  }

  private static boolean needsLookup(Object host) {
    return !host.toString().matches("localhost|[\\d.]*|.*:.*");
  }

  private static boolean isFull(Object queue) {
    return queue instanceof BlockingQueue<?> bounded && bounded.remainingCapacity() == 0;
  }

  private static RealCall always(Kind kind, String owner, String method) {
    return rule(kind, owner, method, (by, all) -> true);
  }

  private static RealCall ifFirst(Kind kind, String owner, String method, Predicate<Object> test) {
    return rule(kind, owner, method, (by, all) -> holds(test, all[0]));
  }

  private static RealCall ifLast(Kind kind, String owner, String method, Predicate<Object> test) {
    return rule(kind, owner, method, (by, all) -> holds(test, all[all.length - 1]));
  }

  private static boolean holds(Predicate<Object> test, @Nullable Object value) {
    return value != null && test.test(value);
  }

  private static boolean isOfJdk(Object value) {
    String module = value.getClass().getModule().getName();
    return module != null && (module.startsWith("java.") || module.startsWith("jdk."));
  }

  /** The JDK's offset and tick clocks show the clock under them only in their text. */
  private static boolean isSystemClock(Object clock) {
    return isOfJdk(clock) && clock.toString().matches(".*\\bSystem(Clock|InstantSource)\\b.*");
  }

  /** A generator with a fixed seed that others made is foreign too: copies and runs share it. */
  static boolean isForeign(Sentry by, @Nullable Object generator) {
    return generator != null && isOfJdk(generator) && !by.owns(generator);
  }

  private static boolean isRealExecutor(Sentry by, @Nullable Object value) {
    return (value instanceof ForkJoinPool && by.emulator() != null)
        || value instanceof ThreadPoolExecutor
        || (value instanceof Executor && isOfJdk(value));
  }

  /** Tells a URL of the web, or its connection, from one of a file or of the class path. */
  private static boolean isRemote(@Nullable Object place) {
    return place instanceof HttpURLConnection
        || (place instanceof URL url && url.getProtocol().startsWith("http"));
  }

  private static boolean isPending(Object value) {
    return value instanceof Future<?> future && !future.isDone();
  }

  private static boolean isZero(@Nullable Object time) {
    return time instanceof Long amount && amount <= 0;
  }

  private static boolean isEmpty(@Nullable Object awaited) {
    return (awaited instanceof Semaphore permits && permits.availablePermits() <= 0)
        || (awaited instanceof CountDownLatch latch && latch.getCount() > 0)
        || (awaited instanceof Collection<?> queue && queue.isEmpty());
  }

  private static boolean hasMaxDuration(Object config) {
    try {
      return config.getClass().getMethod("getMaxDuration").invoke(config) != null;
    } catch (ReflectiveOperationException unreadable) {
      throw new LinkageError("Failsafe's RetryPolicyConfig has changed.", unreadable);
    }
  }
}
