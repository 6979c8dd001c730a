import com.sun.net.httpserver.HttpServer;
import dev.cascade.models.jvm.Driver;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Executors;

/** Takes http, redis or mqtt, and accepts every request of that protocol on port 8080. */
public class Servers {
  public static void main(String[] arguments) throws IOException {
    if (arguments[0].equals("http")) {
      serveHttp();
      return;
    }
    ServerSocket port = new ServerSocket(8080);
    while (true) {
      Socket socket = port.accept();
      new Thread(() -> converse(socket, arguments[0].equals("redis"))).start();
    }
  }

  /** A request's body is the id of a payment. */
  private static void serveHttp() throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(8080), 50);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext(
        "/",
        exchange -> {
          String id = new String(exchange.getRequestBody().readAllBytes());
          if (!id.isEmpty()) {
            Driver.effect("charged", id);
          }
          Requests.sleep(20);
          exchange.sendResponseHeaders(200, 2);
          exchange.getResponseBody().write("ok".getBytes());
          exchange.close();
        });
    server.start();
  }

  private static void converse(Socket socket, boolean isRedis) {
    try (socket) {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      while (true) {
        if (isRedis) {
          answerRedis(in, socket.getOutputStream());
        } else {
          answerMqtt(in, socket.getOutputStream());
        }
      }
    } catch (IOException closed) {
      // The client connects again.
    }
  }

  private static void answerRedis(DataInputStream in, OutputStream out) throws IOException {
    int words = Integer.parseInt(line(in).substring(1));
    for (int i = 0; i < 2 * words; i++) {
      line(in);
    }
    out.write("+OK\r\n".getBytes());
  }

  private static String line(DataInputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.readByte(); next != '\n'; next = in.readByte()) {
      line.append((char) next);
    }
    return line.toString().strip();
  }

  /** MQTT 3.1.1, for packets below 128 bytes: CONNECT, PUBLISH with QoS 1, and PINGREQ. */
  private static void answerMqtt(DataInputStream in, OutputStream out) throws IOException {
    int type = in.readUnsignedByte() >> 4;
    byte[] body = new byte[in.readUnsignedByte()];
    in.readFully(body);
    switch (type) {
      case 1 -> out.write(new byte[] {0x20, 2, 0, 0});
      case 3 -> out.write(new byte[] {0x40, 2, body[2 + body[1]], body[3 + body[1]]});
      default -> out.write(new byte[] {(byte) 0xd0, 0});
    }
  }
}
