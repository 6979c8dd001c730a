package dev.cascade.models.pekko;

import static dev.cascade.models.pekko.TestCluster.run;
import static dev.cascade.models.pekko.TestCluster.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.world.Slow;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/** Pekko IO in a node behaves as on real sockets. */
@Slow
class TcpScenarioTest {
  /** The output of {@link TcpProbes#main} with Linux, Java 17 and Pekko 1.7.0. */
  private static final String REAL =
      """
      LARGE_WRITE [[300000], true]
      ADDRESSES [127.0.0.1, true, true]
      SECOND_CLIENT true
      CLOSED_PORT ConnectException
      TAKEN_PORT BindException
      WRITE_BEFORE_REGISTER [[0], [0]]
      NO_REGISTER Connection reset
      NO_READER [0]
      SMALL_SEND_BUFFER [0]
      WRITE_AFTER_FAILED_WRITE [[CommandFailed, 0], [12582912], [Written, CommandFailed, WritingResumed, Written, 0], [4]]
      WRITE_AFTER_HALF_CLOSE [[0], [PeerClosed, 0], [Written, Closed, 0], [ConfirmedClosed, 9]]
      CLOSE_DURING_WRITE [[0], [PeerClosed, 12582912], [Written, Closed, 0]]
      CLOSE_WITH_UNREAD_BYTES [[Written, 0], [Closed, 0], [PeerClosed, 0]]
      ABORT_AFTER_WRITE [[Written, Aborted, 0], [Connection reset, 7]]
      """;

  private final List<Object> seen = new ArrayList<>();

  @Test
  void nodeGivesTheResultsOfRealSockets() {
    JvmProgram program =
        JvmProgram.of("node", 1)
            .main(TcpProbes.class)
            .classes(JvmConfig.Classes.SHARED)
            .logging(seen::add);

    run(
        scenario(
            60, PekkoNodes.of(program).withoutRestarts().logging(Level.ERROR, expected -> {})));

    assertThat(seen)
        .map(line -> line.toString().replaceFirst(".*?node-1\\S* +", ""))
        .containsSequence(REAL.lines().toList());
  }
}
