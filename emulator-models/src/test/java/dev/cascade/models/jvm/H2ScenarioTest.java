package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual's listing of H2 runs, and keeps or loses commits as its page says. */
@OnLinux
@Tag("incident")
class H2ScenarioTest {
  /** Every 10 s it counts the orders, and stores one half a second later. */
  static final class Shop {
    public static void main(String[] none) throws SQLException, InterruptedException {
      for (int round = 0; round < 3; round++) {
        Thread.sleep(10_000 - System.currentTimeMillis() % 10_000);
        Connection sql = DriverManager.getConnection(System.getProperty("spring.datasource.url"));
        ResultSet count = sql.createStatement().executeQuery("select count(*) from orders");
        if (round > 0 && count.next()) {
          System.out.println("counts " + count.getInt(1));
        }
        Thread.sleep(500);
        sql.createStatement()
            .execute("insert into orders values (%d%d)".formatted(Driver.number(), round));
      }
    }
  }

  @Test
  void confirmedRowsSurviveAKillButNoCrash() throws Exception {
    JvmProgram db =
        JvmProgram.of("db", 1)
            .setUp(
                "org.h2.tools.RunScript",
                "-url",
                "jdbc:h2:/data/shop",
                "-script",
                "classpath:shop.sql")
            .main("org.h2.tools.Server", "-tcp", "-tcpAllowOthers", "-baseDir", "/data")
            .waitingForPort(9092);
    JvmProgram shop =
        JvmProgram.of("shop", 2)
            .main(Shop.class)
            .dependsOn(db)
            .property(
                "spring.datasource.url", "jdbc:h2:tcp://db-1/shop;DB_CLOSE_DELAY=-1;WRITE_DELAY=0");
    ScenarioBuilder scenario = Scenario.named("h2").duration(Duration.ofSeconds(31));
    String h2 = RealSystems.jarsOf("com.h2database:h2:2.6.260");
    for (JvmProgram program : List.of(db, shop)) {
      scenario =
          scenario.entry(
              program.jars("target/test-classes", h2).classes(JvmConfig.Classes.SHARED).entry());
    }
    List<String> faults =
        List.of(
            "{at: 10s550ms, action: kill, target: db-1/db, duration: 1s}",
            "{at: 20s550ms, action: crash, target: db-1, duration: 1s}");

    RunResult run = Emulation.of(scenario).with(DrawnSteps.adding(faults)).run();

    assertThat(run.end().failure()).isNull();
    List<Integer> counts =
        run.recording().log().stream()
            .filter(line -> line.contains("shop-1 counts "))
            .map(line -> Integer.valueOf(line.replaceFirst(".* ", "")))
            .toList();
    assertThat(counts).as("%s", run.recording().log()).hasSize(2);
    assertThat(counts.getFirst()).as("after the kill").isEqualTo(2);
    assertThat(counts.getLast()).as("after the crash").isLessThan(4);
  }

  @Test
  void pageShowsThatCode() throws Exception {
    String page = Files.readString(Path.of("../docs/reference/test-kit/jvm-sql.md"));

    assertThat(Path.of("src/test/java/dev/cascade/models/jvm/H2ScenarioTest.java"))
        .content()
        .containsIgnoringWhitespaces(page.split("```(java)?", -1)[1]);
  }
}
