package dev.cascade.jvm.driver;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.process.BegunOperations.Begun;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.LiveFrames;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the invocations to which a waiting thread refers by a variable that it will read again,
 * directly or through wrappers and lambdas. Collections and arrays do not count, as an asynchronous
 * driver keeps all its operations there.
 */
final class HeldInvocations {
  /** Objects between a variable and its invocation; a guess at a task, a span and a callback. */
  private static final int WRAPPERS_MAX = 4;

  private final ClassPath path;
  private final DriverCode code;
  private final List<Held> found = new ArrayList<>();

  /**
   * One of these invocations.
   *
   * @param wrappers the classes of the objects on the way to it
   */
  record Held(Begun begun, List<Class<?>> wrappers) {}

  private HeldInvocations(ClassPath path, DriverCode code) {
    this.path = path;
    this.code = code;
  }

  static List<Held> of(GuestThread thread, List<StackTraceElement> stack, DriverCode code) {
    ClassPath path = thread.jvm().part(Loaders.class).path();
    return stack.stream().anyMatch(frame -> path.mayHoldInvocation(frame.getClassName()))
        ? LiveFrames.read(thread, new HeldInvocations(path, code)::inFrames).orElse(List.of())
        : List.of();
  }

  private List<Held> inFrames(List<LiveFrames.Frame> frames) {
    for (int i = 1; i < frames.size(); i++) {
      LiveFrames.Frame frame = frames.get(i);
      if (path.mayHoldInvocation(frame.place().getClassName())) {
        frame.operands().forEach(value -> search(value, List.of()));
        for (int slot = 0; slot < frame.locals().size(); slot++) {
          if (code.readsAgain(frame.place(), frames.get(i - 1).place().getMethodName(), slot)) {
            search(frame.locals().get(slot), List.of());
          }
        }
      }
    }
    return found;
  }

  private void search(@Nullable Object value, List<Class<?>> wrappers) {
    if (value instanceof DriverCalls.Open<?> invocation) {
      found.add(new Held(invocation.begun, wrappers));
    } else if (value != null && wrappers.size() < WRAPPERS_MAX) {
      List<Class<?>> longer = new ArrayList<>(wrappers);
      longer.add(value.getClass());
      for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
        for (Field field : referencesOf(type)) {
          search(
              UNSAFE.getReference(value, UNSAFE.objectFieldOffset(type, field.getName())), longer);
        }
      }
    }
  }

  private List<Field> referencesOf(Class<?> type) {
    if (type.isArray() || !path.mayHoldInvocation(Loaders.sourceNameOf(type))) {
      return List.of();
    }
    try {
      return List.of(type.getDeclaredFields()).stream()
          .filter(one -> !Modifier.isStatic(one.getModifiers()) && !one.getType().isPrimitive())
          .toList();
    } catch (LinkageError missingType) {
      return List.of();
    }
  }
}
