package dev.cascade.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import org.apache.pekko.io.TcpOutgoingConnection$;
import org.junit.jupiter.api.Test;
import scala.Option;

/** Only a refused connection means that a JVM has ended; {@link ClusterIT} kills a real one. */
class LifelineTest {
  @Test
  void recognizesRefusalInAnyLanguage() {
    assertThat(Lifeline.isRefusal(new ConnectException("Connection refused"))).isTrue();
    assertThat(Lifeline.isRefusal(new ConnectException("Verbindungsaufbau abgelehnt"))).isTrue();
  }

  @Test
  void slowOrCutNetworkIsNoRefusal() {
    TcpOutgoingConnection$ pekko = TcpOutgoingConnection$.MODULE$;

    assertThat(Lifeline.isRefusal(pekko.connectTimeoutExpired(Option.empty()))).isFalse();
    assertThat(Lifeline.isRefusal(pekko.FinishConnectNeverReturnedTrueException())).isFalse();
    assertThat(Lifeline.isRefusal(new NoRouteToHostException("No route to host"))).isFalse();
  }
}
