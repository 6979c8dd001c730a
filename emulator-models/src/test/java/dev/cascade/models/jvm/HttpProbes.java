package dev.cascade.models.jvm;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/** Uses the JDK's server and clients of HTTP on the loopback. */
final class HttpProbes {
  private HttpProbes() {}

  /** Answers with the length of each request's body. */
  static URI serve(HttpServer server, String scheme) {
    server.createContext(
        "/",
        exchange -> {
          int length = exchange.getRequestBody().readAllBytes().length;
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(("got " + length).getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    return URI.create(scheme + "://127.0.0.1:" + server.getAddress().getPort());
  }

  static String read(URLConnection connection) throws IOException {
    try (InputStream in = connection.getInputStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  public static Object plain() throws Exception {
    HttpServer server = HttpServer.create(SocketProbes.anyPort(), 0);
    try {
      URI uri = serve(server, "http");
      HttpRequest post =
          HttpRequest.newBuilder(uri)
              .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[100_000]))
              .build();
      return List.of(
          read(uri.toURL().openConnection()),
          HttpClient.newHttpClient().send(post, HttpResponse.BodyHandlers.ofString()).body());
    } finally {
      server.stop(0);
    }
  }

  public static Object tls() throws Exception {
    SSLContext context = new TlsPair().context;
    HttpsServer server = HttpsServer.create(SocketProbes.anyPort(), 0);
    try {
      server.setHttpsConfigurator(new HttpsConfigurator(context));
      HttpsURLConnection connection =
          (HttpsURLConnection) serve(server, "https").toURL().openConnection();
      connection.setSSLSocketFactory(context.getSocketFactory());
      connection.setHostnameVerifier((name, session) -> name.equals("127.0.0.1"));
      connection.connect();
      return List.of(connection.getCipherSuite(), read(connection));
    } finally {
      server.stop(0);
    }
  }
}
