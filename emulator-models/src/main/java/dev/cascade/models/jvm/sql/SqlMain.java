package dev.cascade.models.jvm.sql;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;
import java.util.function.Function;

/** Serves one database on a port for PostgreSQL's driver, and on one for H2's. */
public final class SqlMain {
  /** Connections that wait to be accepted: twice PostgreSQL's default max_connections. */
  private static final int BACKLOG = 200;

  private interface Task {
    void run() throws IOException, SQLException;
  }

  private final Consumer<UnsupportedSqlException> refusals;

  /** Takes the handler for the refusals on the server's own threads. */
  public SqlMain(Consumer<UnsupportedSqlException> refusals) {
    this.refusals = refusals;
  }

  /** Takes the database's path, the address to listen on, and the two ports. */
  public void serve(String[] arguments) throws Exception {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    Path name = Path.of(arguments[0]);
    Store.recover(name);
    Database database = new Database(name);
    Store store = database.store;
    try (Connection connection = store.connect("")) {
      if (store.execute(connection, "select", "select * from compat.migrating").count() > 0) {
        throw new UnsupportedSqlException(Session.PARTIAL_MIGRATION);
      }
    }
    Object h2 =
        Class.forName("org.h2.tools.Server")
            .getMethod("createTcpServer", String[].class)
            .invoke(null, (Object) new String[] {"-tcpPort", "0"});
    int innerPort = (Integer) H2.call(H2.call(h2, "start"), "getPort");

    InetAddress address = InetAddress.getAllByName(arguments[1])[0];
    listen(
        "h2",
        new ServerSocket(Integer.parseInt(arguments[3]), BACKLOG, address),
        client -> () -> relay(client, innerPort, store));
    listen(
        "postgres",
        new ServerSocket(Integer.parseInt(arguments[2]), BACKLOG, address),
        client -> () -> PgConnection.serve(client, database));
    System.out.println("The database accepts connections.");
  }

  private void listen(String name, ServerSocket server, Function<Socket, Task> service) {
    start(
        name + "-listener",
        server,
        () -> {
          while (true) {
            Socket client = server.accept();
            client.setTcpNoDelay(true);
            client.setKeepAlive(true);
            start(name, client, service.apply(client));
          }
        });
  }

  /** Passes bytes to H2's own server, and holds its replies until the file is synced. */
  private void relay(Socket client, int port, Store store) throws IOException {
    store.hasH2Clients = true;
    try (Socket h2 = new Socket(InetAddress.getLoopbackAddress(), port)) {
      start("h2-requests", h2, () -> client.getInputStream().transferTo(h2.getOutputStream()));
      byte[] reply = new byte[8192];
      for (int length; (length = h2.getInputStream().read(reply)) >= 0; ) {
        store.sync();
        client.getOutputStream().write(reply, 0, length);
      }
    }
  }

  private void start(String name, Closeable socket, Task task) {
    new Thread(
            () -> {
              try (socket) {
                task.run();
              } catch (IOException ended) {
                // The peer has gone.
              } catch (SQLException error) {
                refusals.accept(Errors.refusal(error));
              } catch (UnsupportedSqlException unsupported) {
                refusals.accept(unsupported);
              }
            },
            name)
        .start();
  }
}
