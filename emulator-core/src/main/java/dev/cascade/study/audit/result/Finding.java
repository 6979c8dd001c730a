package dev.cascade.study.audit.result;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.cascade.run.result.ChainLink;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Resource;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.experiment.Trigger;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One mechanism by which the system fails.
 *
 * @param id names the mechanism and its part, so that it survives unrelated changes
 * @param title the mechanism in a few words
 * @param part the node of the graph at which it works; null if it is the whole system's
 * @param setting the path of the scenario's setting that it is most about; empty if there is none
 * @param place where the user's files have that setting, or its owner; null if that is unknown
 * @param isPlain whether it only says that requests fail without a part that they need
 * @param dependsOn the assumptions without which it is gone; empty if none was found
 * @param harmedShares the share of its victims' requests that is harmed in each 5 s of its
 *     trigger's run
 * @param accepted null unless its owner has accepted it
 * @param faults its smallest trigger
 * @param harms the flows that this trigger harms
 * @param violated the scenario's properties that it violates
 * @param outlastsSeconds the time for which the outage went on after the trigger's end
 * @param lastsToEnd whether it went on until the run ended
 * @param resource what was measured to run out; null if nothing was
 * @param chain who held what and waited for what, as in an episode of a run
 * @param sentences trigger, harm and proof in words
 * @param seeds those with which the trigger causes it, while the system is unharmed without
 * @param isFullSize whether its figures are from the true system, and not from a smaller one
 * @param otherTriggers further experiments that expose it, in words
 * @param guesses guessed values of which half or double ends it
 * @param untestedGuesses guessed values on its path that were not varied
 * @param scenarioText a scenario file that repeats it
 * @param remedies the proposed change; empty if none was found
 * @param remedyNote the changes that were tried or rejected, or why none was; empty if nothing is
 *     to say
 * @param change beside a baseline, new or worse; null without one, or if it is known
 * @param mechanism the causal graph, as in an episode of a run; empty if none was seen
 * @param lines the sentences as labelled lines; empty for a finding without a trigger
 * @param service the owner's name of its part; null without a part, or without lines
 * @param lint null unless a linter would say the same
 * @param isOptional whether all calls to its part have a fallback
 * @param isUncertain whether it may rest on an error of the model, or on a guess that is no
 *     question
 */
@RecordBuilder
public record Finding(
    String id,
    Kind kind,
    String title,
    @Nullable String part,
    String setting,
    @Nullable Place place,
    boolean isPlain,
    List<Assumption> dependsOn,
    List<Double> harmedShares,
    @Nullable Acceptance accepted,
    List<Trigger> faults,
    List<Harm> harms,
    List<String> violated,
    int outlastsSeconds,
    boolean lastsToEnd,
    @Nullable Resource resource,
    List<ChainLink> chain,
    List<String> sentences,
    List<Long> seeds,
    boolean isFullSize,
    List<String> otherTriggers,
    List<GuessedValue> guesses,
    List<GuessedValue> untestedGuesses,
    @JsonIgnore String scenarioText,
    List<Remedy> remedies,
    String remedyNote,
    @Nullable String change,
    @JsonIgnore List<Fact> mechanism,
    @JsonIgnore List<Line> lines,
    @JsonIgnore @Nullable String service,
    @JsonIgnore @Nullable Lint lint,
    @JsonIgnore boolean isOptional,
    boolean isUncertain) {

  /**
   * The id for a system that fails without any fault. It cannot be accepted, as it ends the audit.
   */
  public static final String FAILS_BY_ITSELF = "direct/fails-by-itself";

  /** The time that each harmed share stands for; the first begins with the trigger. */
  public static final int SHARE_SECONDS = Timetable.BUCKET;

  /** Creates a finding without a graph or lines. */
  public Finding(
      String id,
      Kind kind,
      String title,
      @Nullable String part,
      String setting,
      @Nullable Place place,
      boolean isPlain,
      List<Assumption> dependsOn,
      List<Double> harmedShares,
      @Nullable Acceptance accepted,
      List<Trigger> faults,
      List<Harm> harms,
      List<String> violated,
      int outlastsSeconds,
      boolean lastsToEnd,
      @Nullable Resource resource,
      List<ChainLink> chain,
      List<String> sentences,
      List<Long> seeds,
      boolean isFullSize,
      List<String> otherTriggers,
      List<GuessedValue> guesses,
      List<GuessedValue> untestedGuesses,
      String scenarioText,
      List<Remedy> remedies,
      String remedyNote,
      @Nullable String change) {
    this(
        id,
        kind,
        title,
        part,
        setting,
        place,
        isPlain,
        dependsOn,
        harmedShares,
        accepted,
        faults,
        harms,
        violated,
        outlastsSeconds,
        lastsToEnd,
        resource,
        chain,
        sentences,
        seeds,
        isFullSize,
        otherTriggers,
        guesses,
        untestedGuesses,
        scenarioText,
        remedies,
        remedyNote,
        change,
        List.of(),
        List.of(),
        null,
        null,
        false,
        false);
  }
}
