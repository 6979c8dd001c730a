package dev.cascade.cli.text;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.run.Ending;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds the defaults that were corrected after 0.1 and that a run relies on: its file leaves them
 * unset, and they apply to something in it. A file of 0.1 may deviate for them alone.
 */
public final class CorrectedDefaults {
  /**
   * A corrected default.
   *
   * @param change today's behavior, as a sentence
   * @param restoredBy values for {@code --set} that restore the old one; empty if there are none
   */
  public record Correction(String change, List<String> restoredBy) {}

  /** Values for limits that 0.1 did not have. */
  private static final String NO_LIMIT = "1000000";

  private static final String NEVER = "1000h";

  private final Map<String, List<String>> found = new LinkedHashMap<>();
  private final Scenario scenario;
  private final List<String> dropReasons;

  private CorrectedDefaults(Scenario scenario, List<String> dropReasons) {
    this.scenario = scenario;
    this.dropReasons = dropReasons;
  }

  /** The corrections that may explain why a run deviated; none if it did not. */
  public static List<Correction> of(RunResult result) {
    if (result.verdict() != Verdict.FAIL && result.end().ending() != Ending.STEADY_STATE) {
      return List.of();
    }
    return of(
        result.scenario(),
        result.recording().messages().dropped().keySet().stream()
            .map(drop -> drop.reason())
            .toList());
  }

  /**
   * The corrections that a scenario relies on.
   *
   * @param dropReasons why its run dropped messages; some defaults matter only then
   */
  public static List<Correction> of(Scenario scenario, List<String> dropReasons) {
    CorrectedDefaults search = new CorrectedDefaults(scenario, dropReasons);
    search.spec(FileValue.specOf(scenario));
    List<Correction> all = new ArrayList<>();
    search.found.forEach(
        (change, settings) ->
            all.add(new Correction(change, settings.stream().distinct().toList())));
    return all;
  }

  /** Adds {@code correctedDefaults} to a run's JSON, if there are any. */
  public static ObjectNode addTo(ObjectNode json, RunResult result) {
    List<Correction> all = of(result);
    if (!all.isEmpty()) {
      ArrayNode list = json.putArray("correctedDefaults");
      for (Correction one : all) {
        one.restoredBy()
            .forEach(list.addObject().put("change", one.change()).putArray("restoredBy")::add);
      }
    }
    return json;
  }

  private void spec(FileValue spec) {
    for (String section : List.of("topology", "load")) {
      for (FileValue item : spec.get(section).items()) {
        scenario
            .entry(item.get("name").text())
            .ifPresent(
                entry ->
                    entry(entry.model().name(), section.equals("load") ? item : item.config()));
      }
    }
    // A response that came too late is no lost request.
    if (dropReasons.stream().anyMatch(reason -> !reason.equals("late"))) {
      unset(
          spec.get("network").get("synRetransmits"),
          "[1s,3s,7s]",
          "Lost SYNs are sent again as by Linux 6.5: each second at first.");
    }
  }

  private void entry(String model, FileValue config) {
    switch (model) {
      case "machine" -> machine(config);
      case "kubernetes" -> kubernetes(config);
      case "balancer" -> balancer(config);
      case "kinesis-consumer" -> kinesisConsumer(config);
      case "consumer" ->
          unset(
              config.get("autoOffsetReset"),
              "earliest",
              "A consumer group without a valid offset begins at the latest record.");
      case "cache" -> cache(config.get("origin"));
      case "autoscaler" ->
          unsetIfHostsFail(
              config.get("unreachableAfter"),
              NEVER,
              "An autoscaler takes a silent replica out of discovery, and replaces it.");
      case "scaling-group" ->
          unsetIfHostsFail(
              config.get("replaceUnhealthy"), "false", "A scaling group replaces dead machines.");
      default -> {}
    }
    config.descendants().forEach(this::call);
    if (config.get("logs").get("stream").isSet()) {
      add("A log appender takes all lines of its queue at once, so its process blocks later.");
    }
  }

  private void machine(FileValue config) {
    if (mentions("restart +systemd-journald")) {
      unset(
          config.get("journald").get("streams"),
          "lost-on-restart",
          "A restart of journald keeps the standard outputs of services.");
    }
    unset(config.get("docker").get("restart"), "on-failure", "docker's unit has no Restart=.");
    for (FileValue unit : config.get("units").items()) {
      if (unit.get("requiresDocker").text().equals("true")) {
        unset(
            unit.get("bindsToDocker"),
            "true",
            "requiresDocker does not end a unit when the daemon dies.");
      }
    }
    FileValue cluster = config.get("cluster");
    if (cluster.isSet()) {
      unset(cluster.get("takesOverKey"), "false", "A fleetd takes over its machine's key.");
      unset(cluster.get("etcd").get("checkQuorum"), "true", "etcd does not check its quorum.");
      unset(
          cluster.get("etcd").get("catchUpEntries"),
          "0",
          "etcd keeps 5,000 entries after a snapshot.");
    }
  }

  private void kubernetes(FileValue config) {
    unsetIfHostsFail(
        config.get("control").get("nodeMonitorGracePeriod"),
        "40s",
        "A silent node is lost after 50s.");
    for (FileValue deployment : config.get("deployments").items()) {
      unset(
          config.get("topologySpread"),
          "false",
          "The pods of a deployment are spread over nodes and zones.");
      unset(deployment.get("onSigterm"), "ignore", "A deleted pod's program ends on SIGTERM.");
      boolean mayBeKilled = deployment.get("liveness").isSet();
      if (mayBeKilled || deployment.get("readiness").isSet()) {
        add("A container is probed while its program still starts.");
      }
      if (mayBeKilled || mentions("action: \"?crash")) {
        add("A container's first restart comes at once.");
      }
    }
  }

  private void balancer(FileValue config) {
    FileValue perHost = config.get("maxConnectionsPerHost");
    if (!perHost.isSet() && dropReasons.contains("overflow")) {
      FileValue limit = config.get("maxConnections");
      add(
          "A balancer's maxConnections covers all hosts together.",
          perHost.setting(limit.isSet() ? limit.text() : "1024"),
          limit.setting(NO_LIMIT));
    }
    FileValue outliers = config.get("outlierDetection");
    if (outliers.isSet()) {
      unset(
          outliers.get("alwaysEjectOneHost"),
          "true",
          "outlierDetection ejects no host beyond maxEjectionPercent: at 10%, none of fewer than ten.");
      unset(
          outliers.get("successRateMinimumHosts"),
          NO_LIMIT,
          "outlierDetection also ejects hosts by their success rate.");
    }
  }

  private void kinesisConsumer(FileValue config) {
    if (!config.get("fanOut").isSet() || !config.get("pollInterval").isSet()) {
      unset(
          config.get("library"),
          "kcl-1",
          "A kinesis-consumer reads as the client library 2: with enhanced fan-out, or every 1.5s.");
    }
    unset(
        config.get("initialPosition"),
        "trim-horizon",
        "A kinesis-consumer begins at the latest record.");
  }

  private void cache(FileValue origin) {
    if (origin.get("cacheLock").text().equals("true")) {
      for (String key : List.of("cacheLockTimeout", "cacheLockAge")) {
        unset(origin.get(key), NEVER, "Requests wait for a cacheLock for 5s at most.");
      }
    }
  }

  /** Looks at a value that may be a call or a load, wherever a model has it. */
  private void call(FileValue value) {
    FileValue retryOn = value.get("retries").get("retryOn");
    List<String> words = retryOn.items().stream().map(FileValue::text).toList();
    List<String> restored =
        words.stream()
            .map(word -> word.equals("5xx") ? "5xx-answer" : word.replace("reset", "disconnect"))
            .toList();
    if (!restored.equals(words)) {
      add(
          "retryOn: 5xx and reset cover every failure without an answer.",
          retryOn.setting("[" + String.join(",", restored) + "]"));
    }
    for (FileValue call : value.get("calls").items()) {
      if (mentions("\\b50[23]\\b")) {
        add("A server whose call was refused or reset answers 503, not 502.");
      }
      totalTimeout(call);
    }
    totalTimeout(value.get("call"));
  }

  private void totalTimeout(FileValue call) {
    if (call.get("retries").isSet()) {
      unset(call.get("totalTimeout"), NEVER, "All attempts of a call together have 15s.");
    }
  }

  private boolean mentions(String regex) {
    return Pattern.compile(regex).matcher(scenario.merged()).find();
  }

  /** As {@link #unset}, for a default about hosts that stop answering. */
  private void unsetIfHostsFail(FileValue value, String old, String change) {
    if (!scenario.method().isEmpty() || !dropReasons.isEmpty()) {
      unset(value, old, change);
    }
  }

  private void unset(FileValue value, String old, String change) {
    if (!value.isSet()) {
      add(change, value.setting(old));
    }
  }

  private void add(String change, String... settings) {
    found.computeIfAbsent(change, any -> new ArrayList<>()).addAll(List.of(settings));
  }
}
