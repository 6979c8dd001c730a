package dev.cascade.testkit;

import dev.cascade.study.story.StoryTerms;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs a test's method inside the emulation: once without a fault, and then once for each fault at
 * each step of some programs. The method takes a {@link Story}.
 *
 * <pre>
 * &#64;AtEachStep(of = "orders")
 * void anOrderIsChargedOnce(Story story) {
 *   boolean confirmed = story.attempt(() -&gt; http.postForLocation("/orders?id=o-1", null));
 *   story.settle();
 *   assertThat(rows("charges")).isEqualTo(confirmed ? 1 : rows("orders"));
 * }
 * </pre>
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(StoryExtension.class)
public @interface AtEachStep {
  /** The entries or hosts whose messages, writes and syncs are the steps. */
  String[] of();

  /** The name of a static method that returns the system as a {@code ScenarioBuilder}. */
  String system() default "system";

  /** The faults for the steps of a single attempt; none if the story's own suffice. */
  Fault[] faults() default {
    Fault.KILL,
    Fault.LOST_REQUEST,
    Fault.LOST_REPLY,
    Fault.DELAY,
    Fault.OUTAGE,
    Fault.HTTP_503,
    Fault.SIGTERM
  };

  /**
   * Whether Cascade compares what each point leaves in the stores and at the peers with what the
   * run without a fault does. Any other end state fails, until it is approved.
   */
  boolean endStates() default false;

  /**
   * Whether a failed attempt is made again, as by a client that retries. With {@link #endStates},
   * only the state without a fault is then expected.
   */
  boolean repeatable() default false;

  /** Whether the first start of those programs is an attempt, which settles before the method. */
  boolean firstStart() default false;

  /**
   * The one point of a regression test, as a failure prints it: {@code kill before COMMIT #2}. The
   * test fails if the story has no such point. Empty for all points.
   */
  String only() default "";

  /** The longest delay of a message, in emulated time; most timeouts are shorter. */
  String delayUpTo() default StoryTerms.DELAY;

  /** The longest time for which one of two attempts is held while the other runs. */
  String holdUpTo() default StoryTerms.HOLD;

  /** The time for which a peer is away in an outage. */
  String outageFor() default StoryTerms.OUTAGE;

  /** The time after a settling in which late work is looked for, such as the end of a lease. */
  String lookAhead() default StoryTerms.LOOK_AHEAD;

  /**
   * The time on the wall clock after which no further point begins, and the story fails as
   * inconclusive; empty for no limit.
   */
  String timeLimit() default "";

  /** The faults that a step can get. */
  enum Fault {
    /** The program gets SIGKILL, and starts again. */
    KILL,
    /** Its host loses power, and with it data that was not synced. It is no default. */
    POWER_CUT,
    /** A connection is reset before a request arrives. */
    LOST_REQUEST,
    /** It is reset after the request has taken effect. */
    LOST_REPLY,
    /** A message arrives only after its caller has given up. */
    DELAY,
    /** A peer resets its connections and refuses new ones for a time, but keeps its memory. */
    OUTAGE,
    /** An HTTP request gets the status 503, and does not arrive. */
    HTTP_503,
    /** The program gets its stop signal and its grace, and starts again, as in a rollout. */
    SIGTERM
  }
}
