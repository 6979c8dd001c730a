package dev.cascade.engine.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages are read as they were written, and nothing but messages is created. */
class WireFormatTest {
  private record Reading(Address from, @Nullable Duration age, List<Double> values)
      implements WireMessage {}

  private record Tree(String name, @Nullable Tree first, List<Tree> others)
      implements WireMessage {}

  private enum Signal implements WireMessage {
    STOP,
    GO {
      @Override
      public String subject() {
        return "go";
      }
    }
  }

  private static final class Loud implements WireMessage {
    static {
      System.setProperty("cascade.test.loud", "initialized");
    }
  }

  private static WireMessage copy(WireMessage message) {
    return WireFormat.read(WireFormat.typeOf(message), WireFormat.write(message));
  }

  @Test
  void messagesAreReadAsTheyWereWritten() {
    Reading reading = new Reading(Address.parse("node-1/agent"), null, List.of(0.5, Double.NaN));

    assertThat(copy(reading)).isEqualTo(reading);
    assertThat(copy(Signal.GO)).isSameAs(Signal.GO);
  }

  @Test
  void aRecordMayContainItself() {
    Tree leaf = new Tree("leaf", null, List.of());
    Tree tree = new Tree("root", new Tree("branch", leaf, List.of(leaf)), List.of(leaf, leaf));

    assertThat(copy(tree)).isEqualTo(tree);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "java.lang.ProcessBuilder",
        "java.time.Duration",
        "dev.cascade.node.WireMessage",
        "dev.cascade.node.ReplyTo",
        "dev.cascade.engine.wire.WireFormatTest$Loud",
        "[Ldev.cascade.node.WireMessage;"
      })
  void rejectsATypeThatIsNoMessage(String type) {
    assertThatThrownBy(() -> WireFormat.read(type, new byte[0]))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("(" + type + ") cannot cross hosts");
    assertThat(System.getProperty("cascade.test.loud")).isNull();
  }

  @Test
  void namesATypeThatThisJvmDoesNotHave() {
    assertThatThrownBy(() -> WireFormat.read("com.example.Ping", new byte[0]))
        .hasMessageContaining("The message type (com.example.Ping) does not exist in this JVM.");
  }
}
