package shop;

import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Tomcat, Hikari and a transaction for each order. */
@SpringBootApplication
public class Shop {
  public record Count(int orders) {}

  @RestController
  public static class Orders {
    private final JdbcTemplate database;

    public Orders(JdbcTemplate database) {
      this.database = database;
    }

    @PostMapping("/orders")
    @Transactional
    public Count order() {
      database.execute("create table if not exists orders(id uuid, at timestamp)");
      database.update("insert into orders values(?, now())", UUID.randomUUID());
      return new Count(database.queryForObject("select count(*) from orders", Integer.class));
    }
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments);
  }
}
