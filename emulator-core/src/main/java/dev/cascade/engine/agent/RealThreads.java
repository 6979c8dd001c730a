package dev.cascade.engine.agent;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Finds real threads that run a test's own code during its search. Hooks show the short tasks of
 * pools; stacks show the methods that are older than the agent.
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
  private final Set<List<StackTraceElement>> stacks =
      Collections.synchronizedSet(new LinkedHashSet<>());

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
    return ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId());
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
      stacks.add(List.of(thread.getStackTrace()));
    }
  }

  /** The outermost own line of each such thread, by its method. */
  public Map<String, String> places() {
    Map<String, String> places = new TreeMap<>();
    Stream.concat(
            earlier.stream().filter(Sample::isActive).map(Sample::stack),
            List.copyOf(stacks).stream())
        .flatMap(stack -> entryOf(stack).stream())
        .forEach(
            frame ->
                places.putIfAbsent(
                    methodOf(frame),
                    frame.getFileName()
                        + (frame.getLineNumber() < 0 ? "" : ":" + frame.getLineNumber())));
    return places;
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

  private static String methodOf(StackTraceElement frame) {
    return CallRewriter.caller(frame.getClassName(), frame.getMethodName());
  }

  @Override
  public void close() {
    OPEN.remove(this);
  }
}
