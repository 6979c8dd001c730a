package dev.cascade.node;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Says what a key of a configuration is, so that an audit finds, varies and compares it under any
 * name. In a record without this or {@link Scales}, keys go by their {@linkplain Meaning#ofKey
 * usual names}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.PARAMETER})
public @interface Means {
  Meaning value();
}
