package dev.cascade.importer;

import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Evidence;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Strength;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The first text of a file of facts. An unknown weighs by how much of an answer it can change: who
 * is reached, then the load, then doubtful calls, then limits. Each further one of a kind weighs
 * less, and the busier service comes first.
 */
final class Starter {
  private static final int UNKNOWNS = 10;

  private enum Kind {
    CALLERS,
    RATE,
    WEAK_CALL,
    TIMEOUT,
    THREADS,
    CHECK,
    REJECTED_CALL
  }

  /** A line under the keys of a service, such as calls. */
  private record Unknown(Kind kind, Service service, String under, String line, String question) {}

  private final Draft draft;
  private final List<Unknown> unknowns = new ArrayList<>();
  private final Map<Service, Double> rates = new LinkedHashMap<>();

  private Starter(Draft draft) {
    this.draft = draft;
  }

  static String text(Draft draft, List<Load> loads) {
    Starter starter = new Starter(draft);
    List<Service> background =
        draft.services.values().stream().filter(one -> one.role().isBackground()).toList();
    Calls.reachedFrom(draft, background).forEach(one -> starter.rates.put(one, 0.0));
    loads.forEach(
        load ->
            Calls.reachedFrom(
                    draft,
                    Stream.concat(load.proxies().stream(), Stream.of(load.target()))
                        .flatMap(name -> draft.behind(name).stream())
                        .toList())
                .forEach(one -> starter.rates.merge(one, load.perSecond(), Double::sum)));
    List<String> idle =
        draft.services.values().stream()
            .filter(one -> !starter.rates.containsKey(one) && Coverage.isForRequests(one))
            .map(one -> one.name)
            .toList();
    draft.services.values().stream()
        .filter(one -> !one.role().isStore() && !one.isExternal && one.proxy == null)
        .filter(Coverage::isForRequests)
        .sorted(Comparator.comparingDouble(one -> -starter.rates.getOrDefault(one, -1.0)))
        .forEach(one -> starter.ask(one, loads, idle));
    return signed(
        """
    ## The unknowns that matter most, as facts to confirm: see docs/reference/import/facts.md.
    ## Uncomment what you have checked, with the keys above it, and import again.
    ## Move the facts to .cascade/system.yaml in your repository, so that the gate sees it.
    """
            + (idle.isEmpty() ? "" : "## No request reaches " + String.join(", ", idle) + ".\n")
            + starter.lines());
  }

  private static String signed(String text) {
    return text
        + "## Import renews this file until you edit it. Checksum: "
        + Integer.toHexString(text.hashCode())
        + "\n";
  }

  /** Whether a text is a starter as import wrote it. */
  static boolean isUnedited(String text) {
    return text.equals(signed(text.substring(0, text.lastIndexOf('\n', text.length() - 2) + 1)));
  }

  private void ask(Service service, List<Load> loads, List<String> idle) {

    if (!Coverage.areCallsKnown(service)
        && unknowns.stream().filter(one -> one.kind() == Kind.CALLERS).count() < idle.size()) {
      add(
          Kind.CALLERS,
          service,
          "calls",
          "",
          idle.contains(service.name)
              ? "Whom does it call? If it is a worker, add consumes: QUEUE"
              : "Which of the unreached services does it call? Add NAME: {}");
    }
    double guessed =
        loads.stream()
            .filter(
                load ->
                    load.target().equals(service.name)
                        && load.stated() == null
                        && load.origin().kind() == Origin.Kind.GUESSED)
            .mapToDouble(Load::perSecond)
            .sum();
    if (guessed > 0) {
      add(
          Kind.RATE,
          service,
          "",
          "rate: about " + ScenarioText.rate(guessed),
          "How many requests come from outside at the peak?");
    }
    Set<String> asked = new TreeSet<>();
    for (Call call : Calls.ofRequests(service).toList()) {
      Evidence evidence = service.decisions().calls().get(call.target());
      Keys.Setting timeout = call.keys().get("timeout");
      if (evidence != null
          && evidence.strength().isWeak()
          && call.origin().kind() != Origin.Kind.MEASURED
          && asked.add(call.target())) {
        add(
            Kind.WEAK_CALL,
            service,
            "calls",
            call.target() + ": {}",
            "Does it make this call? If not, list it under neverCalls");
      } else if (evidence != null
          && (timeout == null || timeout.origin().kind() == Origin.Kind.GUESSED)
          && asked.add(call.target())) {
        add(
            Kind.TIMEOUT,
            service,
            "calls",
            call.target() + ": {timeout: about 30s}",
            "Which timeout does the code set, if any? Is the call optional?");
      }
    }
    Keys.Setting threads = service.config.get("threads");
    if (threads != null
        && threads.value() instanceof Keys.Guess guess
        && service.role() != Role.SCHEDULED) {
      add(
          Kind.THREADS,
          service,
          "",
          "threads: " + guess.value(),
          "How many requests or jobs does a process serve at once?");
    }
    service.healthChecks.stream()
        .filter(check -> check.calls().stream().anyMatch(call -> call.keys().get("share") != null))
        .forEach(
            check ->
                add(
                    Kind.CHECK,
                    service,
                    "paths",
                    Lines.flow(check.path()) + ": {calls: []}",
                    "Which services does this health check ask?"));
    service
        .decisions()
        .rejectedCalls()
        .forEach(
            (target, evidence) -> {
              if (evidence.strength() == Strength.MENTION
                  && !draft.behind(target).isEmpty()
                  && !Calls.callees(draft, service).contains(target)
                  && !asked.contains(target)) {
                add(
                    Kind.REJECTED_CALL,
                    service,
                    "neverCalls",
                    "- " + target,
                    "Its settings mention it. If it makes this call, list it under calls");
              }
            });
  }

  private void add(Kind kind, Service service, String under, String line, String question) {
    unknowns.add(new Unknown(kind, service, under, line, question));
  }

  private String lines() {
    int[] earlier = new int[Kind.values().length];
    Map<Unknown, Integer> ranks = new LinkedHashMap<>();
    List<Kind> order = List.of(Kind.values());
    unknowns.forEach(
        one -> ranks.put(one, order.indexOf(one.kind()) + earlier[order.indexOf(one.kind())]++));
    Map<String, Map<String, List<Unknown>>> chosen =
        ranks.entrySet().stream()
            .sorted(Map.Entry.comparingByValue())
            .limit(UNKNOWNS)
            .map(Map.Entry::getKey)
            .collect(
                Collectors.groupingBy(
                    one -> one.service().name,
                    LinkedHashMap::new,
                    Collectors.groupingBy(Unknown::under, TreeMap::new, Collectors.toList())));
    StringBuilder text = new StringBuilder("# services:\n");
    chosen.forEach(
        (service, groups) -> {
          text.append("#   " + service + ":\n");
          groups.forEach(
              (under, group) -> {
                text.append(under.isEmpty() ? "" : "#     " + under + ":\n");
                group.forEach(
                    one ->
                        text.append(
                            (under.isEmpty() ? "#     " : "#       ")
                                + (one.line() + "  # " + one.question()).strip()
                                + "\n"));
              });
        });
    return text.toString();
  }
}
