package dev.cascade.importer;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.stack.Found;
import dev.cascade.importer.stack.StackReader;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.node.Presets;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.config.Product;
import dev.cascade.scenario.config.Tree;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives one service its preset and limits: read, else measured, else the default, else a guess. */
final class ServerLimits {
  /** The middle one of the three families of servers; the others have 5 or no limit. */
  private static final int THREADS = 200;

  /** The jobs that a worker runs at once, a guess. */
  private static final int WORKER_THREADS = 10;

  /** Stands for no limit of threads, each of which is an actor. */
  private static final int MANY_THREADS = 10_000;

  /** The most worker processes that the model has. */
  private static final int MAX_WORKERS = 1000;

  private static final Keys.Guess UNKNOWN_THREADS =
      new Keys.Guess("threads", THREADS, List.of(5, MANY_THREADS));
  private static final Keys.Guess UNKNOWN_QUEUE =
      new Keys.Guess("queue", Keys.map("capacity", 8092), List.of(Keys.map("capacity", 100)));
  private static final Origin THREADS_BASIS =
      Origin.guessed("Tomcat's default; other servers have 5, or no limit");
  private static final Origin QUEUE_BASIS = Origin.guessed("the requests that Tomcat lets wait");
  private static final Origin FOR_LOAD = Origin.guessed("room for the traced load");

  final Service service;
  final StackReader reader;

  /** Its server or worker; null if nothing reveals one. */
  final @Nullable Found program;

  private final Draft draft;
  private final Model model;
  private final Keys config;
  private final int storeThreads;

  ServerLimits(Draft draft, Service service, StackTable table, ValuesFile values) {
    this.draft = draft;
    this.service = service;
    this.model = Model.of(service);
    this.config = service.config;
    this.storeThreads = threadsOfStore(service, table);
    this.reader = new StackReader(table, service, draft.notes);
    this.program = !service.role().isStore() ? program(table, values) : null;
  }

  /** The user's preset, or else the recognised one, unless the user's style contradicts it. */
  private @Nullable Found program(StackTable table, ValuesFile values) {
    Tree.Scalar preset = values.of(service, "preset");
    Tree.Scalar style = values.of(service, "style");
    Optional<Found> named =
        preset == null
            ? Optional.empty()
            : table
                .find(preset.text())
                .filter(stack -> stack.role() == role())
                .map(stack -> reader.program(stack, Origin.byDefault(ValuesFile.place(preset))));
    return named
        .or(
            () ->
                Optional.ofNullable(service.product())
                    .flatMap(table::find)
                    .filter(stack -> stack.role() == role() && !reader.startsWorker())
                    .map(stack -> reader.program(stack, Origin.byDefault("name"))))
        .or(
            () ->
                reader
                    .program()
                    .filter(
                        found -> style == null || found.isAsync() == style.text().equals("async")))
        .orElse(null);
  }

  /** The commands that a cache runs at once; 0 if the table does not say. */
  static int threadsOfStore(Service service, StackTable table) {
    Product product = table.products().find(service.product());
    return product == null ? 0 : Objects.requireNonNullElse(product.threads(), 0);
  }

  private Presets.Role role() {
    return model == Model.WORKER ? Presets.Role.WORKER : Presets.Role.SERVER;
  }

  void settle(Need need) {
    // Programs of other runtimes may share the variables of a JVM.
    List<String> runtimes = program == null ? List.of() : program.stack().recognise().runtimes();
    // A measured use is that of the whole process, which the model would put into the heap.
    if (List.of(Model.SERVICE, Model.WORKER, Model.CONSUMER, Model.BROKER).contains(model)
        && (runtimes.isEmpty() || runtimes.contains("java"))
        && config.get("memory.base") == null) {
      config.merge(reader.heap());
    }
    if (model == Model.DATABASE || model == Model.POOLER) {
      reader.database().ifPresent(this::settleDatabase);
    } else if (model != Model.SERVICE && model != Model.WORKER) {
      return;
    } else if (program == null || service.role() == Role.SCHEDULED) {
      guess(need);
    } else if (program.stack().role() == role()) {
      settleProgram(program, need);
    } else {
      // A worker with the variables of its web server, or the reverse, keeps only the slots.
      Keys.Setting stated = program.stated().get(program.slotsKey());
      if (program.slots() < Presets.NO_LIMIT) {
        config.merge(
            new Keys()
                .put(
                    "threads",
                    program.slots(),
                    stated == null ? program.origin() : stated.origin()));
      }
      guess(need);
    }
  }

  /**
   * A limit that was only measured has a queue before it, which a preset would take for a pooler.
   */
  private void settleDatabase(Found found) {
    if (found.stated().get("maxConnections") != null) {
      config.remove("threads");
    }
    if (config.get("threads") == null) {
      write(found);
    }
  }

  private void write(Found found) {
    config.put("preset", Shown.name(found.stack().name()), found.origin()).merge(found.stated());
  }

  private void settleProgram(Found found, Need need) {
    Keys.Setting measured = config.remove("threads");
    write(found);
    fitStartToProbes(found);
    Keys.Setting stated = found.stated().get(found.slotsKey());
    if (measured != null && measured.value() instanceof Number slots) {
      if (stated == null) {
        setSlots(found, each(found, slots.intValue()), measured.origin());
      } else if (Math.abs(slots.intValue() - found.slots()) > 1) {
        draft.note(
            Draft.Note.Kind.GAP,
            stated.origin().detail(),
            "This gives %s %d requests at once, but its %s suggest %d. Maybe a pool or proxy limits it?",
            Shown.name(service.name),
            found.slots(),
            draft.measuredBy,
            slots);
      }
    } else if (stated == null && need.exceeds(found.slots())) {
      int count = each(found, need.withRoom());
      setSlots(
          found, new Keys.Guess(service.name + "-" + found.slotsKey(), count, List.of()), FOR_LOAD);
      draft.note(
          Draft.Note.Kind.GAP,
          "",
          "The %s show more requests at once in %s than the defaults of %s allow. Maybe set its %s in %s?",
          draft.measuredBy,
          Shown.name(service.name),
          Shown.name(found.stack().name()),
          Shown.name(found.slotsKey()),
          ValuesFile.NAME);
    }
  }

  /** Whether it has default workers or threads that its unknown start command may change. */
  boolean assumesDefaultSlots(ValuesFile values) {
    if (program == null
        || config.get("preset") == null
        || !service.statedSlots.all().isEmpty()
        || program.factors().stream().anyMatch(key -> values.of(service, key) != null)) {
      return false;
    }
    Keys.Setting slots = config.get(program.slotsKey());
    List<String> keys =
        program.isAsync() ? List.of("workers") : List.of("workers", program.slotsKey());
    return (slots == null || slots.origin().kind() == Origin.Kind.READ)
        && program.stack().overrides().stream()
            .anyMatch(place -> keys.contains(place.key()) && config.get(place.key()) == null)
        && !reader.hasStartCommand(reader.program().orElse(program).stack());
  }

  /** Whether it is taken for one thread in one process, which only its code could multiply. */
  boolean assumesOneProcess(ValuesFile values) {
    return program != null
        && config.get("preset") != null
        && program.isAsync()
        && "1".equals(program.usual("threads"))
        && program.stack().overrides().stream().noneMatch(place -> place.key().equals("workers"))
        && service.statedSlots.get("workers") == null
        && values.of(service, "workers") == null;
  }

  /**
   * Pods that are in use do start, so a usual start time that their probes forbid is not theirs.
   */
  private void fitStartToProbes(Found found) {
    Keys.Setting startup = service.deployment.get("startupProbe");
    Keys.Setting killer = startup != null ? startup : service.deployment.get("liveness");
    String usual = found.usual("startTime");
    if (usual == null || killer == null || !(killer.value() instanceof Map<?, ?> probe)) {
      return;
    }
    // The last probe that may succeed; 10s and 3 are Kubernetes' defaults.
    long patience =
        seconds(probe.get("initialDelay"), 0)
            + seconds(probe.get("period"), 10)
                * (probe.get("failureThreshold") instanceof Integer count ? count - 1 : 2);
    if (patience > 0 && seconds(usual, 0) >= patience) {
      config.merge(
          new Keys()
              .put(
                  "startTime",
                  new Keys.Guess(
                      service.name + "-start-time",
                      DurationText.format(Duration.ofSeconds(patience).dividedBy(2)),
                      List.of()),
                  Origin.guessed("half of the time that its probes allow")));
    }
  }

  private static long seconds(@Nullable Object duration, long otherwise) {
    return duration == null ? otherwise : DurationText.parse(duration.toString()).toSeconds();
  }

  /** The value of the stack's key that gives these slots. */
  private static int each(Found found, int slots) {
    String key = found.slotsKey();
    int others =
        found.factors().stream().filter(factor -> !factor.equals(key)).mapToInt(found::count).sum();
    long each = Math.max(1, Math.round((double) slots / others));
    return (int) Math.min(each, key.equals("workers") ? MAX_WORKERS : Presets.NO_LIMIT);
  }

  /** A server cannot have more event loops than requests in flight. */
  private void setSlots(Found found, Object value, Origin origin) {
    config.put(found.slotsKey(), value, origin);
    int loops = found.count("threads");
    if (found.isAsync() && loops > 1 && !(value instanceof Integer count && count >= loops)) {
      config.put("threads", value, origin);
    }
  }

  private void guess(Need need) {
    Keys guesses = new Keys();
    if (model == Model.WORKER && need.exceeds(WORKER_THREADS)) {
      guesses.put("threads", need.withRoom(), FOR_LOAD);
    } else if (model == Model.WORKER) {
      guesses.put(
          "threads",
          new Keys.Guess("threads", WORKER_THREADS, List.of(1, 50)),
          Origin.guessed("jobs that a worker runs at once"));
    } else if (storeThreads > 0 && need.leavesRoomIn(storeThreads)) {
      guesses
          .put("threads", storeThreads, Origin.byDefault("product"))
          .put("queue", UNKNOWN_QUEUE, QUEUE_BASIS);
    } else if (need.withRoom() > THREADS) {
      guesses
          .put("threads", (need.withRoom() + 99) / 100 * 100, FOR_LOAD)
          .put("queue", UNKNOWN_QUEUE, QUEUE_BASIS);
    } else {
      guesses
          .put("threads", UNKNOWN_THREADS, THREADS_BASIS)
          .put("queue", UNKNOWN_QUEUE, QUEUE_BASIS);
    }
    config.merge(guesses).merge(service.statedSlots);
    if (model == Model.WORKER) {
      config.remove("workers");
    }
  }

  /**
   * Lets the guess of unknown servers' threads replace the stack's default; false if it has none.
   */
  boolean guessSlots() {
    if (program == null
        || config.get("preset") == null
        || program.factors().stream().anyMatch(key -> config.get(key) != null)) {
      return false;
    }
    setSlots(program, UNKNOWN_THREADS, THREADS_BASIS);
    return true;
  }

  /** The same for the queue. */
  boolean guessQueue() {
    if (model != Model.SERVICE
        || config.get("queue") != null
        || config.get("queue.capacity") != null) {
      return false;
    }
    config.put("queue", UNKNOWN_QUEUE, QUEUE_BASIS);
    return true;
  }
}
