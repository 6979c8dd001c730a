package dev.cascade.importer.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.draft.Role;
import java.util.Collections;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("incident")
class ConventionsTest {

  private static String[] tags(String pairs) {
    return pairs.split("[ =]", -1);
  }

  private static Spans request() {
    return new Spans().add(1, 0, "web", "SERVER", "GET /buy", 0, 20);
  }

  private static String[] message(String step) {
    return tags(
        "messaging.system=rabbitmq messaging.destination.name=orders messaging.operation.type="
            + step);
  }

  @ParameterizedTest
  @CsvSource({
    "net.peer.name=a rpc.service=s.A rpc.method=Get rpc.grpc.status_code=5 error=true, a/s.A/Get?",
    "server.address=a rpc.method=s.A/Get rpc.response.status_code=NOT_FOUND error.type=NOT_FOUND, a/s.A/Get?",
    "server.address=a rpc.service=s.A rpc.method=s.A/Get rpc.status_code=UNAVAILABLE, a/s.A/Get?!",
    "server.address=a rpc.method=s.A/Get rpc.connect_rpc.error_code=not_found error=true, a/s.A/Get?",
    "http.host=a:80 http.target=/x http.status_code=503, a/x?!",
    "client.name=a http.url=/x method=GET outcome=SERVER_ERROR status=503, a/x?!",
    "client.name=a http.url=/x method=GET outcome=UNKNOWN status=CLIENT_ERROR, a/x?!",
    "client.name=a http.url=/x method=GET outcome=CLIENT_ERROR status=404 error=true, a/x?",
    "server.address=a url.path=/x status=503, a/x?",
    "db.system=mssql, sqlserver/call?",
    "db.system.name=microsoft.sql_server, sqlserver/call?",
    "db.system=db2 db.operation=SELECT, db2/select?",
    "db.system.name=ibm.db2 db.operation.name=SELECT, db2/select?"
  })
  void allGenerationsOfTagsGiveTheSameCall(String pairs, String call) {
    assertThat(Spans.trees(request().add(2, 1, "web", "CLIENT", "call", 1, 5, tags(pairs)).read()))
        .containsExactly("web/buy(" + call + ")");
  }

  @ParameterizedTest
  @CsvSource({"keydb, CACHE", "events-clickhouse, DATABASE", "redistribution, SERVER"})
  void hostsAreRecognisedByTheWordsOfTheTableOfProducts(String host, Role role) {
    Traces traces = request().add(2, 1, "web", "CLIENT", "call", 1, 5, "peer.service", host).read();

    assertThat(traces.draft().service(host).role()).isEqualTo(role);
  }

  @Test
  void springsServerSpanHasItsRouteAndStatus() {
    Spans spans =
        new Spans()
            .add(
                1,
                0,
                "web",
                "SERVER",
                "http get",
                0,
                5,
                tags(
                    "method=GET uri=/tea/{kind} http.url=/tea/green outcome=SERVER_ERROR status=503"));
    Spans current =
        new Spans()
            .add(
                1,
                0,
                "web",
                "SERVER",
                "GET",
                0,
                5,
                tags("http.route=/tea/{kind} http.response.status_code=503"));

    assertThat(Spans.trees(spans.read())).isEqualTo(Spans.trees(current.read()));
  }

  @Test
  void aMessageIsPublishedAndDeliveredOnceWhateverSpansItHas() {
    Random random = new Random(1);
    for (int i = 0; i < 100; i++) {
      Spans spans = request();
      if (random.nextBoolean()) {
        spans.add(2, 1, "web", "PRODUCER", "create", 1, 0, message("create"));
        spans.add(3, 1, "web", "CLIENT", "send", 2, 3, message("send")).link(1, 2);
      } else {
        spans.add(2, 1, "web", "PRODUCER", "send", 2, 3, message("publish"));
      }
      spans.trace(2);
      boolean receives = random.nextBoolean();
      if (receives) {
        spans.add(
            4,
            0,
            "mail",
            random.nextBoolean() ? "CLIENT" : "CONSUMER",
            "poll",
            0,
            30,
            message("receive"));
        if (random.nextBoolean()) {
          spans.link(1, 2);
        }
      }
      spans
          .add(
              5,
              receives && random.nextBoolean() ? 4 : 0,
              "mail",
              "CONSUMER",
              "job",
              30,
              9,
              message("process"))
          .link(1, 2);
      if (random.nextBoolean()) {
        spans
            .add(6, random.nextBoolean() ? 5 : 0, "mail", "CLIENT", "ack", 38, 1, message("settle"))
            .link(1, 2);
      }
      Collections.shuffle(spans.lines(), random);

      Traces traces = spans.read();
      assertThat(Spans.trees(traces))
          .as("%s", spans.lines())
          .containsExactly("web/buy(rabbitmq/orders?(~mail/job))");
      Visit.Hop publication = traces.requests().get(0).root().hops().get(0);
      assertThat(publication.micros()).isEqualTo(3_000);
      assertThat(publication.callee().hops().get(0).callee().micros()).isEqualTo(9_000);
    }
  }

  @Test
  void withoutProcessingAReceiptIsTheDeliveryAndAnEmptyPollIsNone() {
    Spans spans = request().add(2, 1, "web", "PRODUCER", "send", 2, 3, message("send"));
    spans.trace(2).add(3, 0, "mail", "CLIENT", "poll", 9, 1, message("receive")).link(1, 2);
    spans.trace(3).add(4, 0, "mail", "CLIENT", "poll", 19, 1, message("receive"));

    assertThat(Spans.trees(spans.read())).containsExactly("web/buy(rabbitmq/orders?(~mail/poll))");
  }

  @ParameterizedTest
  @CsvSource({
    "db.shop.svc.cluster.local, db.billing.svc, db.shop db.billing",
    "db, db.billing.svc.cluster.local, db.shop db.billing",
    "db, db.shop.svc.cluster.local, db",
    "db.shop, db.shop.svc, db",
    "db.eu.internal, db.us.internal, db.eu db.us"
  })
  void aHostKeepsItsNamespaceIfItsNameIsInTwo(String one, String other, String names) {
    String query = "k8s.namespace.name=shop db.system=postgresql server.address=";
    Spans spans =
        request()
            .add(2, 1, "web", "CLIENT", "SELECT", 1, 1, tags(query + one))
            .add(3, 1, "web", "CLIENT", "SELECT", 3, 1, tags(query + other));

    assertThat(String.join(" ", spans.read().draft().services.keySet())).isEqualTo("web " + names);
  }

  @ParameterizedTest
  @CsvSource({
    "service.namespace=shop, service.namespace=billing, api.shop api.billing",
    "k8s.namespace.name=shop, k8s.namespace.name=billing, api.shop api.billing",
    "k8s.namespace.name=prod, service.namespace=shop, api"
  })
  void aServiceKeepsItsNamespaceIfItsNameIsInTwo(String one, String other, String names) {
    Spans spans =
        new Spans()
            .add(1, 0, "api", "SERVER", "GET /a", 0, 9, tags(one))
            .add(2, 1, "api", "SERVER", "GET /b", 1, 5, tags(other));

    assertThat(String.join(" ", spans.read().draft().services.keySet())).isEqualTo(names);
  }
}
