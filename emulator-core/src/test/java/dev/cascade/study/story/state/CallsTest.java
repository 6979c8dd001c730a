package dev.cascade.study.story.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.check.RunsStories;
import dev.cascade.engine.story.ReceivedCalls;
import dev.cascade.node.HostInfo;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The story's own request is no effect of the service "web", however it gets there. */
class CallsTest {
  private static final String STORY = RunsStories.CLIENT + "-1";

  private final ReceivedCalls calls = new ReceivedCalls();

  private void post(String client, String server, String path, String agent) {
    String request = "POST %s HTTP/1.1\r\nUser-Agent: %s\r\n\r\n".formatted(path, agent);
    var host = new HostInfo(server, "a", server, server, List.of());
    calls.read(new Object(), client, host, request.getBytes(StandardCharsets.UTF_8), 1, 1);
  }

  private List<Row> rows() {
    return Calls.rowsOf(calls.between(0, calls.count()), "web"::equals);
  }

  @Test
  void proxiesMayPassItOn() {
    post(STORY, "edge", "/api/orders", "curl");
    post("edge", "proxy", "/orders", "curl");
    post("proxy", "web", "/v1/buy", "curl");
    post("proxy", "web", "/v1/buy", "curl");

    assertThat(rows()).isEmpty();
  }

  @Test
  void furtherCopyForAnotherProgramCounts() {
    post(STORY, "front", "/charges", "curl");
    post("front", "bank", "/v1/charges", "curl");
    post("front", "bank", "/v1/charges", "curl");

    assertThat(rows()).hasSize(1);
  }

  @Test
  void callsOfTheServiceAndOfAnotherClientCount() {
    post(STORY, "front", "/orders", "curl");
    post("front", "web", "/orders", "python");
    post(STORY, "web", "/orders", "curl");
    post("web", "front", "/orders", "curl");

    assertThat(rows()).hasSize(2);
  }
}
