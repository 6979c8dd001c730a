package dev.cascade.study.audit.experiment;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.study.audit.system.CallSite;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One fault or action of an experiment, in the words of a scenario's step.
 *
 * @param process the one process on the target's hosts that it hits; null for the hosts or pods
 * @param replicas the number of the target's replicas that it hits; null for all
 * @param settings its further keys, such as latency, in the syntax of a file
 * @param seconds how long it lasts; 0 for one that happens at once
 * @param clause its words, if its action and settings do not tell them
 * @param isSole whether its one replica is the only one, unless a remedy adds another
 */
public record Trigger(
    String action,
    String target,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String process,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer replicas,
    Map<String, String> settings,
    int seconds,
    @JsonIgnore boolean isSole,
    @JsonIgnore @Nullable String clause) {
  public static final String CHANGE_RATE = "change-rate";

  /** The keys of the time that a fault adds to a request; a trigger has at most one. */
  private static final List<String> TIMES = List.of("latency", "extra");

  /** Seconds over which a burst of load comes. */
  private static final int RAMP_SECONDS = 2;

  public Trigger {
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
  }

  /** A trigger of all replicas, or of some among several. */
  public Trigger(
      String action,
      String target,
      @Nullable Integer replicas,
      Map<String, String> settings,
      int seconds) {
    this(action, target, null, replicas, settings, seconds, false, null);
  }

  Trigger at(String newTarget, @Nullable String newProcess) {
    return new Trigger(action, newTarget, newProcess, replicas, settings, seconds, isSole, clause);
  }

  /** The same with these words, such as "a release of web needs 1m to start". */
  Trigger told(String newClause) {
    return new Trigger(action, target, process, replicas, settings, seconds, isSole, newClause);
  }

  Trigger lasting(int newSeconds) {
    return seconds == 0
        ? this
        : new Trigger(action, target, process, replicas, settings, newSeconds, isSole, clause);
  }

  /** The time that it adds to each request; 0 if it has no such key. */
  public double addedSeconds() {
    return TIMES.stream()
        .filter(settings::containsKey)
        .mapToDouble(key -> DurationText.parse(settings.getOrDefault(key, "")).toNanos() / 1e9)
        .sum();
  }

  /** Its action; {@code kill} for the crash of a process, whose host then refuses connections. */
  public String sort() {
    return process != null && action.equals("crash") ? "kill" : action;
  }

  /** The same at half its strength; null if it has none to halve. */
  @Nullable Trigger milder() {
    Map<String, String> milder = new TreeMap<>(settings);
    TIMES.forEach(
        time -> milder.computeIfPresent(time, (key, any) -> Timetable.text(addedSeconds() / 2)));
    milder.computeIfPresent(
        "rate", (key, factor) -> factor((1 + Double.parseDouble(factor.replace("x", ""))) / 2));
    return milder.equals(settings) || clause != null
        ? null
        : new Trigger(action, target, process, replicas, milder, seconds, isSole, clause);
  }

  public static String factor(double factor) {
    return BigDecimal.valueOf(factor).round(new MathContext(3)).stripTrailingZeros().toPlainString()
        + "x";
  }

  /** Adds its steps to a scenario. */
  ScenarioPatch addTo(ScenarioPatch patch, String name, int at) {
    String written =
        YamlWriter.inFlow(Substitution.escaped(process == null ? target : target + "/" + process));
    String whom =
        replicas == null
            ? written
            : "{name: %s, mode: fixed, value: %d}".formatted(written, replicas);
    String keys =
        settings.entrySet().stream()
                .map(entry -> ", " + entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining())
            + (settings.containsKey("path") ? ", optional: true" : ""); // a remedy may not ask it
    String step = "{name: %s, at: %ds, action: %s, target: %s%s}";
    if (!action.equals(CHANGE_RATE)) {
      return patch.add(
          "method",
          step.formatted(
              name, at, action, whom, keys + (seconds == 0 ? "" : ", duration: " + seconds + "s")));
    }
    ScenarioPatch risen =
        patch.add(
            "method",
            step.formatted(
                name,
                at,
                action,
                whom,
                keys + (settings.containsKey("over") ? "" : ", over: " + RAMP_SECONDS + "s")));
    return seconds == 0
        ? risen
        : risen.add(
            "method", step.formatted(name + "-ends", at + seconds, action, whom, ", rate: 1x"));
  }

  /** A clause without its duration, such as "stock adds 2 s of latency". */
  public String words() {
    if (clause != null) {
      return clause;
    }
    String whom =
        (replicas == null || isSole ? "" : "one replica of ")
            + CallSite.label(target).replace("zone:", "zone ");
    return switch (sort()) {
      case "crash" -> whom + " is down";
      case "kill" -> whom + " is killed";
      case "slow" -> whom + " needs " + time("extra") + " more per request";
      case "pause" -> whom + " hangs";
      case "error" -> whom + " returns errors";
      case "delay" -> whom + " adds " + time("latency") + " of latency";
      case "cpu" ->
          whom
              + " loses "
              + String.valueOf(settings.get("percent")).replace("%", " %")
              + " of its CPU";
      case "restart" -> whom + " restarts empty";
      case "rollout" -> whom + " is rolled out";
      case CHANGE_RATE -> "the load rises to " + settings.get("rate");
      default -> action + " of " + whom;
    };
  }

  private String time(String key) {
    return Timetable.spaced(settings.getOrDefault(key, ""));
  }
}
