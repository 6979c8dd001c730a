package dev.cascade.models.world;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * Marks a test that needs seconds of CPU time: a statistical sample, a whole incident, or a long
 * run under load. It runs in the tier of {@code .ci/run}, unless {@code -DskipSlow} is given.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("incident")
@DisabledIfSystemProperty(named = "skipSlow", matches = "true", disabledReason = "-DskipSlow")
public @interface Slow {}
