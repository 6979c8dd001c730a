package com.example.warehouse;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.client.RestClient;

/** All their points hold. They compile against 0.7. */
class WarehouseStories {
  static final Postgres DB = Postgres.named("db");

  RestClient http = RestClient.create("http://warehouse:8080");
  JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(DB.postgresUrl()));

  static final class Carrier {
    public static void main(String[] arguments) throws IOException {
      HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
      server.createContext("/", exchange -> {
        exchange.sendResponseHeaders(204, -1);
        exchange.close();
      });
      server.start();
    }
  }

  static ScenarioBuilder system() {
    var warehouse = JvmProgram.of("warehouse", 1).main(Warehouse.class)
        .property("spring.datasource.url", DB.postgresUrl())
        .property("spring.flyway.locations", "classpath:warehouse")
        .waitingForPort(8080);
    var carrier = JvmProgram.of("carrier", 1).main(Carrier.class).waitingForPort(80);
    return Scenario.named("warehouse").entry(DB.entry()).entry(carrier.entry()).entry(warehouse.entry());
  }

  @AtEachStep(of = "warehouse")
  void order(Story story) {
    boolean confirmed = story.attempt(() -> http.post().uri("/order").retrieve().toBodilessEntity());
    story.settle();
    assertThat(amountIn(1) + amountIn(2)).isEqualTo(20);
    assertThat(amountIn(3) + amountIn(4)).isEqualTo(20);
    assertThat(amountIn(4)).isBetween(confirmed ? 11 : 10, amountIn(2));
  }

  @AtEachStep(of = "warehouse")
  void quote(Story story) {
    boolean confirmed = story.attempt(() -> http.post().uri("/quote").retrieve().toBodilessEntity());
    story.settle();
    assertThat(sql.queryForObject("select note from stock50", String.class))
        .isIn("390", confirmed ? "390" : null);
  }

  private int amountIn(int table) {
    return sql.queryForObject("select amount from stock" + table, Integer.class);
  }
}
