package dev.cascade.importer.fit;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.trace.Traces;
import dev.cascade.importer.trace.Traces.Request;
import dev.cascade.importer.trace.Visit;
import dev.cascade.importer.trace.Visit.Attempt;
import dev.cascade.importer.trace.Visit.Hop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** Builds a visit as its program runs; times are in milliseconds. */
final class Sketch {
  private final String service;
  private final String path;
  private final List<Hop> hops = new ArrayList<>();
  private long nowMicros;
  private boolean isFailed;

  Sketch(String service, String path) {
    this.service = service;
    this.path = path;
  }

  static Sketch leaf(String service, double millis) {
    return new Sketch(service, "/").own(millis);
  }

  /** Returns so many requests, 10 a second. */
  static Traces traces(int count, Function<Random, Sketch> request) {
    Random random = new Random(1);
    List<Request> requests = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      requests.add(
          new Request(
              random.nextLong(), "traces", null, request.apply(random).visit(i * 100_000L)));
    }
    return new Traces(requests, 1, new Draft());
  }

  Sketch own(double millis) {
    nowMicros += Math.round(1000 * millis);
    return this;
  }

  Sketch failed(boolean isFailed) {
    this.isFailed = isFailed;
    return this;
  }

  boolean isFailed() {
    return isFailed;
  }

  Sketch call(Sketch callee) {
    return call(callee, 0);
  }

  Sketch call(Sketch callee, double outsideMillis) {
    Hop hop =
        new Hop(
            nowMicros,
            callee.nowMicros + Math.round(1000 * outsideMillis),
            true,
            callee.visit(0),
            new Attempt(0, false, false));
    hops.add(hop);
    nowMicros += hop.micros();
    return this;
  }

  Sketch send(Sketch callee) {
    hops.add(
        new Hop(nowMicros, callee.nowMicros, false, callee.visit(0), new Attempt(0, false, false)));
    return this;
  }

  /** Runs the calls of each branch beside those of the others, and waits for all. */
  Sketch parallel(Sketch... branches) {
    long start = nowMicros;
    for (Sketch branch : branches) {
      branch.hops.forEach(
          hop ->
              hops.add(
                  new Hop(
                      start + hop.offsetMicros(),
                      hop.micros(),
                      hop.isAwaited(),
                      hop.callee(),
                      new Attempt(0, false, false))));
      nowMicros = Math.max(nowMicros, start + branch.nowMicros);
    }
    hops.sort(Comparator.comparingLong(Hop::offsetMicros));
    return this;
  }

  static Sketch branch() {
    return new Sketch("", "");
  }

  Visit visit(long startMicros) {
    return new Visit(
        service,
        null,
        Role.SERVER,
        path,
        startMicros,
        nowMicros,
        isFailed,
        true,
        List.copyOf(hops));
  }
}
