package dev.cascade.models.pekko;

import com.typesafe.config.ConfigFactory;
import dev.cascade.models.pekko.store.plugin.StoreLease;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.management.ObjectName;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An application without a cluster, whose driver calls the method that its argument names. */
@SuppressWarnings({
  "FutureReturnValueIgnored",
  "SystemExitOutsideMain",
  "DoNotCallSuggester"
}) // as users do
public final class Idioms {
  private static final long LOADED_MILLIS = System.currentTimeMillis();
  private static final ExecutorService POOL = Executors.newFixedThreadPool(2);
  private static int starts;
  private static boolean isPrepared;
  private static String chosen = "";

  enum Color {
    RED
  }

  record Note(Color color, List<String> words) {}

  private Idioms() {}

  public static void main(String[] arguments) throws InterruptedException {
    starts++;
    chosen = arguments[0];
    if (chosen.equals("exitsAtOnce")) {
      System.exit(2);
    } else if (chosen.equals("systemName")) {
      ActorSystem<Void> early =
          ActorSystem.create(
              Behaviors.empty(),
              "early",
              ConfigFactory.parseString("pekko.actor.provider = local"));
      Thread.sleep(500);
      early.terminate();
      early.getWhenTerminated().toCompletableFuture().join();
      ActorSystem.create(Behaviors.empty(), "own", TestCluster.config(""));
    } else if (chosen.equals("brokenMain")) {
      throw new IllegalStateException("no licence");
    } else if (!chosen.equals("noSystem")) {
      ActorSystem.create(
          Behaviors.receiveMessage(
              any -> {
                throw new IllegalStateException("no mail");
              }),
          "idioms",
          TestCluster.config("pekko.actor.provider = local"));
    }
    if (chosen.equals("isPrepared")) {
      Thread.sleep(2_000);
      isPrepared = true;
      System.out.println("prepared");
      throw new IllegalStateException("too late to matter");
    }
  }

  public static void drive(PekkoNode node) throws ReflectiveOperationException {
    System.out.println("= " + Idioms.class.getDeclaredMethod(chosen).invoke(null));
    node.every(Duration.ofSeconds(1), () -> node.invoke("live").ok(null));
  }

  private static <T> ActorRef<T> actor(String name, Consumer<T> work) {
    return PekkoNode.current()
        .system()
        .systemActorOf(
            Behaviors.supervise(
                    Behaviors.<T>receiveMessage(
                        message -> {
                          work.accept(message);
                          return Behaviors.same();
                        }))
                .onFailure(org.apache.pekko.actor.typed.SupervisorStrategy.resume()),
            name,
            Props.empty());
  }

  static Object staticFields() throws Exception {
    return POOL.submit(() -> starts + " " + (System.currentTimeMillis() - LOADED_MILLIS) / 1000)
        .get();
  }

  static Object bean() throws Exception {
    return ManagementFactory.getPlatformMBeanServer()
        .registerMBean(new javax.management.timer.Timer(), new ObjectName("idioms:type=Timer"))
        .getObjectName();
  }

  static Object waitUnderALock() throws InterruptedException {
    long begun = System.nanoTime();
    CountDownLatch done = new CountDownLatch(2);
    for (String name : List.of("a", "b")) {
      actor(
              name,
              any -> {
                synchronized (Idioms.class) {
                  new CompletableFuture<>().completeOnTimeout(1, 1, TimeUnit.SECONDS).join();
                }
                done.countDown();
              })
          .tell(name);
    }
    done.await();
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun);
  }

  static Object file() throws IOException {
    return Files.readString(
        Files.writeString(Path.of("journal"), "one", StandardOpenOption.CREATE_NEW));
  }

  static Object storedValue() {
    Note note = new Note(Color.RED, List.of("a"));
    PekkoNode.current().disk().write("note", note);
    return PekkoNode.current().disk().read("note", Note.class).equals(Optional.of(note));
  }

  static Object secondSystem() {
    ActorSystem<Void> client = ActorSystem.create(Behaviors.empty(), "client");
    client.terminate();
    client.getWhenTerminated().toCompletableFuture().join();
    return PekkoNode.current().system().name();
  }

  static Object burst() throws InterruptedException {
    long begun = System.nanoTime();
    List<String> handled = new ArrayList<>();
    ActorRef<Integer> slow =
        actor(
            "slow",
            number -> handled.add(number + "@" + (System.nanoTime() - begun) / 100_000_000));
    Thread.sleep(10);
    IntStream.range(0, 10).forEach(slow::tell);
    Thread.sleep(2_000);
    return handled;
  }

  /** Whether a timer of 1 ms has won and lost against a chain of four local messages. */
  static Object overtaking() throws InterruptedException {
    Set<Boolean> outcomes = new TreeSet<>();
    AtomicInteger arrived = new AtomicInteger();
    ActorRef<Integer> relay =
        org.apache.pekko.actor.typed.javadsl.Adapter.spawn(
            org.apache.pekko.actor.ActorSystem.create("relays"),
            Behaviors.receive(
                (context, left) -> {
                  if (left == 0) {
                    arrived.incrementAndGet();
                  } else {
                    context.getSelf().tell(left - 1);
                  }
                  return Behaviors.same();
                }),
            "relay");
    for (int round = 1; round <= 100; round++) {
      Thread.sleep(20);
      relay.tell(3);
      Thread.sleep(1);
      outcomes.add(arrived.get() == round);
    }
    return outcomes;
  }

  static Object systemName() {
    return PekkoNode.current().system().name();
  }

  static Object isPrepared() {
    return isPrepared;
  }

  static void exits() {
    System.exit(1);
  }

  static void endsItsSystem() {
    PekkoNode.current().system().terminate();
  }

  static void logs() {
    org.slf4j.Logger log = org.slf4j.LoggerFactory.getLogger("a.Till");
    log.debug("hidden");
    log.info("{} of {} {}", 1, 2, "coins");
    log.atWarn().log("low {}", "paper");
    log.error("jammed", new IOException("drawer"));
  }

  static void assertsInActor() {
    actor(
            "strict",
            any -> {
              throw new AssertionError("overdrawn");
            })
        .tell(1);
  }

  static void assertsInStage() {
    CompletableFuture.runAsync(
        () -> {
          throw new AssertionError("overdrawn");
        });
  }

  static void assertsInPool() {
    POOL.submit(
        () -> {
          throw new AssertionError("overdrawn");
        });
  }

  static void brokenGuardian() {
    PekkoNode.current().system().tell(1);
  }

  /** Names a plugin of Cascade, although its nodes have no store. */
  static void leaseWithoutStore() {
    var unused =
        new StoreLease(null, (ExtendedActorSystem) PekkoNode.current().system().classicSystem());
  }

  static void brokenDriver() {
    throw new IllegalStateException("no fuel");
  }

  /** Pekko's manager of TCP cannot take this message. */
  static void crashesPekko() {
    org.apache.pekko.io.Tcp.get(PekkoNode.current().system())
        .manager()
        .tell(org.apache.pekko.actor.Kill.getInstance(), null);
  }
}
