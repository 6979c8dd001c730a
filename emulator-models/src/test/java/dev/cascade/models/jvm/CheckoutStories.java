package dev.cascade.models.jvm;

import static dev.cascade.models.jvm.Checkout.PRICE;
import static dev.cascade.models.jvm.Checkout.query;
import static dev.cascade.models.jvm.StoryPrograms.call;
import static dev.cascade.testkit.AtEachStep.Fault.KILL;
import static dev.cascade.testkit.AtEachStep.Fault.LOST_REPLY;
import static dev.cascade.testkit.AtEachStep.Fault.LOST_REQUEST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.linux.MySql;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The stories of {@link Checkout} that {@link ShortcutsOfStoriesScenarioTest} runs. */
final class CheckoutStories {
  /** The system property with the quirks of the service and of its database. */
  static final String QUIRKS = "checkout.quirks";

  static final int ITEMS = 6;

  private static final Postgres DB = Postgres.named("db");

  static ScenarioBuilder system() {
    String quirks = System.getProperty(QUIRKS);
    Postgres db =
        DB.extension("dblink")
            .extension("postgres_fdw")
            .schema("checkout.sql")
            .setting("synchronous_commit", quirks.contains("async") ? "off" : "on");
    ScenarioBuilder system =
        Scenario.named("checkout")
            .entry(db.entry())
            .entry(
                JvmProgram.of("shop", 1)
                    .main(Checkout.class, DB.postgresUrl(), "" + ITEMS, quirks)
                    .waitingForPort(80)
                    .entry());
    return quirks.contains("registers")
        ? system.entry(
            JvmProgram.of("ledger", 1).main(StoryPrograms.Ledger.class).waitingForPort(80).entry())
        : system;
  }

  private static void check(boolean isConfirmed) throws Exception {
    try (Connection db = DriverManager.getConnection(DB.postgresUrl())) {
      int total = query(db, "select sum(total) from receipts");
      assertThat(total).as("receipts").isEqualTo(query(db, "select sum(total) from orders"));
      assertThat(total).as("total").isIn(isConfirmed ? ITEMS * PRICE : 0, ITEMS * PRICE);
    }
  }

  @AtEachStep(of = "shop")
  void allFaults(Story story) throws Exception {
    order(story);
  }

  @AtEachStep(
      of = "shop",
      faults = {KILL, LOST_REQUEST, LOST_REPLY},
      lookAhead = "0s")
  void order(Story story) throws Exception {
    boolean isConfirmed = story.attempt(() -> call("shop/orders"));
    story.settle();
    check(isConfirmed);
  }

  @AtEachStep(of = "shop", faults = LOST_REQUEST)
  void losses(Story story) throws Exception {
    order(story);
  }

  @AtEachStep(of = "shop", faults = LOST_REQUEST, lookAhead = "0s", repeatable = true)
  void repeatedLosses(Story story) throws Exception {
    order(story);
  }

  @AtEachStep(of = "shop", faults = LOST_REQUEST, lookAhead = "0s")
  void patient(Story story) throws Exception {
    boolean isConfirmed = story.attempt(() -> call("shop/orders"));
    story.settle(Duration.ofMinutes(3));
    check(isConfirmed);
  }

  @AtEachStep(of = "shop", faults = KILL)
  void kills(Story story) throws Exception {
    order(story);
  }

  @AtEachStep(of = "shop", faults = AtEachStep.Fault.DELAY, lookAhead = "0s")
  void delays(Story story) throws Exception {
    boolean isConfirmed =
        story.attempt(() -> URI.create("http://shop/orders").toURL().openStream().readAllBytes());
    story.settle();
    check(isConfirmed);
  }

  /** Its check reads through the service's memory. */
  @AtEachStep(of = "shop", faults = LOST_REQUEST, lookAhead = "0s")
  void cart(Story story) throws Exception {
    order(story);
    assertThat(call("shop/cart")).isEqualTo("" + ITEMS * PRICE);
  }

  @AtEachStep(of = "shop", faults = AtEachStep.Fault.DELAY, lookAhead = "0s")
  void slowCart(Story story) throws Exception {
    delays(story);
    assertThat(call("shop/cart")).isEqualTo("" + ITEMS * PRICE);
  }

  @AtEachStep(of = "shop", faults = LOST_REQUEST, lookAhead = "0s")
  void health(Story story) throws Exception {
    order(story);
    assertThat(URI.create("http://shop/health").toURL().openStream()).hasContent("true");
  }

  @AtEachStep(of = "shop", faults = LOST_REQUEST, lookAhead = "0s")
  void healthBeforeSettling(Story story) throws Exception {
    story.attempt(() -> call("shop/orders"));
    InputStream health = URI.create("http://shop/health").toURL().openStream();
    story.settle();
    assertThat(health).hasContent("true");
  }

  @AtEachStep(of = "shop", faults = LOST_REQUEST, lookAhead = "0s")
  void excuse(Story story) throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://shop/orders")).build();
    HttpClient http = HttpClient.newHttpClient();
    AtomicReference<String> body = new AtomicReference<>("");
    story.attempt(() -> body.set(http.send(request, BodyHandlers.ofString()).body()));
    story.settle();
    assertThat(body.get()).doesNotContain("sold out");
  }

  @AtEachStep(of = "shop", faults = LOST_REQUEST, lookAhead = "0s")
  void locks(Story story) throws Exception {
    order(story);
    try (Connection db = DriverManager.getConnection(DB.postgresUrl())) {
      assertThat(query(db, "select count(*) from pg_locks where locktype = 'advisory'")).isZero();
    }
  }

  @AtEachStep(
      of = "shop",
      faults = {KILL, LOST_REQUEST, AtEachStep.Fault.DELAY},
      lookAhead = "0s")
  void key(Story story) throws Exception {
    String key = call("shop/key");
    order(story);
    assertThat(call("shop/key")).isEqualTo(key);
  }

  static ScenarioBuilder withMySql() throws Exception {
    MySql db = MySql.named("db").schema("checkout-mysql.sql").setting("log_bin", "binlog");
    return Scenario.named("checkout")
        .entry(db.entry())
        .entry(
            MySqlIT.client("shop", 1, Checkout.class, "" + ITEMS, System.getProperty(QUIRKS))
                .waitingForPort(80)
                .entry())
        .entry(MySqlIT.client("audit", 1, Checkout.class, "0", "none").waitingForPort(80).entry());
  }

  /**
   * The story has no driver, and a check that asks the shop would keep its points out of chains.
   */
  @AtEachStep(
      of = "shop",
      system = "withMySql",
      faults = {KILL, LOST_REQUEST, LOST_REPLY},
      lookAhead = "0s")
  void onMySql(Story story) throws Exception {
    story.attempt(() -> call("shop/orders"));
    story.settle();
    assertThat(call("audit/unpaid")).isEqualTo("0");
  }

  /** Its check is right only if the attempt is made once. */
  @AtEachStep(of = "shop", faults = LOST_REQUEST, lookAhead = "0s")
  void countsItsCalls(Story story) throws Exception {
    List<String> sent = new ArrayList<>();
    story.attempt(() -> sent.add("order") && !call("shop/orders").isEmpty());
    story.settle();
    assertThat(sent).hasSize(1);
  }

  @AtEachStep(
      of = "shop",
      faults = {KILL, LOST_REQUEST, AtEachStep.Fault.DELAY},
      lookAhead = "0s")
  void ofKnownClient(Story story) throws Exception {
    assertThat(StoryPrograms.count("clients")).isOne();
    order(story);
  }
}
