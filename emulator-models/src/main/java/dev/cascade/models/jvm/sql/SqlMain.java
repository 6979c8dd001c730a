package dev.cascade.models.jvm.sql;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;

/** Serves one database on a port for PostgreSQL's driver, and on one for H2's. */
public final class SqlMain {
  /** Connections that wait to be accepted: twice PostgreSQL's default max_connections. */
  private static final int BACKLOG = 200;

  private interface Task {
    void run() throws IOException, SQLException;
  }

  private SqlMain() {}

  /** Takes the database's path, the address to listen on, and the two ports. */
  public static void main(String[] arguments) throws Exception {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    Path name = Path.of(arguments[0]);
    Store.recover(name);
    Store store = new Store(name);
    try (Connection connection = store.connect("")) {
      if (store.execute(connection, "select", "select * from compat.migrating").count() > 0) {
        throw new UnsupportedSqlException(Session.PARTIAL_MIGRATION);
      }
    }
    Database database = new Database(store);
    Object h2 =
        Class.forName("org.h2.tools.Server")
            .getMethod("createTcpServer", String[].class)
            .invoke(null, (Object) new String[] {"-tcpPort", "0"});
    int innerPort = (Integer) Store.call(Store.call(h2, "start"), "getPort");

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

  private static void listen(String name, ServerSocket server, Function<Socket, Task> service) {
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
  private static void relay(Socket client, int port, Store store) throws IOException {
    try (Socket h2 = new Socket(InetAddress.getLoopbackAddress(), port)) {
      start("h2-requests", h2, () -> client.getInputStream().transferTo(h2.getOutputStream()));
      byte[] reply = new byte[8192];
      for (int length; (length = h2.getInputStream().read(reply)) >= 0; ) {
        store.sync();
        client.getOutputStream().write(reply, 0, length);
      }
    }
  }

  private static void start(String name, Closeable socket, Task task) {
    new Thread(
            () -> {
              try (socket) {
                task.run();
              } catch (IOException ended) {
                // The peer has gone.
              } catch (SQLException error) {
                throw Errors.refusal(error);
              }
            },
            name)
        .start();
  }
}
