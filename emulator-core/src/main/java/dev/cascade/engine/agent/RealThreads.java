package dev.cascade.engine.agent;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Timer;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Finds real threads that run a test's own code during its search. Hooks show the short tasks of
 * pools; stacks show the methods that are older than the agent. Any other thread matters if it
 * shares a mutable object with that code.
 */
public final class RealThreads implements AutoCloseable {
  private static final List<String> RUNNERS =
      List.of("org.junit.", "org.testng.", "org.scalatest.", "munit.", "io.kotest.");

  /** Distinct stacks that hooks may add; some megabytes. */
  private static final int STACKS_MAX = 1000;

  private static final List<RealThreads> OPEN = new CopyOnWriteArrayList<>();

  private final Thread searcher = Thread.currentThread();
  private final Set<String> callers = new TreeSet<>();
  private final OwnCode code;
  private final List<Sample> earlier = new ArrayList<>();
  private final Map<List<StackTraceElement>, Thread> stacks =
      Collections.synchronizedMap(new LinkedHashMap<>());

  @SuppressWarnings("ThreadLocalUsage") // each search counts anew
  private final ThreadLocal<long[]> polls = ThreadLocal.withInitial(() -> new long[1]);

  private record Sample(Thread thread, List<StackTraceElement> stack, long cpuNanos) {
    /** One that sleeps may look at a field only after a short search. */
    boolean isActive() {
      return cpuNanosOf(thread) != cpuNanos || thread.getState() == Thread.State.TIMED_WAITING;
    }
  }

  private RealThreads(List<Class<?>> models) {
    List<Class<?>> roots = new ArrayList<>(models);
    StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .forEach(
            frame -> {
              roots.add(frame.getDeclaringClass());
              callers.add(methodOf(frame.toStackTraceElement()));
            });
    code = new OwnCode(roots.stream().distinct().filter(Origins::isUsers).toList());
    Thread.getAllStackTraces()
        .forEach(
            (thread, stack) -> earlier.add(new Sample(thread, List.of(stack), cpuNanosOf(thread))));
  }

  /** Begins to watch the code of these models and of the calling test. It needs the agent. */
  public static RealThreads watch(List<Class<?>> models) {
    RealThreads threads = new RealThreads(models);
    OPEN.add(threads);
    return threads;
  }

  private static long cpuNanosOf(Thread thread) {
    return ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
  }

  static void poll() {
    if (!OPEN.isEmpty() && Sentry.current() == null) {
      for (RealThreads one : OPEN) {
        one.sample();
      }
    }
  }

  /** Takes the stack ever more seldom, so that a busy thread is not slowed. */
  private void sample() {
    Thread thread = Thread.currentThread();
    if (!thread.equals(searcher)
        && Long.bitCount(++polls.get()[0]) <= 2
        && stacks.size() < STACKS_MAX) {
      stacks.put(List.of(thread.getStackTrace()), thread);
    }
  }

  /** The outermost own line of each such thread, by its method. */
  public Map<String, String> places() {
    Map<String, String> places = new TreeMap<>();
    Stream.concat(
            earlier.stream().filter(Sample::isActive).map(Sample::stack),
            List.copyOf(stacks.keySet()).stream())
        .flatMap(stack -> entryOf(stack).stream())
        .forEach(
            frame ->
                places.putIfAbsent(
                    methodOf(frame),
                    fileOf(frame)
                        + (frame.getLineNumber() < 0 ? "" : ":" + frame.getLineNumber())));
    return places;
  }

  /**
   * Finds the threads without a place that can reach a mutable object of the processes: a library's
   * thread, or a pool whose task is not yet due.
   *
   * @param models the objects that hold the code of the processes
   * @param allowed the classes whose objects do not count, with their parts
   * @return their names, by the class of the first shared object
   */
  public Map<String, String> sharing(List<?> models, List<String> allowed) {
    Map<String, String> names = new TreeMap<>();
    List<Object> held = null;
    for (Sample one : earlier) {
      Set<Object> reached = Collections.newSetFromMap(new IdentityHashMap<>());
      if (one.thread().isAlive() && !isJudged(one)) {
        reached.addAll(ObjectGraph.mutableFrom(List.of(one.thread()), RealThreads::isFollowed));
      }
      if (!reached.isEmpty()) {
        held = held == null ? heldBy(models, allowed) : held;
        held.stream()
            .filter(reached::contains)
            .findFirst()
            .ifPresent(
                shared ->
                    names.putIfAbsent(shared.getClass().getTypeName(), one.thread().getName()));
      }
    }
    return names;
  }

  /** A process that hands a task to a pool is refused, so a pool in a field shares nothing. */
  private List<Object> heldBy(List<?> models, List<String> allowed) {
    return ObjectGraph.mutableFrom(
        Stream.<Object>concat(models.stream(), code.classes().flatMap(ObjectGraph::staticsOf))
            .toList(),
        one ->
            !(one instanceof Executor || one instanceof Thread || one instanceof Timer)
                && !allowed.contains(one.getClass().getTypeName())
                && (isFollowed(one)
                    || Origins.isCascades(
                        one.getClass().getName(), one.getClass().getProtectionDomain())));
  }

  private static boolean isFollowed(Object object) {
    return ObjectGraph.isContainer(object) || Origins.isUsers(object.getClass());
  }

  /** Whether a thread runs tests, or has a place. */
  private boolean isJudged(Sample sample) {
    return sample.thread().equals(searcher)
        || sample.stack().stream().anyMatch(this::runsTests)
        || (sample.isActive() && entryOf(sample.stack()).isPresent())
        || List.copyOf(stacks.entrySet()).stream()
            .anyMatch(
                seen ->
                    seen.getValue().equals(sample.thread()) && entryOf(seen.getKey()).isPresent());
  }

  private Optional<StackTraceElement> entryOf(List<StackTraceElement> stack) {
    if (stack.stream().anyMatch(this::runsTests)) {
      return Optional.empty();
    }
    StackTraceElement entry = null;
    for (StackTraceElement frame : stack) {
      Class<?> type = code.find(frame.getClassName()).filter(code::isOwn).orElse(null);
      if (type != null) {
        if (!code.reaches(type) || isAnotherTest(type, methodOf(frame))) {
          return Optional.empty();
        }
        entry = frame;
      }
    }
    return Optional.ofNullable(entry);
  }

  private boolean runsTests(StackTraceElement frame) {
    String name = frame.getClassName();
    return RUNNERS.stream().anyMatch(name::startsWith)
        || (!name.startsWith(RealThreads.class.getPackageName())
            && code.find(name)
                .filter(type -> Origins.isCascades(name, type.getProtectionDomain()))
                .isPresent());
  }

  private boolean isAnotherTest(Class<?> type, String method) {
    return !callers.contains(method)
        && Stream.of(type.getDeclaredMethods())
            .filter(one -> method.equals(type.getName() + "." + one.getName()))
            .flatMap(one -> Stream.of(one.getAnnotations()))
            .anyMatch(mark -> mark.annotationType().getName().endsWith("Test"));
  }

  /** The JVM forgets the file of a method that was running when the agent rewrote it. */
  private static String fileOf(StackTraceElement frame) {
    return Objects.requireNonNullElse(
        frame.getFileName(), frame.getClassName().replaceAll(".*\\.|\\$.*", "") + ".java");
  }

  private static String methodOf(StackTraceElement frame) {
    return CallRewriter.caller(frame.getClassName(), frame.getMethodName());
  }

  @Override
  public void close() {
    OPEN.remove(this);
  }
}
