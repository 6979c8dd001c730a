package dev.cascade.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands in for the comments of pull request 7 at GitHub, or of merge request 7 at GitLab. */
final class CommentServer implements AutoCloseable {
  static final String TOKEN = "secret-token";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int GATE = 1;
  private static final int PAGE = 100;

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final List<ObjectNode> comments = new CopyOnWriteArrayList<>();
  private final boolean isGitLab;

  /** Begins with a whole page of somebody else's comments, which look like the gate's. */
  CommentServer(boolean isGitLab) throws IOException {
    this.isGitLab = isGitLab;
    for (int i = 0; i < PAGE; i++) {
      add(GATE + 1, "<!-- cascade-gate: cascade -->\nquoted");
    }
    server.createContext("/", this::serve);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  List<String> ofGate() {
    return comments.stream().skip(PAGE).map(one -> one.get("body").asText()).toList();
  }

  private ObjectNode add(int author, String body) {
    ObjectNode comment = JSON.createObjectNode().put("id", comments.size()).put("body", body);
    comment
        .putObject(isGitLab ? "author" : "user")
        .put("id", author)
        .put("type", author == GATE ? "Bot" : "User");
    comments.add(comment);
    return comment;
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      boolean isKnown =
          ("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"));
      Object response = isKnown ? respond(exchange) : null;
      exchange.sendResponseHeaders(response == null ? 403 : 200, 0);
      JSON.writeValue(exchange.getResponseBody(), response);
    }
  }

  private Object respond(HttpExchange exchange) throws IOException {
    String call =
        exchange.getRequestMethod()
            + " "
            + exchange.getRequestURI().toString().replace("/projects/a%2Fshop/", "/projects/3/");
    String body = JSON.readTree(exchange.getRequestBody()).path("body").asText();
    String all =
        isGitLab ? "/projects/3/merge_requests/7/notes" : "/repos/a/shop/issues/7/comments";
    String list = "GET " + all + "?per_page=100&page=";
    String update = isGitLab ? "PUT " + all + "/" : "PATCH /repos/a/shop/issues/comments/";
    if (call.startsWith(list)) {
      long page = Long.parseLong(call.substring(list.length()));
      return comments.stream().skip((page - 1) * PAGE).limit(PAGE).toList();
    } else if (call.startsWith(update)) {
      return comments.get(Integer.parseInt(call.substring(update.length()))).put("body", body);
    } else if (call.equals("POST " + all)) {
      return add(GATE, body);
    }
    return isGitLab && call.equals("GET /user") ? Map.of("id", GATE) : null;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
