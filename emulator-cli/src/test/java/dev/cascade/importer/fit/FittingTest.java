package dev.cascade.importer.fit;

import static dev.cascade.importer.fit.Sketch.branch;
import static dev.cascade.importer.fit.Sketch.leaf;
import static dev.cascade.importer.fit.Sketch.traces;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Operation;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.trace.Traces;
import dev.cascade.importer.trace.Traces.Request;
import dev.cascade.random.DurationText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operations, calls and entries that traces of small, known programs give. */
@Tag("incident")
class FittingTest {
  private static Draft fit(int count, Function<Random, Sketch> request) {
    return Fitting.of(traces(count, request)).draft();
  }

  private static Operation first(Draft draft, String service) {
    return draft.service(service).operations.get(0);
  }

  private static List<String> paths(Draft draft, String service) {
    return draft.service(service).operations.stream().map(Operation::path).toList();
  }

  private static double percent(Keys keys, String key) {
    return Double.parseDouble(keys.get(key).value().toString().replace("%", ""));
  }

  /** Lists calls with the keys of their flow, and those that follow in brackets. */
  private static String flow(List<Call> calls) {
    return calls.stream()
        .map(
            call ->
                call.target()
                    + Stream.of("parallel", "repeat", "concurrency", "await", "fallback")
                        .filter(key -> call.keys().get(key) != null)
                        .map(key -> " " + key + "=" + call.keys().get(key).value())
                        .collect(Collectors.joining())
                    + (call.then().isEmpty() ? "" : " [" + flow(call.then()) + "]"))
        .collect(Collectors.joining(", "));
  }

  @Test
  void callCarriesTheTimeOutsideItsCalleeAndTheOwnTimeAfterIt() {
    Draft draft = fit(1, r -> leaf("web", 2).call(leaf("db", 5), 3).own(1));

    assertThat(first(draft, "web").keys().get("hold").value()).isEqualTo("2ms");
    assertThat(first(draft, "web").calls().get(0).keys().get("work").value())
        .isEqualTo(Map.of("hold", "4ms"));
    assertThat(first(draft, "db").keys().get("hold").value()).isEqualTo("5ms");
  }

  @Test
  void findsParallelSequencesRepetitionsAndUnawaitedCalls() {
    Draft draft =
        fit(
            5,
            r ->
                leaf("web", 1)
                    .call(leaf("auth", 1))
                    .parallel(
                        branch().call(leaf("cart", 4)).call(leaf("tax", 4)),
                        branch().call(leaf("ads", 7)))
                    .send(leaf("mail", 50))
                    .parallel(
                        branch().call(leaf("fx", 2)).call(leaf("fx", 2)),
                        branch().call(leaf("fx", 2)).call(leaf("fx", 2))));

    assertThat(flow(first(draft, "web").calls()))
        .isEqualTo(
            "auth, cart [tax], ads parallel=true, mail await=false, fx repeat=4 concurrency=2");
  }

  @Test
  void callsThatAreSkippedTogetherShareOneShare() {
    Draft draft =
        fit(
            3000,
            r ->
                (r.nextDouble() < 0.3
                        ? leaf("web", 1).call(leaf("db", 2)).call(leaf("cache", 1))
                        : leaf("web", 1))
                    .call(leaf("log", 1)));

    List<Call> calls = first(draft, "web").calls();
    assertThat(flow(calls)).isEqualTo("db [cache], log");
    // Three standard errors of 2,000 requests.
    assertThat(percent(calls.get(0).keys(), "share")).isCloseTo(30, within(3.1));
    assertThat(calls.get(0).then().get(0).keys().get("share")).isNull();
  }

  @Test
  void parallelCallsThatAreSkippedTogetherGoUnderTheFirst() {
    Draft draft =
        fit(
            40,
            r ->
                r.nextBoolean()
                    ? leaf("web", 1)
                    : leaf("web", 1)
                        .parallel(branch().call(leaf("a", 2)), branch().call(leaf("b", 2))));

    assertThat(flow(first(draft, "web").calls())).isEqualTo("a [b parallel=true]");
  }

  @Test
  void inheritedErrorsAreNeitherOwnErrorsNorSkippedCalls() {
    Draft draft =
        fit(
            3000,
            r -> {
              Sketch bank = leaf("bank", 1).failed(r.nextDouble() < 0.2);
              Sketch web = leaf("web", 1).call(leaf("ads", 1).failed(r.nextBoolean())).call(bank);
              return bank.isFailed() ? web.failed(true) : web.call(leaf("mail", 1));
            });

    Operation web = first(draft, "web");
    assertThat(flow(web.calls())).isEqualTo("ads fallback=true, bank fallback=false, mail");
    assertThat(web.keys().get("errorRate")).isNull();
    assertThat(web.calls().get(2).keys().get("share")).isNull();
    assertThat(percent(first(draft, "bank").keys(), "errorRate")).isCloseTo(20, within(2.7));
  }

  @Test
  void oneFailedTraceGivesANoteAndNoErrorShare() {
    Draft draft = fit(1, r -> leaf("web", 1).failed(true));

    assertThat(first(draft, "web").keys().get("errorRate")).isNull();
    assertThat(draft.notes).anyMatch(note -> note.text().contains("failed in 1 of 1 spans"));
  }

  @Test
  void callBackIntoAnOperationGetsACopyOfIt() {
    Draft draft =
        fit(1, r -> new Sketch("a", "/x").call(leaf("b", 1).call(new Sketch("a", "/x").own(1))));

    assertThat(paths(draft, "a")).containsExactly("/x", "/x-2");
    assertThat(first(draft, "b").calls().get(0).path()).isEqualTo("/x-2");
  }

  @Test
  void operationIsSplitForCallersThatItTreatsDifferently() {
    Draft draft =
        fit(
            100,
            r ->
                leaf("web", 1)
                    .call(leaf("db", 1))
                    .call(leaf("report", 1).call(new Sketch("db", "/").own(40)))
                    .call(leaf("cart", 1).call(leaf("db", 1.1))));

    assertThat(paths(draft, "db")).containsExactly("/", "/-for-report");
  }

  @Test
  void eachRouteOfAGatewayIsAnEntry() {
    Draft draft =
        fit(
            100,
            r ->
                leaf("gateway", 1)
                    .call(new Sketch("shop", r.nextBoolean() ? "/cart" : "/search").own(5)));

    assertThat(draft.entries)
        .extracting(Draft.Entry::path)
        .containsExactlyInAnyOrder("/shop/cart", "/shop/search");
  }

  @Test
  void rareOperationsAreFoldedAndKeepTheirCalls() {
    Draft draft =
        fit(
            200,
            r -> {
              int page = r.nextInt(40);
              return new Sketch("web", "/p" + page).call(leaf("s" + page, 1));
            });

    assertThat(paths(draft, "web")).hasSize(7).contains("/other");
    assertThat(
            draft.service("web").operations.stream()
                .flatMap(o -> o.calls().stream())
                .map(Call::target)
                .distinct())
        .hasSize(40);
  }

  @Test
  void longCallGetsAGuessedTimeout() {
    Keys keys =
        first(fit(1, r -> leaf("web", 1).call(leaf("batch", 20_000))), "web").calls().get(0).keys();

    assertThat(keys.get("timeout").value()).isEqualTo("60s");
    assertThat(keys.get("timeout").origin().kind()).isEqualTo(Origin.Kind.GUESSED);
  }

  @Test
  void everyThirdRequestByDurationIsHeldOutUnlessItAloneShowsACall() {
    List<Request> requests = new ArrayList<>();
    for (int i = 0; i < 90; i++) {
      Sketch web = i == 1 ? leaf("web", 1).call(leaf("audit", 1)) : leaf("web", 1 + i);
      requests.add(new Request(7, "traces", null, web.visit(i * 37 % 90 * 100_000L)));
    }
    Fit fit = Fitting.of(new Traces(requests, 1, new Draft()));

    assertThat(flow(first(fit.draft(), "web").calls())).isEqualTo("audit");
    assertThat(first(fit.draft(), "web").keys().get("hold").origin().detail())
        .isEqualTo("61 spans");
    assertThat(fit.levels().get(0).entries().get(0).micros())
        .isEqualTo(IntStream.range(1, 30).mapToObj(i -> 2000L + 3000L * i).toList());
  }

  @Test
  void fewTracesAreAllFittedAndTellNoRate() {
    Fit fit = Fitting.of(traces(8, r -> leaf("web", 1)));

    assertThat(fit.levels().get(0).entries())
        .containsExactly(new Fit.HeldOut("web", "/", null, List.of(), List.of()));
  }

  private static List<Request> arrivals(
      int count, long fromMicros, long gapMicros, Double sampled) {
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                new Request(i, "traces", sampled, leaf("web", 1).visit(fromMicros + i * gapMicros)))
        .toList();
  }

  @Test
  void rateCountsUnsampledAndUnkeptRequestsAndNoPauses() {
    List<Request> requests = new ArrayList<>(arrivals(50, 0, 100_000, 0.25));
    requests.addAll(arrivals(50, 3_600_000_000L, 100_000, 0.25));

    assertThat(Rates.perSecond(requests, 0.5)).isCloseTo(80, withinPercentage(0.1));
  }

  @Test
  void sessionInOneTraceTellsNoRate() {
    List<Request> session =
        arrivals(50, 0, 100_000, null).stream()
            .map(r -> new Request(7, r.file(), null, r.root()))
            .toList();

    assertThat(Rates.perSecond(session, 1)).isNull();
  }

  @Test
  void exportThatALimitCutKeepsItsOwnRate() {
    List<Request> busy = arrivals(100, 99_000_000, 10_000, null);
    List<Request> all =
        Stream.concat(arrivals(100, 0, 1_000_000, null).stream(), busy.stream()).toList();

    assertThat(Rates.perSecond(busy, all, 1)).isCloseTo(100, withinPercentage(0.1));
  }

  @Test
  void widestDistributionIsOneThatAScenarioAccepts() {
    Random random = new Random(1);
    for (double median = 0.5; median < 4; median += 0.05) {
      double scale = median;
      double[] micros =
          DoubleStream.generate(() -> scale * Math.exp(2.4 * random.nextGaussian()))
              .limit(400)
              .toArray();
      if (Durations.fit(micros, 100).value() instanceof Map<?, ?> fit && fit.containsKey("p50")) {
        assertThat(DurationText.parse(fit.get("p99").toString()))
            .isLessThanOrEqualTo(DurationText.parse(fit.get("p50").toString()).multipliedBy(200));
      }
    }
  }

  @Test
  void durationsTakeTheSimplestFormThatFits() {
    Random random = new Random(1);
    int[] drawn = {0};
    Function<Supplier<Double>, Object> fit =
        draw ->
            Durations.fit(Stream.generate(draw).limit(5000).mapToDouble(x -> x).toArray(), 0)
                .value();

    assertThat(fit.apply(() -> 4000 + 20 * random.nextGaussian())).isEqualTo("4ms");
    assertThat(fit.apply(() -> 4000 * Math.exp(0.5 * random.nextGaussian())).toString())
        .matches("\\{p50=(3.9|4|4.1)ms, p99=1[23](\\.\\d)?ms}");
    assertThat(fit.apply(() -> drawn[0]++ % 5 == 0 ? 9000.0 : 100.0).toString())
        .isEqualTo("{distribution=mixture, parts=[{weight=80, of=100us}, {weight=20, of=9ms}]}");
  }
}
