package dev.cascade.cli;

import static dev.cascade.cli.StandInPrometheus.STEPS;
import static dev.cascade.cli.StandInPrometheus.STEP_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.cascade.cli.StandInPrometheus.Answer;
import dev.cascade.importer.Prediction;
import dev.cascade.importer.fit.Erlang;
import dev.cascade.random.DurationText;
import dev.cascade.random.Hash64;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Imports from metrics whose true system is known. Names and labels are as their makers document.
 */
@Tag("incident")
class ImportMetricsTest {
  private static final String SERVER = "http_server_request_duration_seconds";
  private static final String CLIENT = "http_client_request_duration_seconds";

  private static final String DATABASE = "db_client_operation_duration_seconds";

  private static final String COMPOSE =
      """
      services:
        web:
          image: example/web
          ports: ["8080:8080"]
          environment: {STOCK_URL: "http://stock:8080", DATABASE_URL: "postgres://db:5432/shop"}
        stock: {image: example/stock}
        db: {image: "postgres:16"}
      """;

  private static final String DEPLOYMENT =
      """
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: NAME, namespace: shop}
      spec:
        selector: {matchLabels: {app: NAME}}
        template:
          metadata: {labels: {app: NAME}}
          spec: {containers: [{name: main, image: example/NAME, ports: [{containerPort: 8080}]}]}
      """;

  private static final IntToDoubleFunction CART = load(12, 1);
  private static final IntToDoubleFunction BUY = load(4, 2);
  private static final IntToDoubleFunction ABOUT = load(8, 3);

  @TempDir Path folder = Path.of("");
  private final StandInPrometheus server = new StandInPrometheus();
  private String files = COMPOSE;
  private JsonNode printed = new ObjectMapper().createObjectNode();

  ImportMetricsTest() throws IOException {}

  @AfterEach
  void stop() {
    server.close();
  }

  /** A load that rises to a peak and falls, and varies by a tenth in its own way. */
  private static IntToDoubleFunction load(double peak, long seed) {
    return step ->
        peak
            * (0.25 + 0.75 * StrictMath.pow(StrictMath.sin(Math.PI * step / STEPS), 4))
            * (0.95 + Math.floorMod(Hash64.combine(seed, step), 1000) / 1e4);
  }

  private static boolean isPeak(int step) {
    return Math.abs(step - STEPS / 2) <= 4;
  }

  /** /cart calls stock twice and makes a quick query, /buy makes a slow one, /about makes none. */
  private void shop(IntToDoubleFunction aboutSeconds) {
    IntToDoubleFunction queries = step -> CART.applyAsDouble(step) + BUY.applyAsDouble(step);
    server.timer(SERVER, "job=web http_route=/cart/{id}", CART, any -> 0.075);
    server.timer(SERVER, "job=web http_route=/buy", BUY, any -> 0.120);
    server.timer(SERVER, "job=web http_route=/about", ABOUT, aboutSeconds);
    server.timer(SERVER, "job=web http_route=/healthz", any -> 1, any -> 0.001);
    server.timer(
        CLIENT, "job=web server_address=stock", step -> 2 * CART.applyAsDouble(step), any -> 0.020);
    server.timer(
        SERVER, "job=stock http_route=/level", step -> 2 * CART.applyAsDouble(step), any -> 0.020);
    server.timer(SERVER, "job=stock http_route=/audit", load(1, 4), any -> 0.020);
    server.timer(
        DATABASE, "job=web db_system_name=postgresql db_collection_name=carts", CART, any -> 0.005);
    server.timer(
        DATABASE, "job=web db_system_name=postgresql db_collection_name=orders", BUY, any -> 0.080);
    server.add(
        "process_cpu_seconds_total",
        "job=web",
        step -> 0.05 + 0.004 * (queries.applyAsDouble(step) + ABOUT.applyAsDouble(step)));
    server.timer(SERVER, "job=billing http_route=/invoices", load(50, 5), any -> 0.3);
  }

  private Cli.Said ask(String... more) {
    Cli cli = new Cli(folder);
    List<String> all =
        new ArrayList<>(
            List.of(
                "import",
                "--prometheus",
                server.address() + "/prom/",
                "--range",
                STEPS * STEP_SECONDS + "s",
                "--step",
                STEP_SECONDS + "s",
                "--until",
                "" + StandInPrometheus.UNTIL,
                "--out",
                folder.resolve("out").toString()));
    if (!files.isEmpty()) {
      all.add(cli.file("system.yaml", files));
    }
    all.addAll(List.of(more));
    return cli.call(all.toArray(String[]::new));
  }

  private JsonNode imported(String... more) throws IOException {
    List<String> all = new ArrayList<>(List.of(more));
    all.addAll(List.of("-o", "json"));
    Cli.Said said = ask(all.toArray(String[]::new));
    assertThat(said.code()).as(said.err()).isZero();
    printed = new ObjectMapper().readTree(said.out());
    return new YAMLMapper().readTree(folder.resolve("out/scenario.yaml").toFile());
  }

  private static JsonNode named(JsonNode tree, String name) {
    List<JsonNode> found = new ArrayList<>();
    collect(tree, name, found);
    assertThat(found).as("%s in %s", name, tree).isNotEmpty();
    return found.get(0);
  }

  private static void collect(JsonNode tree, String name, List<JsonNode> found) {
    if (tree.path("name").asText().equals(name) && !tree.has("target")) {
      found.add(tree);
    }
    tree.forEach(inner -> collect(inner, name, found));
  }

  /** The mean of a duration, of a lognormal distribution, or of a mixture. */
  private static double millis(JsonNode time) {
    if (time.has("parts")) {
      return time.get("parts")
          .valueStream()
          .mapToDouble(part -> part.get("weight").asDouble() / 100 * millis(part.get("of")))
          .sum();
    }
    if (time.isObject()) {
      double sigma = StrictMath.log(millis(time.get("p99")) / millis(time.get("p50"))) / 2.326;
      return millis(time.get("p50")) * StrictMath.exp(sigma * sigma / 2);
    }
    return (double) DurationText.parse(time.asText()).toNanos() / 1e6;
  }

  private static List<String> loads(JsonNode scenario) {
    return scenario.at("/spec/load").findValuesAsText("path");
  }

  @ParameterizedTest(name = "native histograms: {0}")
  @ValueSource(booleans = {false, true})
  void fitsCallsTimesAndCpuOfEachPath(boolean isNative) throws IOException {
    server.isNative = isNative;
    shop(any -> 0.030);

    JsonNode scenario = imported();

    assertThat(printed.get("services").toString()).isEqualTo("[\"web\",\"stock\",\"db\"]");
    assertThat(loads(scenario)).containsExactlyInAnyOrder("/cart/id", "/buy", "/about", "/audit");
    JsonNode cart = named(scenario, "cart-id");
    assertThat(cart.get("calls").findValuesAsText("path"))
        .containsExactlyInAnyOrder("/level", "/query.web-cart-id");
    assertThat(cart.findValue("repeat").asInt()).isEqualTo(2);
    assertThat(named(scenario, "about").has("calls")).isFalse();
    assertThat(printed.get("notes").toString()).doesNotContain("The load hardly varies");
    // Times and the weights of mixtures have two digits, so each is up to 2.5 % off.
    assertThat(millis(cart.get("cpu"))).isCloseTo(4, withinPercentage(5));
    assertThat(millis(named(scenario, "about").get("hold"))).isCloseTo(26, withinPercentage(5));
    assertThat(millis(named(scenario, "query-web-buy").get("hold")))
        .isCloseTo(80, withinPercentage(5));
    assertThat(millis(named(scenario, "query-web-cart-id").get("hold")))
        .isCloseTo(5, withinPercentage(5));
    assertThat(scenario.at("/metadata/doubts").isMissingNode())
        .as(scenario.get("metadata").toString())
        .isTrue();
    assertThat(printed.get("prediction").findValuesAsText("service"))
        .containsExactly("db", "stock", "web");
    double peak =
        IntStream.rangeClosed(0, STEPS - 6)
            .mapToDouble(
                from -> IntStream.range(from, from + 6).mapToDouble(CART).average().orElseThrow())
            .max()
            .orElseThrow();
    assertThat(
            Double.parseDouble(
                scenario
                    .at("/spec/load")
                    .valueStream()
                    .filter(load -> load.get("path").asText().equals("/cart/id"))
                    .findFirst()
                    .orElseThrow()
                    .get("rate")
                    .asText()
                    .replace("/s", "")))
        .isCloseTo(peak, withinPercentage(3));
  }

  @Tag("long")
  @Test
  void saysThatItPredictsBadlyAndTheAuditRepeatsIt() throws IOException {
    shop(step -> isPeak(step) ? 0.9 : 0.030);

    Cli.Said said = ask();

    assertThat(said.out())
        .contains("predicted BADLY for 1 of 3 services")
        .containsPattern("web .* LARGE");
    assertThat(said.out().lines())
        .hasSizeLessThan(24)
        .allMatch(line -> line.length() <= 80 || line.contains(folder.toString()));
    Cli.Said audit =
        new Cli(folder)
            .keeping(
                "audit",
                folder.resolve("out/scenario.yaml").toString(),
                "--only",
                "stock",
                "--remedies",
                "0",
                "-o",
                "json");
    assertThat(audit.out())
        .contains("Treat this finding with caution. For web at its peak, the model predicts a p");
  }

  @Test
  void marksCallsAsGuessedWhenThePathsCannotBeToldApart() throws IOException {
    server.timer(SERVER, "job=web http_route=/cart", CART, any -> 0.05);
    server.timer(SERVER, "job=web http_route=/buy", CART, any -> 0.05);
    server.timer(CLIENT, "job=web server_address=stock", CART, any -> 0.01);

    JsonNode scenario = imported();

    assertThat(named(scenario, "buy").findValue("share").asText()).startsWith("$(guessed-");
    assertThat(printed.get("notes").toString())
        .contains("do not tell which paths make these calls", "web to stock");
  }

  @Test
  void findsThreadsByTheGrowthOfWaiting() throws IOException {
    IntToDoubleFunction rate = load(34, 6);
    server.timer(SERVER, "job=web http_route=/cart", rate, any -> 0.3);
    // Four threads with 100 ms of work; times that vary little wait half as long as in M/M/4.
    server.timer(
        CLIENT,
        "job=web server_address=stock",
        rate,
        step -> 0.1 * (1 + (Erlang.slowdown(0.1 * rate.applyAsDouble(step), 4) - 1) * 0.55));

    assertThat(named(imported(), "stock").at("/config/threads").asInt()).isEqualTo(4);
  }

  @Test
  void tellsOwnErrorsFromThoseThatAFallbackHides() throws IOException {
    server.timer(SERVER, "job=web http_route=/cart", CART, any -> 0.05);
    for (String metric : List.of(CLIENT + " job=web server_address=stock", SERVER + " job=stock")) {
      String[] parts = metric.split(" ", 2);
      server.timer(
          parts[0],
          parts[1] + " http_response_status_code=200",
          step -> 0.9 * CART.applyAsDouble(step),
          any -> 0.01);
      server.timer(
          parts[0],
          parts[1] + " http_response_status_code=503",
          step -> 0.1 * CART.applyAsDouble(step),
          any -> 0.01);
    }

    JsonNode scenario = imported();

    assertThat(named(scenario, "stock").findValue("errorRate").asText()).isEqualTo("10%");
    assertThat(named(scenario, "cart").at("/calls/0/fallback").asBoolean()).isTrue();
    assertThat(named(scenario, "cart").has("errorRate")).isFalse();
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      istio_request_duration_milliseconds | reporter=destination destination_workload=NAME destination_workload_namespace=shop | istio_request_duration_milliseconds | reporter=source source_workload=web source_workload_namespace=shop destination_workload=stock
      response_latency_ms | direction=inbound deployment=NAME namespace=shop | response_latency_ms | direction=outbound deployment=web namespace=shop dst_deployment=stock
      traces_span_metrics_duration_milliseconds | span_kind=SPAN_KIND_SERVER service_name=NAME span_name=GET | traces_service_graph_request_client_seconds | client=web server=stock
      http_server_requests_seconds | application=NAME uri=/items method=GET status=200 | http_client_requests_seconds | application=web client_name=stock.shop.svc.cluster.local uri=/items status=200
      nginx_ingress_controller_request_duration_seconds | service=web namespace=shop path=/ | http_client_request_duration_seconds | job=shop/web server_address=stock.shop
      """)
  void readsEachFamilyOfMetricsAndTheCluster(
      String served, String ofServer, String called, String ofCaller) throws IOException {
    files = DEPLOYMENT.replace("NAME", "web") + DEPLOYMENT.replace("NAME", "stock");
    IntToDoubleFunction calls = step -> 3 * CART.applyAsDouble(step);
    server.timer(served, ofServer.replace("NAME", "web"), CART, any -> 0.1);
    server.timer(
        served,
        ofServer.replace("NAME", "web").replace("=shop", "=test"),
        any -> ofServer.contains("=shop") ? 500 : 0,
        any -> 1);
    if (ofServer.contains("NAME")) {
      server.timer(served, ofServer.replace("NAME", "stock"), calls, any -> 0.02);
    }
    server.timer(called, ofCaller, calls, any -> 0.02);
    for (String pod :
        List.of(
            "pod=stock-6d4cf56db6-x2x7b namespace=shop",
            "pod=stock-6d4cf56db6-k9qwz namespace=shop")) {
      server.add(
          "container_cpu_usage_seconds_total",
          pod + " container=main",
          step -> 0.003 * calls.applyAsDouble(step));
      server.add("container_cpu_usage_seconds_total", pod + " container=istio-proxy", any -> 1);
      server.add("container_cpu_usage_seconds_total", pod, any -> 2);
      server.add("container_memory_working_set_bytes", pod + " container=main", any -> 200 << 20);
      server.add("container_cpu_cfs_periods_total", pod + " container=main", any -> 10);
      server.add("container_cpu_cfs_throttled_periods_total", pod + " container=main", any -> 2);
    }
    server.add(
        "kube_deployment_status_replicas_available", "deployment=stock namespace=shop", any -> 2);

    JsonNode scenario = imported();

    assertThat(loads(scenario)).hasSize(1);
    assertThat(named(scenario, "web").findValue("repeat").asInt()).isEqualTo(3);
    JsonNode stock = named(scenario, "stock");
    assertThat(stock.get("replicas").asInt()).isEqualTo(2);
    assertThat(stock.findValue("base").asText()).isEqualTo("200Mi");
    assertThat(millis(stock.findValue("cpu"))).isCloseTo(6, withinPercentage(5));
    assertThat(printed.get("notes").toString()).contains("throttled it in 20 %");
    assertThat(scenario.at("/metadata/doubts").isMissingNode())
        .as(scenario.get("metadata").toString())
        .isTrue();
  }

  @Test
  void linksCallsByMethodAndKeepsRareOnes() throws IOException {
    IntToDoubleFunction rare = step -> 0.003 * CART.applyAsDouble(step);
    server.timer(SERVER, "job=web http_route=/cart", CART, any -> 0.05);
    server.timer(SERVER, "job=stock http_route=/items http_request_method=GET", ABOUT, any -> 0.01);
    server.timer(SERVER, "job=stock http_route=/items http_request_method=POST", rare, any -> 0.01);
    server.timer(
        CLIENT,
        "job=web server_address=stock url_template=/items http_request_method=POST",
        rare,
        any -> 0.01);

    JsonNode scenario = imported();

    assertThat(loads(scenario)).containsExactlyInAnyOrder("/cart", "/items");
    assertThat(named(scenario, "cart").at("/calls/0").toString()).contains("/items.post", "0.3%");
  }

  @Test
  void leavesOutOtherTeamsSampledSpansAndStreams() throws IOException {
    String mesh = "istio_request_duration_milliseconds";
    server.timer(
        "traces_span_metrics_duration_milliseconds",
        "span_kind=SPAN_KIND_SERVER service_name=web span_name=/sampled",
        load(0.1, 1),
        any -> 0.05);
    server.timer(mesh, "reporter=destination destination_workload=web", CART, any -> 0.05);
    server.timer(
        mesh,
        "reporter=source source_workload=web destination_service_name=PassthroughCluster",
        CART,
        any -> 0.01);
    server.timer(DATABASE, "job=billing server_address=db", ABOUT, any -> 0.01);
    server.timer(SERVER, "job=prod/stock http_route=/level", ABOUT, any -> 0.01);
    server.timer(SERVER, "job=prod/stock http_route=/watch", BUY, any -> 3600);
    server.timer(SERVER, "job=staging/stock http_route=/beta", BUY, any -> 0.01);

    JsonNode scenario = imported();

    assertThat(loads(scenario)).containsExactly("/request");
    assertThat(named(scenario, "stock").findValuesAsText("path")).containsExactly("/level");
    assertThat(printed.get("services")).hasSize(3);
    assertThat(printed.get("notes").toString())
        .contains("stock/watch, as it takes over a minute", "of which prod is the busiest");
  }

  @Test
  void savesNoValuesOfUrlsAndNoNameOfAPort() throws IOException {
    for (char letter = 'a'; letter <= 'p'; letter++) {
      server.timer(
          "http_request_duration_seconds",
          "job=web endpoint=metrics exported_endpoint=/blog/smith" + letter,
          load(1, letter),
          any -> 0.05);
    }
    Path saved = folder.resolve("saved.json");

    assertThat(loads(imported("--save", saved.toString()))).containsExactly("/blog/id");
    assertThat(saved).content().doesNotContain("smith");
  }

  @Test
  void pairsManyPathsThatCannotBeToldApartByTheirTimes() throws IOException {
    IntToDoubleFunction rate = load(1, 1);
    for (char letter = 'a'; letter <= 'h'; letter++) {
      double seconds = 0.01 * (letter - 'a' + 1);
      server.timer(SERVER, "job=web http_route=/page-" + letter, rate, any -> 2 * seconds);
      server.timer(SERVER, "job=stock http_route=/part-" + letter, rate, any -> seconds);
    }
    server.timer(
        CLIENT, "job=web server_address=stock", step -> 8 * rate.applyAsDouble(step), any -> 0.045);

    JsonNode scenario = imported();

    assertThat(loads(scenario)).hasSize(8);
    assertThat(named(scenario, "page-c").get("calls").findValuesAsText("path"))
        .filteredOn(path -> path.startsWith("/part"))
        .containsExactly("/part-c");
  }

  @Test
  void countsAGroupOnceIfItsMembersHaveTimersToo() throws IOException {
    files =
        DEPLOYMENT.replace("name: NAME", "name: web-v1").replace("NAME", "web")
            + DEPLOYMENT.replace("name: NAME", "name: web-v2").replace("NAME", "web")
            + "---\n{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {app: web}, ports: [{port: 8080}]}}\n";
    server.timer(SERVER, "job=web http_route=/cart", CART, any -> 0.05);
    for (String version : List.of("v1", "v2")) {
      server.timer(
          "istio_request_duration_milliseconds",
          "reporter=destination destination_workload=web-" + version,
          step -> CART.applyAsDouble(step) / 2,
          any -> 0.05);
    }

    assertThat(loads(imported())).containsExactly("/cart");
    assertThat(printed.get("prediction").findValuesAsText("service")).containsExactly("web");
  }

  @Test
  void findsTheOperationThatRefillsAnExpiringCache() throws IOException {
    IntToDoubleFunction misses = step -> 2 + Math.floorMod(Hash64.combine(9, step), 100) / 200.0;
    server.timer(
        SERVER,
        "job=web http_route=/cart",
        CART,
        step -> 0.003 + 0.04 * misses.applyAsDouble(step) / CART.applyAsDouble(step));
    server.timer(SERVER, "job=web http_route=/about", ABOUT, any -> 0.05);
    server.timer(CLIENT, "job=web server_address=stock", misses, any -> 0.04);

    JsonNode scenario = imported();

    // 2.25 misses a second, of the peak's 11.5 requests.
    assertThat(
            Double.parseDouble(
                named(scenario, "cart").at("/calls/0/share").asText().replace("%", "")))
        .isCloseTo(19.6, withinPercentage(10));
    assertThat(named(scenario, "about").findValuesAsText("target")).doesNotContain("stock");
  }

  @Test
  void putsALongTailIntoHoldingAndNotOnTheCores() throws IOException {
    server.timer(
        SERVER,
        "job=web http_route=/cart kind=quick",
        step -> 0.9 * CART.applyAsDouble(step),
        any -> 0.004);
    server.timer(
        SERVER,
        "job=web http_route=/cart kind=slow",
        step -> 0.1 * CART.applyAsDouble(step),
        any -> 0.024);
    server.add("process_cpu_seconds_total", "job=web", step -> 0.0035 * CART.applyAsDouble(step));

    assertThat(named(imported(), "cart").get("cpu").asText()).isEqualTo("3.5ms");
  }

  @Test
  void doubtsNoShareOfFailuresThatChanceExplains() {
    Prediction.Pair same = new Prediction.Pair(1, 1);
    Prediction.Pair failed = new Prediction.Pair(0.07, 0.04);

    assertThat(new Prediction("pay", 500, same, same, null, null, failed, null).doubt()).isEmpty();
    assertThat(new Prediction("pay", 5000, same, same, null, null, failed, null).doubt())
        .contains("4 % failures (measured: 7 %)");
  }

  @Test
  void keepsTheProportionsOfLinesWithoutUptimeOrTypes() throws IOException {
    String lines =
        """
     NAME_count{service="blog",path="/a"} 300
     NAME_sum{service="blog",path="/a"} 3
     NAME_count{service="blog",path="/b"} 200
     NAME_sum{service="blog",path="/b"} 2
     NAME_count{service="",status="404"} 50
     NAME_sum{service="",status="404"} 1
     """;
    Cli cli = new Cli(folder);

    Cli.Said said =
        cli.keeping(
            "import",
            cli.file(
                "ingress.prom",
                lines.replace("NAME", "nginx_ingress_controller_request_duration_seconds")));

    assertThat(said.out()).as(said.err()).contains("1 service,");
    assertThat(cli.runs().resolve("scenario.yaml"))
        .content()
        .containsPattern("guessed-load-rate.*: 6/s")
        .containsPattern("guessed-load-rate.*: 4/s");
  }

  @Test
  void countsTargetsThatAreScrapedTwiceOnceAndEmulatesIdleCpu() throws IOException {
    files = DEPLOYMENT.replace("NAME", "web").replace("  selector", "  replicas: 2\n  selector");
    IntToDoubleFunction rate = step -> isPeak(step) ? 5 : 1 + step % 3;
    for (String pod : List.of("x2x7b", "k9qwz")) {
      String labels = "namespace=shop pod=web-6d4cf56db6-" + pod;
      server.timer(SERVER, labels + " app=store job=own-" + pod, rate, any -> 0.05);
      server.timer(SERVER, labels + " app=store job=all", rate, any -> 0.05);
      for (String path : List.of("cadvisor", "resource")) {
        server.add(
            "container_cpu_usage_seconds_total",
            labels + " container=main job=kubelet metrics_path=/metrics/" + path,
            step -> 0.3 + 0.005 * rate.applyAsDouble(step));
      }
    }

    JsonNode scenario = imported();

    assertThat(scenario.at("/spec/load").findValuesAsText("rate")).containsExactly("10/s");
    assertThat(printed.get("notes").toString()).contains("10/s of the measured 20/s: web");
    assertThat(named(scenario, "request").get("cpu").asText()).isEqualTo("5ms");
    assertThat(named(scenario, "idle").get("cpu").asText()).isEqualTo("30ms");
    assertThat(printed.at("/prediction/0/cores/predicted").asDouble())
        .isCloseTo(2 * 0.3 + 10 * 0.005, withinPercentage(5));
  }

  @Test
  void warnsOfOneStartTimeUnderTwoAddresses() throws IOException {
    for (String labels : List.of("job=web instance=web:80", "job=web instance=web:81")) {
      server.timer(SERVER, labels, any -> 1, any -> 0.05);
      server.add("process_start_time_seconds", labels, any -> 1.7e9);
    }

    imported();

    assertThat(printed.get("notes").toString()).contains("web have the same start time");
  }

  @Test
  void warnsOfOneSeriesUnderTwoJobs() throws IOException {
    for (String labels : List.of("job=a instance=web:80", "job=b instance=web:81")) {
      server.timer(SERVER, "service_name=web " + labels, any -> 1, any -> 0.05);
    }

    imported();

    assertThat(printed.get("notes").toString()).containsPattern("of web [^.]*under several jobs");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void warnsOfCpuUnderTwoAddresses(String job) throws IOException {
    server.timer(SERVER, "service_name=web job=a instance=web:80", any -> 1, any -> 0.05);
    for (String labels : List.of("job=a instance=web:80", "job=" + job + " instance=web:81")) {
      server.add("process_cpu_seconds_total", "service_name=web " + labels, any -> 0.01);
    }

    imported();

    assertThat(printed.get("notes").toString()).containsPattern("of web [^.]*under several jobs");
  }

  @Test
  void warnsThatASteadyLoadProvesNoCapacity() throws IOException {
    server.timer(SERVER, "job=web http_route=/cart", any -> 10, any -> 0.05);

    imported();

    assertThat(printed.get("notes").toString()).contains("The load hardly varies");
  }

  @Test
  void takesLimitsAndStacksFromGauges() throws IOException {
    shop(any -> 0.030);
    server.add("hikaricp_connections_max", "job=web pool=main", any -> 7);
    server.add("tomcat_threads_config_max_threads", "job=web", any -> 30);
    server.add("application_ready_time_seconds", "job=web", any -> 21);

    JsonNode web = named(imported(), "web");

    assertThat(web.at("/config/startTime").asText()).isEqualTo("21s");
    assertThat(
            printed
                .get("settings")
                .valueStream()
                .map(
                    one ->
                        one.get("name").asText()
                            + " "
                            + one.get("value").asText()
                            + " "
                            + one.get("origin").asText()))
        .contains(
            "preset tomcat default",
            "preset hikaricp default",
            "threads 30 measured",
            "pool 7 measured");
  }

  @Test
  void readsAUsersOwnMetricWithoutAnyFile() throws IOException {
    files = "";
    server.timer("shop_latency_ms", "component=web handler=/cart", CART, any -> 0.05);
    String rows =
        "- {name: ours, means: served, metrics: [shop_latency_ms], scale: 0.001, service: [component], path: [handler]}";

    JsonNode scenario = imported("--stacks", new Cli(folder).file("stacks.yaml", rows));

    assertThat(millis(named(scenario, "cart").get("hold"))).isCloseTo(50, withinPercentage(5));
  }

  @Test
  void savedAnswersGiveTheSameScenarioAndNoOutputHasTheToken() throws IOException {
    shop(any -> 0.030);
    server.filter =
        answer ->
            new Answer(
                200,
                answer.body().replaceFirst("}$", ",\"warnings\":[\"store 2 refused s3cr3t\"]}"));
    Cli cli = new Cli(folder);
    Path saved = folder.resolve("repository/metrics.json");

    Cli.Said said =
        ask(
            "-v",
            "--save",
            saved.toString(),
            "--tenant",
            "team-a",
            "--selector",
            "{job=~\".+\"}",
            "--token-file",
            cli.file("token", "s3cr3t\r\n"));
    String first = Files.readString(folder.resolve("out/scenario.yaml"));
    server.close();
    Cli.Said again =
        cli.call(
            "import",
            folder.resolve("system.yaml").toString(),
            folder.resolve("repository").toString(),
            "--force",
            "--out",
            folder.resolve("out").toString());

    assertThat(again.code()).as(again.err()).isZero();
    assertThat(folder.resolve("out/scenario.yaml")).hasContent(first);
    assertThat(said.out()).contains("Prometheus warns");
    assertThat(said.out() + said.err() + again.out() + first + Files.readString(saved))
        .doesNotContain("s3cr3t");
    // One for the names, four for each of three timers, and one for the CPU. Without
    // start times, each of these four metrics is also asked for its addresses.
    assertThat(server.requests)
        .hasSize(1 + 4 * 3 + 1 + 4)
        .allSatisfy(
            one ->
                assertThat(one)
                    .startsWith("GET /prom/api/v1/")
                    .contains("[Bearer s3cr3t]", "[team-a]", "job=~\".+\""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      401 | no                                                | give a token
      404 | no                                                | lacks a prefix
      302 | no                                                | follows no redirect
      429 | no                                                | again later
      422 | {"status":"error","error":"too many samples"}     | (too many samples)
      200 | <html>Sign in</html>                              | login page
      200 | {"status":"success","data":["up"                  | cut off
      200 | {"status":"success","data":[]}                    | no known metric
      200 | {"status":"error","error":"shard down"}           | (shard down)
      """)
  void explainsAFailedQueryAndWritesNothing(int status, String body, String advice) {
    server.filter = any -> new Answer(status, body);

    Cli.Said said = ask();

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err().replaceAll("\\s+", " ")).contains(server.address(), advice);
    assertThat(server.requests).hasSize(1);
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @Test
  void explainsMetricsOfOtherServicesAndEmptyResults() {
    server.timer(SERVER, "job=billing", CART, any -> 0.1);

    assertThat(ask().err().replaceAll("\\s+", " ")).contains("these have: billing");
    assertThat(ask("--selector", "job=\"none\"").err().replaceAll("\\s+", " "))
        .contains("--selector matches nothing");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      --prometheus http://me:s3cr3t@127.0.0.1:1  | --token-file
      --prometheus 127.0.0.1:1                   | http://localhost:9090
      --prometheus URL/?key=s3cr3t               | without a query
      --prometheus URL --selector a=b}or{        | in quotes
      --prometheus URL --until yesterday         | no instant
      --prometheus URL --range week              | no duration
      --prometheus URL --step 1s                 | 4 to 11000 steps
      --prometheus URL --token-file s3cr3t       | cannot be read
      --prometheus URL --save pom.xml            | has no saved metrics
      --range 7d                                 | add --prometheus
      --force                                    | no SOURCE
      """)
  void refusesBadOptionsBeforeAnyQuery(String options, String advice) {
    Cli.Said said =
        new Cli(folder)
            .keeping(("import " + options.replace("URL", server.address())).split(" ", -1));

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err().replaceAll("\\s+", " ")).contains(advice).doesNotContain("s3cr3t");
    assertThat(server.requests).isEmpty();
  }

  private static final String PAGE =
      """
      # TYPE process_uptime_seconds gauge
      process_uptime_seconds 1000.0
      # TYPE http_server_requests_seconds summary
      http_server_requests_seconds_count{method="GET",status="200",uri="/cart/{id}",} 7000.0
      http_server_requests_seconds_sum{method="GET",status="200",uri="/cart/{id}",} 350.0
      http_server_requests_seconds_count{method="GET",status="200",uri="/about",} 1900.0
      http_server_requests_seconds_sum{method="GET",status="200",uri="/about",} 1.9E1
      hikaricp_connections_usage_seconds_count{pool="main",} 7003.0
      hikaricp_connections_usage_seconds_sum{pool="main",} 140.0
      """;

  @Test
  void readsAPageOfTheServiceThatItsFileIsNamedAfter() throws IOException {
    Cli cli = new Cli(folder);

    Cli.Said said =
        cli.keeping(
            "import",
            cli.file("system.yaml", COMPOSE),
            cli.file("web.prom", "\uFEFF" + PAGE.replace("\n", "\r\n")));

    assertThat(said.code()).as(said.err()).isZero();
    JsonNode scenario = new YAMLMapper().readTree(cli.runs().resolve("scenario.yaml").toFile());
    assertThat(scenario.at("/spec/load").findValuesAsText("rate")).containsExactly("7/s", "1.9/s");
    assertThat(named(scenario, "cart-id").findValuesAsText("target")).contains("db");
    assertThat(named(scenario, "about").findValuesAsText("target")).doesNotContain("db");
  }

  @Test
  void replacesKeysOfLettersInRoutes() throws IOException {
    Cli cli = new Cli(folder);
    String page =
        PAGE.replace("/about", "/pay/sk_live_qwhzkvmxplrt")
            .replace("{id}", "{id}/api-key/qwhzkvmxplrt");

    cli.keeping("import", cli.file("system.yaml", COMPOSE), cli.file("web.prom", page));

    assertThat(cli.runs().resolve("scenario.yaml"))
        .content()
        .contains("/pay/id", "/cart/id/api-key/id")
        .doesNotContain("qwhzkv");
  }

  /** Cuts a piece out of a page or of saved answers, or puts another in its place. */
  @Test
  void importsOrRefusesDamagedFiles() throws IOException {
    server.timer(SERVER, "job=web http_route=/cart", load(0.5, 1), any -> 0.05);
    server.timer(CLIENT, "job=web server_address=stock", load(0.5, 1), any -> 0.01);
    ask("--save", folder.resolve("saved.json").toString());
    List<String> texts = List.of(PAGE, Files.readString(folder.resolve("saved.json")));
    List<String> pieces = List.of("", "null", "-1", "0", "1e12", "\"", "NaN", "[]", "\n");
    Cli cli = new Cli(folder);
    for (int seed = 0; seed < Integer.getInteger("cascade.damaged", 40); seed++) {
      String[] tokens = texts.get(seed % 2).split("(?<=[\\s,:\\[{])|(?=[\\s,\\]}])", -1);
      tokens[Math.floorMod(Hash64.combine(1, seed), tokens.length)] =
          pieces.get(seed / 2 % pieces.size());

      Cli.Said said =
          cli.keeping(
              "import",
              "--force",
              folder.resolve("system.yaml").toString(),
              cli.file("web.txt", String.join("", tokens)));

      assertThat(said.code())
          .as(
              "Seed %d: %s%nRepeat: mvn test -Dtest=ImportMetricsTest#importsOrRefusesDamagedFiles -Dcascade.damaged=%d",
              seed, said.err(), seed + 1)
          .isIn(0, 2);
    }
  }
}
