package dev.cascade.importer;

import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Claim;
import dev.cascade.importer.draft.Clues.Clue;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Evidence;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Operation;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.draft.Strength;
import dev.cascade.importer.stack.StackReader;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.scenario.config.Product;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides what each call to a queue is: a job for some of its workers, a read, or consuming. */
final class Messaging {
  /** The path of the calls that use a Redis with jobs as a cache. */
  static final String READ = "/get";

  /** The path under which a server handles the messages that it consumes. */
  private static final String MESSAGE = "/message";

  private static final Keys.Guess SILENT =
      new Keys.Guess("publish-share-of-consumer", "0%", List.of("100%"));

  /** The flags by which Celery, Sidekiq, Laravel and others choose queues, or a file with them. */
  private static final Pattern QUEUE_FLAG =
      Pattern.compile("\\s(?:-[QqC]|--queues?|--config)[=\\s]\\s*+([^-\\s]\\S*+)");

  private static final Pattern OPTION = Pattern.compile("\\s-[^=\\s]++(=\\S*+|\\s++[^-\\s]\\S*+)?");

  private final Draft draft;
  private final StackTable table;
  private final Service queue;
  private final List<Service> workers;
  private final List<Service> callers;
  private final Set<String> assumedProducers = new TreeSet<>();

  private Messaging(Draft draft, StackTable table, Service queue) {
    this.draft = draft;
    this.table = table;
    this.queue = queue;
    this.workers = Queues.workersOf(draft, queue);
    this.callers =
        draft.services.values().stream()
            .filter(one -> Calls.ofRequests(one).anyMatch(this::isToQueue))
            .toList();
  }

  /** A server's model takes no messages, so a worker beside it passes them on. */
  static void addConsumer(
      Draft draft, StackTable table, Service server, UnaryOperator<Service> queueIn) {
    if (server.role() != Role.SERVER || server.proxy != null || server.hasSpans) {
      return;
    }
    Stream<Service> brokers =
        Calls.callees(draft, server).stream()
            .map(draft::service)
            .filter(one -> one.kind() == Product.Kind.QUEUE || one.kind() == Product.Kind.STREAM)
            .filter(
                one ->
                    isLikeWorker(server)
                        || hasProperty(
                            table,
                            server,
                            "*kafka*group*",
                            "*consumer.group*",
                            "*kafka.consumer*",
                            "*rabbitmq.listener*",
                            "*bindings*group",
                            "group.id"));
    Stream.concat(Stream.ofNullable(server.statedQueue).map(queueIn), brokers)
        .filter(one -> Model.of(one).holdsMessages())
        .findFirst()
        .ifPresent(
            broker -> {
              Service consumer = draft.newService(server.name + "-consumer");
              consumer.emulateAs(Role.WORKER);
              consumer.keptIn = server;
              consumer.source = broker;
              consumer.connect(broker.name, Origin.STRUCTURE);
              consumer.deployment.put("replicas", server.replicas(), Origin.STRUCTURE);
              draft.note(
                  Draft.Note.Kind.GAP,
                  "",
                  "%s also consumes from %s. Here %s passes it the messages, and fails apart from it, which the real one cannot.",
                  Shown.name(server.name),
                  Shown.name(broker.name),
                  Shown.name(consumer.name));
            });
  }

  private static boolean isLikeWorker(Service server) {
    return server.evidence().stream()
        .anyMatch(
            one ->
                one.claim() instanceof Claim.OfRole claim
                    && claim.role() == Role.WORKER
                    && one.strength().isAbove(Strength.ABSENCE));
  }

  private static boolean hasProperty(StackTable table, Service service, String... patterns) {
    StackReader reader = new StackReader(table, service, new ArrayList<>());
    return Stream.of(patterns).anyMatch(one -> !reader.properties(one).isEmpty());
  }

  /** Settles the calls, once all services have their operations. */
  static void settle(Draft draft, StackTable table) {
    for (Service queue : draft.services.values()) {
      if (Model.of(queue).holdsMessages()) {
        Messaging messaging = new Messaging(draft, table, queue);
        messaging.separateWorkers();
        messaging.callers.forEach(
            caller ->
                caller.operations.replaceAll(
                    one ->
                        new Operation(
                            one.path(), one.keys(), messaging.settled(caller, one.calls()))));
        messaging.workers.forEach(messaging::passOn);
        messaging.noteProducers();
      }
    }
  }

  /** A queue that import added has its own note. The screen may cut the names, so they are last. */
  private void noteProducers() {
    if (!assumedProducers.isEmpty()
        && Stream.of(Product.Kind.QUEUE, Product.Kind.STREAM, Product.Kind.CACHE)
            .anyMatch(kind -> kind == queue.kind())) {
      draft.note(
          Draft.Note.Kind.GAP,
          "",
          "Taken for producers of %s, until you state `consumes` or `calls` for them in .cascade/system.yaml: %s.",
          Shown.name(queue.name),
          Shown.names(assumedProducers));
    }
  }

  /** The path of the messages that a worker takes. */
  static String pathOf(Service worker, Service queue) {
    Keys.Setting path = worker.config.get("consumes");
    return path == null ? Gaps.mainPath(queue) : path.value().toString();
  }

  /** Whether a call is assumed not to be made, as its service only consumes. */
  static boolean isSilent(Call call) {
    Keys.Setting share = call.keys().get("share");
    return share != null && List.of(SILENT, "0%").contains(share.value());
  }

  private boolean isToQueue(Call call) {
    return call.target().equals(queue.name);
  }

  /** Only workers with the same code and queues can do each other's jobs. */
  private void separateWorkers() {
    Map<Set<String>, String> paths = new LinkedHashMap<>();
    workers.forEach(one -> paths.putIfAbsent(jobsOf(one), paths.isEmpty() ? "/" : "/" + one.name));
    if (paths.size() > 1 && Model.of(queue) == Model.QUEUE) {
      workers.forEach(
          one ->
              one.config.put("consumes", paths.getOrDefault(jobsOf(one), "/"), Origin.STRUCTURE));
      draft.note(
          Draft.Note.Kind.GAP,
          "",
          "The workers of %s are assumed to have %d separate queues, as their code or commands differ.",
          Shown.name(queue.name),
          paths.size());
    }
  }

  /** The texts that decide which jobs a worker takes. Never shown. */
  private static Set<String> jobsOf(Service worker) {
    Set<String> texts =
        new TreeSet<>(List.of(worker.clues.code.isEmpty() ? worker.name : worker.clues.code));
    for (Clue command : worker.clues.commands) {
      texts.add(
          OPTION.matcher(command.known().replaceFirst("sh -\\w*c ", "")).replaceAll("").strip());
      QUEUE_FLAG
          .matcher(command.known())
          .results()
          .forEach(flag -> texts.addAll(List.of(flag.group(1).split(",", -1))));
    }
    worker.clues.variables.values().stream()
        .filter(one -> one.name().matches("(?i).*queues?(_names?)?"))
        .forEach(one -> texts.add(one.known()));
    return texts;
  }

  private List<Call> settled(Service caller, List<Call> calls) {
    List<Call> all = new ArrayList<>();
    for (Call call : calls) {
      if (!isToQueue(call)) {
        all.add(call);
        continue;
      }
      Evidence evidence = caller.decisions().calls().get(queue.name);
      boolean isOpen =
          call.origin().kind() != Origin.Kind.MEASURED
              && evidence != null
              && evidence.strength() != Strength.STATED;
      if (call.origin().kind() != Origin.Kind.MEASURED && onlyReads(caller, isOpen)) {
        queue.config.put("reads", READ, Origin.STRUCTURE);
        call.keys()
            .put(
                "path",
                new Keys.Guess("path-of-reads", READ, List.of("/")),
                Origin.guessed("this caller uses Redis as a cache; / if it sends jobs"));
        all.add(new Call(queue.name, READ, call.origin(), call.keys(), call.then()));
        continue;
      }
      if (isOpen) {
        guessShare(caller, call);
        if (!isSilent(call)) {
          assumedProducers.add(caller.name);
        }
      }
      List<String> paths =
          (runsWorkersCode(caller)
                  ? workers.stream().filter(one -> one.clues.code.equals(caller.clues.code))
                  : workers.stream())
              .filter(one -> one.config.get("consumes") != null)
              .map(one -> pathOf(one, queue))
              .distinct()
              .toList();
      all.add(
          paths.isEmpty()
              ? call
              : new Call(queue.name, paths.get(0), call.origin(), call.keys(), call.then()));
      paths.stream()
          .skip(1)
          .forEach(path -> all.add(copy(call, queue.name + path.replace('/', '-'), path)));
    }
    return all;
  }

  /** With a name of its own, it leaves the original the name that values files know. */
  private static Call copy(Call call, String name, String path) {
    return new Call(
        call.target(),
        path,
        call.origin(),
        ServiceText.shape("name", name).merge(call.keys()),
        List.of());
  }

  private boolean runsWorkersCode(Service caller) {
    return !caller.clues.code.isEmpty()
        && workers.stream().anyMatch(one -> one.clues.code.equals(caller.clues.code));
  }

  private boolean sendsJobs(Service caller) {
    return runsWorkersCode(caller) || Queues.names(caller, queue, Queues.OF_JOBS);
  }

  /** One sign is enough, but a stated call needs both. */
  private boolean onlyReads(Service caller, boolean isOpen) {
    boolean othersSend = callers.stream().anyMatch(this::sendsJobs);
    boolean namesCache = Queues.names(caller, queue, Pattern.compile("(?i)cache|session"));
    return queue.kind() == Product.Kind.CACHE
        && !sendsJobs(caller)
        && (isOpen ? othersSend || namesCache : othersSend && namesCache);
  }

  private boolean consumes(Service server) {
    return workers.stream().anyMatch(one -> server.equals(one.keptIn));
  }

  private void guessShare(Service caller, Call call) {
    Keys keys = new Keys();
    if (consumes(caller)
        && !hasProperty(table, caller, "*producer*", "*publish*")
        && (isLikeWorker(caller) || !callers.stream().allMatch(this::consumes))) {
      call.keys().put("share", SILENT, Origin.guessed("a consumer's requests send no messages"));
    } else if (consumes(caller) || (workers.isEmpty() && callers.size() > 1)) {
      keys.put(
          "share",
          new Keys.Guess("publish-share", "100%", List.of("0%")),
          Origin.guessed("each request sends a message; 0%% if the service only consumes"));
    } else if (queue.kind() == Product.Kind.CACHE && call.origin().kind() != Origin.Kind.GUESSED) {
      keys.put(
          "share",
          new Keys.Guess("job-share", "100%", List.of("10%")),
          Origin.guessed("each request sends a job"));
    }
    call.keys().merge(keys);
  }

  /** A message makes the server's calls, but for those that could bring it back. */
  private void passOn(Service consumer) {
    Service server = consumer.keptIn;
    if (server != null) {
      List<Call> calls =
          server.operations.get(0).calls().stream()
              .filter(
                  call ->
                      Calls.reachedFrom(draft, draft.behind(call.target())).stream()
                          .noneMatch(one -> Model.of(one).holdsMessages()))
              .map(call -> copy(call, "message-" + call.target(), call.path()))
              .toList();
      Gaps.add(server, new Operation(MESSAGE, Gaps.ownTime(), new ArrayList<>(calls)));
      consumer
          .operations
          .get(0)
          .calls()
          .add(
              new Call(
                  server.name,
                  MESSAGE,
                  Origin.STRUCTURE,
                  ServiceText.shape("timeout", "none", "fallback", false),
                  List.of()));
    }
  }
}
