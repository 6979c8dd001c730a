package dev.cascade.importer;

import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Claim;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.draft.Strength;
import dev.cascade.importer.stack.Products;
import dev.cascade.importer.stack.StackReader;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.scenario.config.Product;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives each worker the queue or topic that it consumes, and each of those its messages. */
final class Queues {
  /** The one topic of a broker whose topics no trace shows. */
  static final String TOPIC = "events";

  static final Pattern OF_JOBS = Pattern.compile("(?i)broker|queue|sidekiq|job|task");
  private static final double JOBS_PER_SECOND = 2;

  private final Draft draft;
  private final StackTable table;

  private Queues(Draft draft, StackTable table) {
    this.draft = draft;
    this.table = table;
  }

  static void settle(Draft draft, StackTable table) {
    Queues queues = new Queues(draft, table);
    List.copyOf(draft.services.values()).forEach(queues::settleWorker);
    List.copyOf(draft.services.values())
        .forEach(one -> Messaging.addConsumer(draft, table, one, queues::queueOfServer));
    draft.services.values().forEach(one -> StatedSlots.applyToConsumer(draft, one));
    draft.services.values().stream()
        .filter(one -> Model.of(one).holdsMessages())
        .forEach(queues::settleQueue);
  }

  /** The topics of a broker; for a consumer, the first is the one that it reads. */
  static List<String> topicsOf(Service service) {
    if (!service.topics.isEmpty()) {
      return service.topics;
    }
    return service.source == null ? List.of(TOPIC) : topicsOf(service.source);
  }

  static List<Service> workersOf(Draft draft, Service queue) {
    return draft.services.values().stream().filter(one -> queue.equals(one.source)).toList();
  }

  private void settleWorker(Service service) {
    if (service.role().isStore() || service.source != null) {
      return;
    }
    if (Gaps.isCalled(draft, service) || !service.operations.isEmpty()) {
      service.emulateAs(Role.SERVER); // a worker answers no calls
      return;
    }
    boolean isStarted =
        new StackReader(table, service, new ArrayList<>()).startsWorker()
            && !Proxies.isPublished(draft, service)
            && draft.groups.values().stream()
                .noneMatch(group -> group.members().contains(service.name));
    if (isStarted && service.role() != Role.SCHEDULED) {
      service.report(new Claim.HasRole(Role.WORKER), Strength.COMMAND, Origin.STRUCTURE);
    }
    if (service.role() != Role.WORKER) {
      return;
    }
    Optional<Service> store =
        Optional.ofNullable(service.statedQueue).or(() -> storeOfJobs(service));
    Origin noQueue = Origin.guessed("the files show no queue");
    if (service.kind() != Product.Kind.WORKER
        && store
            .filter(one -> one.role() == Role.BROKER && one.kind() != Product.Kind.CACHE)
            .isEmpty()) {
      service.report(Claim.serves(), Strength.HINT, noQueue);
    } else if (service.isDoubtfulWorker && store.filter(one -> !isSql(one)).isEmpty()) {
      service.report(new Claim.HasRole(Role.SCHEDULED), Strength.HINT, noQueue);
    }
    if (service.role() != Role.WORKER) {
      return;
    }
    Service queue = store.map(this::queueIn).orElseGet(() -> unnamedQueue(service));

    service.source = queue;
    service.connect(queue.name, Origin.guessed("a worker has a queue"));
    if (store.isEmpty() || queue.keptIn != null) {
      addProducers(service, queue);
    }
  }

  /**
   * The store that its library needs; else the one that a variable calls a queue, a broker, Redis,
   * or the database.
   */
  private Optional<Service> storeOfJobs(Service worker) {
    Product library = table.products().find(worker.product());
    Product needed = library == null ? null : table.products().find(library.store());
    boolean readsRecords = library == null || library.name().equals("consumer");
    return Calls.callees(draft, worker).stream()
        .map(draft::service)
        .filter(one -> one.role() == Role.BROKER || isSql(one) || protocol(one) != null)
        .filter(
            one ->
                needed == null
                    || one.kind() == needed.kind()
                    || (isSql(one) && needed.kind() == Product.Kind.DATABASE))
        .min(
            Comparator.comparing(Queues::isSql)
                .thenComparing(one -> (one.kind() == Product.Kind.STREAM) != readsRecords)
                .thenComparing(one -> !names(worker, one, OF_JOBS))
                .thenComparing(one -> one.kind() == Product.Kind.CACHE)
                .thenComparing(one -> Products.words(one.name).contains("cache")));
  }

  /** Whether a store's name, or that of a caller's variable with its address, has some words. */
  static boolean names(Service caller, Service store, Pattern words) {
    return words.matcher(store.name).find()
        || caller.clues.addresses.getOrDefault(store.name, List.of()).stream()
            .anyMatch(clue -> words.matcher(clue.name()).find());
  }

  private static boolean isSql(Service store) {
    return store.kind() == Product.Kind.DATABASE || store.role() == Role.POOLER;
  }

  private @Nullable String protocol(Service store) {
    Product product = table.products().find(store.product());
    return product == null ? null : product.protocol();
  }

  /** A store becomes the queue, unless it has queries to answer too. */
  private Service queueIn(Service store) {
    if (store.operations.isEmpty() && !isSql(store)) {
      store.emulateAs(Role.BROKER);
      return store;
    }
    return queueBeside(store);
  }

  /** A server's requests may need the store too, so it stays what it is. */
  private Service queueOfServer(Service store) {
    return store.role() == Role.BROKER ? store : queueBeside(store);
  }

  private Service queueBeside(Service store) {
    return draft.services.values().stream()
        .filter(one -> store.equals(one.keptIn))
        .findFirst()
        .orElseGet(
            () -> {
              Service queue = newQueue(store.name + "-jobs");
              queue.keptIn = store;
              draft.note(
                  Draft.Note.Kind.GAP,
                  "",
                  "The jobs are assumed to wait in %s. The scenario has the queue %s for them.",
                  Shown.name(store.name),
                  Shown.name(queue.name));
              return queue;
            });
  }

  private Service unnamedQueue(Service worker) {
    return draft.services.values().stream()
        .filter(one -> one.clues.code.equals(worker.clues.code))
        .flatMap(one -> Stream.ofNullable(one.source))
        .findFirst()
        .orElseGet(
            () -> {
              List<Service> all =
                  draft.services.values().stream()
                      .filter(
                          one ->
                              one.keptIn == null
                                  && (one.role() == Role.BROKER || protocol(one) != null))
                      .toList();
              Service queue = all.size() == 1 ? queueIn(all.get(0)) : newQueue("queue");
              draft.note(
                  Draft.Note.Kind.GAP,
                  "",
                  "No file names the queue of %s. The assumption is %s.",
                  Shown.name(worker.name),
                  Shown.name(queue.name));
              return queue;
            });
  }

  private Service newQueue(String name) {
    Service queue = draft.newService(name);
    queue.emulateAs(Role.BROKER);
    queue.isExternal = true;
    return queue;
  }

  /** Jobs come from the servers that run the worker's code. */
  private void addProducers(Service worker, Service queue) {
    for (Service other : draft.services.values()) {
      if (other.role() == Role.SERVER
          && other.proxy == null
          && other.operations.isEmpty()
          && other.clues.code.equals(worker.clues.code)) {
        other.report(
            new Claim.Calls(queue.name),
            Strength.HINT,
            Origin.guessed("it runs the worker's code"));
      }
    }
  }

  private void settleQueue(Service queue) {
    List<Service> workers = workersOf(draft, queue);
    String protocol = protocol(queue);
    if (Model.of(queue) == Model.BROKER) {
      settleTopic(queue, workers);
    } else if (protocol != null) {
      queue.config.put("protocol", protocol, Origin.STRUCTURE);
      Keys.Setting resources = queue.deployment.get("resources");
      if (resources != null && !protocol.equals("sqs")) {
        queue.config.put("server.resources", resources.value(), resources.origin());
      }
    }
    if (workers.isEmpty() && Gaps.isCalled(draft, queue)) {
      draft.note(
          Draft.Note.Kind.GAP,
          "",
          "Import found no consumer of %s, so its backlog is not judged.",
          Shown.name(queue.name));
    }
  }

  private void settleTopic(Service broker, List<Service> consumers) {
    int brokers = Placement.replicas(broker);
    int partitions = consumers.stream().mapToInt(Placement::replicas).reduce(brokers, Math::max);
    broker
        .config
        .put("topics.partitions", partitions, Origin.guessed("one for each broker or consumer"))
        .put(
            "topics.replicationFactor",
            Math.min(3, brokers),
            Origin.guessed("the usual three, if there are so many brokers"));
    StackReader reader = new StackReader(table, broker, draft.notes);
    Keys.map(
            "partitions",
            "*num.partitions",
            "replicationFactor",
            "*default.replication.factor",
            "minInsyncReplicas",
            "*min.insync.replicas")
        .forEach(
            (key, pattern) ->
                reader.properties(pattern.toString()).stream()
                    .filter(
                        clue ->
                            clue.known().matches("[1-9][0-9]{0,2}")
                                && !Products.words(clue.name()).contains("offsets"))
                    .filter(
                        clue ->
                            key.equals("partitions")
                                || Integer.parseInt(clue.known()) <= Math.min(3, brokers))
                    .forEach(
                        clue ->
                            broker.config.put(
                                "topics." + key, Integer.valueOf(clue.known()), clue.origin())));
  }

  /** The loads, and one more for each queue with workers that no request feeds. */
  static List<Load> withJobs(Draft draft, List<Load> loads, Names names) {
    List<Load> all = new ArrayList<>(loads);
    Set<Service> reached =
        Calls.reachedFrom(
            draft,
            loads.stream().flatMap(load -> Calls.behind(draft, load.target()).stream()).toList());
    for (Service queue : draft.services.values()) {
      Set<String> unfed = new LinkedHashSet<>();
      workersOf(draft, queue).forEach(worker -> unfed.add(Messaging.pathOf(worker, queue)));
      Stream.concat(
              loads.stream().filter(load -> load.target().equals(queue.name)).map(Load::path),
              reached.stream()
                  .flatMap(Calls::ofRequests)
                  .filter(call -> call.target().equals(queue.name) && !Messaging.isSilent(call))
                  .map(Call::path))
          .filter(path -> !path.equals(Messaging.READ))
          .forEach(
              path -> unfed.remove(Model.of(queue) == Model.QUEUE ? path : Gaps.mainPath(queue)));
      for (String path : unfed) {
        all.add(
            new Load(
                names.unique(queue.name + "-producers"),
                queue.name,
                path,
                JOBS_PER_SECOND,
                Origin.guessed("a few jobs; the files show nobody who sends them")));
      }
    }
    return all;
  }
}
