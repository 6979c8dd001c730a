package dev.cascade.models.world;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.UniqueId;

/** Marks a parameterized test of which CI runs only some rows; {@code .ci/long} runs them all. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Sampled.Rows.class)
public @interface Sampled {
  /** The rows that CI runs, counted from 1. */
  int[] value() default 1;

  /** Skips the other rows. */
  final class Rows implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      UniqueId.Segment row = UniqueId.parse(context.getUniqueId()).getLastSegment();
      int[] sample = context.getRequiredTestMethod().getAnnotation(Sampled.class).value();
      boolean runs =
          Boolean.getBoolean("cascade.full")
              || !row.getType().equals("test-template-invocation")
              || IntStream.of(sample).anyMatch(number -> row.getValue().equals("#" + number));
      return runs
          ? ConditionEvaluationResult.enabled(null)
          : ConditionEvaluationResult.disabled("left to .ci/long");
    }
  }
}
