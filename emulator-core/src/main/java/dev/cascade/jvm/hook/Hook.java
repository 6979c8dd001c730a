package dev.cascade.jvm.hook;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a public static method that emulated threads call at some methods of the JDK. Real threads
 * get the original.
 *
 * <p>Its parameters are the first few of the target's receiver and arguments. Object stands for a
 * type that is not accessible, and long for int. A target whose types do not fit is not meant.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Hook {
  /** The place of a hook. */
  enum At {
    /** Replaces the body, or each call of a native or abstract method. */
    INSTEAD,
    /** Runs first. If it returns a value, that replaces its last argument of that type. */
    BEFORE,
    /** Runs at each return. It takes the result first, if there is one, and returns a new one. */
    AFTER,
    /** The target runs as on a real thread, unless the hook returns false. */
    OUTSIDE,
    /** Replaces the receiver in each call; only for {@link LibraryHooks}. */
    RECEIVER,
    /** Has no target: {@link Entry} names it. */
    ENTRY
  }

  At at();

  /**
   * The targets, as {@code java/lang/Thread.sleep} for all overloads, or with the start of a
   * descriptor. A star may replace the start of a method's name. A JDK in which none of them exists
   * is refused.
   */
  String[] of() default {};

  /** Names a boolean method beside it; if that returns false, an {@code INSTEAD} does not apply. */
  String when() default "";

  /** Whether a JDK may lack all targets, as it does those of another system. */
  boolean isOptional() default false;

  /** Whether real threads call it too. */
  boolean onEveryThread() default false;
}
