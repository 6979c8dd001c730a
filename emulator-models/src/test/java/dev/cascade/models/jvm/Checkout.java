package dev.cascade.models.jvm;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A service on SQL that adds up the prices of a cart, and stores an order with its receipt. Its
 * arguments are its database's URL, the items of a cart, and its quirks.
 */
final class Checkout {
  static final int PRICE = 10;
  static final int CONNECTIONS = 10;

  private final String url;
  private final int items;
  private final List<String> quirks;
  private final Semaphore pool;
  private final Map<Integer, Integer> prices = new TreeMap<>();
  private Connection db;
  private Connection locker;
  private String key = UUID.randomUUID().toString();
  private Future<?> poller;
  private Future<?> undoing;
  private ByteBuffer mark;
  private boolean isJammed;
  private boolean isRestarted;
  private int credit;
  private final long startMillis = System.currentTimeMillis();
  private int failures;
  private long openUntilMillis;
  private long sulksUntilMillis;

  private Checkout(String url, int items, List<String> quirks) {
    this.url = url;
    this.items = items;
    this.quirks = quirks;
    this.pool = new Semaphore(quirks.contains("narrow") ? 1 : CONNECTIONS);
  }

  public static void main(String[] arguments) throws Exception {
    Checkout service =
        new Checkout(
            arguments[0], Integer.parseInt(arguments[1]), List.of(arguments[2].split(" ")));
    service.start();
    HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
    server.createContext("/", service::answer);
    server.setExecutor(Executors.newSingleThreadExecutor());
    server.start();
  }

  private void start() throws Exception {
    for (int step = query("select count(*) from steps"); has("migrates") && step < 25; step++) {
      query("insert into steps values (%d)".formatted(step));
    }
    if (has("unlogged")) {
      query("alter table orders set unlogged");
    }
    if (has("registers") && new File("registered").createNewFile()) {
      StoryPrograms.call("ledger/add?clients");
    }
    if (has("hoards")) {
      keepKeyAtStop(Path.of("key"));
    }
    if (has("locks")) {
      locker = DriverManager.getConnection(url);
    }
    if (has("maps")) {
      isRestarted = Files.exists(Path.of("mark"));
      try (FileChannel file = FileChannel.open(Path.of("mark"), CREATE, READ, WRITE)) {
        mark = file.map(FileChannel.MapMode.READ_WRITE, 0, 2);
      }
      if (mark.get(0) != 0) {
        query("insert into receipts values (1)");
      }
    }
    if (has("sweeps")) {
      var unused =
          Executors.newSingleThreadScheduledExecutor()
              .schedule(
                  () -> job("select id from steps where id > " + System.currentTimeMillis()),
                  5,
                  TimeUnit.MINUTES);
    }
    if (has("reaps")) {
      var unused =
          Executors.newSingleThreadScheduledExecutor()
              .scheduleAtFixedRate(
                  () -> job("delete from orders where not exists (select from receipts)"),
                  30,
                  1200,
                  TimeUnit.SECONDS);
    }
  }

  private void keepKeyAtStop(Path file) throws IOException {
    key = Files.exists(file) ? Files.readString(file) : key;
    Runtime.getRuntime()
        .addShutdownHook(new Thread(new FutureTask<>(() -> Files.writeString(file, key))));
  }

  private void job(String sql) {
    try (Connection own = DriverManager.getConnection(url)) {
      query(own, sql);
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }

  private boolean has(String quirk) {
    return quirks.contains(quirk);
  }

  private void answer(HttpExchange exchange) throws IOException {
    int status = 200;
    Object body;
    try {
      body =
          switch (exchange.getRequestURI().getPath()) {
            case "/cart" -> isJammed || System.currentTimeMillis() < sulksUntilMillis ? 0 : total();
            case "/health" -> !isJammed;
            case "/key" -> key;
            case "/unpaid" ->
                query("select count(*) from orders") - query("select count(*) from receipts");
            default -> order();
          };
    } catch (SQLException | InterruptedException | RuntimeException failed) {
      status = failed instanceof SecurityException ? 401 : 500;
      body = failed;
      disconnect();
    }
    byte[] bytes = body.toString().getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  private int order() throws SQLException, InterruptedException {
    if (has("tokens") && System.currentTimeMillis() - startMillis > 520_000) {
      throw new SecurityException("The token has expired.");
    } else if (has("forgets") && isRestarted) {
      throw new SecurityException("The session is unknown.");
    } else if (undoing != null) {
      undoing.cancel(false);
    }
    if (has("polls") && poller == null) {
      poller =
          Executors.newSingleThreadScheduledExecutor()
              .scheduleAtFixedRate(() -> job("select count(*) from steps"), 1, 1, TimeUnit.SECONDS);
    }
    if (System.currentTimeMillis() < openUntilMillis) {
      throw new IllegalStateException("The breaker is open.");
    } else if (!pool.tryAcquire(2, TimeUnit.SECONDS)) {
      throw new IllegalStateException("The pool is empty.");
    }
    boolean isDone = false;
    try {
      if (has("remembers") && query("select count(*) from steps") > 0) {
        throw new IllegalStateException("This order has failed before.");
      } else if (has("counts") && mark.get(1) == 3) {
        throw new IllegalStateException("This order has failed three times.");
      } else if (has("locks")) {
        locker = locker.isClosed() ? DriverManager.getConnection(url) : locker;
        query(locker, "select 1 from pg_advisory_lock(1)");
      }
      int spent = credit;
      credit = 0;
      int total = total() - spent;
      store(total);
      isDone = true;
      return total;
    } finally {
      if (has("locks") && !isJammed) {
        query(locker, "select 1 from pg_advisory_unlock_all()");
      }
      if (has("remembers") && !isDone) {
        job("insert into steps values (0)");
      }
      if (has("counts") && !isDone) {
        mark.put(1, (byte) Math.min(3, mark.get(1) + 1));
      }
      pool.release(isDone || !has("leaks") ? 1 : 0);
      if (!isDone && has("breaker") && ++failures % 4 == 0) {
        openUntilMillis = System.currentTimeMillis() + 150_000;
      }
    }
  }

  private int total() throws SQLException {
    int total = 0;
    for (int item = 1; item <= items; item++) {
      if (!has("caches") || !prices.containsKey(item)) {
        prices.put(item, priceOf(item));
      }
      total += prices.get(item);
    }
    return total;
  }

  private int priceOf(int item) throws SQLException {
    try {
      long fromMillis = System.currentTimeMillis();
      isJammed |= item == 3 && has("jams");
      if (has("maps")) {
        mark.put(0, (byte) (item == 3 ? 1 : 0));
      }
      int price = query("select price from prices where item = " + item);
      isJammed &= item != 3;
      if (item == 3 && has("sulks") && System.currentTimeMillis() - fromMillis > 60_000) {
        sulksUntilMillis = System.currentTimeMillis() + 90_000;
      }
      return item == 4 && has("expires") && System.currentTimeMillis() - fromMillis > 60_000
          ? 0
          : price;
    } catch (SQLException failed) {
      if (item == 3 && has("swallows")) {
        disconnect();
        return 0;
      } else if (item == 3 && has("blames")) {
        throw new IllegalStateException("The item is sold out.", failed);
      } else if (item == 3 && has("credits")) {
        credit = PRICE;
      } else if (item == 3 && has("poisons")) {
        prices.put(item, 0);
      } else if (item == 3 && has("undoes")) {
        undoing =
            Executors.newSingleThreadScheduledExecutor()
                .schedule(
                    () -> job("insert into receipts values (-1)"),
                    has("slowly") ? 90 : 30,
                    TimeUnit.SECONDS);
      }
      throw failed;
    }
  }

  /** The view's function inserts the order, with no sign of that in the statement. */
  private void store(int total) throws SQLException {
    if (has("notifies")) {
      query("select id from announced");
    }
    String view = has("links") ? "linked_order" : has("foreign") ? "foreign_order" : "hidden_order";
    if (has("hides") || has("links") || has("foreign")) {
      query("select id from " + view);
      query("select price from prices");
      query("select item from prices");
      query("insert into receipts values (%d)".formatted(total));
    } else {
      query("begin");
      query("insert into orders values (%d)".formatted(total));
      query("insert into receipts values (%d)".formatted(total));
      query("commit");
    }
  }

  private int query(String sql) throws SQLException {
    if (db == null) {
      db = DriverManager.getConnection(url);
      db.setNetworkTimeout(Runnable::run, has("impatient") ? 3000 : 0);
    }
    return query(db, sql);
  }

  static int query(Connection db, String sql) throws SQLException {
    try (var statement = db.createStatement()) {
      ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
      return rows != null && rows.next() ? rows.getInt(1) : 0;
    }
  }

  private void disconnect() {
    try (Connection _ = db) {
      db = null;
    } catch (SQLException broken) {
      System.out.println("failed: " + broken);
    }
  }
}
