package dev.cascade.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.wire.ValueReader;
import dev.cascade.engine.wire.ValueWriter;
import dev.cascade.engine.wire.WireFormat;
import dev.cascade.mesh.InBytes;
import dev.cascade.mesh.OutBytes;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.KeptConnections;
import dev.cascade.models.world.Slow;
import dev.cascade.node.Outcome;
import dev.cascade.node.WireMessage;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each message type of the models can be written here and read in another JVM. */
class WireMessagesTest {
  private static final List<Class<?>> TYPES = Samples.typesOf(WireMessage.class, HttpRequest.class);
  private static final Samples SAMPLES = new Samples();

  static Stream<Class<?>> typesThatCross() {
    return TYPES.stream().filter(type -> !staysOnItsHost(type));
  }

  /**
   * Whether a message is never sent over the network. Many actors use {@link WireMessage} for
   * messages to themselves, too: the outcome of a request, code to run later, one of their actors,
   * a connection that they keep open, an answer to send later, or the state of a request or a
   * target in a proxy.
   */
  private static boolean staysOnItsHost(Class<?> type) {
    return type.isRecord()
        && Arrays.stream(type.getRecordComponents())
            .map(RecordComponent::getType)
            .anyMatch(
                component ->
                    component == Outcome.class
                        || component == ActorRef.class
                        || component == KeptConnections.Connection.class
                        || component == KeptConnections.Event.class
                        || component == Runnable.class
                        || component == WireMessage.class
                        || component.getName().equals("dev.cascade.models.balancer.Exchange")
                        || component.getName().equals("dev.cascade.models.balancer.Proxy$Backend")
                        || component.getPackageName().equals("java.util.function"));
  }

  @Test
  void findsTheTypesOfAllModels() {
    // 210 when this was written; fewer than half would mean that the search went wrong.
    assertThat(typesThatCross()).hasSizeGreaterThan(100);
  }

  /** Valid settings for an Apply take longer to find than all other samples, so it needs -Pfull. */
  static Stream<Class<?>> typesOfThisTier() {
    boolean isFull = Boolean.getBoolean("cascade.full");
    return typesThatCross().filter(type -> isFull || !type.getName().endsWith("ApiServer$Apply"));
  }

  @Slow
  @ParameterizedTest
  @MethodSource("typesOfThisTier")
  void isTheSameInAnotherJvm(Class<?> type) {
    List<Object> samples = SAMPLES.of(type);

    assertThat(samples).isNotEmpty();
    OutBytes out = new OutBytes();
    ValueWriter writer = new ValueWriter(out);
    ValueReader reader = new ValueReader();
    for (Object sample : samples) {
      WireMessage message = (WireMessage) sample;
      assertThat(WireFormat.read(WireFormat.typeOf(message), WireFormat.write(message)))
          .isEqualTo(message);
      for (int time = 0; time < 2; time++) {
        writer.begin();
        writer.message(message);
        reader.begin(new InBytes(out.take()));
        assertThat(reader.message()).isEqualTo(message);
      }
    }
  }
}
