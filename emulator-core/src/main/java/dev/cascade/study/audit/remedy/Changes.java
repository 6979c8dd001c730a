package dev.cascade.study.audit.remedy;

import dev.cascade.scenario.graph.Key;
import dev.cascade.study.audit.change.CallChanges;
import dev.cascade.study.audit.change.LimitChanges;
import dev.cascade.study.audit.change.PodChanges;
import dev.cascade.study.audit.execution.Observation;
import dev.cascade.study.audit.experiment.FullPools;
import dev.cascade.study.audit.finding.ConfirmedOutage;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Change;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The changes against the symptoms of a mechanism, the least invasive first.
 *
 * @param ofCauses those that remove a cause that the run named
 * @param others those that limit the harm
 */
record Changes(List<Change> ofCauses, List<Change> others) {
  static Changes of(ConfirmedOutage outage, Outline outline, Observation usual) {
    CallChanges calls = new CallChanges(outline, usual);
    List<Clue> clues = Clues.of(outage, outline);
    Map<Map<String, String>, Change> seen = new LinkedHashMap<>();
    List<List<Change>> both = new ArrayList<>();
    for (boolean isCause : List.of(true, false)) {
      both.add(
          clues.stream()
              .filter(clue -> clue.isCause() == isCause)
              .flatMap(clue -> against(clue, calls, outline).stream())
              .filter(
                  change ->
                      !change.values().isEmpty()
                          && seen.putIfAbsent(change.values(), change) == null)
              .toList());
    }
    return new Changes(both.get(0), both.get(1));
  }

  List<Change> all() {
    return Stream.concat(ofCauses.stream(), others.stream()).toList();
  }

  private static List<Change> against(Clue clue, CallChanges calls, Outline outline) {
    List<CallSite> sites = clue.calls();
    List<Part> parts = clue.parts();
    List<Change> all = new ArrayList<>();
    switch (clue.symptom()) {
      case ENDLESS_WAIT -> parts.forEach(part -> all.addAll(calls.firstTimeouts(part, sites)));
      case BLOCKED_PUBLISH -> all.add(CallChanges.notAwaited(sites));
      case RETRIES -> all.addAll(CallChanges.calmerRetries(sites));
      case CACHE_MISSES -> all.addAll(calls.coalescing(sites));
      case KILLED_IN_START -> parts.forEach(part -> all.add(PodChanges.startupProbe(part)));
      case FAILED_PROBE -> parts.forEach(part -> all.addAll(PodChanges.calmerProbes(part)));
      case EARLY_REQUESTS -> all.addAll(PodChanges.readyFirst(parts));
      case EARLY_STOP -> all.add(PodChanges.gracefulStop(parts));
      case BLOCKED_DRAIN -> parts.forEach(part -> all.addAll(PodChanges.roomInBudget(part)));
      case TOO_MANY_CONNECTIONS ->
          parts.forEach(part -> all.addAll(new FullPools(outline, part).changes()));
      case HELD_SLOTS -> {
        for (Part part : parts) {
          all.add(CallChanges.ownBreakers(outline, part, sites));
          all.addAll(calls.bulkheads(part, sites));
          all.add(calls.shortTimeouts(sites));
          all.add(calls.breaker(sites, true));
          all.add(calls.largerPools(part));
          all.addAll(LimitChanges.shedding(part));
          all.addAll(LimitChanges.capacity(part));
          all.add(CallChanges.roomyBulkheads(part, sites));
        }
      }
      case OVERLOAD -> {
        for (Part part : parts) {
          all.addAll(LimitChanges.shedding(part));
          all.add(calls.breaker(sites, false));
          all.add(CallChanges.openAtMost(sites, (int) Math.max(2, 2 * Math.ceil(part.cores()))));
          all.addAll(LimitChanges.capacity(part));
        }
      }
      case OUT_OF_MEMORY -> parts.forEach(part -> all.addAll(LimitChanges.memory(part)));
      case BAD_REPLICA -> all.addAll(calls.avoidance(sites));
      case ONLY_REPLICA -> {
        Change second = LimitChanges.secondReplicas(parts);
        if (!second.values().isEmpty()) {
          all.add(second);
          List<Part> doubled = LimitChanges.singles(parts);
          List<CallSite> toThem =
              sites.stream()
                  .filter(site -> !Collections.disjoint(outline.callees(site), doubled))
                  .toList();
          all.add(CallChanges.retrying(second.and("retries in its callers"), toThem));
          all.add(CallChanges.failingOver(second, toThem));
          all.addAll(calls.avoidance(toThem));
        }
      }
      case OPTIONAL_WAIT -> {
        List<CallSite> optional =
            sites.stream().filter(site -> site.get(Key.FALLBACK).text().equals("true")).toList();
        all.add(calls.shortTimeouts(optional));
        all.add(calls.breaker(optional, true));
      }
    }
    return all;
  }
}
