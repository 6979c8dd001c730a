package dev.cascade.models;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Fact;
import dev.cascade.scenario.Scenario;
import java.util.List;
import java.util.Map;

/** The chains of the five post-mortems, which the mechanisms of their pinned runs must tell. */
final class IncidentChains {
  private static final Map<String, String> CHAINS =
      Map.of(
          "healthcheck-storm",
              "for more nodes; more health checks; a round of checks spans 10ms; threads of cluster/cart (5 each), mostly /health",
          "version-rollback",
              "commits from a stale copy; goes back to an older version; leaves the ring; drops requests",
          "journald-restart",
              "stops systemd-journald; dies of SIGPIPE; holds the name; no settings from Consul; cannot pull an image",
          "torn-classifier",
              "while it is being rewritten; decides to move; drops the traffic; nobody is paged; decides to move addresses back",
          "gossip-poisoning",
              "read their backlog; daemon lags; is not ready; evicts; catalog of consul gets one more node; lists of the catalog; phantoms; daemon lags; seals itself; for alive again; restarted consul");

  private static final Map<String, List<String>> LOOPS =
      Map.of(
          "version-rollback",
              List.of("asks for a new session", "stale copy", "older version", "leaves the ring"),
          "gossip-poisoning", List.of("is not ready", "evicts", "places a new pod", "daemon lags"));

  private IncidentChains() {}

  static void check(PinnedRun pinned, RunResult result) {
    String chain = CHAINS.get(pinned.name());
    if (chain != null && pinned.variant().equals(Scenario.BASE)) {
      List<Fact> facts = AnswerSearch.of(result).episodes().get(0).mechanism();
      assertThat(
              facts.stream()
                  .filter(fact -> !fact.minor())
                  .map(fact -> fact.text() + " " + fact.figure())
                  .collect(joining("\n")))
          .containsSubsequence(chain.split("; ", -1));
      assertThat(facts.stream().filter(fact -> fact.part() == Fact.Part.LOOP))
          .zipSatisfy(
              LOOPS.getOrDefault(pinned.name(), List.of()),
              (fact, words) -> assertThat(fact.text()).contains(words));
      assertThat(facts)
          .as("a harmless trial on one host is no trigger")
          .noneMatch(fact -> fact.name().equals("pilot"));
    }
  }
}
