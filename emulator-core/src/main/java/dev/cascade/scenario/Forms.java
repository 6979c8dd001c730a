package dev.cascade.scenario;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.fault.Target;
import dev.cascade.node.Guess;
import dev.cascade.property.Expectation;
import dev.cascade.scenario.config.Tree;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keys that list items of a scenario file have beside those of the model, fault or link that
 * they hold.
 */
public final class Forms {
  private Forms() {}

  /** An entry of the topology. */
  public record Entry(
      @JsonPropertyDescription(
              "Name of the entry, unique in the scenario. Its hosts are named after it.")
          String name,
      @JsonPropertyDescription("Model that emulates the entry.") String model,
      @JsonPropertyDescription("Number of replicas at the start of the run.")
          @JsonProperty(defaultValue = "1")
          int replicas,
      @JsonPropertyDescription("Zones over which the replicas are spread in turn.")
          List<String> zones,
      @JsonPropertyDescription("Labels by which targets can select the entry.")
          Map<String, String> labels,
      @JsonPropertyDescription("Whether the scenario includes the entry.")
          @JsonProperty(defaultValue = "true")
          boolean enabled,
      @JsonPropertyDescription("Configuration of the entry. The model defines its keys.")
          @Nullable Tree config) {}

  /** A load; its other keys are the configuration of the model {@code load}. */
  public record Load(
      @JsonPropertyDescription(
              "Name of the load, unique in the scenario. Its hosts are named after it.")
          String name,
      @JsonPropertyDescription("Number of replicas at the start of the run.")
          @JsonProperty(defaultValue = "1")
          int replicas,
      @JsonPropertyDescription("Zones over which the replicas are spread in turn.")
          List<String> zones,
      @JsonPropertyDescription("Labels by which targets can select the load.")
          Map<String, String> labels,
      @JsonPropertyDescription("Whether the scenario includes the load.")
          @JsonProperty(defaultValue = "true")
          boolean enabled) {}

  /** A link; its other keys are those of {@link Link}. */
  public record Ends(
      @JsonPropertyDescription(
              "Sending end of the link: an entry of the topology, a host, zone:NAME, or * for any host.")
          String from,
      @JsonPropertyDescription(
              "Receiving end of the link: an entry of the topology, a host, zone:NAME, or * for any host.")
          String to,
      @JsonPropertyDescription(
              "Whether the link applies in this direction only. Otherwise, it applies to the way back, too.")
          @JsonProperty(defaultValue = "false")
          boolean oneWay) {}

  /** A step; its other keys are those of the fault or the model's action. */
  public record Step(
      @JsonPropertyDescription(
              "Name of the step, unique in the scenario. When the step is done, an event of this name records it.")
          String name,
      @JsonPropertyDescription("Description of the step.") @Nullable String description,
      @JsonPropertyDescription(
              "Time of the step, counted from the start of the run. Set either at or when.")
          @Nullable Duration at,
      @JsonPropertyDescription(
              "Condition that must have become visible before the step is done, as an expression. Set either at or when.")
          @Nullable String when,
      @Guess("somebody who is at the screen already and knows what to do")
          @JsonPropertyDescription(
              "Time that a person takes to act after the condition in when has become visible. If absent, it is 2m, which is an assumption.")
          @Nullable Duration after,
      @JsonPropertyDescription("Fault, or action of the target's model, that the step performs.")
          String action,
      @JsonPropertyDescription("Whether the scenario includes the step.")
          @JsonProperty(defaultValue = "true")
          boolean enabled,
      @JsonPropertyDescription(
              "Whether a run may pass although the step's fault reached nothing. Otherwise, such a run is inconclusive.")
          @JsonProperty(defaultValue = "false")
          boolean optional,
      @JsonUnwrapped StepExtras extras) {

    public Step {
      if (extras.times() > 1 && when == null) {
        throw new IllegalArgumentException(
            "The times (%d) can only be used with when. Maybe when: seconds() >= 60.0, with a cooldown?"
                .formatted(extras.times()));
      }
      if ((at == null) == (when == null)) {
        throw new IllegalArgumentException(
            "A step needs either at or when"
                + (at == null ? "." : ", not both.")
                + " Maybe at: 1m?");
      }
      if (extras.afterEffects() != null && at == null) {
        throw new IllegalArgumentException(
            "The afterEffects can only be used with at. Maybe at: 1s in place of when?");
      }
      if (after != null && when == null) {
        throw new IllegalArgumentException(
            "The after (" + after + ") can only be used with when. Maybe use when in place of at?");
      }
    }
  }

  /** Further keys of a {@link Step}. */
  record StepExtras(
      @JsonProperty(defaultValue = "1")
          @JsonPropertyDescription(
              "Maximum number of runs of a step with when, up to 1000. After each run it waits for its condition anew.")
          int times,
      @JsonProperty(defaultValue = "0s")
          @JsonPropertyDescription(
              "Time after each run, and after the duration of its fault, in which the condition is ignored.")
          Duration cooldown,
      @JsonPropertyDescription(
              "Lets a crash, an outage, or a fault of links or of a connection begin inside a turn: from the time in at, this many of the target's sends, writes and syncs pass first. For links, the messages from and to the target count; for an outage or a fault of a connection, the writes that it can meet. The duration still counts from at.")
          @Nullable Integer afterEffects) {
    StepExtras {
      if (afterEffects != null && afterEffects < 0) {
        throw new IllegalArgumentException(
            "The afterEffects (%d) cannot be negative.".formatted(afterEffects));
      }
      MethodStep.When.checkRepeats(times, cooldown);
    }
  }

  /** The parameters of a {@code configure} step. */
  public record Configure(
      @JsonPropertyDescription(
              "Topology entry, load or host to configure; zones and mode choose among the hosts.")
          Target target,
      @JsonPropertyDescription(
              "New values by their path in the configuration, such as queue.capacity: 50.")
          Map<String, Tree> set) {
    public static final String SUMMARY =
        "Gives hosts another configuration: they shut down and start again with it at once. A cluster rolls changed deployments instead.";

    public Configure {
      if (target.name() == null || target.process() != null) {
        throw new IllegalArgumentException(
            "The target must be an entry of the topology, a load or a host, not a process. For one deployment, maybe the action rollout?");
      }
    }
  }

  /** A mitigation. */
  public record Overlay(
      @JsonPropertyDescription("Name of the mitigation, unique in the scenario.") String name,
      @JsonPropertyDescription("Description of the mitigation, in one sentence.")
          @Nullable String description,
      @JsonPropertyDescription(
              "New values by path, as in --set. List items are addressed by their name.")
          Map<String, Tree> set,
      @JsonPropertyDescription("Other mitigations that are switched on before this one.")
          List<String> combine,
      @JsonPropertyDescription(
              "Changes that are made in order, after those of set. They can add and remove items.")
          List<Change> patch,
      @JsonPropertyDescription("Whether the answer of a run with harm proposes this mitigation.")
          @JsonProperty(defaultValue = "false")
          boolean recommended) {}

  /** One change in the patch of a mitigation. */
  public record Change(
      @JsonPropertyDescription("Whether to set a value, add an item to a list, or remove either.")
          Op op,
      @JsonPropertyDescription("Path of the value, list or item, as in --set.") String path,
      @JsonPropertyDescription("New value or item. A removal has none.") @Nullable Tree value) {
    /** The operation of a change. */
    public enum Op {
      SET,
      ADD,
      REMOVE
    }

    public Change {
      if (op == Op.REMOVE && value != null) {
        throw new IllegalArgumentException(
            "The op (remove) takes no value. Maybe end the path with the item's name?");
      }
    }
  }

  /** An experiment. */
  public record Experiment(
      @JsonPropertyDescription(
              "Name of the experiment, unique among the experiments. Run it with ./cascade run --experiment NAME.")
          String name,
      @JsonPropertyDescription(
              "Question that the experiment answers, in one line. It heads the report.")
          @Nullable String title,
      @JsonPropertyDescription("Description of the experiment, with the sources of its numbers.")
          @Nullable String description,
      @JsonPropertyDescription(
              "New values by path, as in --set. List items are addressed by their name.")
          Map<String, Tree> set,
      @JsonPropertyDescription("Additional steps, written like those of the scenario's method.")
          List<Tree> method,
      @JsonPropertyDescription(
              "Expected result of each property. Properties that are not named are expected to hold.")
          Map<String, Expectation> expect) {}

  /** A threshold; a plain text is its expression. */
  public record Threshold(
      @JsonPropertyDescription(
              "Aggregation and comparison, such as p(95)<500ms, avg<100ms, rate<1% or count>100.")
          String threshold,
      @JsonPropertyDescription(
              "Option of k6 that has no effect here: a run always goes to its end.")
          @JsonProperty(defaultValue = "false")
          boolean abortOnFail,
      @JsonPropertyDescription(
              "Option of k6 that has no effect here: a run always goes to its end.")
          @Nullable Duration delayAbortEval) {
    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public Threshold {}

    @JsonCreator
    static Threshold of(String threshold) {
      return new Threshold(threshold, false, null);
    }
  }

  /** A measurement that is compared with another run. */
  public record Measurement(
      @JsonPropertyDescription("Expression that yields a number.") String expr,
      @JsonPropertyDescription(
              "Changes by path, as in --set, for a control run with the same seed. The control"
                  + " run's value is subtracted.")
          Map<String, Tree> minus) {}
}
