package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.Causes;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Statics;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A process's environment, streams, signals and exit. */
@Confines("java/lang/ProcessEnvironment")
@SuppressWarnings("DoNotCallSuggester") // rewritten code calls the hooks that always throw
public final class ProcessHooks {
  private static final String RUNTIME = "java/lang/Runtime.";
  private static final String EXECUTED = "java/util/concurrent/ForkJoinTask$RunnableExecuteAction.";
  private static final String SYSTEM = "java/lang/System";
  private static final String ENVIRONMENT = "java/lang/ProcessEnvironment";

  /** Docker's default. */
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** The heap that a program is told of, and sizes its caches by. Nothing enforces it. */
  private static final long HEAP_BYTES = 512L << 20;

  private final Map<Integer, Long> signalHandlers = new TreeMap<>();
  private boolean isExiting;

  /** Runs the shutdown hooks, and halts. A second caller waits for that. */
  @Hook(at = INSTEAD, of = "java/lang/Shutdown.exit")
  public static void exit(int status) {
    GuestThread thread = GuestThread.current();
    ProcessHooks own = thread.jvm().part(ProcessHooks.class);
    if (own.isExiting) {
      throw thread.stop();
    }
    own.isExiting = true;
    try {
      Internals.call(Internals.method("java/lang/ApplicationShutdownHooks", "runHooks"));
      Internals.call(Internals.method("java/io/DeleteOnExitHook", "runHooks"));
    } finally {
      halt(Runtime.getRuntime(), status);
    }
  }

  @Hook(at = INSTEAD, of = RUNTIME + "halt")
  public static void halt(Runtime runtime, int status) {
    throw GuestJvm.current().halt(status & 0xff);
  }

  @Hook(at = INSTEAD, of = "jdk/internal/misc/Signal.handle0")
  public static long handleSignal(int signal, long handler) {
    return Objects.requireNonNullElse(
        GuestJvm.current().part(ProcessHooks.class).signalHandlers.put(signal, handler), 0L);
  }

  /** Delivers a signal to the calling process. */
  @Hook(at = INSTEAD, of = "jdk/internal/misc/Signal.raise0")
  public static void raise(int signal) {
    GuestJvm jvm = GuestJvm.current();
    if (jvm.part(ProcessHooks.class).signalHandlers.getOrDefault(signal, 0L) == 0) { // SIG_DFL
      throw jvm.halt(128 + signal);
    }
    Internals.call(Internals.method("jdk/internal/misc/Signal", "dispatch", int.class), signal);
  }

  /** Begins each exception handler of a program. None runs after its death, or without memory. */
  @Hook(at = ENTRY)
  public static void caught(
      @Nullable Object thrown, boolean namesLinkageError, boolean takesAnyError) {
    GuestThread thread = GuestThread.current();
    thread.jvm().endIfOutOfMemory(thrown);
    thread.leaveIfDead();
    thread.jvm().part(MissingLibraries.class).caught(thread, thrown, namesLinkageError);
    AssertionError assertion = Causes.innermost(thrown, AssertionError.class);
    if (assertion != null) {
      HandedErrors.forget(assertion);
      thread.reportCaught(assertion, takesAnyError);
    }
  }

  /** A ForkJoinPool calls the handler of uncaught exceptions itself. */
  @Hook(at = BEFORE, of = EXECUTED + "onAuxExceptionSet")
  public static void taskFailed(Object task, Throwable thrown) {
    GuestThread.current().reportUncaught(thrown);
  }

  @Hook(
      at = INSTEAD,
      of = {RUNTIME + "availableProcessors", "sun/management/VMManagement.getAvailableProcessors"})
  public static int cores() {
    return GuestJvm.current().launch().cores();
  }

  @Hook(
      at = INSTEAD,
      of = {RUNTIME + "maxMemory", RUNTIME + "totalMemory", "jdk/internal/misc/VM.maxDirectMemory"})
  public static long heapBytes() {
    return HEAP_BYTES;
  }

  @Hook(at = INSTEAD, of = RUNTIME + "freeMemory")
  public static long freeBytes() {
    return HEAP_BYTES / 2;
  }

  /** Fills the JDK's tables of variables, which getenv, ProcessBuilder and reflection all read. */
  @SuppressWarnings("unchecked") // StringEnvironment is such a map
  public static void setEnvironment(Map<String, String> given) {
    Map<Object, Object> table = new LinkedHashMap<>();
    Map<String, String> all =
        (Map<String, String>)
            Internals.call(
                Internals.method(ENVIRONMENT + "$StringEnvironment", "<init>", Map.class), table);
    all.put("HOME", "/root");
    all.put("PATH", PATH);
    all.putAll(given);
    Statics.set(ENVIRONMENT, "theEnvironment", table);
    Statics.set(ENVIRONMENT, "theUnmodifiableEnvironment", Collections.unmodifiableMap(all));
  }

  /** Its standard streams are neither a terminal nor a socket. */
  @Hook(
      at = INSTEAD,
      of = {SYSTEM + ".console", "sun/nio/ch/InheritedChannel.getChannel"})
  public static @Nullable Object console() {
    return null;
  }

  @Hook(at = INSTEAD, of = SYSTEM + ".setIn0")
  public static void setIn(InputStream stream) {
    Statics.set(SYSTEM, "in", stream);
  }

  @Hook(at = INSTEAD, of = SYSTEM + ".setOut0")
  public static void setOut(PrintStream stream) {
    Statics.set(SYSTEM, "out", stream);
  }

  @Hook(at = INSTEAD, of = SYSTEM + ".setErr0")
  public static void setErr(PrintStream stream) {
    Statics.set(SYSTEM, "err", stream);
  }
}
