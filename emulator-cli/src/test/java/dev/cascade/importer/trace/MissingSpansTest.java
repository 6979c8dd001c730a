package dev.cascade.importer.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.fit.Fitting;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Client spans without server spans: an export that ends early, and time-outs (issue 47). */
@Tag("incident")
class MissingSpansTest {
  private static Spans calling(Spans spans, int trace, long millis, String... tags) {
    long start = 100L * trace;
    return spans
        .trace(trace)
        .add(1, 0, "web", "SERVER", "home", start, millis + 2)
        .add(2, 1, "web", "CLIENT", "GET /count", start + 1, millis, tags);
  }

  private static Keys firstCall(Draft draft, String service) {
    return draft.service(service).operations.get(0).calls().get(0).keys();
  }

  @ParameterizedTest
  @CsvSource({"1,", "2, 50%"})
  void onlyRequestsWithASpanGiveShares(int queryEvery, String share) {
    Spans spans = new Spans();
    for (int i = 1; i <= 20; i++) {
      calling(spans, i, 30, "server.address", "stock");
      if (i <= 12) {
        spans.add(3, 2, "stock", "SERVER", "GET /count", 100L * i + 3, 20);
      }
      if (i <= 12 && i % queryEvery == 0) {
        spans.add(4, 3, "stock", "CLIENT", "SELECT", 100L * i + 5, 15, "db.system", "mysql");
      }
    }
    Draft draft = Fitting.of(spans.read()).draft();

    Keys.Setting written = firstCall(draft, "stock").get("share");
    assertThat(written == null ? null : written.value()).isEqualTo(share);
    // 10 ms outside the callee's span and 1 ms after it, also where that span is missing.
    assertThat(firstCall(draft, "web").get("work").value()).isEqualTo(Map.of("hold", "11ms"));
  }

  @ParameterizedTest
  @CsvSource({
    "error, true, 801 803 822, 40, 800ms",
    "error, true, 1 801 803 822, 40, 800ms",
    "rpc.grpc.status_code, 4, 801 803 822, 40, 800ms",
    "http.status_code, 500, 801 803 822, 40,",
    "error, true, 801 803, 40,",
    "error, true, 400 803 1600, 40,",
    "error, true, 801 803 822, 1200,",
    "error, true, 2 2 2, 1,"
  })
  void equallyLongFailuresWithoutAnAnswerGiveATimeout(
      String key, String value, String failures, long longestSuccess, String timeout) {
    Spans spans = calling(new Spans(), 1, longestSuccess, "server.address", "stock");
    int trace = 2;
    for (String millis : failures.split(" ", -1)) {
      calling(spans, trace++, Long.parseLong(millis), "server.address", "stock", key, value);
    }

    Keys.Setting written = firstCall(Fitting.of(spans.read()).draft(), "web").get("timeout");

    boolean isMeasured = written != null && written.origin().kind() == Origin.Kind.MEASURED;
    assertThat(isMeasured ? written.value() : null).isEqualTo(timeout);
  }

  @Test
  void aCalleeThatFailsAfterItsOwnTimeoutGivesItsCallerNone() {
    Spans spans = calling(new Spans(), 1, 40, "server.address", "stock");
    for (int i = 2; i < 6; i++) {
      calling(spans, i, 805, "server.address", "stock", "error", "true")
          .add(3, 2, "stock", "SERVER", "GET /count", 100L * i + 2, 801, "error", "true");
    }

    assertThat(firstCall(Fitting.of(spans.read()).draft(), "web").get("timeout")).isNull();
  }
}
