package dev.cascade.jvm.hook;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Refuses each native method of some classes of the JDK that has no {@link Hook}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Confines {
  /** The classes, as {@code sun/nio/ch/Net}; those that this JDK lacks are skipped. */
  String[] value();

  /** The names of native methods that stay real. */
  String[] harmless() default {};
}
