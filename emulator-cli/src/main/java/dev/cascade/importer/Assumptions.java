package dev.cascade.importer;

import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Operation;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.draft.Strength;
import dev.cascade.importer.stack.Products;
import dev.cascade.importer.stack.StackReader;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.importer.stack.Wildcard;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.config.Product;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Marks whether each call is needed, and what each probe asks, as known or as a guess. */
final class Assumptions {
  private static final String FALLBACK = "fallback";
  private static final Keys.Guess NEEDED = new Keys.Guess("fallback", false, List.of(true));
  private static final Keys.Guess OPTIONAL =
      new Keys.Guess("fallback-of-optional", true, List.of(false));
  private static final Keys.Guess MADE = new Keys.Guess("call", "100%", List.of("0%"));
  private static final Keys.Guess SHALLOW = new Keys.Guess("probe-share", "0%", List.of("100%"));
  private static final List<Product.Kind> OPTIONAL_KINDS =
      List.of(Product.Kind.CACHE, Product.Kind.SEARCH, Product.Kind.FILES, Product.Kind.MAIL);

  /** The CPU limit below which three commands of the assumed 20ms need most of a 1s timeout. */
  private static final double TIGHT_CORES = 0.1;

  /** The default cpu of a probe's command in the model kubernetes, a guess. */
  private static final Duration COMMAND = Duration.ofMillis(20);

  private static final Pattern SESSION = Pattern.compile("(?i)session");

  private Assumptions() {}

  /** A run lasts about a minute, so it shows the one in which a rarer job starts. */
  static Keys firstRun(Service scheduled) {
    Keys.Setting every = scheduled.config.get("jobs.every");
    return every == null || DurationText.parse(every.value().toString()).toSeconds() <= 60
        ? ServiceText.shape("jobs.inStep", true)
        : new Keys()
            .put(
                "jobs.initialDelay",
                new Keys.Guess("first-run", "30s", List.of("1h")),
                Origin.guessed("a rare job is due during the run"));
  }

  /** Pods that are in use pass their probes, so a cost that their limit forbids is not theirs. */
  static void fitCommandsToLimits(Draft draft) {
    Set<String> owners = new TreeSet<>();
    for (Service service : draft.services.values()) {
      double limit = Placement.cores(service, "limits");
      for (String key : ServiceText.PROBES) {
        Keys.Setting probe = service.deployment.get(key);
        if (limit > 0
            && limit < TIGHT_CORES
            && probe != null
            && probe.value() instanceof Map<?, ?> given
            && ("exec".equals(given.get("type"))
                || (service.role() == Role.WORKER && Model.of(service) != Model.SERVICE))) {
          service.deployment.put(
              key + ".cpu",
              new Keys.Guess(
                  "probe-cpu",
                  DurationText.format(
                      Duration.ofNanos(Math.round(COMMAND.toNanos() * limit / TIGHT_CORES))),
                  List.of(DurationText.format(COMMAND))),
              Origin.guessed("a command that passes within this small CPU limit"));
          owners.add(service.name);
        }
      }
    }
    if (!owners.isEmpty()) {
      draft.note(
          "",
          "The commands of probes are assumed to need less CPU where its limit is small: %s. That is guessed-probe-cpu.",
          Shown.names(owners));
    }
  }

  /**
   * Gives each weakly supported call a guessed share, so that an audit can doubt that it exists.
   */
  static void markWeakCalls(Draft draft) {
    for (Service caller : draft.services.values()) {
      for (Call call :
          Calls.ofRequests(caller)
              .filter(
                  one -> one.origin() instanceof Origin.Guessed && one.keys().get("share") == null)
              .toList()) {
        Calls.assumed(draft, caller, draft.behind(call.target()).get(0))
            .ifPresent(
                sign -> {
                  call.keys()
                      .put(
                          "share",
                          MADE,
                          Origin.guessed(
                              "the files only hint at this call; 0%% if it is not made"));
                  draft.note(
                      "",
                      "Assumed: %s calls %s. The sign: %s.",
                      Shown.name(caller.name),
                      Shown.name(call.target()),
                      Shown.trusted(sign.place()));
                });
      }
    }
  }

  /** Guesses the fallbacks that no trace shows. */
  static void markCalls(Draft draft, StackTable table) {
    Set<String> optional = new TreeSet<>();
    boolean isAnyGuessed = false;
    for (Service caller : draft.services.values()) {
      for (Call call : Calls.ofRequests(caller).toList()) {
        if (call.keys().get(FALLBACK) != null || call.keys().get("await") != null) {
          continue;
        }
        Service keeper = Calls.behind(draft, call.target()).get(0).keptIn;
        if (keeper != null && keeper.role() != Role.BROKER) {
          // The call to the store itself says whether it is needed.
          call.keys().put(FALLBACK, true, Origin.STRUCTURE);
          continue;
        }
        isAnyGuessed = true;
        Service callee = Calls.behind(draft, call.target()).get(0);
        boolean isRead = callee.role() == Role.BROKER && call.path().equals(Messaging.READ);
        Keys.Guess in04 = isOptional(draft, callee) ? OPTIONAL : NEEDED;
        if ((isRead || isOptional(draft, callee)) && !holdsSessions(callee, caller, table)) {
          optional.add(call.target());
          call.keys()
              .put(
                  FALLBACK,
                  formerly(OPTIONAL, in04),
                  Origin.guessed(
                      "most requests can do without a cache, search, files, mail, or a service that may not exist"));
        } else {
          call.keys()
              .put(
                  FALLBACK,
                  formerly(NEEDED, in04),
                  Origin.guessed("a request fails if this call does"));
        }
      }
    }
    if (isAnyGuessed) {
      draft.note(
          "",
          "A request fails if one of its calls does, unless traces show otherwise. That is the assumption guessed-fallback.");
    }
    if (!optional.isEmpty()) {
      draft.note("", "Assumed to be optional: %s.", Shown.names(optional));
    }
  }

  private static Keys.Guess formerly(Keys.Guess guess, Keys.Guess in04) {
    return new Keys.Guess(guess.name(), guess.value(), guess.alternatives(), in04.name());
  }

  /** By a name such as SESSION_REDIS_URL, or a setting such as SESSION_DRIVER=redis. */
  private static boolean holdsSessions(Service store, Service caller, StackTable table) {
    return store.kind() == Product.Kind.CACHE
        && (Queues.names(caller, store, SESSION)
            || new StackReader(table, caller, new ArrayList<>())
                .properties("*session*").stream()
                    .filter(
                        clue ->
                            clue.known().matches("[A-Za-z_.]+")
                                && caller.clues.addresses.values().stream()
                                    .flatMap(List::stream)
                                    .noneMatch(address -> address.name().equals(clue.name())))
                    .map(clue -> table.products().in(clue.known(), Product.Kind.CACHE))
                    .anyMatch(
                        product -> product != null && product.name().equals(store.product())));
  }

  /** Whether a request survives the failure of a call, as measured or guessed. */
  static boolean hasFallback(Call call) {
    Keys.Setting setting = call.keys().get(FALLBACK);
    return setting != null
        && List.of(true, OPTIONAL, formerly(OPTIONAL, NEEDED)).contains(setting.value());
  }

  /**
   * A traced cache is on the paths of known requests; those of docs/evidence/real-systems.md fail
   * without it.
   */
  private static boolean isOptional(Draft draft, Service callee) {
    if (callee.mayBeAbsent
        && draft.services.values().stream()
            .map(one -> one.decisions().calls().get(callee.name))
            .noneMatch(call -> call != null && call.strength() == Strength.STATED)) {
      return true;
    }
    return callee.kind() != null
        && OPTIONAL_KINDS.contains(callee.kind())
        && callee.role() != Role.BROKER
        && (callee.role() != Role.CACHE || callee.operations.isEmpty());
  }

  /**
   * Adds the health checks that a framework defines. Their calls will share the pools of requests.
   */
  static void addKnownChecks(Draft draft, StackTable table) {
    for (Service server : draft.services.values()) {
      for (String path : unservedProbes(server)) {
        for (Product framework : table.products().all()) {
          framework.probes().stream()
              .filter(
                  check ->
                      Wildcard.matches(check.path(), path.replaceFirst("/$", ""))
                          && unservedProbes(server).contains(path))
              .findFirst()
              .ifPresent(
                  check -> {
                    Origin origin = Origin.byDefault("health check of " + framework.name());
                    List<Call> calls =
                        askable(draft, server).stream()
                            .filter(
                                call ->
                                    asks(
                                        check,
                                        server,
                                        Calls.behind(draft, call.target()).get(0),
                                        table))
                            .map(
                                call ->
                                    new Call(
                                        call.target(), call.path(), origin, new Keys(), List.of()))
                            .toList();
                    server.healthChecks.add(
                        new Operation(
                            path, new Keys().put("path", Shown.name(path), origin), calls));
                  });
        }
      }
    }
  }

  private static boolean asks(
      Product.HealthPath check, Service server, Service store, StackTable table) {
    StackReader reader = new StackReader(table, server, new ArrayList<>());
    Product.Kind kind = store.role() == Role.POOLER ? Product.Kind.DATABASE : store.kind();
    if (kind == null) {
      return false;
    }
    if (Stream.ofNullable(check.unless())
        .flatMap(name -> reader.properties(name).stream())
        .anyMatch(
            clue ->
                clue.known().equals("false")
                    && (table.products().in(clue.name(), kind) != null
                        || Products.words(clue.name()).contains("defaults")))) {
      return false;
    }
    return check.asks().contains(kind)
        || Stream.ofNullable(check.includes())
            .flatMap(name -> reader.properties(name).stream())
            .anyMatch(
                clue ->
                    clue.known().equals("*")
                        ? store.role().isStore()
                        : table.products().in(clue.known(), kind) != null);
  }

  /**
   * Adds the other health checks. Their calls have a guessed share of 0 %, so that it can be
   * varied.
   */
  static void addAssumedChecks(Draft draft) {
    List<String> owners = new ArrayList<>();
    for (Service server : draft.services.values()) {
      for (String path : unservedProbes(server)) {
        List<Call> all = askable(draft, server);
        List<Call> stores =
            all.stream()
                .filter(call -> Calls.behind(draft, call.target()).get(0).role().isStore())
                .toList();
        List<Call> calls =
            (stores.isEmpty() ? all : stores)
                .stream()
                    .map(
                        call ->
                            new Call(
                                call.target(),
                                call.path(),
                                Origin.STRUCTURE,
                                new Keys()
                                    .put(
                                        "share",
                                        SHALLOW,
                                        Origin.guessed(
                                            "probes do not ask this dependency; 100%% if they do")),
                                List.of()))
                    .toList();
        server.healthChecks.add(new Operation(path, new Keys(), calls));
        if (!calls.isEmpty() && !owners.contains(server.name)) {
          owners.add(server.name);
        }
      }
    }
    if (!owners.isEmpty()) {
      draft.note(
          "",
          "The probes of %s are assumed to ask no dependency. That is the assumption guessed-probe-share.",
          Shown.names(owners));
    }
  }

  /** One call for each target, without those that would send a message. */
  private static List<Call> askable(Draft draft, Service server) {
    Map<String, Call> first = new LinkedHashMap<>();
    Calls.ofRequests(server)
        .filter(call -> Calls.behind(draft, call.target()).get(0).role() != Role.BROKER)
        .forEach(call -> first.putIfAbsent(call.target(), call));
    return List.copyOf(first.values());
  }

  private static List<String> unservedProbes(Service server) {
    if (Model.of(server) != Model.SERVICE) {
      return List.of();
    }
    return probedPaths(server)
        .filter(
            path ->
                Stream.concat(server.operations.stream(), server.healthChecks.stream())
                    .noneMatch(known -> known.path().equals(path)))
        .toList();
  }

  static Stream<String> probedPaths(Service server) {
    return ServiceText.PROBES.stream()
        .flatMap(key -> Stream.ofNullable(server.deployment.get(key)))
        .flatMap(probe -> Stream.ofNullable(Placement.inside(probe.value(), "path")))
        .map(Object::toString)
        .distinct();
  }
}
