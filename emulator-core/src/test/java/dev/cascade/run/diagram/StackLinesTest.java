package dev.cascade.run.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.dump.ThreadState.Frame;
import dev.cascade.engine.dump.ThreadState.Origin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class StackLinesTest {
  private static Frame frame(String type, Origin origin) {
    return new Frame(new StackTraceElement("some." + type, "call", type + ".java", 7), origin);
  }

  @Test
  void ownFramesAreListedBelowAnyNumberOfLibraryFrames() {
    List<Frame> stack =
        new ArrayList<>(List.of(frame("Poll", Origin.JDK), frame("Socket", Origin.JDK)));
    stack.addAll(Collections.nCopies(60, frame("Login", Origin.LIBRARY)));
    stack.addAll(List.of(frame("Pool", Origin.LIBRARY), frame("Orders", Origin.OWN)));
    stack.addAll(Collections.nCopies(30, frame("Filter", Origin.LIBRARY)));

    assertThat(StackLines.brief(stack))
        .startsWith("at Socket.call(Socket.java:7)")
        .endsWith(
            "... 53 frames",
            "at Pool.call(Pool.java:7)",
            "at Orders.call(Orders.java:7)",
            "... 30 frames");
  }

  @Test
  void threadThatHasNotBegunHasNoLines() {
    assertThat(StackLines.brief(List.of())).isEmpty();
  }
}
