package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The paths in the levels of stores, which serve any path. */
class LevelPathsTest {
  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: levels}
      spec:
        duration: 1m
        configuration: {cache: [], queue: [], pod: []}
        topology:
          - {name: cache, model: cache, config: {levels: $(cache)}}
          - {name: queue, model: work-queue, config: {protocol: rabbitmq, server: {levels: $(queue)}}}
          - {name: proxy, model: balancer, config: {target: queue}}
          - {name: db, model: database, config: {queries: [{path: /item, cpu: 1ms}]}}
          - name: cluster
            model: kubernetes
            config:
              deployments:
                - {name: redis, replicas: 1, model: cache, config: {levels: $(pod)}}
                - name: web
                  replicas: 1
                  server:
                    threads: 1
                    queue: {capacity: 9}
                    endpoints:
                      - path: /
                        calls:
                          - {target: redis, path: /scan}
                          - {target: queue, path: /mail}
                          - {target: db, path: /item, cache: {target: cache, ttl: 1m}}
        load:
          - {name: operator, executor: constant-arrival-rate, target: cache, path: /keys, rate: 0/s}
          - {name: proxied, executor: constant-arrival-rate, target: proxy, path: /report, rate: 1/s}
      """;

  private static String warnings(String store, String keys) {
    String level =
        "configuration.%s=[{name: x, perItem: 1, capacity: 9, slowdown: 2, %s}]"
            .formatted(store, keys);
    return new ScenarioReader(ModelCatalog.load())
        .read(new ScenarioSource("levels", SCENARIO), Overrides.set(level))
        .warnings()
        .toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      cache | slows: [/kyes]         | (/kyes) that no load or call sends to (cache). Maybe "/keys"?
      cache | rejects: [/item]       | Maybe one of: /get, /keys, /set?
      queue | perRequest: {/mial: 1} | Maybe "/mail"?
      queue | rejects: [/reprot]     | Maybe "/report"?
      pod   | slows: [/get]          | Maybe "/scan"?
      """)
  void warnsOfAPathThatNoCallerSends(String store, String keys, String message) {
    assertThat(warnings(store, keys)).contains("The level (x)", message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      cache | slows: [/keys, /get, /set], rejects: ["*"]
      queue | rejects: [/mail, /report], perRequest: {"*": 1}
      pod   | slows: [/scan]
      """)
  void acceptsThePathsThatCallersSend(String store, String keys) {
    assertThat(warnings(store, keys)).doesNotContain("The level");
  }
}
