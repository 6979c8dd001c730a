package com.example.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.jdbc.JdbcTestUtils.countRowsInTable;

import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.jvm.Kafka;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import java.util.concurrent.Callable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.client.RestClient;

/** These tests find the service's bugs and fail. Run them with: mvn test -Dtest=OrderStoriesTest */
class OrderStoriesTest {
  static final Postgres DB = Postgres.named("db");

  RestClient http = RestClient.create("http://orders:8080");
  JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(DB.postgresUrl()));

  static ScenarioBuilder system() {
    var kafka = Kafka.cluster(1);
    var orders = JvmProgram.of("orders", 1).main(OrdersApplication.class)
        .property("spring.profiles.active", System.getProperty("profile", "default"))
        .property("spring.kafka.bootstrap-servers", kafka.address())
        .property("spring.datasource.url", DB.postgresUrl())
        .waitingForPort(8080);
    return Scenario.named("orders").entry(kafka.entry()).entry(DB.entry()).entry(orders.entry());
  }

  @AtEachStep(of = "orders")
  void anOrderIsChargedOnce(Story story) {
    boolean confirmed = story.attempt(
        () -> http.post().uri("/orders?id=o-1&customer=c").retrieve().toBodilessEntity());
    story.settle();
    assertThat(countRowsInTable(sql, "charges")).as("charges")
        .isEqualTo(confirmed ? 1 : countRowsInTable(sql, "orders"));
  }

  @AtEachStep(of = "orders")
  void theLastUnitIsReservedOnce(Story story) {
    sql.update("insert into stock values ('lamp', 1)");
    Callable<?> reserve = () -> http.post().uri("/reservations?item=lamp").retrieve().toBodilessEntity();
    var outcomes = story.attemptAtOnce(reserve, reserve);
    story.settle();
    assertThat(outcomes.successes()).as("reservations").isOne();
  }
}
