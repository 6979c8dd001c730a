package shop;

import jakarta.persistence.*;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.type.SqlTypes;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Migrates with Flyway, validates with Hibernate, and then writes, locks and reads. */
@SpringBootApplication
public class Shop {
  @Entity(name = "Purchase")
  public static class Purchase {
    @Id @GeneratedValue(strategy = GenerationType.IDENTITY) Long id;
    @Column(unique = true) UUID token = UUID.randomUUID();
    Instant placed = Instant.parse("2020-02-03T04:05:06.789Z");
    BigDecimal price = new BigDecimal("12.50");
    LocalDate day = LocalDate.of(2020, 2, 3);
    boolean paid;
    byte[] receipt = {0, -1};
    @JdbcTypeCode(SqlTypes.JSON) String details = "{\"a\": 1}";
    @Version int version;
  }

  @Entity(name = "Note")
  public static class Note {
    @Id @GeneratedValue Long id;
    String value = "it's";
    @ManyToOne Purchase purchase;
  }

  public static void main(String[] arguments) throws InterruptedException {
    Thread.sleep(10_000 - System.currentTimeMillis() % 10_000); // all hosts start at once
    var context = SpringApplication.run(Shop.class, arguments);
    EntityManager store = context.getBean(EntityManagerFactory.class).createEntityManager();
    store.getTransaction().begin();
    for (int i = 0; i < 10; i++) {
      Note note = new Note();
      note.purchase = new Purchase();
      store.persist(note.purchase);
      store.persist(note);
    }
    store.getTransaction().commit();
    store.clear();

    store.getTransaction().begin();
    Purchase first =
        store.createQuery("from Purchase where paid = false order by placed", Purchase.class)
            .setLockMode(LockModeType.PESSIMISTIC_WRITE)
            .setHint("jakarta.persistence.lock.timeout", -2) // skip locked
            .setFirstResult(0)
            .setMaxResults(1)
            .getSingleResult();
    first.paid = true;
    store.getTransaction().commit();

    store.getTransaction().begin();
    Purchase twin = new Purchase();
    twin.token = first.token;
    try {
      store.persist(twin);
    } catch (ConstraintViolationException duplicate) {
      System.out.printf("read %s %s %s %d %s, kept %s%n", first.placed, first.price, first.day,
          first.receipt[1], first.details, duplicate.getConstraintName());
    }
    context.close();
  }
}
