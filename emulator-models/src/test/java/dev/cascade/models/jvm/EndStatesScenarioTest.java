package dev.cascade.models.jvm;

import static dev.cascade.models.jvm.StoryPrograms.call;
import static dev.cascade.testkit.AtEachStep.Fault.DELAY;
import static dev.cascade.testkit.AtEachStep.Fault.KILL;
import static dev.cascade.testkit.AtEachStep.Fault.LOST_REPLY;
import static dev.cascade.testkit.AtEachStep.Fault.LOST_REQUEST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.linux.Redis;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult.Status;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.SetParams;

/** Stories without an assertion fail for what their points leave behind. */
@Tag("incident")
class EndStatesScenarioTest extends StoryLaunches {
  private static final String APPROVALS = "cascade.approvals";

  @TempDir Path folder;

  @BeforeEach
  void keepApprovalsApart() {
    System.setProperty(APPROVALS, folder.toString());
  }

  @AfterEach
  void forgetProperties() {
    System.clearProperty(APPROVALS);
    System.clearProperty(CheckoutStories.QUIRKS);
  }

  private String tell(String story) {
    results.clear();
    return outputOf(Told.class, story).replaceAll("\\s+", " ");
  }

  private void approve(String story, String text) throws IOException {
    Files.writeString(folder.resolve("Told." + story + ".yaml"), text);
  }

  @Test
  void aDoubledCallFailsUntilItIsApproved() throws IOException {
    String printed = tell("retry");

    assertThat(namesWith(Status.FAILED)).containsExactly("loss of the reply to POST /add");
    assertThat(printed)
        .contains("confirmed, but unlike the run without a fault ledger POST /add 2 calls, not 1");

    var command = Pattern.compile(" cp (\\S+) (\\S+)").matcher(printed).results().findFirst();
    String proposed = Files.readString(Path.of(command.orElseThrow().group(1)));
    Files.writeString(Path.of(command.get().group(2)), proposed + "- {accept: gone, reason: a}");

    assertThat(tell("retry")).contains("approved what 1 of", "obsolete the approval in line 4,");
    assertThat(namesWith(Status.FAILED)).isEmpty();
  }

  @Test
  @Tag("long")
  void aKnownViolationCanBeAcceptedAndNoOther() throws IOException {
    approve("asserted", "- {accept: 'charges: 3', reason: issue 12}");
    tell("asserted");
    assertThat(messageOf("loss of the reply to POST /add")).contains("- accept: \"charges: 2\"");

    approve("asserted", "- {accept: 'charges: 2', reason: issue 12}");
    tell("asserted");
    assertThat(namesWith(Status.FAILED)).isEmpty();
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          halfDone   | not confirmed, and unlike the run without a fault ledger POST /add 0 calls, not 1: query.charges="" and unlike the state before it ledger POST /add 1 call, not 0: query.orders=""
          repeated   | confirmed, but unlike the run without a fault ledger POST /add 2 calls, not 1: query.orders=""
          race       | story attempts 2 confirmed, not 1
          stopped    | a later request lacks its effect ledger POST /add stays as it was
          twice      | not confirmed, and unlike the run without a fault ledger POST /add 0 calls, not 2
          unsettled  | The story has not settled after its attempt
          migration  | confirmed, but unlike the run without a fault ledger POST /add 2 calls, not 1
          hoarded    | a later request has another effect ledger POST /add 2 calls, not 1
          hoardedSum | a later request has another effect ledger POST /add query.orders is 2, not 1
          foreign    | not read cache: it has another protocol
          unreadable |
          """)
  void eachKindOfDifferenceIsNamed(String story, String words) {
    String printed = tell(story);

    assertThat(words == null ? onlyFailure() : printed)
        .contains(words == null ? "The request changes nothing that Cascade can read" : words);
  }

  @ParameterizedTest
  @Tag("long")
  @EnabledIf("dev.cascade.models.postgres.Postgres#isAvailable")
  @CsvSource({
    "migrates, ",
    "swallows migrates, 'db orders total is 50, not 60'",
    "hides, 'db receipts 0 rows, not 1'",
    "credits, 'a later request has another effect db orders total is 50, not 60'"
  })
  void rowsOfPostgresGiveEachPointTheVerdictThatItGetsAlone(String quirks, String words) {
    System.setProperty(CheckoutStories.QUIRKS, quirks);
    String printed = tell("onPostgres");
    var failed = namesWith(Status.FAILED);

    assertThat(printed).contains(words == null ? "changes db orders, db receipts" : words);
    assertThat(failed.isEmpty()).isEqualTo(words == null);

    settings.put("cascade.alone", "true");
    tell("onPostgres");
    assertThat(namesWith(Status.FAILED)).isEqualTo(failed);
  }

  @Test
  @Tag("long")
  @EnabledIf("dev.cascade.models.linux.MySql#isAvailable")
  void rowsOfMySqlAreRead() { // no rollback undoes its orders, which are a table in memory
    System.setProperty(CheckoutStories.QUIRKS, "swallows");

    assertThat(tell("onMySql"))
        .contains("db orders total is 50, not 60", "db receipts 0 rows, not 1");
  }

  @Test
  @Tag("long")
  @EnabledIf("dev.cascade.models.linux.Redis#isAvailable")
  void eachTypeOfRedisIsReadWithoutItsIds() {
    assertThat(tell("onRedis"))
        .contains(
            "changes cache count, cache due, cache events, cache job:*, cache open, cache queue",
            "confirmed, but unlike the run without a fault cache count value is 2, not 1",
            "1 point fails");
  }

  @Test
  @Tag("long")
  @EnabledIf("dev.cascade.models.linux.Redis#isAvailable")
  void aKeyThatExpiresDuringADelayIsNoLoss() {
    assertThat(tell("expiring")).contains("changes cache rate, cache seen");
    assertThat(namesWith(Status.FAILED)).isEmpty();
  }

  @Test
  @Tag("long")
  void workThatComesLateAlsoWithoutAFaultIsExpected() {
    assertThat(tell("reminded")).contains("as work came after");
    assertThat(namesWith(Status.FAILED)).isEmpty();
  }

  @Test
  @Tag("long")
  @EnabledIf("dev.cascade.models.linux.Redis#isAvailable")
  void aLostWriteIsNotExcusedByWhatComesAfterThePointsEnd() {
    assertThat(tell("undone")).contains("unlike the run without a fault cache held");
  }

  static final class Told {
    static ScenarioBuilder system() {
      return StoryPrograms.system();
    }

    @AtEachStep(of = "shop", faults = LOST_REPLY, lookAhead = "0s", endStates = true)
    void retry(Story story) {
      story.attempt(() -> call("shop-1/retry"));
      story.settle();
    }

    @AtEachStep(of = "shop", faults = LOST_REPLY, lookAhead = "0s")
    void asserted(Story story) throws IOException {
      retry(story);
      if (StoryPrograms.count("charges") > 1) {
        throw new AssertionError("charges: " + StoryPrograms.count("charges"));
      }
    }

    @AtEachStep(of = "shop", faults = LOST_REQUEST, endStates = true)
    void halfDone(Story story) {
      story.attempt(() -> call("shop-1/twoWrites"));
      story.settle();
    }

    @AtEachStep(of = "shop", faults = KILL, endStates = true, repeatable = true)
    void repeated(Story story) {
      halfDone(story);
    }

    @AtEachStep(of = "shop", endStates = true)
    void race(Story story) {
      story.attemptAtOnce(() -> call("shop-1/checkThenSell"), () -> call("shop-2/checkThenSell"));
      story.settle();
    }

    @AtEachStep(of = "shop", endStates = true)
    void unreadable(Story story) {
      story.attempt(() -> call("shop-1/raw"));
      story.settle();
    }

    static ScenarioBuilder withWorker() {
      return withShop(JvmProgram.of("shop", 1).main(Frail.class));
    }

    private static ScenarioBuilder withShop(JvmProgram shop) {
      return Scenario.named("worker")
          .entry(
              JvmProgram.of("ledger", 1)
                  .main(StoryPrograms.Ledger.class)
                  .waitingForPort(80)
                  .entry())
          .entry(shop.waitingForPort(80).entry());
    }

    static ScenarioBuilder withBuffer() {
      return withShop(JvmProgram.of("shop", 1).main(Hoarding.class));
    }

    @AtEachStep(of = "shop", system = "withBuffer", faults = LOST_REQUEST, endStates = true)
    void hoarded(Story story) {
      story.later(() -> call("shop/others"));
      stopped(story);
    }

    @AtEachStep(of = "shop", system = "withBuffer", faults = LOST_REQUEST, endStates = true)
    void hoardedSum(Story story) {
      story.attempt(() -> call("shop/sums"));
      story.settle();
    }

    static ScenarioBuilder withReminder() {
      return withShop(JvmProgram.of("shop", 1).main(Reminding.class));
    }

    @AtEachStep(
        of = "shop",
        system = "withReminder",
        faults = AtEachStep.Fault.OUTAGE,
        endStates = true)
    void reminded(Story story) {
      stopped(story);
    }

    @AtEachStep(of = "shop", system = "withWorker", faults = LOST_REPLY, endStates = true)
    void stopped(Story story) {
      story.attempt(() -> call("shop/orders"));
      story.settle();
    }

    @AtEachStep(of = "shop", system = "withWorker", faults = KILL, endStates = true)
    void twice(Story story) {
      story.attempt(() -> call("shop/orders"));
      stopped(story);
    }

    @AtEachStep(of = "shop", system = "withWorker", faults = KILL, endStates = true)
    void unsettled(Story story) {
      stopped(story);
      if (story.attempt(() -> call("shop/orders"))) {
        story.settle();
      }
    }

    static ScenarioBuilder withMigration() {
      return withShop(JvmProgram.of("shop", 1).main(Registering.class).dependsOn("ledger"));
    }

    @AtEachStep(
        of = "shop",
        system = "withMigration",
        faults = KILL,
        firstStart = true,
        endStates = true)
    void migration(Story unused) {}

    static ScenarioBuilder withForeignServer() {
      return StoryPrograms.system().entry(JvmProgram.of("cache", 1).main(Babbler.class).entry());
    }

    @AtEachStep(
        of = "shop",
        system = "withForeignServer",
        faults = LOST_REPLY,
        lookAhead = "0s",
        endStates = true)
    void foreign(Story story) {
      retry(story);
    }

    static ScenarioBuilder withPostgres() {
      return CheckoutStories.system();
    }

    @AtEachStep(
        of = "shop",
        system = "withPostgres",
        faults = {KILL, LOST_REQUEST},
        lookAhead = "0s",
        endStates = true)
    void onPostgres(Story story) {
      stopped(story);
    }

    static ScenarioBuilder withMySql() throws Exception {
      return CheckoutStories.withMySql();
    }

    @AtEachStep(
        of = "shop",
        system = "withMySql",
        faults = {LOST_REQUEST, LOST_REPLY},
        lookAhead = "0s",
        endStates = true)
    void onMySql(Story story) {
      stopped(story);
    }

    static ScenarioBuilder withRedis() {
      return Scenario.named("jobs")
          .entry(Redis.named("cache").replicas(1).entry())
          .entry(JvmProgram.of("shop", 1).main(Jobs.class).waitingForPort(80).entry());
    }

    @AtEachStep(
        of = "shop",
        system = "withRedis",
        faults = LOST_REPLY,
        lookAhead = "0s",
        endStates = true)
    void onRedis(Story story) {
      stopped(story);
    }

    @AtEachStep(
        of = "shop",
        system = "withRedis",
        faults = AtEachStep.Fault.OUTAGE,
        lookAhead = "0s",
        endStates = true)
    void undone(Story story) {
      story.attempt(() -> call("shop/hold"));
      story.settle();
    }

    @AtEachStep(of = "shop", system = "withRedis", faults = DELAY, endStates = true)
    void expiring(Story story) {
      story.attempt(() -> call("shop/rate"));
      story.settle();
    }
  }

  /** Its worker ends at its first failure, although that call has arrived. */
  static final class Frail {
    public static void main(String[] none) throws Exception {
      BlockingQueue<String> orders = new LinkedBlockingQueue<>();
      StoryPrograms.serve((path, _) -> orders.add(path));
      try {
        while (!orders.take().isEmpty()) {
          call("ledger/add?charges");
        }
      } catch (IOException failed) {
        System.out.println("The worker ends: " + failed);
      }
    }
  }

  /** Calls a peer for each order, and again after more time than a story looks ahead. */
  static final class Reminding {
    public static void main(String[] none) throws IOException {
      ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
      StoryPrograms.serve(
          (_, _) -> {
            var _ = timer.schedule(() -> call("ledger/add?reminders"), 390, TimeUnit.SECONDS);
            timer.execute(Reminding::announce);
            return true;
          });
    }

    private static void announce() {
      try {
        call("ledger/add?orders");
      } catch (IOException away) {
        LockSupport.parkNanos(Duration.ofSeconds(10).toNanos());
        announce();
      }
    }
  }

  /** Keeps an order that it could not send, and sends it with the next. */
  static final class Hoarding {
    public static void main(String[] none) throws IOException {
      List<String> unsent = new ArrayList<>();
      StoryPrograms.serve(
          (path, _) -> {
            unsent.add(path);
            if (path.contains("sums")) {
              call("ledger/add?orders=" + unsent.size());
              unsent.clear();
            }
            for (; !unsent.isEmpty(); unsent.removeLast()) {
              call("ledger/add?orders");
            }
            return true;
          });
    }
  }

  /** Calls a peer at each start. */
  static final class Registering {
    public static void main(String[] none) throws IOException {
      call("ledger/add?members");
      StoryPrograms.serve((_, _) -> true);
    }
  }

  /** Answers at the port of Redis with values of the wrong types. */
  static final class Babbler {
    public static void main(String[] none) throws IOException {
      try (ServerSocket server = new ServerSocket(6379)) {
        while (true) {
          Socket client = server.accept();
          client.getOutputStream().write("+db0:keys=1\r\n+OK\r\n:1\r\n".getBytes(UTF_8));
        }
      }
    }
  }

  /** Repeats each command that fails, which only its counter minds. */
  static final class Jobs {
    private interface Command {
      Object on(Jedis redis);
    }

    public static void main(String[] none) throws IOException {
      StoryPrograms.serve(
          (path, _) -> {
            if (path.contains("rate")) {
              send(redis -> redis.set("rate", "1", SetParams.setParams().ex(100)));
              return send(redis -> redis.sadd("seen", "ann"));
            } else if (path.contains("hold")) {
              return hold();
            }
            String id = UUID.randomUUID().toString().substring(0, 8) + "0";
            send(redis -> redis.hset("job:" + id, Map.of("state", "new")));
            send(redis -> redis.expire("job:" + id, 86_400));
            send(redis -> redis.sadd("open", id));
            send(redis -> redis.zadd("due", System.currentTimeMillis(), id));
            send(redis -> redis.lpos("queue", id) == null ? redis.rpush("queue", id) : 0);
            long events = (Long) send(redis -> redis.xlen("events"));
            send(
                redis ->
                    redis.xlen("events") > events
                        ? 0
                        : redis.xadd(
                            "events", StreamEntryID.NEW_ENTRY, new TreeMap<>(Map.of("job", id))));
            return send(redis -> redis.incr("count"));
          });
    }

    /** Confirms at once, ignores a failure, and lets go after a point with an outage has ended. */
    private static boolean hold() {
      ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
      var _ = timer.submit(() -> send(redis -> redis.sadd("held", "seat")));
      var _ = timer.schedule(() -> send(redis -> redis.del("held")), 115, TimeUnit.SECONDS);
      return true;
    }

    private static Object send(Command command) {
      for (int tries = 1; ; tries++) {
        try (Jedis redis = new Jedis("cache-1", 6379, 0)) {
          return command.on(redis);
        } catch (RuntimeException failed) {
          if (tries == 2) {
            throw failed;
          }
        }
      }
    }
  }
}
