package dev.cascade.importer.trace;

import static dev.cascade.importer.trace.Spans.notes;
import static dev.cascade.importer.trace.Spans.trees;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.cascade.importer.draft.Role;
import dev.cascade.importer.stack.StackTable;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Spans become the visits that took place, however the tracer recorded them. */
@Tag("incident")
class VisitsTest {
  private static Spans web() {
    return web(new Spans());
  }

  private static Spans web(Spans spans) {
    return spans.add(1, 0, "web", "SERVER", "home", 0, 100);
  }

  private static Visit.Hop firstHop(Traces traces) {
    return traces.requests().get(0).root().hops().get(0);
  }

  @Test
  void timesACallByItsClientWhateverTheClockOfItsServer() {
    Traces traces =
        web()
            .add(2, 1, "web", "INTERNAL", "render", 5, 90)
            .add(3, 2, "web", "CLIENT", "get", 10, 30)
            .add(4, 3, "cart", "SERVER", "load", 5000, 20)
            .read();

    assertThat(trees(traces)).containsExactly("web/home(cart/load)");
    assertThat(firstHop(traces).offsetMicros()).isEqualTo(10_000);
    assertThat(firstHop(traces).micros()).isEqualTo(30_000);
    assertThat(firstHop(traces).callee().micros()).isEqualTo(20_000);
  }

  @Test
  void tellsSkewFromCallsThatOutlastTheirCaller() {
    Traces traces =
        web()
            .add(2, 1, "skewed", "", "a", 85, 20)
            .add(3, 1, "long", "", "b", 10, 150)
            .add(4, 1, "web", "CLIENT", "get", 90, 20)
            .add(5, 4, "late", "SERVER", "c", 91, 5)
            .read();

    assertThat(trees(traces)).containsExactly("web/home(~long/b skewed/a ~late/c)");
  }

  @Test
  void separatesSharedSpansAndJoinsTheirParts() {
    Traces traces =
        web()
            .add(2, 1, "cart", "", "load", -1, -1)
            .add(2, 1, "cart", "SERVER", "", 12, 20)
            .add(2, 1, "web", "CLIENT", "get", 10, 30)
            .add(3, 2, "cart", "CLIENT", "get", 15, 5)
            .add(3, 2, "stock", "SERVER", "count", -1, 3)
            .read();

    assertThat(trees(traces)).containsExactly("web/home(cart/load(stock/count))");
  }

  @Test
  void doesNotAwaitAClientSpanWithoutDuration() {
    Traces traces =
        web()
            .add(2, 1, "web", "CLIENT", "send", 10, -1)
            .add(2, 1, "mail", "SERVER", "take", 12, -1)
            .add(3, 2, "mail", "", "work", 13, 7)
            .read();

    assertThat(trees(traces)).containsExactly("web/home(~mail/take)");
    assertThat(firstHop(traces).callee().micros()).isEqualTo(8_000);
  }

  @Test
  void splitsASessionIntoRequests() {
    assertThat(trees(web().add(2, 1, "web", "SERVER", "next", 4000, 10).read()))
        .containsExactly("web/home", "web/next");
  }

  @Test
  void foldsSidecarsIntoTheirServiceAndDropsTheNamespace() {
    String[] proxy = {
      "node_id",
      "sidecar~10.0.0.1~cart-v2-6f76498fc8-58wpn.shop~shop.svc.cluster.local",
      "istio.canonical_service",
      "cart",
      "istio.canonical_revision",
      "v2"
    };
    Traces traces =
        new Spans()
            .add(
                1,
                0,
                "gate.istio-system",
                "CLIENT",
                "cart.shop.svc.cluster.local:80/*",
                0,
                50,
                "http.url",
                "http://10.1.1.1/carts/7")
            .add(2, 1, "cart.shop", "SERVER", "cart.shop.svc.cluster.local:80/*", 1, 48, proxy)
            .add(3, 2, "cart", "SERVER", "GET", 2, 46, "http.route", "/carts/{cart}")
            .add(4, 3, "cart", "CLIENT", "GET", 10, 20)
            .add(
                5,
                4,
                "cart.shop",
                "CLIENT",
                "tax",
                11,
                18,
                "upstream_cluster",
                "outbound|80||tax.shop.svc.cluster.local")
            .read();

    assertThat(trees(traces)).containsExactly("gate/carts/id(cart/carts/id(tax/tax?))");
    assertThat(traces.draft().service("cart").aliases).containsExactly("cart.shop", "cart-v2");
    assertThat(firstHop(traces).callee().instance()).isEqualTo("cart-v2-6f76498fc8-58wpn");
    assertThat(firstHop(traces).callee().hops().get(0).micros()).isEqualTo(20_000);
  }

  @Test
  void keepsNamesApartThatDifferOnlyInTheirNamespace() {
    Traces traces =
        web()
            .add(2, 1, "api.eu", "SERVER", "a", 1, 5, "istio.namespace", "eu")
            .add(3, 1, "api.us", "SERVER", "a", 9, 5, "istio.namespace", "us")
            .read();

    assertThat(trees(traces)).containsExactly("web/home(api.eu/a api.us/a)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT a FROM b | db.system postgresql server.address orders.shop.svc | orders/select? | DATABASE
          GET user:alice  | db.system.name redis net.peer.name 10.0.0.7         | redis/get?     | CACHE
          find            | db.system mongodb peer.service web                  | web-mongodb/find? | DATABASE
          by-id           | cassandra.keyspace web peer.service web             | web-cassandra/by-id? | DATABASE
          query           | peer.service web                                    | web-db/query?  | DATABASE
          get             | peer.service memcache                               | memcache/get?  | CACHE
          POST            | url.full https://bob:pw@web.pay.example/v1/pay?k=1  | web.pay.example/v1/pay? | SERVER
          GET /redis      | http.url http://tax:80/redis                        | tax/redis?     | SERVER
          """)
  void namesCalleesThatOnlyAClientSpanShows(String name, String tags, String callee, Role role) {
    Traces traces = web().add(2, 1, "web", "CLIENT", name, 10, 5, tags.split(" ", -1)).read();

    assertThat(trees(traces)).containsExactly("web/home(" + callee + ")");
    assertThat(firstHop(traces).callee().role()).isEqualTo(role);
    assertThat(traces.draft().service("web").role()).isEqualTo(Role.SERVER);
  }

  @Test
  void inventsNoServiceWithoutEvidence() {
    Traces traces =
        web()
            .add(2, 1, "web", "CLIENT", "GET", 10, 5, "http.url", "http://10.0.0.9/x")
            .add(3, 1, "web", "INTERNAL", "warm redis", 20, 5)
            .add(4, 1, "web", "CLIENT", "CONNECT", 30, 5, "server.address", "tax")
            .add(5, 1, "web", "", "billing_client", 40, 5)
            .read();

    assertThat(traces.draft().services).containsOnlyKeys("web");
    assertThat(notes(traces)).contains("own time: web 2.");
  }

  @Test
  void takesSpansUnderTheNameOfAStoreAsCallsToIt() {
    Traces traces =
        web()
            .add(2, 1, "mysql", "CLIENT", "SQL SELECT", 10, 5, "peer.service", "mysql")
            .add(3, 1, "redis-manual", "CLIENT", "GetCar", 20, 5)
            .read();

    assertThat(trees(traces)).containsExactly("web/home(mysql/select? redis-manual/getcar?)");
    assertThat(traces.draft().services.values())
        .extracting(service -> service.role(), service -> service.product())
        .contains(tuple(Role.DATABASE, "mysql"), tuple(Role.CACHE, "redis"));
  }

  @Test
  void leadsAHostToTheServiceThatAnswersThereElsewhere() {
    Traces traces =
        web()
            .add(2, 1, "web", "CLIENT", "GET", 10, 5, "http.url", "http://basket/a")
            .add(3, 2, "cart", "SERVER", "GET /a", 11, 3)
            .add(
                4,
                1,
                "web",
                "CLIENT",
                "GET",
                20,
                5,
                "http.url",
                "http://basket/b",
                "error",
                "refused")
            .read();

    assertThat(trees(traces)).containsExactly("web/home(cart/a cart/b?!)");
  }

  @Test
  void takesAStoreFromASpansNameOnlyIfItIsDeployed() {
    Spans spans =
        web()
            .add(2, 1, "web", "", "redis_get_client", 10, 5)
            .add(3, 1, "web", "", "mongo_find_client", 20, 5);
    Traces traces =
        TraceFiles.read(
            List.of(spans.input()),
            Set.of("web-redis", "user-mongodb"),
            StackTable.BUNDLED.products());

    assertThat(trees(traces)).containsExactly("web/home(web-redis/redis_get_client?)");
    assertThat(notes(traces)).contains("own time: web 1.");
    assertThat(trees(spans.read())).containsExactly("web/home");
  }

  @Test
  void joinsHostsBeyondTheLimit() {
    Spans spans = web();
    for (int i = 0; i < 2 * Peers.MAX_HOSTS; i++) {
      spans.add(i + 2, 1, "web", "CLIENT", "GET", i, 1, "server.address", "h" + i + ".example");
    }

    assertThat(spans.read().draft().services)
        .hasSize(Peers.MAX_HOSTS + 2)
        .containsKey("other-hosts");
  }

  @Test
  void leadsMessagesThroughTheirBrokerByParentOrLink() {
    String[] kafka = {"messaging.system", "kafka", "messaging.destination.name", "orders"};
    Traces traces =
        web()
            .add(2, 1, "web", "PRODUCER", "send", 10, 2, kafka)
            .add(3, 2, "mail", "CONSUMER", "take", 20, 5, kafka)
            .trace(2)
            .add(1, 0, "audit", "CONSUMER", "take", 30, 5, kafka)
            .link(1, 2)
            .trace(3)
            .add(1, 0, "stock", "CONSUMER", "poll", 1, 38, kafka)
            .add(2, 1, "stock", "CONSUMER", "take", 40, 5, kafka)
            .link(1, 2)
            .trace(4)
            .add(1, 0, "mail", "CONSUMER", "take", 50, 5, kafka)
            .read();

    assertThat(trees(traces))
        .containsExactly(
            "web/home(kafka/orders?(~mail/take ~audit/take ~stock/take))",
            "kafka/orders?(~mail/take)");
    assertThat(traces.draft().service("kafka").role()).isEqualTo(Role.BROKER);
  }

  @Test
  void sendsMessagesDirectlyIfNoSpanNamesABroker() {
    assertThat(
            trees(
                web()
                    .add(2, 1, "web", "PRODUCER", "send", 10, 2)
                    .add(3, 2, "mail", "CONSUMER", "take", 20, 5)
                    .read()))
        .containsExactly("web/home(~mail/take)");
  }

  @Test
  void doesNotTakeOrphansForLoadIfOtherTracesShowTheirCaller() {
    Spans spans =
        web()
            .add(2, 1, "web", "CLIENT", "cart", 10, 30)
            .add(3, 2, "cart", "SERVER", "load", 12, 20);
    web(spans.trace(2)).add(3, 2, "cart", "SERVER", "load", 12, 20);
    web(spans.trace(3)).add(2, 1, "web", "CLIENT", "cart", 10, 30);
    Traces traces = spans.trace(4).add(3, 2, "cart", "SERVER", "load", 12, 20).read();

    assertThat(trees(traces))
        .containsExactly("web/home(cart/load)", "web/home(cart/load)", "web/home(cart/load?)");
    assertThat(notes(traces)).contains("other traces show: 1.", "deep: 1.");
  }

  @Test
  void saysThatOrphansWithoutAnyCallerAreLoad() {
    Traces traces =
        new Spans()
            .add(2, 9, "web", "CLIENT", "get", 0, 5)
            .add(3, 2, "cart", "SERVER", "load", 1, 3)
            .add(4, 9, "web", "CLIENT", "get", 6, 5)
            .add(5, 4, "tax", "SERVER", "add", 7, 3)
            .read();

    assertThat(trees(traces)).containsExactly("web/request(cart/load tax/add)");
    assertThat(notes(traces))
        .startsWith("No trace shows the caller of some requests to web (1)")
        .doesNotContain("left out");
  }

  @Test
  void leavesOutCyclesAndExcessiveDepth() {
    Spans spans = web().add(2, 3, "a", "", "x", 1, 1).add(3, 2, "b", "", "x", 1, 1).trace(2);
    int depth = 20_000;
    for (int i = 1; i <= depth; i++) {
      spans.add(i, i - 1, "s" + i % 2, "SERVER", "x", 1, 1);
    }

    assertThat(notes(spans.read()))
        .contains("deep: " + (2 + depth - (SpanTrees.MAX_DEPTH + 1)) + ".");
  }

  @ParameterizedTest
  @CsvSource({
    "http.status_code 503, true",
    "http.response.status_code 404 error true, false",
    "rpc.grpc.status_code 14, true",
    "rpc.grpc.status_code 5 otel.status_code ERROR, false",
    "otel.status_code ERROR, true",
    "error.type Timeout, true",
    "error false, false"
  })
  void countsOnlyFailuresOfTheServer(String tags, boolean isFailed) {
    Traces traces =
        new Spans().add(1, 0, "web", "SERVER", "home", 0, 1, tags.split(" ", -1)).read();

    assertThat(traces.requests().get(0).root().isFailed()).isEqualTo(isFailed);
  }

  @ParameterizedTest
  @CsvSource({
    "sampler.type probabilistic sampler.param 0.3, 0.3",
    "sampler.type const sampler.param true, 1",
    "sampler.type ratelimiting sampler.param 0.5,",
    "'w3c.tracestate a=b,ot=rv:1;th:c', 0.25",
    "w3c.tracestate ot=p:3, 0.125",
    "w3c.tracestate ot=th:zz,",
    "SampleRate 20, 0.05",
    "SampleRate 0,"
  })
  void readsTheSampledShare(String tags, Double share) {
    Traces traces =
        new Spans().add(1, 0, "web", "SERVER", "home", 0, 1, tags.split(" ", -1)).read();

    assertThat(traces.requests().get(0).sampledShare()).isEqualTo(share);
  }

  @Test
  void makesValidVisitsOfRandomSpans() {
    List<String> kinds = List.of("", "SERVER", "CLIENT", "PRODUCER", "CONSUMER", "INTERNAL");
    List<String> keys =
        List.of(
            "db.system", "messaging.system", "peer.service", "http.url", "node_id", "http.route");
    List<String> texts =
        List.of("a", "b", "redis", "", "/", "~.svc.", "//:@", "GET /", "a:b", ".", " ");
    Random random = new Random(3);
    for (int i = 0; i < 500; i++) {
      Spans spans = web();
      for (int j = 0; j < 12; j++) {
        spans
            .trace(1 + random.nextInt(2))
            .add(
                2 + random.nextInt(8),
                random.nextInt(10),
                texts.get(random.nextInt(4)),
                kinds.get(random.nextInt(kinds.size())),
                texts.get(random.nextInt(texts.size())),
                random.nextInt(50) - 5,
                random.nextInt(50) - 5,
                keys.get(random.nextInt(keys.size())),
                texts.get(random.nextInt(texts.size())));
        if (random.nextInt(4) == 0) {
          spans.link(1 + random.nextInt(2), random.nextInt(10));
        }
      }
      Traces traces = spans.read();
      traces.requests().forEach(request -> assertValid(request.root(), traces));
    }
  }

  private static void assertValid(Visit visit, Traces traces) {
    assertThat(visit.service()).isNotBlank().isIn(traces.draft().services.keySet());
    assertThat(visit.operation()).matches("/[\\w./-]*");
    assertThat(visit.micros()).isBetween(0L, 1_000_000L);
    for (Visit.Hop hop : visit.hops()) {
      assertThat(hop.offsetMicros()).isBetween(0L, 1_000_000L);
      assertValid(hop.callee(), traces);
    }
  }
}
