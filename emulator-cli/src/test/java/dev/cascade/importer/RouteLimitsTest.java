package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.Draft;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The breakers, bulkheads, timeouts and retries of Resilience4j and Envoy (issue 67). */
@Tag("incident")
class RouteLimitsTest {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());
  private static final String SPRING =
      "image: acme/edge, volumes: ['./a.yml:/config/application.yml']";
  private static final String ENVOY =
      "image: envoyproxy/envoy, environment: {NEWS: news}, volumes: ['./a.yml:/etc/envoy/envoy.yaml']";
  private static final String ROUTES =
      """
      spring.cloud.gateway:
        default-filters: [%s]
        routes:
          - {id: one, uri: 'http://payments', predicates: [Path=/pay/**]}
          - {id: two, uri: 'http://news', predicates: [Path=/news/**]}
      """;
  private static final String SHARED = ROUTES.formatted("CircuitBreaker=all");
  private static final String INSTANCES =
      """
      resilience4j:
        circuitbreaker:
          configs:
            default: {failureRateThreshold: 30, slidingWindowSize: 50}
            small-window: {sliding-window-size: 10, waitDurationInOpenState: 9s}
          instances:
            %1$s: {baseConfig: small-window, waitDurationInOpenState: 5000}
        bulkhead.instances.%1$s: {maxConcurrentCalls: 7, maxWaitDuration: 20ms}
        timelimiter.instances.%1$s.timeoutDuration: PT3S
      """;
  private static final String LISTENERS =
      """
      static_resources:
        listeners:
          - filter_chains:
              - filters:
                  - typed_config:
                      route_config:
                        virtual_hosts:
                          - domains: ['*']
                            retry_policy: {retry_on: connect-failure}
                            routes:
                              - match: {path_separated_prefix: /pay}
                                route: {cluster: a, timeout: 2.5s, retry_policy: {retry_on: gateway-error, num_retries: 3, per_try_timeout: 1s}}
                              - {match: {path: /ping}, direct_response: {status: 200}}
                              - {match: {prefix: /}, route: {cluster: b, timeout: 0s}}
                              - {match: {prefix: /late}, route: {cluster: a}}
        clusters:
          - name: a
            connect_timeout: 0.25s
            circuit_breakers: &limits {thresholds: [{max_connections: 40, max_pending_requests: 5}]}
            load_assignment: {endpoints: [{lb_endpoints: [{endpoint: {address: {socket_address: {address: payments}}}}]}]}
          - name: b
            circuit_breakers: *limits
            outlier_detection: {consecutive_5xx: 3}
            load_assignment: {endpoints: [{lb_endpoints: [{endpoint: {address: {socket_address: {address: ${NEWS}}}}}]}]}
      """;

  @TempDir Path folder = Path.of("");

  /** Returns the valid scenario on one line and without comments, and then the visible notes. */
  private String importing(String edge, String file, Path... further) throws IOException {
    Files.writeString(folder.resolve("a.yml"), file);
    List<Path> inputs = new ArrayList<>(List.of(further));
    inputs.add(
        Files.writeString(
            folder.resolve("compose.yaml"),
            """
        services:
          edge: {ports: ['80:80'], %s}
          payments: {image: acme/payments, expose: [80]}
          news: {image: acme/news, expose: [80]}
        """
                .formatted(edge)));
    return importing(inputs);
  }

  private String importing(List<Path> inputs) throws IOException {
    Importer.Plan plan =
        new Importer(folder.resolve("out"), READER, stage -> {})
            .plan(inputs, InputStream.nullInputStream());
    String text = plan.text().with(List.of());
    READER.read(new ScenarioSource("scenario.yaml", text), Overrides.NONE);
    return text.replaceAll("#.*", "").replaceAll(",?\\s+", " ")
        + plan.merge().draft().notes.stream()
            .filter(one -> one.kind() != Draft.Note.Kind.DETAIL)
            .map(one -> "\n" + one.kind() + " " + one.text())
            .collect(Collectors.joining());
  }

  @Test
  void routesWithOneNameShareBreakerAndBulkhead() throws IOException {
    String keys =
        " totalTimeout: $(guessed-time-limiter) circuitBreaker: $(edge-all-breaker) takes: [$(edge-all-bulkhead)]";

    assertThat(importing(SPRING, SHARED))
        .contains(
            "target: payments" + keys,
            "target: news" + keys,
            "failureStatuses: []",
            "countsLimited: true",
            "guessed-time-limiter: 1s",
            "guessed-bulkhead-size: 25",
            "{name: all size: $(guessed-bulkhead-size) whenEmpty: fail}")
        .doesNotContain("left out");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {name: CircuitBreaker}                                          | circuitBreaker: $(edge-two-breaker)
          {name: CircuitBreaker, args: {statusCodes: [BAD_GATEWAY, 500]}} | failureStatuses: [500 502]
          {name: CircuitBreaker, args: {fallbackUri: "forward:/sorry"}}   | fallback: $(guessed-fallback-of-route)
          CircuitBreaker=all, CircuitBreaker=inner                        | GAP Only the first CircuitBreaker
          Retry=2, CircuitBreaker=all                                     | GAP A Retry before
          CircuitBreaker=x9Kq7Zp2Lm4Vb8Rt6Yw3                             | $(edge-guard-1-breaker)
          CircuitBreaker=xKqZpLmVbRtYwQzJ                                 | $(edge-guard-1-breaker)
          CircuitBreaker=defaultCircuitBreaker                            | name: defaultCircuitBreaker
          """)
  void readsTheFilter(String filters, String expected) throws IOException {
    assertThat(importing(SPRING, ROUTES.formatted(filters))).contains(expected);
  }

  @Test
  void instanceInheritsFromItsBaseAndTheDefault() throws IOException {
    assertThat(importing(SPRING, SHARED + INSTANCES.formatted("all")))
        .contains(
            "slidingWindowSize: 10 minimumNumberOfCalls: 10 failureRateThreshold: 30% waitDurationInOpenState: 5s",
            "size: 7 maxWait: 20ms}", "totalTimeout: 3s");
  }

  @Test
  void bulkheadAndTimeLimiterCanBeDisabled() throws IOException {
    assertThat(
            importing(
                SPRING,
                SHARED
                    + "spring.cloud.circuitbreaker: {bulkhead.resilience4j.enabled: false, resilience4j.disable-time-limiter: true}"))
        .contains("circuitBreaker")
        .doesNotContain("takes:", "totalTimeout");
  }

  @Test
  void serviceGuardsOnlyTheCallThatAnInstanceIsNamedAfter() throws IOException {
    String caller = SPRING + ", environment: {PAY_URL: 'http://payments', NEWS_URL: 'http://news'}";

    assertThat(importing(caller, INSTANCES.formatted("newsClient")))
        .containsOnlyOnce("circuitBreaker: $(")
        .contains("named after: edge to news");
    assertThat(importing(caller, INSTANCES.formatted("backend")))
        .doesNotContain("circuitBreaker")
        .contains("no file shows their calls: edge");
  }

  @ParameterizedTest
  @CsvSource({
    "paynts, DEFECT A gateway addresses a service that does not exist: paynts (maybe payments) in edge /pay.",
    "billing, GAP Routes to hosts that no file describes are left out: edge /pay.",
    "billing.example, GAP Routes to hosts that no file describes are left out: edge /pay."
  })
  void namesARouteToAnUnknownHost(String host, String note) throws IOException {
    assertThat(importing(SPRING, SHARED.replace("payments", host))).contains(note);
  }

  @Test
  void readsEnvoysRoutesEachWithItsLimits() throws IOException {
    assertThat(importing(ENVOY, LISTENERS))
        .contains(
            "preset: envoy maxConnections: 40 queue: {capacity: 5}",
            "target: payments timeout: 2500ms connectTimeout: 250ms retries: {max: 3 retryOn: [reset] statuses: [502 503 504] perTryTimeout: 1s}",
            "target: news timeout: none retries: {max: 1 retryOn: [connect-failure]}",
            "DEFECT An earlier route takes all requests of a route to: payments",
            "outlier_detection of edge");
  }

  @Test
  void anyValueGivesAValidScenario() throws IOException {
    Random random = new Random(67);
    List<String> values =
        List.of("0", "-1", "0.0001s", "99999999999", "''", "[]", "{a: b}", "default", "101", "$X");
    for (int i = 0; i < 60; i++) {
      String file = i % 2 == 0 ? LISTENERS : SHARED + INSTANCES.formatted("all");
      String changed =
          Pattern.compile("(?<=: )[\\w./-]+")
              .matcher(file)
              .replaceAll(
                  value ->
                      random.nextInt(5) > 0
                          ? "$0"
                          : Matcher.quoteReplacement(values.get(random.nextInt(values.size()))));

      assertThat(importing(i % 2 == 0 ? ENVOY : SPRING, changed)).as(changed).contains("topology");
    }
  }

  @ParameterizedTest
  @CsvSource({"UNKNOWN", "/own"})
  void gaugeGivesTheSizeOfTheBulkhead(String pathOfGateway) throws IOException {
    String timer =
        """
    # TYPE process_uptime_seconds gauge
        process_uptime_seconds 1000
    http_server_requests_seconds_count{uri="%1$s"} 5000
    http_server_requests_seconds_sum{uri="%1$s"} 50
    """;
    Path edge =
        Files.writeString(
            folder.resolve("edge.prom"),
            timer.formatted(pathOfGateway)
                + "resilience4j_bulkhead_max_allowed_concurrent_calls{name=\"allRoutes\"} 40\n");
    Path news = Files.writeString(folder.resolve("news.prom"), timer.formatted("/news/today"));

    assertThat(importing(SPRING, ROUTES.formatted("CircuitBreaker=allRoutes"), edge, news))
        .contains("{name: allRoutes size: 40 whenEmpty: fail}");
  }

  @Test
  void factsTieAnInstanceToACallAndCorrectIt() throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("out")).resolve("system.yaml"),
        "services: {edge: {calls: {news: {timeout: 8s, breaker: {name: backend, window: 4}}}}}");

    assertThat(importing(SPRING, INSTANCES.formatted("backend")))
        .contains("timeout: 8s", "slidingWindowSize: 4", "failureRateThreshold: 30%", "size: 7")
        .doesNotContain("totalTimeout", "left out");
  }

  @Test
  void factsCorrectARoute() throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("out")).resolve("system.yaml"),
        "services: {edge: {calls: {news: {timeout: 8s, optional: true, breaker: {name: all, window: 4}}}}}");

    assertThat(importing(SPRING, SHARED))
        .contains("timeout: 8s", "slidingWindowSize: 4", "fallback: true")
        .containsOnlyOnce("totalTimeout");
  }

  private Path controller() throws IOException {
    return Files.writeString(
        folder.resolve("in.yaml"),
        """
    {apiVersion: v1, kind: ConfigMap, metadata: {name: own}, data: {a.conf: 'server { location / { proxy_pass http://web; proxy_read_timeout 900s; } }'}}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    ---
    {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: acme/web}]}}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: edge}
    spec:
      template:
        spec:
          containers: [{name: a, image: registry.k8s.io/ingress-nginx/controller, volumeMounts: [{name: own, mountPath: /etc/nginx/own}]}]
          volumes: [{name: own, configMap: {name: own}}]
    """);
  }

  @Test
  void ingressControllerHasTheRoutesOfItsMountedFiles() throws IOException {
    assertThat(importing(List.of(controller()))).contains("preset: nginx", "timeout: 900s");
  }

  @ParameterizedTest
  @CsvSource({"/", "/shop"})
  void mountedRoutesJoinThoseOfIngresses(String path) throws IOException {
    Path shop =
        Files.writeString(
            folder.resolve("shop.yaml"),
            """
    {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: shop}, ports: [{port: 80}]}}
    ---
    {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: a, image: acme/shop}]}}}}
    ---
    {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: shop}, spec: {ingressClassName: nginx, rules: [{host: shop.example, http: {paths: [{path: %s, backend: {service: {name: shop}}}]}}]}}
    """
                .formatted(path));

    assertThat(importing(List.of(controller(), shop)))
        .contains(
            "preset: ingress-nginx",
            "target: web timeout: 900s",
            "target: shop",
            "web-users",
            "shop-users")
        .containsOnlyOnce("900s")
        .doesNotContain("No request reaches");
  }

  private void state(String facts) throws IOException {
    Files.writeString(Files.createDirectory(folder.resolve("out")).resolve("system.yaml"), facts);
  }

  @ParameterizedTest
  @CsvSource({"/pay/now, true", "/summary, false"})
  void routeGuardsOnlyThePathsThatItTakes(String path, boolean isGuarded) throws IOException {
    state(
        "services: {edge: {kind: server, paths: {%s: {rate: 5/s, calls: {payments: {}}}}}}"
            .formatted(path));

    String text = importing(SPRING, SHARED);

    String endpoint = text.substring(text.indexOf("path: " + path));
    assertThat(endpoint.contains("$(edge-all-breaker)")).as(text).isEqualTo(isGuarded);
    assertThat(text.contains("without the routes' breakers: edge" + path)).isEqualTo(!isGuarded);
  }

  @Test
  void warnsThatARouteForAllPathsMayNotTakeAnEndpoint() throws IOException {
    state("services: {edge: {kind: server, paths: {/summary: {rate: 5/s, calls: [news]}}}}");

    assertThat(importing(SPRING, SHARED.replace("/news/**", "/**")))
        .contains("may be a gateway's own endpoints: edge/summary");
  }

  @ParameterizedTest
  @CsvSource({"'', true", "'rate: 1/s,', false"})
  void endpointWithoutLoadReachesNothing(String rest, boolean isUnreached) throws IOException {
    state(
        "services: {edge: {kind: server, %s paths: {/pay: {rate: 5/s, neverCalls: [news]}}}}"
            .formatted(rest));

    String text = importing(SPRING, SHARED);

    assertThat(text.contains("No request reaches news,")).as(text).isEqualTo(isUnreached);
  }

  @Test
  void gatewayThatIsStatedAsAServerKeepsItsBreaker() throws IOException {
    state("services: {edge: {kind: server}}");

    assertThat(importing(SPRING, SHARED))
        .contains("circuitBreaker: $(edge-all-breaker)")
        .doesNotContain("model: balancer");
  }
}
