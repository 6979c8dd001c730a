package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.Draft.Note;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.random.Hash64;
import dev.cascade.scenario.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every measured request is placed once, or named as dropped. */
@Tag("incident")
class MetricAccountingTest {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());
  private static final String SERVER = "http_server_requests_seconds";
  private static final String SPANS = "traces_span_metrics_duration_seconds";
  private static final String HEAD =
      "# TYPE process_uptime_seconds gauge\nprocess_uptime_seconds 1000\n";
  private static final Pattern DROPPED =
      Pattern.compile("Left out, ([\\d.]+)/s of the measured ([\\d.]+)/s");
  private static final List<String> SERVICES = List.of("orders", "news", "cart");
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
  private static final List<String> LAYOUTS =
      List.of(
          "job=NAME namespace=SPACE",
          "application=store job=NAME namespace=SPACE",
          "application=orders job=NAME namespace=SPACE",
          "application=NAME job=orders namespace=SPACE",
          "job=monitoring/NAME namespace=SPACE",
          "job=shop/NAME namespace=SPACE",
          "job=SPACE/NAME service=otel-collector namespace=monitoring",
          "exported_job=SPACE/NAME job=collector namespace=shop",
          "job=monitoring/all namespace=SPACE pod=POD",
          "app_kubernetes_io_name=orders job=pods namespace=SPACE pod=POD");

  @TempDir Path folder = Path.of("");

  private String system =
      SERVICES.stream().map(name -> DEPLOYMENT.replace("NAME", name)).collect(Collectors.joining());
  private StackTable table = StackTable.BUNDLED;
  private long state;

  private int draw(int bound) {
    state = Hash64.combine(state, 1);
    return Math.floorMod(state, bound);
  }

  private static String braced(String labels) {
    return "{" + labels.replaceAll("=(\\S*) ?", "=\"$1\",") + "} ";
  }

  /** The lines of a timer; labels are as in "job=web uri=/cart". */
  private static String timer(String metric, String labels, int perSecond, double seconds) {
    String text = braced(labels);
    return metric
        + "_count"
        + text
        + 1000 * perSecond
        + "\n"
        + metric
        + "_sum"
        + text
        + 1000 * perSecond * seconds
        + "\n";
  }

  private static String served(String labels, int perSecond) {
    return timer(SERVER, labels, perSecond, 0.01);
  }

  private Path file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private Importer.Plan plan(Path... sources) throws IOException {
    List<Path> all = new ArrayList<>(List.of(file("system.yaml", system)));
    all.addAll(List.of(sources));
    return new Importer(folder.resolve("out"), READER, table, stage -> {})
        .plan(all, InputStream.nullInputStream());
  }

  private Importer.Plan plan(String lines) throws IOException {
    return plan(file("all.prom", HEAD + lines));
  }

  private StackTable rows(String text) throws IOException {
    return StackTable.with(file("rows.yaml", text));
  }

  private static Map<String, Double> loads(Importer.Plan plan) {
    Map<String, Double> rates = new TreeMap<>();
    plan.loads()
        .forEach(one -> rates.merge(one.target() + one.path(), one.perSecond(), Double::sum));
    return rates;
  }

  private static String gaps(Importer.Plan plan) {
    return plan.merge().draft().notes.stream()
        .filter(one -> one.kind() == Note.Kind.GAP)
        .map(Note::text)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void measuredIsPlacedPlusDropped() throws IOException {
    StackTable twoRows =
        rows("- {name: ours, means: served, like: micrometer-server, where: {uri: /list}}");
    for (int seed = 0; seed < Integer.getInteger("cascade.layouts", 60); seed++) {
      state = seed;
      table = draw(2) == 0 ? twoRows : StackTable.BUNDLED;
      Map<String, Double> expected = new TreeMap<>();
      StringBuilder page = new StringBuilder();
      for (String name : SERVICES) {
        for (int replica = draw(2); replica < 2; replica++) {
          String layout =
              (LAYOUTS.get(seed % LAYOUTS.size()) + " instance=SPACE-POD")
                  .replace("POD", "NAME-6d4cf56db6-x2x7" + "bc".charAt(replica))
                  .replace("NAME", name);
          String own = layout.replace("SPACE", "shop");
          for (String path : List.of("/list", "/item")) {
            int rate = 6 + draw(9);
            expected.merge(name + path, (double) rate, Double::sum);
            String labels = own + " uri=" + path;
            page.append(served(labels, rate));
            page.append(draw(3) == 0 ? served(labels + " prometheus_replica=b", rate) : "");
            page.append(
                draw(3) == 0
                    ? timer("http_request_duration_seconds", own + " route=" + path, rate, 0.01)
                    : "");
          }
          noise(layout, name).stream().filter(any -> draw(3) == 0).forEach(page::append);
        }
      }
      List<String> lines =
          page.toString()
              .lines()
              .distinct()
              .sorted(Comparator.comparingLong(line -> Hash64.combine(state, line.hashCode())))
              .toList();
      double measured =
          lines.stream()
              .filter(line -> line.contains("_count"))
              .mapToDouble(line -> Double.parseDouble(line.replaceFirst(".* ", "")) / 1000)
              .sum();

      Importer.Plan plan = plan((String.join("\n", lines) + "\n").repeat(1 + draw(2)));

      String notes = plan.merge().draft().notes.toString();
      double dropped =
          DROPPED
              .matcher(notes)
              .results()
              .mapToDouble(one -> Double.parseDouble(one.group(1)))
              .sum();
      assertThat(loads(plan)).as("seed %d: %s", seed, notes).isEqualTo(expected);
      assertThat(plan.loads().stream().mapToDouble(Load::perSecond).sum() + dropped)
          .as("seed %d: %s", seed, notes)
          .isEqualTo(measured);
      assertThat(DROPPED.matcher(notes).results())
          .allMatch(one -> Double.parseDouble(one.group(2)) == measured);
    }
  }

  /** Series that add no load, each for another reason. */
  private static List<String> noise(String layout, String name) {
    String own = layout.replace("SPACE", "shop");
    String client = "http_client_requests_seconds";
    return List.of(
        served(layout.replace("SPACE", "staging") + " uri=/list", 40),
        served(own + " uri=/actuator/health", 2),
        served(own + " uri=NOT_FOUND", 1),
        served("job=billing uri=/list", 7),
        timer(SERVER, own + " uri=/watch", 1, 600),
        timer(SERVER, own + " uri=/empty", 3, 0),
        timer("response_latency_ms", "direction=inbound", 4, 10),
        timer(client, own + " client_name=10.0.0.7", 5, 0.001),
        timer(client, own + " client_name=jaeger", 2, 0.001),
        timer(client, own + " client_name=" + name, 1, 0.001));
  }

  @Test
  void fileNamesTheServiceIfNoLabelDoes() throws IOException {
    assertThat(
            loads(
                plan(
                    file("orders.prom", HEAD + served("application=store uri=/a", 20)),
                    file("news.prom", HEAD + served("application=store uri=/a", 5)))))
        .hasToString("{news/a=5.0, orders/a=20.0}");
  }

  @Test
  void sharedJobDoesNotAdoptAForeignService() throws IOException {
    Importer.Plan plan =
        plan(
            served("application=orders job=orders uri=/a", 5)
                + served("application=billing job=orders uri=/a", 9));

    assertThat(loads(plan)).hasToString("{orders/a=5.0}");
    assertThat(gaps(plan)).contains("9/s of the measured 14/s: billing");
  }

  @Test
  void ownRowReplacesTheBundledOne() throws IOException {
    table = rows("- {name: ours, means: served, like: micrometer-server, service: [component]}");

    assertThat(
            loads(
                plan(served("component=news job=cart uri=/a", 5) + served("job=orders uri=/a", 7))))
        .hasToString("{news/a=5.0, orders/a=7.0}");
  }

  @Test
  void pagesOfReplicasAddUpAndCopiesDoNot() throws IOException {
    String page = HEAD + served("uri=/a", 5);

    assertThat(
            loads(
                plan(
                    file("news.1.prom", page),
                    file("news.copy.prom", page),
                    file("news.2.prom", HEAD + served("uri=/a", 6)))))
        .hasToString("{news/a=11.0}");
  }

  @Test
  void seriesThatVersionOneSavedTwiceCountsOnce() throws IOException {
    String series =
        """
        {"source":{"metric":"m","means":"SERVED","stack":""},"values":[5],"failed":[],"seconds":[0.1],
         "subject":{"service":"news","namespace":"","target":"","store":"","path":"/a","method":"","scope":""}}
        """;
    String saved =
        """
        {"cascadeMetrics":1,"stepSeconds":1,"steps":1,"hasRates":true,"quiet":{"to":1},"busiest":{"to":1},"warnings":[],"series":[ONE,ONE]}
        """;

    assertThat(loads(plan(file("saved.json", saved.replace("ONE", series)))))
        .hasToString("{news/a=5.0}");
  }

  private void gatewayAndWorker() throws IOException {
    file(
        "application.yml",
        "spring: {cloud: {gateway: {routes: [{id: a, uri: 'http://orders:8080', predicates: ['Path=/orders/**']}]}}}");
    system =
        """
        services:
          gateway: {image: example/gateway, ports: ["80:8080"], volumes: ["./application.yml:/config/application.yml"]}
          orders: {image: example/orders}
          mailer: {image: example/orders, command: celery -A app worker, environment: {BROKER_URL: "amqp://mq", ORDERS_URL: "http://orders"}}
          mq: {image: rabbitmq}
        """;
  }

  @Test
  void namesOwnPathsOfAGatewayAndJobsOfAWorker() throws IOException {
    gatewayAndWorker();

    Importer.Plan plan =
        plan(
            served("job=gateway uri=/summary", 8)
                + served("job=gateway uri=UNKNOWN", 5)
                + served("job=orders uri=/orders/list", 13)
                + served("job=mailer uri=/send", 2));

    assertThat(gaps(plan))
        .contains(
            "8/s of the measured 28/s: gateway/summary,",
            "2/s of the measured 28/s: mailer/send",
            "the jobs of mailer",
            "5/s of the measured 28/s: gateway, unless",
            "`kind: server` in .cascade/system.yaml");
  }

  @Test
  void gatewayKeepsItsPathsIfItIsTracedOrStatedAsAServer() throws IOException {
    gatewayAndWorker();
    String lines =
        served("job=gateway uri=/list", 8)
            + served("job=gateway uri=/item", 5)
            + served("job=orders uri=/orders/list", 13);
    Path page = file("all.prom", HEAD + lines);
    String expected = "{gateway/item=5.0, gateway/list=8.0, mq/=2.0}";

    assertThat(loads(plan(traces("gateway"), page))).hasToString(expected);
    Files.createDirectory(folder.resolve(".cascade"));
    file(".cascade/system.yaml", "services: {gateway: {kind: server}}");
    assertThat(loads(plan(page)))
        .containsEntry("gateway/item", 5.0)
        .containsEntry("gateway/list", 8.0)
        .doesNotContainKey("orders/orders/list");
  }

  @Test
  void callsOfAWorkerAreNoLoadOfUsers() throws IOException {
    gatewayAndWorker();
    String client = "http_client_requests_seconds";

    Importer.Plan plan =
        plan(
            served("job=orders uri=/orders/list", 13)
                + timer(client, "job=mailer client_name=orders", 9, 0.01)
                + timer(client, "job=mailer client_name=bank", 3, 0.01));

    assertThat(loads(plan))
        .containsEntry("orders/orders/list", 4.0)
        .containsEntry("bank/request", 3.0);
    assertThat(Calls.of(plan.merge().draft().service("mailer")).map(call -> call.target()))
        .containsExactly("orders");
    assertThat(gaps(plan))
        .contains("9/s of the measured 25/s: mailer to orders,", "count as load of users");
  }

  @Test
  void eachProcessOfAPageHasItsOwnUptime() throws IOException {
    String page =
        """
        # TYPE process_uptime_seconds gauge
        process_uptime_seconds{job="news",instance="a"} 1000
        process_uptime_seconds{job="news",instance="b"} 100
        process_start_time_seconds{job="news",instance="b"} 4900
        process_start_time_seconds{job="cart",instance="c"} 4500
        """
            + served("job=news instance=a uri=/a", 5)
            + served("job=news instance=b uri=/a", 1)
            + served("job=cart instance=c uri=/a", 3);

    assertThat(loads(plan(file("all.prom", page)))).hasToString("{cart/a=6.0, news/a=15.0}");
    assertThat(gaps(plan(file("all.prom", page + served("job=orders uri=/a", 1)))))
        .contains("no uptime");
  }

  @ParameterizedTest
  @CsvSource({
    "job=x, job=y instance=b, 7, true",
    "job=x, job=x instance=b, 8, false",
    "job=x, job=y instance=b, 8, false",
    "job=x, job=y instance=a, 7, false",
    "pod=p, pod=q instance=b, 7, false",
    "pod=p, pod=p instance=b, 7, true",
    "pod=p, pod=p job=y instance=b, 7, false"
  })
  void warnsOfTwoTargetsWithOneStartTime(String first, String second, int start, boolean warns)
      throws IOException {
    assertThat(
            gaps(plan(process(first + " instance=a", 7) + process(second, start)))
                .contains("news have the same start time"))
        .isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({
    "job=x, job=y instance=b, 10, true",
    "job=x pod=p, job=y instance=b, 10, true",
    "job=x pod=p, job=y pod=q instance=b, 10, false",
    "job=x, job=x instance=b, 10, true",
    "job=x pod=p, job=x pod=q instance=b, 10, false",
    "job=x, job=y instance=a, 5, false",
    "job=x namespace=shop, job=y namespace=test instance=b, 5, false"
  })
  void warnsOfOneSeriesUnderTwoJobs(String first, String second, double load, boolean warns)
      throws IOException {
    String series = "application=news uri=/a ";

    Importer.Plan plan =
        plan(served(series + first + " instance=a", 5) + served(series + second, 5));

    assertThat(loads(plan)).containsEntry("news/a", load);
    assertThat(gaps(plan).contains("under several jobs")).isEqualTo(warns);
  }

  private static String process(String labels, int start) {
    String all = "application=news " + labels;
    return served(all, 5) + "process_start_time_seconds" + braced(all) + start + "\n";
  }

  @Test
  void loadOfSpansIsAnAssumptionUnlessAFullCountExists() throws IOException {
    String spans =
        timer(SPANS, "span_kind=SPAN_KIND_SERVER service_name=news span_name=/a", 6, 0.01);
    String mesh = timer("response_latency_ms", "direction=inbound deployment=news", 10, 10);
    String ingress =
        timer("nginx_ingress_controller_request_duration_seconds", "service=news", 10, 0.01);

    assertThat(plan(spans).text().with(List.of())).containsPattern("guessed-load-rate.*: 6/s");
    assertThat(gaps(plan(spans + ingress)))
        .contains(
            "no trace is sampled away", "4/s of the measured 16/s: news, which callers count");
    assertThat(loads(plan(spans + mesh))).hasToString("{news/request=10.0}");
    table =
        rows("- {name: ours, means: served, like: span-metrics-server-seconds, sampled: false}");
    assertThat(plan(spans).text().with(List.of())).doesNotContain("guessed-load-rate");
  }

  @Test
  void readsRenamedRpcMetricsAndNamesASecondProtocol() throws IOException {
    Importer.Plan plan =
        plan(
            served("job=cart uri=/a", 10)
                + timer(
                    "rpc_server_call_duration_seconds",
                    "job=cart rpc_method=shop.Cart/Add",
                    9,
                    0.001)
                + timer(
                    "rpc_client_call_duration_seconds",
                    "job=cart server_address=news rpc_method=shop.News/List",
                    30,
                    0.001)
                + timer(
                    "rpc_server_call_duration_seconds",
                    "job=news rpc_method=shop.News/List",
                    30,
                    0.001));

    assertThat(loads(plan)).hasToString("{cart/a=10.0}");
    assertThat(plan.text().with(List.of())).contains("repeat: 3");
    assertThat(gaps(plan)).contains("9/s of the measured 79/s: cart/shop.Cart/Add");
  }

  private Path traces(String service) throws IOException {
    List<String> spans = new ArrayList<>();
    for (int i = 1; i <= 40; i++) {
      spans.add(
          "{'traceId':'%016x','id':'%016x','kind':'SERVER','name':'get /%s','timestamp':%d,'duration':5000,'localEndpoint':{'serviceName':'%s'}}"
              .formatted(
                  i,
                  i,
                  i % 2 == 0 ? "list" : "item",
                  1_700_000_000_000_000L + i * 1_000_000L,
                  service)
              .replace('\'', '"'));
    }
    return file("traces.json", spans.toString());
  }

  @Test
  void tracedServerGetsItsIdleCpu() throws IOException {
    String saved =
        """
        {"cascadeMetrics":2,"stepSeconds":60,"steps":8,"hasRates":true,"quiet":{"to":2},"busiest":{"from":7,"to":8},"warnings":[],"series":[
         {"source":{"metric":"m","means":"SERVED","stack":""},"values":[10,20,30,40,50,60,70,80],"seconds":[1,2,3,4,5,6,7,8],REST},
         {"source":{"metric":"c","means":"CPU","stack":""},"values":[0.31,0.32,0.33,0.34,0.35,0.36,0.37,0.38],"seconds":[],REST}]}
        """;
    String rest =
        """
        "failed":[],"subject":{"service":"news","namespace":"","target":"","store":"","path":"","method":"","scope":""}
        """;

    Importer.Plan plan = plan(traces("news"), file("saved.json", saved.replace("REST", rest)));

    assertThat(plan.text().with(List.of())).contains("name: idle, every: 100ms, cpu: 30ms");
  }

  @ParameterizedTest
  @CsvSource({"mailer, 0.3, true", "mailer, 0.005, false", "mq, 0.3, true", "gateway, 0.3, true"})
  void notesIdleCpuWithoutTimedRequests(String name, String least, boolean isNoted)
      throws IOException {
    gatewayAndWorker();
    String saved =
        """
        {"cascadeMetrics":2,"stepSeconds":60,"steps":4,"hasRates":true,"quiet":{"to":2},"busiest":{"from":3,"to":4},"warnings":[],"series":[
         {"source":{"metric":"m","means":"SERVED","stack":""},"values":[10,20,30,40],"seconds":[1,2,3,4],"subject":{"service":"orders",REST},
         {"source":{"metric":"c","means":"CPU","stack":""},"values":[0,0.5,LEAST,0.9],"seconds":[],"subject":{"service":"mailer",REST}]}
        """;
    String rest =
        """
        "namespace":"","target":"","store":"","path":"","method":"","scope":""},"failed":[]
        """;
    Path file =
        file(
            "saved.json",
            saved.replace("REST", rest).replace("LEAST", least).replace("mailer", name));

    for (Importer.Plan plan : List.of(plan(file), plan(traces("orders"), file))) {
      assertThat(gaps(plan).lines().filter(line -> line.contains("idle CPU")))
          .hasSize(isNoted ? 1 : 0)
          .allMatch(line -> line.contains(name + ", up to 0.30 cores"));
    }
  }

  @Test
  void tracedPathsShareThePeakOnce() throws IOException {
    Importer.Plan plan =
        plan(
            traces("news"),
            file(
                "all.prom",
                HEAD
                    + served("job=news uri=/list", 20)
                    + served("job=news uri=/article", 4)
                    + served("job=cart uri=/a", 3)));

    assertThat(loads(plan)).hasToString("{news/item=4.0, news/list=20.0}");
    assertThat(gaps(plan)).contains("3/s of the measured 27/s: cart/a, as no trace");
  }

  @Test
  void readsQuotedNames() throws IOException {
    String lines =
        """
        {"queue.depth"} 3
        {"http.server.request.duration_count","service.name"="news","http.route"="/a"} 10000
        {"service.name"="news", "http.server.request.duration_sum", http_route="/a"} 200
        # EOF\
        """;

    assertThat(loads(plan(lines))).hasToString("{news/a=10.0}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          up 1                         | cut off
          process_uptime_seconds 1060; | another value
          {job="news"} 1;              | no line of a page
          up{"down"} 1;                | no line of a page
          """)
  void refusesDamagedPages(String end, String message) {
    assertThatThrownBy(() -> plan(served("job=news", 5) + end.replace(';', '\n')))
        .hasMessageContainingAll("all.prom:5", message);
  }

  @Test
  void namesAPageInAFolder() throws IOException {
    file("news.prom", HEAD + served("uri=/a", 5));

    assertThat(gaps(plan(folder))).contains("only if the command names them", "news.prom");
  }
}
