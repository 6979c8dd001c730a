package dev.cascade.search;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.Direction;
import dev.cascade.fault.FaultKind.Type;
import dev.cascade.scenario.DrawnFault;
import java.util.List;
import org.junit.jupiter.api.Test;

class RollingOrderTest {
  @Test
  void ageCountsFromTheLastStart() {
    List<String> hosts = List.of("n-1", "n-2", "n-3", "n-4", "n-5", "n-6");
    List<DrawnFault> earlier =
        List.of(
            DrawnFault.rollingRestart(
                ofSeconds(1), ofSeconds(5), "n", List.of("n-1", "n-4", "n-3"), false),
            fault(Type.CRASH, "n-1", 10, 30),
            DrawnFault.join(ofSeconds(15), "n", 6, false),
            fault(Type.KILL, "n-2/n", 20, 1),
            fault(Type.PAUSE, "n-5", 50, 1));

    assertThat(RollingOrder.OLDEST_FIRST.arrange(hosts, earlier))
        .containsExactly("n-5", "n-4", "n-3", "n-6", "n-2", "n-1");
    assertThat(RollingOrder.YOUNGEST_FIRST.arrange(hosts, earlier))
        .containsExactly("n-1", "n-2", "n-6", "n-3", "n-4", "n-5");
  }

  private static DrawnFault fault(Type kind, String host, int atSeconds, int lengthSeconds) {
    return new DrawnFault(
        kind,
        ofSeconds(atSeconds),
        ofSeconds(lengthSeconds),
        "",
        List.of(host),
        List.of(),
        Direction.BOTH,
        0,
        0,
        false);
  }
}
