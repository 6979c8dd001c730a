package dev.cascade.models.jvm;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The result of a probe on a real JVM; the long tests check that. */
@Retention(RetentionPolicy.RUNTIME)
@interface Gives {
  String value();
}
