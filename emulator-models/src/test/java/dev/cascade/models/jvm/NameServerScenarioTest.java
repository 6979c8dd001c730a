package dev.cascade.models.jvm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A resolver that sends its own DNS queries learns what the JDK's does. */
@OnLinux
class NameServerScenarioTest {
  static final class Queries {
    private static final String HEADER = "id\1\0\0\1\0\0\0\0\0\0";
    private static final int A = 1;
    private static final int PTR = 12;
    private static final int AAAA = 28;

    /** Returns the error code, or else the data of each record. */
    private static Object ask(String name, int type) throws IOException {
      StringBuilder query = new StringBuilder(HEADER);
      for (String label : name.split("\\.")) {
        query.append((char) label.length()).append(label);
      }
      ByteBuffer reply = exchange(query.append("\0\0" + (char) type + "\0\1").toString());
      List<String> records = new ArrayList<>();
      reply.position(query.length());
      for (int i = 0; i < reply.getShort(6); i++) {
        byte[] data = new byte[reply.position(reply.position() + 10).getShort()];
        reply.get(data);
        records.add(
            type == A
                ? InetAddress.getByAddress(data).getHostAddress()
                : new String(data, 1, data[0], ISO_8859_1));
      }
      int error = reply.get(3) & 15;
      return error == 0 ? records : "error " + error;
    }

    private static ByteBuffer exchange(String query) throws IOException {
      String server = Files.readString(Path.of("/etc/resolv.conf")).strip().split(" ")[1];
      try (DatagramSocket socket = new DatagramSocket()) {
        socket.connect(new InetSocketAddress(server, 53));
        socket.setSoTimeout(10);
        socket.send(new DatagramPacket(query.getBytes(ISO_8859_1), query.length()));
        DatagramPacket reply = new DatagramPacket(new byte[512], 512);
        socket.receive(reply);
        return ByteBuffer.wrap(reply.getData(), 0, reply.getLength());
      }
    }

    public static Object differencesFromTheJdk() throws IOException {
      List<String> differing = new ArrayList<>();
      for (String name : List.of("app", "app-2", "APP-1.", "localhost")) {
        if (!ask(name, A)
            .equals(
                Stream.of(InetAddress.getAllByName(name))
                    .map(InetAddress::getHostAddress)
                    .toList())) {
          differing.add(name);
        }
      }
      return differing;
    }

    public static Object unknownName() throws IOException {
      return ask("app-3", A);
    }

    public static Object ipv6() throws IOException {
      return ask("app-1", AAAA);
    }

    public static Object reverse() throws IOException {
      List<String> parts =
          Arrays.asList(InetAddress.getByName("app-2").getHostAddress().split("\\."));
      Collections.reverse(parts);
      return ask(String.join(".", parts) + ".in-addr.arpa", PTR);
    }

    public static Object malformed() throws IOException {
      int ignored = 0;
      for (String query :
          List.of(
              "i",
              HEADER.substring(0, 8),
              HEADER + "\7ap",
              HEADER + "\300\14",
              HEADER + "\1a".repeat(3000) + "\0\0\1\0\1")) {
        try {
          exchange(query);
        } catch (SocketTimeoutException expected) {
          ignored++;
        }
      }
      return ignored + " ignored";
    }
  }

  @ParameterizedTest
  @CsvSource({
    "differencesFromTheJdk, []",
    "unknownName, error 3",
    "ipv6, []",
    "reverse, [app-2]",
    "malformed, 5 ignored"
  })
  void answers(String probe, String result) {
    Probes.assertGives(Queries.class, probe, result);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"webclient, FRESH", "webclient, SHARED", "vertx, FRESH", "vertx, SHARED"})
  void nettyFindsHostsAndFailsAtOnceForOthers(String library, JvmConfig.Classes classes)
      throws Exception {
    JvmProgram program =
        JvmProgram.of("web", 1)
            .main("Greeter", "web-1", "web", "localhost", "nobody", "nobody.invalid")
            .jars(RealSystems.classPath(library))
            .classes(classes);

    assertThat(Probes.results(program))
        .containsExactly("hello", "hello", "hello", "unknown", "unknown");
  }
}
