package dev.cascade.models.manifest;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;

/** A server that prints its settings, and passes each request on to NEXT if that is set. */
public final class Greeter {
  private Greeter() {}

  public static void main(String[] arguments) throws IOException {
    Path token = Path.of("/secrets/token");
    System.out.printf(
        "%s from %s with %s and %s%n",
        System.getenv("GREETING"),
        System.getenv("POD"),
        System.getenv("PASSWORD"),
        Files.exists(token) ? Files.readString(token) : "no token");
    HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
    server.createContext("/ready", exchange -> answer(exchange, 204));
    server.createContext("/broken", exchange -> answer(exchange, 503));
    server.createContext("/headers", Greeter::printHeaders);
    server.createContext("/secure", Greeter::redirect);
    server.createContext("/greet", Greeter::greet);
    server.start();
  }

  private static void greet(HttpExchange exchange) throws IOException {
    String next = System.getenv("NEXT");
    if (next != null) {
      URI.create(next).toURL().openStream().close();
    }
    answer(exchange, 204);
  }

  private static void printHeaders(HttpExchange exchange) throws IOException {
    String own = InetAddress.getLocalHost().getHostAddress();
    System.out.println(new TreeMap<>(exchange.getRequestHeaders()).toString().replace(own, "OWN"));
    answer(exchange, 204);
  }

  private static void redirect(HttpExchange exchange) throws IOException {
    String host = exchange.getRequestHeaders().getFirst("Host");
    exchange.getResponseHeaders().add("Location", "https://" + host + "/ready");
    answer(exchange, 301);
  }

  private static void answer(HttpExchange exchange, int status) throws IOException {
    exchange.sendResponseHeaders(status, -1);
    exchange.close();
  }
}
