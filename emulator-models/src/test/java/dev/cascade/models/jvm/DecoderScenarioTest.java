package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.cascade.engine.CannotEmulateException;
import dev.cascade.fault.FaultKind;
import dev.cascade.history.Invocation;
import dev.cascade.jvm.decode.Decoder;
import dev.cascade.run.Checks;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.diagram.MessageLines;
import dev.cascade.run.diagram.MessagesSvg;
import dev.cascade.run.diagram.SpaceTime;
import dev.cascade.testkit.EmulationAssertions;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnLinux
@Tag("incident")
class DecoderScenarioTest {
  /** Messages of a length and a word. */
  static final class Words implements Decoder {
    @Override
    public Message decode(ByteBuffer bytes, boolean isFromClient) {
      if (bytes.get() != 0) {
        return null;
      }
      byte[] word = new byte[bytes.get()];
      bytes.get(word);
      return new Message(bytes.position(), new String(word, StandardCharsets.UTF_8));
    }
  }

  static final class Broken implements Decoder {
    @Override
    public Message decode(ByteBuffer bytes, boolean isFromClient) {
      return new Message(0, "empty");
    }
  }

  /** The second host posts an order from a file, and then announces it on another connection. */
  static void shop() throws Exception {
    if (Driver.number() == 1) {
      AtomicBoolean isStored = new AtomicBoolean();
      HttpServer server = HttpServer.create(new InetSocketAddress(7001), 0);
      server.createContext(
          "/",
          exchange -> {
            isStored.set(exchange.getRequestBody().readAllBytes().length > 0);
            exchange.sendResponseHeaders(201, 0);
            exchange.close();
          });
      server.start();
      InputStream news = new ServerSocket(7000).accept().getInputStream();
      if (news.readNBytes(12).length == 5 && isStored.get()) {
        throw new AssertionError("not announced");
      }
      return;
    }
    Thread.sleep(5000);
    DataOutputStream news = new DataOutputStream(new Socket("app-1", 7000).getOutputStream());
    SocketChannel http = SocketChannel.open(new InetSocketAddress("app-1", 7001));
    http.write(
        Stream.of(
                "POST /orders/17?key=secret HTTP/1.1\r\n",
                "Connection: close\r\nContent-Length: 100000\r\n\r\n")
            .map(StandardCharsets.UTF_8::encode)
            .toArray(ByteBuffer[]::new));
    FileChannel.open(Files.write(Path.of("order"), new byte[100_000])).transferTo(0, 100_000, http);
    var unused = http.socket().getInputStream().readAllBytes();
    news.writeUTF("<b>");
    news.writeUTF("ORDER");
  }

  /** The second host sends three words; the first confirms each, but drops the second. */
  static void forgetful() throws Exception {
    boolean isServer = Driver.number() == 1;
    Thread.sleep(isServer ? 0 : 2000);
    Socket peer = isServer ? new ServerSocket(7000).accept() : new Socket("app-1", 7000);
    DataInputStream in = new DataInputStream(peer.getInputStream());
    DataOutputStream out = new DataOutputStream(peer.getOutputStream());
    for (String word : List.of("apple", "pear", "plum")) {
      if (isServer) {
        out.writeUTF(in.readUTF().replace("put", "got"));
        Driver.effect(word.equals("pear") ? "ignored" : "stored", word);
      } else {
        Invocation<Object> sent = Driver.send("key", word);
        out.writeUTF("put " + word);
        var unused = in.readUTF();
        sent.ok();
      }
    }
    Thread.sleep(Long.MAX_VALUE);
  }

  @Test
  void lostMessageIsFollowedFromItsSend() {
    Emulation emulation =
        Programs.emulation(
            Programs.of(2, DecoderScenarioTest.class, "forgetful").decoding(Words.class));
    assertThat(
            Programs.failureOf(
                () ->
                    EmulationAssertions.assertThat(emulation)
                        .under(FaultKind.pauses("app-2"))
                        .withoutProgress()
                        .checking(MessageCheck.noneLost("stored"))
                        .holdsIn(1)))
        .containsSubsequence("app-2 -> app-1 put pear", "app-1 -> app-2 got pear")
        .doesNotContain("got apple", "put plum");
  }

  /** The first host acknowledges a word late, without naming it, and would store it later still. */
  static void hasty() throws Exception {
    if (Driver.number() == 1) {
      Socket peer = new ServerSocket(7000).accept();
      String word = new DataInputStream(peer.getInputStream()).readUTF();
      Thread.sleep(1000);
      new DataOutputStream(peer.getOutputStream()).writeUTF("commit");
      Thread.sleep(10_000);
      Driver.effect("stored", word);
    } else {
      Thread.sleep(2000);
      DataOutputStream out = new DataOutputStream(new Socket("app-1", 7000).getOutputStream());
      Invocation<Object> sent = Driver.send("key", "apple");
      out.writeUTF("apple");
      sent.ok();
    }
    Thread.sleep(Long.MAX_VALUE);
  }

  @Test
  void lostMessageIsFollowedToTheCrashOfItsReceiver() {
    Emulation emulation =
        Programs.emulation(
            Programs.of(2, DecoderScenarioTest.class, "hasty").decoding(Words.class));
    assertThat(
            Programs.failureOf(
                () ->
                    EmulationAssertions.assertThat(emulation)
                        .under()
                        .withoutProgress()
                        .checking(MessageCheck.noneLost("stored"))
                        .holdsWith(1, "{at: 8s, action: crash, target: app-1, duration: 1s}")))
        .containsSubsequence("app-2 -> app-1 apple", "app-1 -> app-2 commit");
  }

  /**
   * The third host sends twelve orders to the second. Much later that relays them to the first, in
   * pieces, and then repeats one.
   */
  static void relay() throws Exception {
    List<String> ids = IntStream.rangeClosed(1, 12).mapToObj(i -> "order-" + i).toList();
    ServerSocket listener = new ServerSocket(7000);
    Thread.sleep(2000);
    if (Driver.number() == 1) {
      DataInputStream in = new DataInputStream(listener.accept().getInputStream());
      while (true) {
        Driver.effect("charged", in.readUTF().substring("bill ".length()));
      }
    }
    DataOutputStream out =
        new DataOutputStream(new Socket("app-" + (Driver.number() - 1), 7000).getOutputStream());
    if (Driver.number() == 3) {
      for (String id : ids) {
        Invocation<Object> sent = Driver.send("key", id);
        out.writeUTF("put " + id);
        sent.ok();
        Thread.sleep(100);
      }
    } else {
      Thread.sleep(5000);
      for (int i = 0; i <= ids.size(); i++) {
        String text = "bill " + ids.get(i % ids.size());
        out.writeShort(text.length());
        out.writeBytes(text); // a write for each byte
        Thread.sleep(1000);
      }
    }
    Thread.sleep(Long.MAX_VALUE);
  }

  @Test
  void repeatedMessageShowsBothDeliveries() {
    Emulation emulation =
        Programs.emulation(
            Programs.of(3, DecoderScenarioTest.class, "relay").decoding(Words.class));
    String failure =
        Programs.failureOf(
            () ->
                EmulationAssertions.assertThat(emulation)
                    .under(FaultKind.pauses("app-3"))
                    .withoutProgress()
                    .checking(MessageCheck.noneTwice("charged"))
                    .holdsWith(1));

    assertThat(
            Pattern.compile("app-. -> app-. \\w+ \\S+")
                .matcher(failure)
                .results()
                .map(MatchResult::group))
        .containsExactly(
            "app-3 -> app-2 put order-1",
            "app-2 -> app-1 bill order-1",
            "app-2 -> app-1 bill order-1");
  }

  /**
   * The first host's readers queue words for a busy worker, which answers the first of them. The
   * second host asks, and the third sends other words meanwhile.
   */
  static void queue() throws Exception {
    if (Driver.number() == 1) {
      serveFromQueue();
    }
    Thread.sleep(2000L * Driver.number());
    Socket socket = new Socket("app-1", 7000);
    for (int i = 0; i < (Driver.number() == 2 ? 1 : 5); i++) {
      new DataOutputStream(socket.getOutputStream())
          .writeUTF(Driver.number() == 2 ? "question" : "neighbour " + i);
      Thread.sleep(100);
    }
    throw new AssertionError(new DataInputStream(socket.getInputStream()).readUTF());
  }

  private static void serveFromQueue() throws Exception {
    record Job(Socket socket, String word) {}
    BlockingQueue<Job> jobs = new LinkedBlockingQueue<>();
    ServerSocket listener = new ServerSocket(7000);
    for (int i = 0; i < 2; i++) {
      Socket socket = listener.accept();
      Callable<Void> reader =
          () -> {
            while (true) {
              jobs.put(new Job(socket, new DataInputStream(socket.getInputStream()).readUTF()));
            }
          };
      new Thread(new FutureTask<>(reader)).start();
    }
    Job first = jobs.take();
    for (int i = 0; i < 5; i++) {
      var unused = jobs.take();
    }
    new DataOutputStream(first.socket().getOutputStream()).writeUTF("got " + first.word());
    Thread.sleep(Long.MAX_VALUE);
  }

  @Test
  void queuedRequestIsListedAndNoMessageIsCalledACause() { // issue 85
    RunResult run =
        Programs.emulation(Programs.of(3, DecoderScenarioTest.class, "queue").decoding(Words.class))
            .run();
    SpaceTime diagram = SpaceTime.of(run, Checks.ASSERTIONS);

    assertThat(diagram.decisive())
        .filteredOn(SpaceTime.Arrow::led)
        .map(arrow -> arrow.first().content())
        .containsExactly("question", "neighbour 4", "got question");
    assertThat(MessageLines.of(diagram)).startsWith("Messages (in order of time, not of cause):");
    assertThat(MessagesSvg.inline(diagram)).contains("arrow near").doesNotContain("arrow led");
    assertThat(MessagesSvg.legend(diagram)).contains("order only").doesNotContain("led to");
  }

  private static JvmProgram program() {
    return Programs.of(2, DecoderScenarioTest.class, "shop");
  }

  @Test
  @Tag("long")
  void namesCueFaultsAndLabelTheDiagram() throws IOException {
    Emulation emulation = Programs.emulation(program().decoding(Words.class));
    String failure =
        Programs.failureOf(
            () ->
                EmulationAssertions.assertThat(emulation)
                    .under(FaultKind.kills("app-2"))
                    .holdsIn(200));
    assertThat(failure).contains("not announced", "app-2 sends ORDER to app-1");
    assertThat(
            Files.readString(
                Path.of(URI.create(failure.substring(failure.lastIndexOf("file:")).strip()))))
        .contains("201 to POST /orders/17", "&lt;b&gt;")
        .doesNotContain("secret");
  }

  @Test
  void hashDependsOnNeitherShardsNorNames() {
    RunResult named =
        Programs.emulation(program().decoding(Words.class))
            .options(RunOptions.DEFAULT.shards(3).checked(true))
            .run();
    assertThat(named.end().failure()).isNull();
    assertThat(named.recording().traceHash())
        .isEqualTo(Programs.emulation(program()).run().recording().traceHash());
  }

  @Test
  void throwingDecoderFailsTheRunAndIsNoFind() {
    var failure = Programs.emulation(program().decoding(Broken.class)).run().end().failure();
    assertThat(CannotEmulateException.caused(failure)).isTrue();
    assertThat(failure.message().replaceAll("\\s+", " "))
        .contains("Broken) failed on", "size (0)", "(DecoderScenarioTest.java:");
  }

  @Test
  void rejectsAbstractDecoder() {
    assertThatThrownBy(() -> Programs.emulation(program().decoding(Decoder.class)).run())
        .hasMessageContaining("concrete class");
  }
}
