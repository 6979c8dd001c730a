package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.engine.Watchdog;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.JdkStatics;
import dev.cascade.jvm.hook.StaticLayout;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The static fields that belong to a process, and the initialization of their classes (JVMS 5.5).
 */
public final class Statics {
  private final IntFunction<StaticLayout> layouts;
  private final List<RealInitializer> real = new ArrayList<>();
  private @Nullable Fields[] byId = new Fields[256];

  /** The fields of one class; its initializing thread holds this as a monitor. */
  public static final class Fields {
    public final @Nullable Object[] references;
    public final long[] primitives;
    private boolean isReady;
    private @Nullable Throwable failure;

    private Fields(StaticLayout layout) {
      references = new Object[layout.references()];
      primitives = new long[layout.primitives()];
    }
  }

  /** A static initializer that the real JVM runs; its thread holds this as a monitor. */
  private record RealInitializer(Class<?> type, GuestThread thread) {}

  Statics(IntFunction<StaticLayout> layouts) {
    this.layouts = layouts;
  }

  /** Returns the fields of a class, which is initialized first. */
  public Fields of(int id) {
    Fields fields = ifBegun(id);
    return fields != null && fields.isReady ? fields : initialize(id, fields);
  }

  /** Returns null until the initialization of a class begins. */
  public @Nullable Fields ifBegun(int id) {
    return id < byId.length ? byId[id] : null;
  }

  private Fields initialize(int id, @Nullable Fields begun) {
    GuestThread thread = GuestThread.current();
    if (begun != null) {
      awaitRelease(thread, begun);
      if (begun.failure != null) {
        throw (Error)
            new NoClassDefFoundError(
                    "Could not initialize class " + layouts.apply(id).name().replace('/', '.'))
                .initCause(begun.failure);
      }
      return begun;
    }
    Watchdog.noteProgress(thread.jvm().env()); // a start with shared classes loads none
    StaticLayout layout = layouts.apply(id);
    Fields fields = new Fields(layout);
    byId = id < byId.length ? byId : Arrays.copyOf(byId, 2 * id);
    byId[id] = fields;
    thread.jvm().monitors().enter(thread, fields, Monitors.Kind.PROGRAM);
    try {
      run(layout);
      fields.isReady = true;
      return fields;
    } catch (Throwable thrown) {
      fields.failure = thrown;
      throw thrown instanceof Error error ? error : new ExceptionInInitializerError(thrown);
    } finally {
      thread.jvm().monitors().exit(thread);
    }
  }

  private void run(StaticLayout layout) throws Throwable {
    for (StaticLayout parent : layout.parents()) {
      var unused = of(parent.id());
    }
    MethodHandle initializer;
    Outside.beginOutside(true);
    try {
      initializer = layout.initializer();
    } finally {
      Outside.endOutside();
    }
    if (initializer != null) {
      initializer.invokeExact();
    }
  }

  /** Whether a monitor stands for a static initializer that is under way. */
  static boolean isInitializer(@Nullable Object monitor) {
    return monitor instanceof Fields || monitor instanceof RealInitializer;
  }

  private static void awaitRelease(GuestThread thread, Object monitor) {
    thread.jvm().monitors().enter(thread, monitor, Monitors.Kind.PROGRAM);
    thread.jvm().monitors().exit(thread);
  }

  /** Sets a field of process-statics.txt, if this JDK has it. */
  public static void set(String owner, String field, @Nullable Object value) {
    Integer slot = JdkStatics.slot(owner, field);
    if (slot != null) {
      putReference(value, slot);
    }
  }

  /** Reads a field of process-statics.txt. */
  public static @Nullable Object get(String owner, String field) {
    return getReference(Objects.requireNonNull(JdkStatics.slot(owner, field)));
  }

  /** Whether a thread is in an initializer that the real JVM runs. */
  boolean hasRealInitializer() {
    return !real.isEmpty();
  }

  /** A cache of the JDK may still refer to the process. */
  void clear() {
    Arrays.fill(byId, null);
  }

  private static Fields fieldsOf(int slot) {
    return ofCaller(slot >>> StaticLayout.FIELD_BITS);
  }

  /** One method, as the quick compiler would not inline a chain of them. */
  private static Fields ofCaller(int id) {
    Carrier carrier = Carrier.current();
    Statics own = carrier == null ? null : carrier.statics;
    Fields fields = own != null && id < own.byId.length ? own.byId[id] : null;
    return fields != null && fields.isReady ? fields : GuestJvm.current().statics().of(id);
  }

  @Hook(at = ENTRY, onEveryThread = true)
  public static void initialize(int id) {
    var unused = ofCaller(id);
  }

  @Hook(at = ENTRY, onEveryThread = true)
  public static @Nullable Object getReference(int slot) {
    return fieldsOf(slot).references[StaticLayout.indexOf(slot)];
  }

  @Hook(at = ENTRY, onEveryThread = true)
  public static void putReference(@Nullable Object value, int slot) {
    fieldsOf(slot).references[StaticLayout.indexOf(slot)] = value;
  }

  @Hook(at = ENTRY, onEveryThread = true)
  public static long getBits(int slot) {
    return fieldsOf(slot).primitives[StaticLayout.indexOf(slot)];
  }

  @Hook(at = ENTRY, onEveryThread = true)
  public static void putBits(long value, int slot) {
    fieldsOf(slot).primitives[StaticLayout.indexOf(slot)] = value;
  }

  @Hook(at = ENTRY)
  public static void beginInitializer(Class<?> type) {
    GuestThread thread = GuestThread.current();
    RealInitializer begun = new RealInitializer(type, thread);
    thread.jvm().statics().real.add(begun);
    thread.jvm().monitors().enter(thread, begun, Monitors.Kind.PROGRAM);
  }

  @Hook(at = ENTRY)
  public static void endInitializer() {
    GuestThread thread = GuestThread.current();
    List<RealInitializer> all = thread.jvm().statics().real;
    int last = all.size() - 1;
    while (!all.get(last).thread().equals(thread)) {
      last--;
    }
    all.remove(last);
    thread.jvm().monitors().exit(thread);
  }

  /** Waits in emulated time where the real JVM would wait for another thread's initializer. */
  @Hook(at = ENTRY, onEveryThread = true)
  public static void awaitInitializer(Class<?> type) {
    GuestThread thread = GuestThread.carried();
    if (thread != null && thread.jvm().statics().hasRealInitializer()) {
      thread.jvm().statics().awaitOthers(thread, type);
    }
  }

  private void awaitOthers(GuestThread thread, Class<?> type) {
    for (int i = 0; i < real.size(); i++) {
      RealInitializer one = real.get(i);
      boolean isNeeded =
          !one.thread().equals(thread)
              && (one.type() == type
                  || (!one.type().isInterface() && one.type().isAssignableFrom(type)));
      if (isNeeded && UNSAFE.shouldBeInitialized(type)) {
        thread.leaveIfDead();
        awaitRelease(thread, one);
        awaitOthers(thread, type);
        return;
      }
    }
  }
}
