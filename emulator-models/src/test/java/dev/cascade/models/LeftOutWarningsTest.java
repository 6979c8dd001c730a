package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.analysis.capacity.LoadWarnings;
import dev.cascade.models.world.Specs;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A configuration that is safe only because a model leaves something out gets a warning. */
class LeftOutWarningsTest {
  private static final String SPEC =
      """
      duration: 1m
      topology:
        - name: cluster
          model: kubernetes
          config:
            deployments:
              - name: web
                replicas: 1
                nodePorts: [30080]
                server: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /}]}
              - {name: gate, replicas: 1, ingress: {routes: {/: web}}}
        - name: front
          model: load-balancer
          config:
            serviceController: {cluster: cluster}
            targetGroups: [{name: http, process: kube-proxy/30080}]
            healthCheck: {path: /}
        - {name: lines, model: kinesis, config: {shards: 1}}
        - name: db
          model: database
          config:
            preset: postgresql
            queries:
              - {name: alter, path: /alter, write: true, lock: {scope: table, table: stock}}
              - {name: read, path: /read, table: stock}
      """;

  private static List<String> warnings(String settings) {
    return Specs.warnings(
        SPEC,
        Stream.of(settings.split("; ", -1))
            .map(one -> "topology." + one.replaceFirst("^web", "cluster.deployments.web"))
            .toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "web.startup={cpu: 31s}; web.liveness={path: /} | needs 31 s to start, but its liveness ends it within 30 s",
        "web.startup={cpu: 20s}; web.resources={limits: {cpu: 500m}}; web.startupProbe={path: /} | needs 40 s to start, but its startupProbe",
        "web.startup={cpu: 20s}; web.server.startTime=15s; web.liveness={path: /} | needs 35 s to start",
        "web.server.startTime=31s; web.liveness={path: /} | needs 31 s to start",
        "web.logs={stream: lines}; cluster.node={diskSpace: {size: 20Gi}} | never fill a disk",
        "web.volumes=1 | ties its pod to a zone",
        "web.server.keepAliveTimeout=5s | answers some requests with 502",
        "web.server.workerTimeout=30s | up to two more pods",
        "web.server.endpoints=[{path: /, hold: 61s}] | up to two more pods",
        "web.server.endpoints=[{path: /, calls: [{target: db, path: /read, timeout: none}]}] | up to two more pods",
        "db.replicas=2 | Reads on a replica do not wait",
      })
  void warnsOfTheUnsafeConfiguration(String settings, String message) {
    assertThat(warnings(settings)).singleElement().asString().contains(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "web.startup={cpu: 31s, threads: 2}; web.liveness={path: /}",
        "web.startup={cpu: 31s}; web.liveness={path: /, initialDelay: 5s}",
        "web.startup={cpu: 31s}; web.liveness={path: /}; web.startupProbe={path: /, failureThreshold: 6}",
        "web.logs={stream: lines}",
        "web.logs={stream: lines}; web.diskUse={}; cluster.node={diskSpace: {size: 20Gi}}",
        "web.volumes=1; cluster.node={maxVolumes: 16}",
        "web.server.keepAliveTimeout=65s",
        "web.server.endpoints=[{path: /, calls: [{target: db, path: /read, timeout: 60s}]}]",
        "db.replicas=2; db.queries.read.write=true",
      })
  void acceptsItsSafeNeighbour(String settings) {
    assertThat(warnings(settings)).isEmpty();
  }

  /** 400 logins of 6 ms a second take 2.4 of 4 cores. */
  @ParameterizedTest
  @CsvSource({
    "db, django, 400, 1ms, 1",
    "cluster/pg, pdo, 400, 1ms, 1",
    "db, django, 300, 1ms, 0",
    "db, django, 400, 7ms, 0",
    "db, hikaricp, 400, 1ms, 0",
    "cluster/pg, hikaricp, 400, 1ms, 0"
  })
  void warnsOfLoginsThatWouldTakeHalfOfTheCores(
      String target, String client, int rate, String cpu, int warnings) {
    String spec =
        """
        duration: 1m
        configuration: {queries: [{path: /, cpu: %s}]}
        topology:
          - {name: db, model: database, config: {preset: postgresql, queries: $(queries)}}
          - name: cluster
            model: kubernetes
            config:
              node: {cores: 4}
              deployments: [{name: pg, replicas: 1, nodePorts: [30080], model: database, config: {preset: postgresql, queries: $(queries)}}]
          - {name: app, model: service, config: {preset: gunicorn, endpoints: [{path: /, calls: [{target: %s, preset: %s}]}]}}
        load: [{name: users, executor: constant-arrival-rate, target: app, path: /, rate: %d/s, timeout: 1s}]
        """
            .formatted(cpu, target, client, rate);

    assertThat(LoadWarnings.of(Specs.read(spec).scenario()))
        .hasSize(warnings)
        .allMatch(text -> text.contains("400 a second would take about 60 % of its cores"));
  }
}
