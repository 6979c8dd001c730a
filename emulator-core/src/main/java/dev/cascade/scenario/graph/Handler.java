package dev.cascade.scenario.graph;

import dev.cascade.node.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A piece of a program that does work and makes calls. */
public record Handler(Role role, Setting setting) {
  /** The cause of its work. */
  public enum Role {
    /** Any request or message, as in a worker, or a miss in a cache. */
    PROGRAM,
    /** The requests for its path. */
    ENDPOINT,
    /** A timer, or a request that does not wait for it. */
    JOB
  }

  /** All handlers in a model's settings, in the order in which a server numbers their calls. */
  public static List<Handler> of(Setting program) {
    List<Handler> all = new ArrayList<>(List.of(new Handler(Role.PROGRAM, program)));
    program.all(Meaning.OTHER).stream()
        .filter(group -> !group.all(Meaning.CALLS).isEmpty())
        .forEach(group -> all.add(new Handler(Role.PROGRAM, group)));
    List<Setting> endpoints = program.all(Meaning.HANDLERS);
    endpoints.forEach(endpoint -> all.add(new Handler(Role.ENDPOINT, endpoint)));
    Stream.concat(Stream.of(program), endpoints.stream())
        .flatMap(owner -> owner.all(Meaning.JOBS).stream())
        .forEach(job -> all.add(new Handler(Role.JOB, job)));
    return List.copyOf(all);
  }

  /** Its calls, each before those that it makes while it holds its connection. */
  public List<Setting> calls() {
    return callsOf(setting).toList();
  }

  /** The same without those that a share of zero switches off. */
  public List<Setting> madeCalls() {
    return callsOf(setting)
        .filter(
            call ->
                Stream.concat(Stream.of(call), call.groups().stream())
                    .allMatch(one -> one.get(Key.SHARE).number(1) > 0))
        .toList();
  }

  /** The calls within a handler or another call. */
  static Stream<Setting> callsOf(Setting owner) {
    return owner.all(Meaning.CALLS).stream()
        .filter(call -> call.get(Key.TARGET).isGiven())
        .flatMap(call -> Stream.concat(Stream.of(call), callsOf(call)));
  }
}
