package dev.cascade.node;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Promises that a setting has no effect on a run until a counter has counted. An audit then reuses
 * a run in which that counter stayed at zero for any other value of the setting.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface ActsAfter {
  /** The name of a counter with the role {@link MetricInfo.Role#OCCASIONS}. */
  String counter();

  /** The component of the same record whose value is the counter's first label. */
  String by();
}
