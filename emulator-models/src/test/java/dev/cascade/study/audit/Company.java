package dev.cascade.study.audit;

import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.util.ArrayList;
import java.util.List;

/**
 * A generated system on Kubernetes. Each request passes the gateway, auth and the tree of one team,
 * whose services are named team1-1, team1-2 and so on.
 *
 * @param services those of each team
 * @param perSecond the requests of all teams
 */
public record Company(int teams, int services, int perSecond) {
  private static final ScenarioReader READER =
      new ScenarioReader(
          ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of()));

  public static Emulation read(String text) {
    return Emulation.of(
        READER.read(new ScenarioSource("company.yaml", text), Overrides.NONE), List.of(), 1);
  }

  public static String file(String spec) {
    return "apiVersion: cascade/v1alpha1\nkind: Scenario\nmetadata: {name: company}\nspec:\n"
        + ("duration: 2m\n" + spec).indent(2);
  }

  Emulation emulation() {
    return read(text());
  }

  public String text() {
    List<String> routes = new ArrayList<>();
    List<String> deployments = new ArrayList<>();
    List<String> loads = new ArrayList<>();
    for (int team = 1; team <= teams; team++) {
      String name = "team" + team;
      routes.add(
          "{name: %1$s, path: /%1$s, hold: 1ms, calls: [{name: %1$s-auth, target: auth, timeout: 9s}, %2$s]}"
              .formatted(name, call(name, 1)));
      loads.add(
          "{name: %1$s-users, executor: constant-arrival-rate, target: cluster/gateway, path: /%1$s, rate: %2$s/s, timeout: 5s}"
              .formatted(name, (double) perSecond / teams));
      for (int service = 1; service <= services; service++) {
        List<String> calls = new ArrayList<>();
        for (int callee = 2 * service; callee <= Math.min(services, 2 * service + 1); callee++) {
          calls.add(call(name, callee));
        }
        deployments.add(
            deployment(
                name + "-" + service, "", "{path: /, hold: 2ms, calls: %s}".formatted(calls)));
      }
    }
    deployments.add(deployment("auth", "", "{path: /, cpu: 200us}"));
    deployments.add(deployment("gateway", "nodePorts: [30080], ", String.join(", ", routes)));
    return file(
        """
        topology:
          - name: cluster
            model: kubernetes
            replicas: %d
            config:
              warmStart: true
              deployments: %s
        load: %s
        """
            .formatted(2 + teams, deployments, loads));
  }

  private static String call(String team, int service) {
    return "{target: %s-%d, timeout: 9s}".formatted(team, service);
  }

  private static String deployment(String name, String more, String endpoints) {
    return "{name: %s, replicas: 2, %sresources: {requests: {cpu: 100m}}, readiness: {type: tcp}, server: {threads: 100, queue: {capacity: 500}, endpoints: [%s]}}"
        .formatted(name, more, endpoints);
  }
}
