package dev.cascade.engine;

import dev.cascade.engine.check.ReleasedNames;
import dev.cascade.random.Hash64;
import org.apache.pekko.actor.AutoReceivedMessage;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.internal.AdaptMessage;
import org.apache.pekko.actor.typed.internal.AdaptWithRegisteredMessageAdapter;
import org.apache.pekko.actor.typed.internal.TimerSchedulerImpl;

/** The name and hash of a message's type, ignoring Pekko's wrappers. */
final class MessageType {
  private static final String LAMBDA = "$$Lambda"; // the suffix differs between JVMs

  private static final ClassValue<MessageType> TYPES =
      new ClassValue<>() {
        @Override
        protected MessageType computeValue(Class<?> type) {
          return new MessageType(type);
        }
      };

  private final Class<?> type;
  private final String name;
  private final long hash;
  private final boolean isSignal;

  private MessageType(Class<?> type) {
    this.type = type;
    String full = ReleasedNames.of(type);
    int lambda = full.indexOf(LAMBDA);
    String stable = lambda < 0 ? full : full.substring(0, lambda);
    this.name = stable.substring(Math.max(stable.lastIndexOf('.'), stable.lastIndexOf('$')) + 1);
    this.hash = Hash64.of(stable);
    this.isSignal =
        AutoReceivedMessage.class.isAssignableFrom(type) || Signal.class.isAssignableFrom(type);
  }

  /** The type of a payload as a mailbox got it. */
  static MessageType of(Object payload) {
    return TYPES.get(unwrap(payload).getClass());
  }

  /** Whether a payload is of exactly this type, without a wrapper. */
  boolean isOf(Object payload) {
    return payload.getClass() == type;
  }

  /** Whether a payload of this type is a signal. It avoids the JVM's slow search of interfaces. */
  boolean isSignalIn(Object payload) {
    return isSignal && isOf(payload);
  }

  /** The simple name of a payload's type. */
  static String nameOf(Object payload) {
    return of(payload).name;
  }

  /** The simple name. */
  String name() {
    return name;
  }

  /** Returns a hash of the type name that is the same in every JVM. */
  long hash() {
    return hash;
  }

  /**
   * Unwraps a Pekko message to a timer's key (the message itself for timers started without a key)
   * or an adapter's input.
   */
  static Object unwrap(Object payload) {
    if (payload instanceof TimerSchedulerImpl.TimerMsg timer) {
      return timer.key();
    }
    if (payload instanceof AdaptMessage<?, ?> adapt) {
      return adapt.message();
    }
    if (payload instanceof AdaptWithRegisteredMessageAdapter<?> adapt) {
      return adapt.msg();
    }
    return payload;
  }

  /** Whether a payload is death watch or supervision, without which actors hang: never dropped. */
  static boolean isSignal(Object payload) {
    return payload instanceof AutoReceivedMessage || payload instanceof Signal;
  }
}
