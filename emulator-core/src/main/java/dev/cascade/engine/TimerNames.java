package dev.cascade.engine;

import java.lang.reflect.Field;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.internal.TimerSchedulerImpl;
import org.jspecify.annotations.Nullable;

/** Names a process's timers by their keys or messages, alike for all timers of one purpose. */
final class TimerNames {
  private static final Pattern NUMBER = Pattern.compile("[0-9][0-9a-f-]*");

  /** The field in which a task of Pekko's typed timers, or of scheduleOnce, has its message. */
  private static final ClassValue<Optional<Field>> MESSAGES =
      new ClassValue<>() {
        @Override
        protected Optional<Field> computeValue(Class<?> task) {
          return Stream.of(task.getDeclaredFields())
              .filter(field -> task.getName().startsWith("org.apache.pekko."))
              .filter(
                  field ->
                      field.getType() == TimerSchedulerImpl.TimerMsg.class
                          || field.getType() == Object.class)
              .filter(Field::trySetAccessible)
              .findFirst();
        }
      };

  private TimerNames() {}

  /** The message that a task of the scheduler delivers; null if it is no such task. */
  static @Nullable Object messageOf(Runnable task) {
    Field field = MESSAGES.get(task.getClass()).orElse(null);
    try {
      return field == null ? null : field.get(task);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** The message that an actor is about to get; null if it has cancelled or replaced the timer. */
  static @Nullable Object deliveredBy(TimerSchedulerImpl.TimerMsg fired) {
    try {
      Field field = TimerSchedulerImpl.class.getDeclaredField("timers");
      field.setAccessible(true);
      @SuppressWarnings("unchecked") // the field's declared type
      var timers =
          (scala.collection.Map<Object, TimerSchedulerImpl.Timer<?>>) field.get(fired.owner());
      var timer = timers.get(fired.key());
      return timer.isDefined() && timer.get().generation() == fired.generation()
          ? timer.get().msg()
          : null;
    } catch (ReflectiveOperationException otherPekko) {
      return null;
    }
  }

  static String of(Object message) {
    Object key = MessageType.unwrap(message);
    if (key instanceof Enum<?> constant) {
      return constant.getDeclaringClass().getSimpleName() + "." + constant.name();
    }
    return key instanceof String text
        ? NUMBER.matcher(text).replaceAll("N")
        : MessageType.nameOf(key);
  }
}
