package dev.cascade.port;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.port.HttpCodec.Message;
import java.net.ProtocolException;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HttpCodecTest {
  private final Random random = new Random(1);
  private final HttpCodec client = HttpCodec.ofClient();
  private final HttpCodec server = HttpCodec.ofServer();

  private Message draw(String method, String target, int status) {
    byte[] body = new byte[random.nextInt(300)];
    random.nextBytes(body);
    return new Message(
        method,
        target,
        status,
        new TreeMap<>(Map.of("x-twice", "a\n" + random.nextInt())),
        new String(body, ISO_8859_1),
        true);
  }

  private void assertArrives(Message message, HttpCodec from, HttpCodec to)
      throws ProtocolException {
    from.send(message);
    String bytes = from.output();
    while (!bytes.isEmpty()) {
      assertThat(to.next()).isNull();
      int cut = 1 + random.nextInt(bytes.length());
      to.receive(bytes.substring(0, cut).getBytes(ISO_8859_1));
      bytes = bytes.substring(cut);
    }
    assertThat(to.next()).isEqualTo(message);
  }

  @Test
  void messagesArriveWholeWhereverTheyAreCut() throws ProtocolException {
    for (int i = 0; i < 200; i++) {
      assertArrives(draw("POST", "/items?at=" + i, 0), client, server);
      assertArrives(draw("", "", 400 + i), server, client);
    }
  }

  @Test
  void rejectsAnEndlessBody() throws ProtocolException {
    client.send(draw("GET", "/", 0));
    client.receive("HTTP/1.1 200 OK\r\n\r\n".getBytes(ISO_8859_1));
    client.receive(new byte[Limits.BODY_BYTES]);
    assertThat(client.next()).isNull();
    client.receive(new byte[1]);
    assertThatThrownBy(client::next).hasMessage("a body of over 10 MiB");
  }

  @Test
  void rejectsAnEndlessLine() throws ProtocolException {
    server.receive(("GET /" + "a".repeat(Limits.LINE_BYTES)).getBytes(ISO_8859_1));
    assertThatThrownBy(server::next).hasMessageContaining("line of over 4096 bytes");
  }
}
