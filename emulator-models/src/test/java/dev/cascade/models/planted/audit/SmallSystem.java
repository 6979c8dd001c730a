package dev.cascade.models.planted.audit;

import java.util.List;

/**
 * A system that is changed to test a baseline.
 *
 * @param spec the scenario's spec, without a duration and a method
 * @param probes hand-made experiments, which tell whether a change is harmful
 */
record SmallSystem(String spec, List<String> paths, List<Blow> probes) {
  private static final String HANG = "latency: 20s";

  /** Slow payments reach no home page, thanks to a bulkhead; advertisements are optional. */
  static final SmallSystem SHOP =
      new SmallSystem(
          """
          seed: 1
          warmup: 10s
          configuration: {pool: {name: db, maxConnections: 2, pendingTimeout: 300ms}}
          topology:
            - name: web
              model: service
              replicas: 2
              config:
                threads: 8
                cores: 1
                queue: {capacity: 20, overflow: reject}
                endpoints:
                  - name: front-page
                    path: /home
                    cpu: 10ms
                    calls:
                      - {name: read, target: db, timeout: 300ms, connectionPool: $(pool)}
                      - {name: banner, target: adverts, timeout: 200ms, fallback: true}
                  - name: buy
                    path: /buy
                    calls:
                      - {name: reserve, target: db, timeout: 300ms, connectionPool: $(pool)}
                      - {name: charge, target: payments, timeout: 10s, connectionPool: {maxConnections: 3, maxPendingRequests: 0}}
          """
              + leaf("db")
              + leaf("adverts")
              + leaf("payments")
              + """
              load:
                - {name: browsers, executor: constant-arrival-rate, target: web, path: /home, rate: 4/s, timeout: 2s}
                - {name: buyers, executor: constant-arrival-rate, target: web, path: /buy, rate: 3/s, timeout: 12s}
              """,
          List.of("/home", "/buy"),
          List.of(
              Blow.of("delay", "payments", HANG),
              Blow.of("delay", "adverts", HANG),
              Blow.of("delay", "geo", HANG),
              Blow.of("delay", "db", HANG)));

  /** A store that is 56 % busy, and whose full queue takes twice the time-out. */
  static final SmallSystem CHAIN =
      new SmallSystem(
          """
          seed: 1
          warmup: 10s
          topology:
            - name: api
              model: service
              config:
                threads: 200
                queue: {capacity: 100}
                endpoints: [{name: item, path: /item, cpu: 2ms, calls: [{name: get, target: store, timeout: 1s}]}]
            - name: store
              model: service
              config: {threads: 1, queue: {capacity: 30, overflow: reject}, endpoints: [{name: get, path: /, cpu: 70ms}]}
          load:
            - {name: users, executor: constant-arrival-rate, target: api, path: /item, rate: 8/s, timeout: 5s}
          """,
          List.of("/item"),
          List.of(Blow.of("pause", "store", ""), Blow.of(Blow.BURST, "users", "rate: 3x")));

  /** Two deployments with shallow probes; home pages need no carts. */
  static final SmallSystem CLUSTER =
      new SmallSystem(
          """
          seed: 1
          warmup: 10s
          topology:
            - name: cluster
              model: kubernetes
              replicas: 3
              config:
                warmStart: true
                deployments:
                  - name: web
                    replicas: 3
                    cores: 0.5
                    nodePorts: [30080]
                    readiness: {path: /health, period: 2s}
                    server:
                      threads: 50
                      queue: {capacity: 50}
                      endpoints:
                        - {name: health, path: /health}
                        - {name: deep, path: /deep, calls: [{name: ping, target: baskets, timeout: 500ms}]}
                        - {name: home, path: /home, cpu: 2ms}
                        - {name: cart, path: /cart, cpu: 2ms, calls: [{name: rows, target: baskets, timeout: 500ms}]}
                  - name: baskets
                    replicas: 2
                    cores: 0.5
                    readiness: {type: tcp, period: 1s}
                    server: {threads: 50, queue: {capacity: 50}, endpoints: [{name: rows, path: /, cpu: 2ms}]}
          load:
            - {name: browsers, executor: constant-arrival-rate, target: cluster/web, path: /home, rate: 4/s, timeout: 2s}
            - {name: buyers, executor: constant-arrival-rate, target: cluster/web, path: /cart, rate: 3/s, timeout: 2s}
          """,
          List.of("/home", "/cart"),
          List.of(
              Blow.of("delay", "cluster/baskets", HANG),
              new Blow("crash", "cluster/web", true, "", 40),
              new Blow("crash", "cluster/baskets", true, "", 40)));

  static String leaf(String name) {
    return "  - {name: %s, model: service, config: {threads: 50, queue: {capacity: 50}, endpoints: [{name: get, path: /, hold: 10ms}]}}\n"
        .formatted(name);
  }

  /** Replaces a text everywhere, so that the probes follow a new name. */
  SmallSystem with(String old, String replacement) {
    if (!spec.contains(old)) {
      throw new IllegalArgumentException("The system has no (%s).".formatted(old));
    }
    return new SmallSystem(
        spec.replace(old, replacement),
        paths.stream().map(path -> path.replace(old, replacement)).toList(),
        probes.stream()
            .map(
                it ->
                    new Blow(
                        it.action(),
                        it.target().replace(old, replacement),
                        it.hitsOne(),
                        it.settings(),
                        it.seconds()))
            .toList());
  }

  /** The damage of each path by a probe; the probe of an absent service does nothing. */
  List<Damage> damages(int probe) {
    Blow blow = probes.get(probe);
    boolean exists = spec.contains("name: " + blow.target().replace("cluster/", ""));
    return Damage.of(spec, exists ? List.of(blow) : List.of(), paths, true);
  }
}
