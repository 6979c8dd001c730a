package dev.cascade.scenario;

import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.node.Action;
import dev.cascade.random.DurationText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One step of the method: an action and its trigger. Executing it records an event with the step's
 * name.
 *
 * @param name unique in the scenario
 * @param trigger when the step runs
 * @param deed the action
 * @param optional whether a run may pass although this step's fault reached nothing
 */
public record MethodStep(String name, Trigger trigger, Deed deed, boolean optional) {

  /** Creates a step whose fault must reach something. */
  public MethodStep(String name, Trigger trigger, Deed deed) {
    this(name, trigger, deed, false);
  }

  /**
   * Default operator reaction time after a condition becomes visible. A guess for a person who is
   * already at the screen and knows what to do.
   */
  public static final Duration HUMAN_DELAY = Duration.ofMinutes(2);

  /** Whether another step has the same definition, even if its action is a different object. */
  public boolean isSameAs(MethodStep other) {
    return name.equals(other.name) && Rendering.step(this).equals(Rendering.step(other));
  }

  /** When a step is done. */
  public sealed interface Trigger {}

  /**
   * At a time of the run.
   *
   * @param time since its start
   * @param afterEffects the target's sends, writes and syncs that pass from then on; the fault
   *     begins before the next one. If null, it begins at once
   */
  public record At(Duration time, @Nullable Integer afterEffects) implements Trigger {
    /** Creates a trigger that fires between turns. */
    public At(Duration time) {
      this(time, null);
    }
  }

  /**
   * When a condition has become visible and a person has had the time to act on it.
   *
   * @param condition an expression, as in properties
   * @param after how long after it first was true
   * @param times how often the step runs at most
   * @param cooldown time after a run, and after its fault's duration, in which the condition is
   *     ignored
   */
  public record When(String condition, Duration after, int times, Duration cooldown)
      implements Trigger {
    /** Bounds the journal's entries of one step. */
    private static final int MAX_TIMES = 1000;

    /** Creates a trigger that fires once. */
    public When(String condition, Duration after) {
      this(condition, after, 1, Duration.ZERO);
    }

    static void checkRepeats(int times, Duration cooldown) {
      if (times < 1 || times > MAX_TIMES) {
        throw new IllegalArgumentException(
            "The times (%d) must range from 1 to %d.".formatted(times, MAX_TIMES));
      }
      if (cooldown.isNegative()) {
        throw new IllegalArgumentException(
            "The cooldown (%s) cannot be negative.".formatted(DurationText.format(cooldown)));
      }
      if (times == 1 && !cooldown.isZero()) {
        throw new IllegalArgumentException(
            "The cooldown (%s) has no effect on a step that runs once. Maybe times: 10?"
                .formatted(DurationText.format(cooldown)));
      }
    }

    public When {
      checkRepeats(times, cooldown);
      if (after.isNegative()) {
        throw new IllegalArgumentException(
            "The after (" + DurationText.format(after) + ") cannot be negative.");
      }
    }
  }

  /** A step's action. */
  public sealed interface Deed {}

  /**
   * Injects a fault.
   *
   * @param fault the fault to inject
   */
  public record Inject(Fault fault) implements Deed {}

  /**
   * Performs a model's operator action.
   *
   * @param <C> the model's configuration
   * @param <P> the action's parameters
   * @param target the entry, and which of its hosts
   * @param action the action to perform
   * @param parameters the action's arguments
   */
  public record Operate<C, P>(Target target, Action<C, P> action, P parameters) implements Deed {}

  /**
   * Gives hosts of an entry another configuration, with which they start again.
   *
   * @param target the entry, and which of its hosts
   * @param entry the entry with the new configuration
   */
  public record Configure(Target target, TopologyEntry<?> entry) implements Deed {
    /** The action's name in scenario files. */
    public static final String ACTION = "configure";

    /** Whether it is aimed at all hosts of the entry. */
    public boolean isForWholeEntry() {
      return entry.name().equals(target.name()) && target.meansAll() && target.zones().isEmpty();
    }
  }
}
