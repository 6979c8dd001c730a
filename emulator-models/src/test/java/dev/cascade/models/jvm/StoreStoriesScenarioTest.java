package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.linux.Redis;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.postgresql.PGConnection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.exceptions.JedisException;

/** Stories find the steps that the idle traffic of the real PostgreSQL and Redis could hide. */
@EnabledIf("hasServers")
@Tag("long")
class StoreStoriesScenarioTest extends StoryLaunches {
  private static final Postgres DB = Postgres.named("db");

  static boolean hasServers() {
    return Postgres.isAvailable() && Redis.isAvailable();
  }

  @AfterEach
  void forgetService() {
    System.clearProperty(TrustedStories.SERVICE);
  }

  @ParameterizedTest
  @CsvSource({
    "popper, redisJobIsDone, loss of incoming BLMOVE inbox done",
    "beater, redisJobIsDone, kill before 1st SET result",
    "listener, sqlJobIsDone, loss of incoming SQL notification",
    "caller, sqlJobIsDone, kill before 2nd SELECT"
  })
  void bugIsFoundAndItsCureHolds(String service, String story, String point) {
    System.setProperty(TrustedStories.SERVICE, service + " broken");
    launch(Jobs.class, story, point);
    assertThat(messageOf(point)).contains("the story fails");
    results.clear();

    System.setProperty(TrustedStories.SERVICE, service + " cured");
    launch(Jobs.class, story);
    assertThat(namesWith(Status.SUCCESSFUL)).containsExactlyElementsOf(results.keySet());
  }

  private static int query(Connection db, String sql) throws SQLException {
    try (var statement = db.createStatement()) {
      if (!statement.execute(sql)) {
        return 0;
      }
      ResultSet rows = statement.getResultSet();
      return rows.next() ? rows.getInt(1) : 0;
    }
  }

  static class Jobs {
    private static ScenarioBuilder worker() {
      String[] service = System.getProperty(TrustedStories.SERVICE).split(" ", -1);
      return Scenario.named("jobs")
          .entry(
              JvmProgram.of("worker", 1).main(Workers.class, service).waitingForLine("up").entry());
    }

    static ScenarioBuilder withRedis() {
      return worker().entry(Redis.named("cache").entry());
    }

    static ScenarioBuilder withPostgres() {
      return worker().entry(DB.schema("job-tables.sql").entry());
    }

    @AtEachStep(of = "worker", system = "withRedis")
    void redisJobIsDone(Story story) {
      try (Jedis redis = new Jedis("cache", 6379)) {
        story.attempt(() -> redis.lpush("inbox", "job") == 1);
        story.settle();
        assertThat(redis.get("result")).isEqualTo("job");
      }
    }

    @AtEachStep(of = "worker", system = "withPostgres")
    void sqlJobIsDone(Story story) throws SQLException {
      try (Connection db = DriverManager.getConnection(DB.postgresUrl())) {
        story.attempt(() -> query(db, "insert into waiting values (1); notify work"));
        story.settle();
        assertThat(query(db, "select count(*) from finished")).isOne();
      }
    }
  }

  static final class Workers {
    public static void main(String[] arguments) throws InterruptedException {
      boolean isCured = arguments[1].equals("cured");
      System.out.println("up");
      for (boolean recovers = true; ; recovers = isCured) {
        try {
          switch (arguments[0]) {
            case "popper" -> pop(recovers);
            case "beater" -> beat(isCured);
            case "listener" -> listen(recovers);
            default -> call(isCured);
          }
        } catch (SQLException | JedisException broken) {
          Thread.sleep(1000);
        }
      }
    }

    private static void pop(boolean recovers) {
      try (Jedis redis = new Jedis("cache", 6379)) {
        String job = recovers ? redis.lindex("taken", 0) : null;
        while (true) {
          if (job != null) {
            redis.set("result", job);
            redis.del("taken");
          }
          job = redis.blmove("inbox", "taken", ListDirection.RIGHT, ListDirection.LEFT, 0);
        }
      }
    }

    /** One line sets the key of its heartbeat, or that of a job. */
    private static void beat(boolean isCured) throws InterruptedException {
      try (Jedis redis = new Jedis("cache", 6379)) {
        while (true) {
          String job = isCured ? redis.lindex("inbox", 0) : redis.rpop("inbox");
          redis.set(job == null ? "living" : "result", job == null ? "yes" : job);
          if (job != null) {
            redis.del("inbox");
          }
          Thread.sleep(7000);
        }
      }
    }

    private static void listen(boolean recovers) throws SQLException {
      try (Connection db = DriverManager.getConnection(DB.postgresUrl())) {
        query(db, "listen work");
        for (boolean looks = recovers; ; looks = true) {
          if (looks) {
            query(db, "select copy_jobs(), drop_jobs()");
          }
          db.unwrap(PGConnection.class).getNotifications(0);
        }
      }
    }

    /** Its rounds have the same bytes, whether or not they find a job. */
    private static void call(boolean isCured) throws SQLException, InterruptedException {
      try (Connection db = DriverManager.getConnection(DB.postgresUrl())) {
        while (true) {
          query(db, isCured ? "select copy_jobs(), drop_jobs()" : "select copy_jobs()");
          if (!isCured) {
            query(db, "select drop_jobs()");
          }
          Thread.sleep(10_000);
        }
      }
    }
  }
}
