package dev.cascade.cli.text;

import dev.cascade.engine.agent.Origins;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.graph.Setting;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The parts of a run's file, and the outcomes, by which a correction is known to touch it. */
final class RunFacts {
  private final Scenario scenario;
  private final Setting spec;
  private final List<String> dropReasons;
  private final List<String> missedSteps;
  private final FileValues settings;

  RunFacts(Scenario scenario, List<String> dropReasons, List<String> missedSteps) {
    this.scenario = scenario;
    this.spec = Setting.specOf(scenario);
    this.dropReasons = dropReasons;
    this.missedSteps = missedSteps;
    this.settings =
        FileValues.of(
            Stream.concat(enabled("topology").map(Setting::config), enabled("load"))
                .flatMap(Setting::descendants));
  }

  FileValues spec() {
    return new FileValues(List.of(spec));
  }

  /** The {@code config} of each entry of these models. */
  FileValues entries(String... models) {
    return FileValues.of(
        enabled("topology")
            .filter(item -> has(scenario.entry(item.find("name").text()).orElseThrow(), models))
            .map(Setting::config));
  }

  FileValues loads() {
    return FileValues.of(enabled("load"));
  }

  /** Every value in the entries and loads, however deep. */
  FileValues settings() {
    return settings;
  }

  /** Every call, wherever a model has it. */
  FileValues calls() {
    return settings.each("calls").and(settings.at("call").where(Setting::isGiven));
  }

  FileValues deployments() {
    return entries("kubernetes").each("deployments");
  }

  /** The gossip settings of every kind of agent. */
  FileValues gossip() {
    return entries("gossip")
        .and(entries("consul", "consul-agent", "vault").at("gossip"))
        .and(deployments().each("sidecars").having("consul").at("gossip"));
  }

  /** Consul's servers, as entries and as units of machines. */
  FileValues consulServers() {
    return entries("consul").and(entries("machine").each("units").having("consul"));
  }

  /** The {@code replication} of each database that fails over. */
  FileValues replicationWithFailover() {
    return entries("database").at("replication").having("failover");
  }

  /** The steps of method and rollbacks that are switched on. */
  FileValues steps() {
    return spec()
        .each("method")
        .and(spec().each("rollbacks"))
        .where(step -> !step.find("enabled").text().equals("false"));
  }

  FileValues steps(String action) {
    return steps().where("action", action);
  }

  /** The steps with an action whose target may include an entry of these models. */
  FileValues steps(String action, String... models) {
    return steps(action).where(step -> mayHit(step, models));
  }

  /** The steps whose faults reached nothing, and had to. */
  FileValues missedSteps() {
    return steps().where(step -> missedSteps.contains(step.find("name").text()));
  }

  /** Whether a step's target may include an entry of these models; one without a name may. */
  boolean mayHit(Setting step, String... models) {
    Setting target = step.find("target");
    String name = (target.text() + target.find("name").text()).replaceFirst("/.*|^zone:.*", "");
    return scenario.topology().stream()
        .filter(entry -> has(entry, models))
        .anyMatch(entry -> name.isEmpty() || TopologyEntry.owns(entry.name(), name));
  }

  /** Whether the run dropped a message for one of these reasons. */
  boolean dropped(String... reasons) {
    return Stream.of(reasons).anyMatch(dropReasons::contains);
  }

  /** Whether a request may have been lost; a response that came too late is no such case. */
  boolean mayLoseRequests() {
    return dropReasons.stream().anyMatch(reason -> !reason.equals("late"));
  }

  /** Whether hosts may have stopped answering. */
  boolean hostsMayFail() {
    return !scenario.method().isEmpty() || !dropReasons.isEmpty();
  }

  boolean hasOwnModel() {
    return scenario.topology().stream()
        .anyMatch(entry -> Origins.runsUsersProcesses(entry.model()));
  }

  boolean mentions(String regex) {
    return Pattern.compile(regex).matcher(scenario.merged()).find();
  }

  private Stream<Setting> enabled(String section) {
    return spec.find(section).items().stream()
        .filter(item -> scenario.entry(item.find("name").text()).isPresent());
  }

  private static boolean has(TopologyEntry<?> entry, String... models) {
    return List.of(models).contains(entry.model().name());
  }
}
