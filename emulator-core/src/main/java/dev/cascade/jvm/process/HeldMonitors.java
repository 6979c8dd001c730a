package dev.cascade.jvm.process;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The monitors that one thread has entered, outermost first. */
@SuppressWarnings("ReferenceEquality")
final class HeldMonitors {
  private @Nullable Object[] objects = new Object[8];
  private Monitors.Kind[] kinds = new Monitors.Kind[8];
  private int count;

  void push(Object monitor, Monitors.Kind kind) {
    if (count == objects.length) {
      objects = Arrays.copyOf(objects, 2 * count);
      kinds = Arrays.copyOf(kinds, 2 * count);
    }
    objects[count] = monitor;
    kinds[count++] = kind;
  }

  @Nullable Object pop() {
    Object last = objects[--count];
    objects[count] = null;
    return last;
  }

  Object[] distinct() {
    return IntStream.range(0, count)
        .filter(i -> IntStream.range(0, i).noneMatch(k -> objects[k] == objects[i]))
        .mapToObj(i -> objects[i])
        .toArray();
  }

  int count() {
    return count;
  }

  @Nullable Object get(int index) {
    return objects[index];
  }

  boolean contains(@Nullable Object monitor) {
    for (int i = count - 1; i >= 0; i--) {
      if (objects[i] == monitor) {
        return true;
      }
    }
    return false;
  }

  /**
   * A thread is not stalled in a static initializer, nor while the JDK holds a real monitor for it.
   */
  boolean allowsStall() {
    for (int i = 0; i < count; i++) {
      if (kinds[i] != Monitors.Kind.PROGRAM || Statics.isInitializer(objects[i])) {
        return false;
      }
    }
    return true;
  }

  boolean hasOtherThan(@Nullable Object monitor) {
    for (int i = 0; i < count; i++) {
      if (objects[i] != monitor) {
        return true;
      }
    }
    return false;
  }

  /**
   * A synchronized method of the JDK takes its real monitor before any hook runs. A waiting carrier
   * can give up only one: the one that it waits for, or else the one that others would meet first.
   */
  @Nullable Object realOneToRelease(@Nullable Object wanted) {
    if (wanted != null && Thread.holdsLock(wanted)) {
      return wanted;
    }
    for (int i = 0; i < count; i++) {
      if (kinds[i] == Monitors.Kind.JDK_METHOD) {
        return objects[i];
      }
    }
    return null;
  }
}
