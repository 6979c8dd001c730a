package dev.cascade.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The page of a story with many hosts and long names, in a real browser. */
@EnabledOnOs(OS.LINUX)
@Tag("long")
class StoryPageIT {
  private static final int PEERS = 8;

  @TempDir private Path folder;

  /** The story, and a server that calls all peers when it gets an order. */
  static class Wide {
    public static void main(String[] none) throws IOException {
      HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
      server.createContext(
          "/",
          exchange -> {
            try (exchange) {
              for (int i = 1; i <= PEERS && exchange.getRequestMethod().equals("PUT"); i++) {
                call("POST", "payment-provider-" + i + "/" + "authorizations".repeat(4));
              }
              exchange.sendResponseHeaders(204, -1);
            }
          });
      server.start();
    }

    static int call(String method, String url) throws IOException {
      var http = (HttpURLConnection) URI.create("http://" + url).toURL().openConnection();
      http.setRequestMethod(method);
      return http.getResponseCode();
    }

    static ScenarioBuilder system() {
      return Scenario.named("wide")
          .entry(
              JvmProgram.of("payment-provider", PEERS).main(Wide.class).waitingForPort(80).entry())
          .entry(JvmProgram.of("shop", 1).main(Wide.class).waitingForPort(80).entry());
    }

    @AtEachStep(of = "shop")
    void orders(Story story) {
      story.attempt(() -> call("PUT", "shop/orders"));
      story.settle();
    }
  }

  @Test
  void everyVerdictIsVisibleAt1024Pixels() throws Exception {
    Path binary = Chromium.find().orElseThrow(() -> new AssertionError("Maybe install chromium?"));
    System.setProperty("cascade.runs", folder.toString());
    try {
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(DiscoverySelectors.selectClass(Wide.class))
                  .configurationParameter("cascade.point", "1")
                  .build());
    } finally {
      System.clearProperty("cascade.runs");
    }

    try (Chromium browser = Chromium.start(binary, folder.resolve("profile"))) {
      browser.size(1024, 768);
      browser.open(folder.resolve("wide/StoryPageIT-Wide-orders-selected.html").toUri());
      assertThat(
              browser.evaluate(
                  "[...document.querySelectorAll('.point')].map(one => one.getBoundingClientRect().right)"))
          .hasSizeGreaterThan(PEERS)
          .allSatisfy(right -> assertThat(right.asDouble()).isBetween(1.0, 1024.0));
    }
  }
}
