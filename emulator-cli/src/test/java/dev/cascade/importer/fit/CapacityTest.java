package dev.cascade.importer.fit;

import static dev.cascade.importer.fit.QueueingChain.UNLIMITED;
import static dev.cascade.importer.fit.QueueingChain.exponential;
import static dev.cascade.importer.fit.QueueingChain.lognormal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.fit.QueueingChain.Server;
import dev.cascade.importer.trace.Traces;
import dev.cascade.importer.trace.Traces.Request;
import dev.cascade.importer.trace.Visit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("incident")
class CapacityTest {
  private static final HiddenWaiting NONE_HIDDEN =
      new HiddenWaiting(new Traces(List.of(), 1, new Draft()), service -> null);

  private static final int SEEDS = 2 * Integer.getInteger("cascade.seeds", 1);
  private static final Server FRONT = new Server("front", UNLIMITED, exponential(0.02));

  /** Four threads of 80 ms saturate at 50/s. */
  private static final Server BACK = new Server("back", 4, exponential(0.08));

  private record Result(Capacity capacity, Draft draft, List<List<Request>> levels) {
    List<String> limits() {
      List<String> limits = new ArrayList<>();
      draft.services.forEach(
          (name, service) ->
              service.config.all().forEach((k, v) -> limits.add(name + " " + v.value() + " " + k)));
      return limits;
    }

    String notes() {
      return draft.notes.stream().map(Draft.Note::text).collect(Collectors.joining("\n"));
    }

    double saturation() {
      Matcher rate = Pattern.compile("saturates at about ([\\d.]+)").matcher(notes());
      assertThat(rate.find()).as(notes()).isTrue();
      return Double.parseDouble(rate.group(1));
    }

    double unloadedMean(ToDoubleFunction<Visit> micros) {
      return capacity.unloaded(levels.get(0), NONE_HIDDEN).stream()
          .map(Request::root)
          .mapToDouble(micros)
          .average()
          .orElseThrow();
    }
  }

  private static Result fit(List<List<Request>> levels) {
    List<Double> rates = new ArrayList<>();
    for (List<Request> level : levels) {
      Request last = level.get(level.size() - 1);
      double share = Objects.requireNonNull(last.sampledShare());
      rates.add(level.size() / share / (last.root().startMicros() / 1e6));
    }
    Draft draft = new Draft();
    return new Result(Capacity.fit(levels, rates, draft), draft, levels);
  }

  /** Traces of 20/s and 37.5/s, of a system that may depend on the rate. */
  private static Result traced(
      long seed, double share, double seconds, DoubleFunction<List<Server>> servers) {
    return fit(
        List.of(20.0, 37.5).stream()
            .map(
                rate ->
                    new QueueingChain(seed + Math.round(1000 * rate), share, servers.apply(rate))
                        .open(exponential(1 / rate), seconds))
            .toList());
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(doubles = {1, 0.3, 0.05})
  void findsTheThreadsOfACalledServer(double share) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Result result = traced(seed, share, 100 / share, rate -> List.of(FRONT, BACK));
      assertThat(result.limits()).containsExactly("back 4 threads");
      assertThat(result.saturation()).isCloseTo(50, withinPercentage(15));
      assertThat(result.notes()).contains("or below: back is limited", "no limit of front");
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {1, 0.1})
  void countsThreadsPerReplica(double share) {
    Server back = new Server("back", 3, 2, UNLIMITED, r -> 0.12, exponential(0.0005));
    Result result = traced(1, share, 100 / share, rate -> List.of(FRONT, back));
    assertThat(result.limits()).containsExactly("back 2 threads");
    assertThat(result.saturation()).isCloseTo(3 * 2 / 0.12, withinPercentage(15));
  }

  @ParameterizedTest
  @ValueSource(doubles = {1, 0.1})
  void leavesACallersCeilingWithTheCaller(double share) {
    List<Server> chain =
        List.of(
            FRONT,
            new Server("middle", 4, r -> 0.002),
            new Server("back", UNLIMITED, lognormal(0.065, 0.6)));
    assertThat(traced(1, share, 100 / share, rate -> chain).limits())
        .containsExactly("middle 4 threads");
  }

  @ParameterizedTest
  @ValueSource(doubles = {1, 0.3, 0.1})
  void predictsTheValidatedChainWhoseCallersBoundEachQueue(double share) {
    List<Server> chain =
        List.of(new Server("front", 12, r -> 0.02), new Server("middle", 8, r -> 0.03), BACK);
    for (int seed = 1; seed <= SEEDS; seed++) {
      // The real chain answers 48.8 requests/s at most (docs/evidence/validation.md).
      assertThat(traced(seed, share, 60 / share, rate -> chain).saturation())
          .isCloseTo(48.8, withinPercentage(15));
    }
  }

  @Test
  void findsTheThreadsOfTheEntryOnlyInCompleteTraces() {
    Result complete = traced(1, 1, 100, rate -> List.of(BACK));
    assertThat(complete.limits()).containsExactly("back 4 threads");
    assertThat(complete.notes()).contains("load generator had 4 connections");

    assertThat(traced(1, 0.1, 1000, rate -> List.of(BACK)).limits()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4})
  void findsCoresWhereOwnTimeGrows(int cores) {
    double cpu = cores / 50.0;
    Server back = new Server("back", 1, UNLIMITED, cores, exponential(cpu), exponential(0.0005));
    Result result = traced(1, 0.3, 600, rate -> List.of(FRONT, back));
    assertThat(result.limits()).containsExactly("back " + cores + " cores");
    assertThat(result.capacity().cpuShare("back")).isEqualTo(1);
    assertThat(result.capacity().cpuShare("front")).isZero();
    assertThat(result.saturation()).isCloseTo(50, withinPercentage(15));
    assertThat(result.unloadedMean(Visit::micros))
        .isCloseTo((0.02 + 0.0005 + cpu) * 1e6, withinPercentage(5));
  }

  @Test
  void takesWaitingOutOfGapsAndOutOfTheirCallers() {
    Server back = new Server("back", 1, r -> 0.02); // M/D/1 at 40 % waits 6.7 ms
    Result result = traced(1, 1, 100, rate -> List.of(FRONT, back));
    assertThat(result.unloadedMean(root -> (double) root.hops().get(0).micros() - 20_000))
        .isCloseTo(500, withinPercentage(30));
    assertThat(result.unloadedMean(Visit::micros)).isCloseTo(40_500, withinPercentage(4));
  }

  @ParameterizedTest
  @ValueSource(doubles = {1, 0.1})
  void findsNoLimitWhereThereIsNone(double share) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      List<Server> chain =
          List.of(
              FRONT,
              new Server("steady", UNLIMITED, r -> 0.03),
              new Server(
                  "wild", 1, UNLIMITED, UNLIMITED, lognormal(0.02, 1.5), lognormal(.002, 2)));
      Result result = traced(seed, share, 100, rate -> chain);
      assertThat(result.limits()).isEmpty();
      assertThat(result.notes()).contains("show no limit").doesNotContain("saturates");
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {1, 0.1, 0.02})
  void takesASlowerNetworkForNoQueue(double share) {
    DoubleFunction<List<Server>> chain =
        rate ->
            List.of(
                FRONT,
                new Server(
                    "back", 1, UNLIMITED, UNLIMITED, BACK.own(), exponential(rate * rate / 1e5)));
    Result result = traced(1, share, 30 / share, chain);
    assertThat(result.limits()).isEmpty();
    assertThat(result.notes()).contains("Calls of back get slower with load");
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.0002, 0.001, 0.002, 0.004})
  void takesASlowerMachineForNoLimit(double factor) {
    Result result =
        traced(
            1, 1, 100, rate -> List.of(new Server("front", UNLIMITED, exponential(rate * factor))));
    assertThat(result.limits()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.0001, 0.002, 0.01, 0.05, 0.3})
  void takesTheNumberOfClientsForNoLimit(double pause) {
    List<Server> chain = List.of(FRONT, new Server("back", UNLIMITED, exponential(0.08)));
    for (int clients : List.of(1, 2, 8)) {
      List<List<Request>> levels = new ArrayList<>();
      for (int count : List.of(clients, 2 * clients)) {
        levels.add(new QueueingChain(count, 1, chain).closed(count, exponential(pause), 60));
      }
      assertThat(fit(levels).limits()).as("%d clients", clients).isEmpty();
    }
  }

  @Test
  void takesEvenArrivalsForNoLimit() {
    ToDoubleFunction<Random> own = r -> 0.099 + r.nextDouble() / 1000;
    List<Server> chain = List.of(new Server("front", UNLIMITED, own));
    List<List<Request>> levels = new ArrayList<>();
    for (double interval : List.of(0.05, 0.025)) {
      levels.add(new QueueingChain(1, 1, chain).open(r -> interval, 60));
    }
    assertThat(fit(levels).limits()).isEmpty();
  }

  @Test
  void fittingFindsTheLoadsAndTheirLimit() {
    List<Request> requests = new ArrayList<>();
    for (double rate : List.of(20.0, 37.5)) {
      new QueueingChain(1, 1, List.of(FRONT, BACK))
          .open(exponential(1 / rate), 60)
          .forEach(r -> requests.add(new Request(r.hash(), rate + ".json", null, r.root())));
    }
    requests.sort(Comparator.comparingLong(request -> request.root().startMicros()));
    Fit fit = Fitting.of(new Traces(requests, 1, new Draft()));
    assertThat(fit.levels()).hasSize(2);
    assertThat(fit.draft().service("back").config.all())
        .hasEntrySatisfying("threads", threads -> assertThat(threads.value()).isEqualTo(4));
  }

  @Test
  void countsTheReplicasThatServeAtTheSameTime() {
    List<Request> level = new ArrayList<>();
    for (int i = 0; i < 120; i++) {
      String pod = "pod-" + i % 3 + (i < 60 ? "-old" : "-new");
      Visit root = new Visit("api", pod, Role.SERVER, "/", i * 1000L, 1, false, true, List.of());
      level.add(new Request(i, "traces.json", 1.0, root));
    }
    assertThat(fit(List.of(level)).draft().service("api").deployment.all())
        .hasEntrySatisfying("replicas", replicas -> assertThat(replicas.value()).isEqualTo(3));
    assertThat(fit(List.of(level.subList(0, 9))).draft().service("api").deployment.all()).isEmpty();
  }

  @Test
  void saysThatOneLoadTellsNoCapacity() {
    List<Request> level = new QueueingChain(1, 1, List.of(FRONT, BACK)).open(exponential(.03), 30);
    Result result = fit(List.of(level));
    assertThat(result.limits()).isEmpty();
    assertThat(result.notes()).startsWith("Traces of one load do not tell capacity");
    assertThat(result.capacity().unloaded(level, NONE_HIDDEN)).isEqualTo(level);
  }
}
