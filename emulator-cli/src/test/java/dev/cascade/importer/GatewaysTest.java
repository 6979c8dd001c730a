package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.graph.SystemGraph;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each route of a gateway is a path of its own, and only entries get users (issue 48). */
@Tag("incident")
class GatewaysTest {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());
  private static final String SERVERS =
      """
      services:
        web: {image: acme/web, expose: [80]}
        api: {image: acme/api, expose: [80]}
        db: {image: postgres}
      """;
  private static final String NGINX =
      "server { location / { proxy_pass http://web; } location ~ ^/api(/.*)?$ { proxy_pass http://api:80$1; proxy_read_timeout 3s; proxy_next_upstream_tries 3; } }";
  private static final String EDGE =
      "  edge: {image: nginx, volumes: ['./a.conf:/etc/nginx/conf.d/a.conf']}\n";
  private static final String SPRING =
      "{spring.cloud.gateway: {default-filters: [Retry=2], routes: [{uri: 'lb://API', predicates: [Path=/api/**], metadata: {response-timeout: 3000}}, {uri: '${WEB:http://web}', predicates: [Path=/**]}]}}";
  private static final List<String> BOTH = List.of("[edge] api/api/request", "[edge] web/request");

  @TempDir Path folder = Path.of("");

  private Importer.Plan plan;
  private String text = "";

  /** Imports a manifest beside some files, whose names and texts alternate. */
  private ScenarioFile importing(String manifest, String... files) throws IOException {
    for (int i = 0; i < files.length; i += 2) {
      Files.createDirectories(folder.resolve(files[i]).getParent());
      Files.writeString(folder.resolve(files[i]), files[i + 1]);
    }
    plan =
        new Importer(folder.resolve("out"), READER, stage -> {})
            .plan(
                List.of(Files.writeString(folder.resolve("in.yaml"), manifest)),
                InputStream.nullInputStream());
    text = plan.text().with(List.of());
    ScenarioFile file = READER.read(new ScenarioSource("scenario.yaml", text), Overrides.NONE);
    assertThat(file.warnings()).isEmpty();
    return file;
  }

  private List<String> loads() {
    return plan.loads().stream()
        .map(one -> one.proxies() + " " + one.target() + one.path())
        .toList();
  }

  private Set<String> callees(String name) {
    return Calls.callees(plan.merge().draft(), plan.merge().draft().service(name));
  }

  private String notes(Draft.Note.Kind kind) {
    return plan.merge().draft().notes.stream()
        .filter(one -> one.kind() == kind)
        .map(Draft.Note::text)
        .collect(Collectors.joining("\n"));
  }

  static Stream<Arguments> gateways() {
    return Stream.of(
        Arguments.of(
            "image: caddy, volumes: ['./c:/etc/caddy']",
            "c/Caddyfile",
            """
            {
              email a@b.example
            }
            (twice) {
              lb_retries {args[0]}
            }
            {$SITE} {
              reverse_proxy {$WEB:web}:80 {
                import twice 2
              }
              handle_path /api/* {
                reverse_proxy api:80 {
                  import twice 2
                  transport http {
                    response_header_timeout 3s
                  }
                }
              }
            }
            """),
        Arguments.of(
            "image: kong, volumes: ['./k.yml:/home/kong/temp.yml']",
            "k.yml",
            """
            _format_version: '3.0'
            services:
              - {name: a, url: 'http://user:secret@web', retries: 2, routes: [{paths: [/]}]}
              - {name: b, host: pool, retries: 2, read_timeout: 3000}
              - {name: c, host: api, routes: [{paths: [/off]}], plugins: [{name: request-termination}]}
            routes: [{service: b, paths: ['~/api/.*']}]
            upstreams: [{name: pool, targets: [{target: 'api:80'}]}]
            """),
        Arguments.of("build: ./gw", "gw/src/main/resources/application.yml", SPRING),
        Arguments.of("image: acme/shop-gw", "shop-gw/src/main/resources/application.yaml", SPRING),
        Arguments.of(
            "image: acme/gw, volumes: ['./a:/config/application.properties']",
            "a",
            """
            spring.cloud.gateway.server.webflux.default-filters[0].name=Retry
            spring.cloud.gateway.server.webflux.default-filters[0].args.retries=2
            spring.cloud.gateway.server.webflux.routes[0].uri=http://web
            spring.cloud.gateway.server.webflux.routes[0].order=1
            spring.cloud.gateway.server.webflux.routes[1].uri=lb://api
            spring.cloud.gateway.server.webflux.routes[1].predicates[0]=Path=/api/**
            spring.cloud.gateway.server.webflux.routes[1].metadata.response-timeout=3000
            """),
        Arguments.of(
            "image: acme/gw, env_file: a.env",
            "a.env",
            """
            SPRING_CLOUD_GATEWAY_DEFAULTFILTERS_0=Retry=2
            SPRING_CLOUD_GATEWAY_ROUTES_0_URI=http://api
            SPRING_CLOUD_GATEWAY_ROUTES_0_PREDICATES_0_=Path=/api/**
            SPRING_CLOUD_GATEWAY_ROUTES_0_METADATA_RESPONSE_TIMEOUT=3000
            SPRING_CLOUD_GATEWAY_ROUTES_1_URI=http://web
            """));
  }

  @ParameterizedTest
  @MethodSource("gateways")
  void eachRouteGetsItsLoadAndItsLimits(String service, String name, String file)
      throws IOException {
    importing(
        SERVERS + "  edge: {" + service + ", ports: [80], mem_limit: 1g, depends_on: [db]}",
        name,
        file);

    assertThat(loads()).isEqualTo(BOTH);
    assertThat(callees("edge")).containsExactly("api", "web");
    assertThat(text)
        .contains("target: api, timeout: 3s}", "retries: {max: 2}")
        .doesNotContain("secret");
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("gateways")
  void damagedFilesStillGiveValidScenarios(String service, String name, String file)
      throws IOException {
    Random random = new Random(48);
    for (int i = 0; i < 25; i++) {
      int at = random.nextInt(file.length());
      String damaged =
          new StringBuilder(file)
              .replace(
                  at,
                  at + random.nextInt(4),
                  List.of("", "{", " }", "*", "0", "-", "/", ",")
                      .get(name.endsWith(".env") ? 0 : random.nextInt(8)))
              .toString();
      importing(SERVERS + "  edge: {" + service + ", ports: [80]}", name, damaged);

      assertThat(loads()).as(damaged).isNotEmpty();
    }
  }

  @Test
  void anActiveProfileReplacesTheRoutes() throws IOException {
    String other =
        "\n---\n{spring: {config.activate.on-profile: %s, cloud.gateway.routes: [{uri: 'lb://%s'}]}}";
    importing(
        SERVERS + "  edge: {build: ., environment: [SPRING_PROFILES_ACTIVE=docker]}",
        "src/main/resources/application.yml",
        SPRING + other.formatted("docker", "api") + other.formatted("dev", "web"));

    assertThat(loads()).containsExactly("[edge] api/request");
  }

  @Test
  void readsTheLabelsOfTraefik() throws IOException {
    importing(
        """
        services:
          edge: {image: traefik, ports: [80], command: --serversTransport.forwardingTimeouts.responseHeaderTimeout=3s}
          api: {image: acme/api, labels: ['traefik.http.routers.a.rule=Host(`a.example`) && PathPrefix(`/api`)']}
          web:
            image: acme/web
            labels:
              traefik.http.routers.w.rule: Host(`a.example`)
              traefik.http.routers.w.middlewares: again@docker
              traefik.http.middlewares.again.retry.attempts: 3
        """);

    assertThat(loads()).isEqualTo(BOTH);
    assertThat(text).contains("timeout: 3s", "retries: {max: 2}");
  }

  @Test
  void aProxyThatIsNotPublishedStillRoutes() throws IOException {
    importing(SERVERS + EDGE, "a.conf", NGINX);

    assertThat(loads()).isEqualTo(BOTH);
  }

  @ParameterizedTest
  @CsvSource({"http://edge/api/v1, 10, 0", "http://edge, 5, 5"})
  void aServiceCallsThroughTheProxy(String url, double api, double web) throws IOException {
    ScenarioFile file =
        importing(
            SERVERS
                + EDGE
                + "  shop: {image: acme/shop, ports: [80], environment: [BACKEND_URL="
                + url
                + "]}",
            "a.conf",
            NGINX);

    SystemGraph graph = SystemGraph.of(file.scenario());
    assertThat(loads()).containsExactly("[] shop/request");
    assertThat(callees("shop")).containsExactly("edge");
    assertThat(
            Stream.of("api", "web")
                .map(
                    name ->
                        graph.demandsOn(name).stream().mapToDouble(one -> one.perSecond()).sum()))
        .containsExactly(api, web);
  }

  @Test
  void aServerBehindAProxyDoesNotCallItselfThroughIt() throws IOException {
    ScenarioFile file =
        importing(
            SERVERS.replace("acme/web", "acme/web, environment: [BACKEND_URL=http://edge]") + EDGE,
            "a.conf",
            NGINX);

    SystemGraph graph = SystemGraph.of(file.scenario());
    assertThat(loads()).isEqualTo(BOTH);
    assertThat(
            Stream.of("api", "web")
                .map(
                    name ->
                        graph.demandsOn(name).stream().mapToDouble(one -> one.perSecond()).sum()))
        .containsExactly(20.0, 10.0);
  }

  private static String object(String kind, String metadata, String body) {
    return "---\napiVersion: v1\nkind: %s\nmetadata: {name: %s}\n%s\n"
        .formatted(kind, metadata, body);
  }

  private static String pod(String name, String image, String others) {
    return object(
            "Deployment",
            name,
            "spec: {template: {metadata: {labels: {app: %s}}, spec: {volumes: [{name: c, configMap: {name: %s-files}}], containers: [{name: main, image: %s, ports: [{containerPort: 80}], volumeMounts: [{name: c}]}%s]}}}"
                .formatted(name, name, image, others))
        + object(
            "Service", name, "spec: {selector: {app: %s}, ports: [{port: 80}]}".formatted(name));
  }

  private static String cluster() {
    return pod("web", "acme/web", "") + pod("api", "acme/api", "");
  }

  private static String ingress(String ingressClass, String target, String annotations) {
    return object(
        "Ingress",
        "to-"
            + target
            + ", annotations: {"
            + annotations.replace("@", "nginx.ingress.kubernetes.io/")
            + "}",
        "spec: {ingressClassName: %s, rules: [{http: {paths: [{path: /, backend: {service: {name: %s}}}]}}]}"
            .formatted(ingressClass, target));
  }

  @ParameterizedTest
  @CsvSource({"alb, [edge]", "nginx, '[ingress, edge]'", "kong, '[ingress, edge]'"})
  void aProxyWithASidecarRoutesBehindAnIngress(String ingressClass, String way) throws IOException {
    importing(
        cluster()
            + pod("edge", "nginx", ", {name: logs, image: acme/shipper}")
            + object("ConfigMap", "edge-files", "data: {a.conf: '" + NGINX + "'}")
            + ingress(ingressClass, "edge", ""));

    assertThat(loads()).containsExactly(way + " api/api/request", way + " web/request");
  }

  @Test
  void anApplicationDoesNotCallTheOtherRoutesOfItsOwnProxy() throws IOException {
    importing(
        pod("api", "acme/api", "")
            + pod("web", "nginx", ", {name: app, image: acme/web}")
            + object(
                "ConfigMap",
                "web-files",
                "data: {a.conf: '" + NGINX.replace("//web", "//127.0.0.1:3000") + "'}")
            + ingress("alb", "web", ""));

    assertThat(loads()).containsExactly("[] web/request", "[] api/request");
    assertThat(callees("web")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"edge", "shop-settings"})
  void springReadsAConfigMapThatIsNotMounted(String name) throws IOException {
    importing(
        cluster()
            + pod("edge", "acme/gw, env: [{name: SPRING_PROFILES_ACTIVE, value: k8s}]", "")
            + object(
                "ConfigMap",
                name,
                "data: {application.yaml: \"{other: 'http://wbe.shop.svc', "
                    + SPRING.substring(1)
                    + "\"}"));

    assertThat(loads()).isEqualTo(BOTH);
    assertThat(notes(Draft.Note.Kind.DEFECT)).contains("wbe (maybe web)");
  }

  @ParameterizedTest
  @CsvSource({
    "webb, DEFECT, webb (maybe web)",
    "billing, GAP, Ingress to-billing",
    "web2, GAP, Ingress to-web2"
  })
  void notesARouteToAMissingService(String name, Draft.Note.Kind kind, String words)
      throws IOException {
    importing(cluster() + ingress("nginx", name, ""));

    assertThat(notes(kind)).contains(words);
  }

  @Test
  void aRedirectOfAnAwsBalancerIsNoMissingService() throws IOException {
    importing(
        cluster()
            + ingress(
                "alb",
                "webs",
                "alb.ingress.kubernetes.io/actions.webs: '{\"type\":\"redirect\"}'"));

    assertThat(notes(Draft.Note.Kind.DEFECT) + notes(Draft.Note.Kind.GAP)).doesNotContain("webs");
  }

  @Test
  void notesAProxyWithoutItsFiles() throws IOException {
    importing(SERVERS + "  edge: {image: nginx, ports: [80], depends_on: [db]}");

    assertThat(callees("edge")).isEmpty();
    assertThat(notes(Draft.Note.Kind.GAP)).contains("themselves: edge");
  }

  @ParameterizedTest
  @CsvSource({"router, 2.5", "payment-gateway, 10"})
  void aGatewayWithRoutesInItsCodeDividesItsRequests(String name, double each) throws IOException {
    ScenarioFile file =
        importing(
            SERVERS
                + "  a: {image: acme/a}\n  b: {image: acme/b}\n  "
                + name
                + ": {image: acme/c, ports: [80], links: [web, api, a, b, db]}");

    SystemGraph graph = SystemGraph.of(file.scenario());
    assertThat(Stream.of("api", "db").map(one -> graph.demandsOn(one).get(0).perSecond()))
        .containsExactly(each, 10.0);
  }

  @Test
  void refusesStoresAlone() throws IOException {
    Path file = Files.writeString(folder.resolve("in.yaml"), "services: {db: {image: postgres}}");
    Importer importer = new Importer(folder.resolve("out"), READER, stage -> {});

    assertThatThrownBy(() -> importer.run(List.of(file), InputStream.nullInputStream()))
        .isInstanceOf(ImportException.class)
        .hasMessageContaining("no server and no worker");
  }

  @Test
  void aCanaryGetsItsWeight() throws IOException {
    importing(
        cluster()
            + ingress("nginx", "api", "@canary: 'true', @canary-weight: '5'")
            + ingress("nginx", "web", ""));

    assertThat(loads()).containsExactly("[ingress] to-web/request");
    assertThat(text).contains("weights: {web: 95, api: 5}");
  }

  @Test
  void aCanaryBehindAHeaderGetsNoLoad() throws IOException {
    importing(
        cluster()
            + ingress("nginx", "web", "")
            + ingress("nginx", "api", "@canary: 'true', @canary-by-header: env"));
    assertThat(loads()).containsExactly("[ingress] web/request");

    importing(
        cluster()
            + object(
                "HTTPRoute",
                "shop",
                "spec: {rules: [{matches: [{headers: [{name: env, value: a}]}], backendRefs: [{name: api}]}, {backendRefs: [{name: web}]}]}"));
    assertThat(loads()).containsExactly("[] web/request");
  }

  @Test
  void readsTheAnnotationsOfAnIngressWithoutAClass() throws IOException {
    importing(
        cluster()
            + ingress(
                "null",
                "web",
                "@proxy-read-timeout: '2', @proxy-next-upstream-tries: '5', @limit-rps: '5'"));

    assertThat(text).contains("timeout: 2s", "retries: {max: 4}");
    assertThat(notes(Draft.Note.Kind.GAP)).contains("limit-rps of Ingress to-web");
  }

  @Test
  void readsTheLimitsOfAnHttpRoute() throws IOException {
    importing(
        cluster()
            + object(
                "HTTPRoute",
                "shop",
                """
                spec:
                  rules:
                    - {backendRefs: [{name: web}], timeouts: {request: 9s, backendRequest: 2s}, retry: {attempts: 3, codes: [503]}}
                    - {backendRefs: [{name: api}], timeouts: {request: 3s}, matches: [{path: {value: /api}}]}
                """));

    assertThat(loads()).containsExactly("[ingress] api/api/request", "[ingress] web/request");
    assertThat(text)
        .contains(
            "target: api, timeout: 3s}",
            "target: web, timeout: 9s, retries: {max: 3",
            "max: 3",
            "statuses: [503]",
            "perTryTimeout: 2s");
  }

  @ParameterizedTest
  @CsvSource({"ports, app-history, false", "expose, app-web, true"})
  void onlyExposedServersOrTheLikeliestGetUsers(String key, String entry, boolean isGuessed)
      throws IOException {
    importing(
        """
        services:
          app-history: {image: acme/a, %s: [80], links: [db]}
          app-matching: {image: acme/b, expose: [80], links: [db]}
          app-web: {image: acme/c, expose: [80], links: [db]}
          db: {image: postgres, ports: [5432]}
        """
            .formatted(key));

    assertThat(loads()).containsExactly("[] " + entry + "/request");
    assertThat(notes(Draft.Note.Kind.GAP).contains("expose no service")).isEqualTo(isGuessed);
  }

  @ParameterizedTest
  @CsvSource({"''", "'jobs: {image: acme/jobs, links: [mq, db]}'"})
  void workersAndStoresGetNoUsers(String worker) throws IOException {
    importing(
        "services: {db: {image: postgres, ports: [5432]}, mq: {image: rabbitmq}, " + worker + "}");

    assertThat(text).doesNotContain("-users");
  }
}
