package dev.cascade.jvm.story.store;

import dev.cascade.jvm.driver.StoryCalls;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.BufferUnderflowException;
import java.util.List;
import java.util.Objects;

/** Finds the stores of a system, on each host at the usual ports or its own. */
public final class Stores {
  private static final List<Store> KINDS =
      List.of(new PostgresStore(), new MySqlStore(), new RedisStore(), new KafkaStore());

  private static final String FOREIGN = "it has another protocol";

  private interface Visit {
    void to(String entry, Store store, Wire wire) throws IOException;
  }

  private Stores() {}

  /** Reports their data to the story. */
  public static void read() {
    StoryCalls.beginReading();
    visit(
        (entry, store, wire) -> {
          Tables tables = new Tables(entry);
          store.read(wire, tables);
          tables.report();
        });
    StoryCalls.endReading();
  }

  /** See {@link Store#skipIds}. Call it before a reading, which clears its problems. */
  public static void skipIds() {
    visit((_, store, wire) -> store.skipIds(wire));
  }

  private static void visit(Visit visit) {
    StoryCalls.hostsByEntry()
        .forEach((entry, hosts) -> KINDS.forEach(store -> visit(entry, hosts, store, visit)));
  }

  private static void visit(String entry, List<String> hosts, Store store, Visit visit) {
    for (String host : hosts) {
      boolean isListening = false;
      List<String> given = StoryCalls.loginAt(host, entry, store.kind());
      Wire.Login login = new Wire.Login(Integer.parseInt(given.get(0)), given.get(1), given.get(2));
      try (Wire wire = new Wire(host, login)) {
        isListening = true;
        visit.to(entry, store, wire);
      } catch (IOException failed) {
        if (isListening || !(failed instanceof ConnectException)) {
          StoryCalls.cannotRead(entry, Objects.requireNonNullElse(failed.getMessage(), FOREIGN));
        }
      } catch (BufferUnderflowException
          | IllegalArgumentException
          | IndexOutOfBoundsException
          | ClassCastException malformed) {
        StoryCalls.cannotRead(entry, FOREIGN);
      }
      if (isListening && store.isCluster()) {
        return;
      }
    }
  }
}
