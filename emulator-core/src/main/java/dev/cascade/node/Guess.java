package dev.cascade.node;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a configuration key whose default is not measured. Each run reports the guesses that it
 * used, and {@code sensitivity} shows which of them matter. A value set in a scenario does not
 * count as a guess.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.PARAMETER})
public @interface Guess {
  /** The basis of the guess, in a few words: {@code a small instance}. */
  String value();
}
