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

  private ReceivedCalls calls = new ReceivedCalls();

  private void post(String client, String server, String path, String agent) {
    post(client, server, path, agent, 200);
  }

  private void post(String client, String server, String path, String agent, int status) {
    String request = "POST %s HTTP/1.1\r\nUser-Agent: %s\r\n\r\n".formatted(path, agent);
    var host = new HostInfo(server, "a", server, server, List.of());
    Object connection = new Object();
    calls.read(connection, client, host, request.getBytes(StandardCharsets.UTF_8), 1, 1);
    calls.answered(connection, status, false);
  }

  private List<Row> rows() {
    return Calls.sorted(calls.between(0, calls.count()), "web"::equals).rows();
  }

  /** The story sends one request for each status; with -1, "front" does not pass it on. */
  private Forwards forwardsTo(String server, int... statuses) {
    calls = new ReceivedCalls();
    for (int status : statuses) {
      post(STORY, "front", "/charges", "java");
      if (status >= 0) {
        post("front", server, "/charges", "java", status);
      }
    }
    return Calls.sorted(calls.between(0, calls.count()), "web"::equals).forwards();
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

  @Test
  void requestsAtOnceAreEachPassedOn() {
    post(STORY, "proxy", "/orders", "curl");
    post(STORY, "proxy", "/orders", "curl");
    post("proxy", "shop", "/orders", "curl");
    post("proxy", "shop", "/orders", "curl");

    assertThat(rows()).isEmpty();
  }

  @Test
  void lostCopyIsADifferenceWhoeverWasToGetIt() {
    for (String server : List.of("bank", "web")) {
      assertThat(forwardsTo(server, -1).unlike(forwardsTo(server, 200)))
          .containsExactly("front  passes the request on  0 times, not 1");
    }
  }

  @Test
  void copyThatAPeerAcceptsIsAnEffect() {
    assertThat(forwardsTo("bank", 200).unlike(Forwards.NONE))
        .containsExactly("front  passes the request on  1 time, not 0");
    assertThat(forwardsTo("bank", 200, 200).unlike(forwardsTo("bank", 200)))
        .containsExactly("front  passes the request on  2 times, not 1");
  }

  @Test
  void failedCopyMayHaveHadItsEffectOrNot() {
    Forwards plain = forwardsTo("bank", 200);

    assertThat(forwardsTo("bank", 500).unlike(plain)).isEmpty();
    assertThat(forwardsTo("bank", 0).unlike(Forwards.NONE)).isEmpty();
    assertThat(forwardsTo("bank", 500, 200).unlike(plain)).isEmpty();
  }

  @Test
  void copiesForTheServiceExcuseNoRepeatToAPeer() {
    Forwards plain = new Forwards();
    Forwards resent = new Forwards();
    for (Forwards one : List.of(plain, resent)) {
      one.add("front", 200, false);
      one.add("front", 200, true);
    }
    resent.add("front", 200, false);

    assertThat(resent.unlike(plain))
        .containsExactly("front  passes the request on  2 times, not 1");
  }

  @Test
  void repeatToATestedProgramIsJudgedByWhatThatDoes() {
    assertThat(forwardsTo("web", 200, 200).unlike(forwardsTo("web", 200))).isEmpty();
  }
}
