package dev.cascade.models.pekko;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.UntypedAbstractActor;
import org.apache.pekko.io.Inet;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.io.TcpMessage;
import org.apache.pekko.io.TcpSO;
import org.apache.pekko.util.ByteString;

/**
 * Tries the corners of Pekko IO on loopback. Its main method prints the results of real sockets.
 */
public final class TcpProbes {
  /** More bytes than the buffers of both ends hold. */
  private static final int FLOOD = 12 << 20;

  private record Letter(Object event, ActorRef from) {}

  private record Written() implements Tcp.Event {}

  private static final class Forwarder extends UntypedAbstractActor {
    private final BlockingQueue<Letter> letters;

    Forwarder(BlockingQueue<Letter> letters) {
      this.letters = letters;
    }

    @Override
    public void onReceive(Object event) {
      letters.add(new Letter(event, getSender()));
    }
  }

  /** Talks to the actor that answered it last. */
  static final class Party {
    private final BlockingQueue<Letter> letters = new LinkedBlockingQueue<>();
    private final ActorRef self;
    private ActorRef partner;
    private int reads;

    Party(ActorSystem system) {
      self = system.actorOf(Props.create(Forwarder.class, () -> new Forwarder(letters)));
      partner = Tcp.get(system).manager();
    }

    Party send(Object... commands) {
      List.of(commands).forEach(command -> partner.tell(command, self));
      return this;
    }

    Party register() {
      return send(TcpMessage.register(self, true, true));
    }

    InetSocketAddress listen(String host, int port) throws InterruptedException {
      send(TcpMessage.bind(self, new InetSocketAddress(host, port), 5));
      return next(Tcp.Bound.class).localAddress();
    }

    <T> T next(Class<T> type) throws InterruptedException {
      Letter letter = letters.take();
      partner = letter.from();
      return type.cast(letter.event());
    }

    /** Lists the events until a quiet second, and then the number of received bytes. */
    List<Object> heard() throws InterruptedException {
      List<Object> events = new ArrayList<>();
      int bytes = 0;
      for (Letter one = letters.poll(1, TimeUnit.SECONDS);
          one != null;
          one = letters.poll(1, TimeUnit.SECONDS)) {
        if (one.event() instanceof Tcp.Received received) {
          bytes += received.data().size();
          reads++;
        } else if (one.event() instanceof Tcp.ErrorClosed closed) {
          events.add(closed.cause());
        } else {
          events.add(one.event().getClass().getSimpleName().replace("$", ""));
        }
      }
      events.add(bytes);
      return events;
    }
  }

  private enum Probe {
    LARGE_WRITE,
    ADDRESSES,
    SECOND_CLIENT,
    CLOSED_PORT,
    TAKEN_PORT,
    WRITE_BEFORE_REGISTER,
    NO_REGISTER,
    NO_READER,
    SMALL_SEND_BUFFER,
    WRITE_AFTER_FAILED_WRITE,
    WRITE_AFTER_HALF_CLOSE,
    CLOSE_DURING_WRITE,
    CLOSE_WITH_UNREAD_BYTES,
    ABORT_AFTER_WRITE
  }

  private TcpProbes() {}

  public static void main(String[] args) throws InterruptedException {
    ActorSystem system = ActorSystem.create();
    System.out.print(results(system));
    system.terminate();
  }

  static String results(ActorSystem system) throws InterruptedException {
    StringBuilder lines = new StringBuilder();
    for (Probe probe : Probe.values()) {
      lines.append(probe).append(' ').append(result(probe, system)).append('\n');
    }
    return lines.toString();
  }

  static Tcp.Command write(int bytes) {
    return TcpMessage.write(ByteString.fromArrayUnsafe(new byte[bytes]), new Written());
  }

  private static Object result(Probe probe, ActorSystem system) throws InterruptedException {
    Party server = new Party(system);
    InetSocketAddress port = server.listen("127.0.0.1", 0);
    ActorRef listener = server.partner;
    List<Inet.SocketOption> options =
        List.of(
            probe == Probe.SMALL_SEND_BUFFER ? TcpSO.sendBufferSize(8192) : TcpSO.keepAlive(true));
    Party client =
        new Party(system)
            .send(TcpMessage.connect(port, null, options, Duration.ofSeconds(5), false));
    Tcp.Connected outgoing = client.next(Tcp.Connected.class);
    Tcp.Connected incoming = server.next(Tcp.Connected.class);
    if (probe == Probe.WRITE_BEFORE_REGISTER) {
      client.send(write(7));
    }
    client.register();
    return switch (probe) {
      case LARGE_WRITE -> {
        client.send(write(300_000));
        yield List.of(server.register().heard(), server.reads > 1);
      }
      case ADDRESSES ->
          List.of(
              incoming.remoteAddress().getAddress().getHostAddress(),
              incoming.remoteAddress().equals(outgoing.localAddress()),
              incoming.localAddress().equals(outgoing.remoteAddress()));
      case SECOND_CLIENT -> {
        new Party(system).send(TcpMessage.connect(port));
        yield !server.next(Tcp.Connected.class).remoteAddress().equals(incoming.remoteAddress());
      }
      case CLOSED_PORT -> {
        listener.tell(TcpMessage.unbind(), server.self);
        server.next(Tcp.Unbound.class);
        yield failure(new Party(system).send(TcpMessage.connect(port)));
      }
      case TAKEN_PORT -> failure(new Party(system).send(TcpMessage.bind(server.self, port, 5)));
      case WRITE_BEFORE_REGISTER -> List.of(client.heard(), server.register().heard());
      case NO_REGISTER -> client.next(Tcp.ErrorClosed.class).cause();
      case NO_READER -> client.send(write(FLOOD)).heard();
      case SMALL_SEND_BUFFER -> client.send(write(FLOOD / 2)).heard();
      case WRITE_AFTER_FAILED_WRITE ->
          List.of(
              client.send(write(FLOOD), write(1)).heard(),
              server.register().heard(),
              client.send(write(2), TcpMessage.resumeWriting(), write(4)).heard(),
              server.heard());
      case WRITE_AFTER_HALF_CLOSE ->
          List.of(
              client.send(TcpMessage.confirmedClose(), write(7)).heard(),
              server.register().heard(),
              server.send(write(9), TcpMessage.close()).heard(),
              client.heard());
      case CLOSE_DURING_WRITE ->
          List.of(
              client.send(write(FLOOD), TcpMessage.close()).heard(),
              server.register().heard(),
              client.heard());
      case CLOSE_WITH_UNREAD_BYTES ->
          List.of(
              client.send(write(7)).heard(),
              server.send(TcpMessage.close()).heard(),
              client.heard());
      case ABORT_AFTER_WRITE ->
          List.of(client.send(write(7), TcpMessage.abort()).heard(), server.register().heard());
    };
  }

  private static String failure(Party party) throws InterruptedException {
    return party.next(Tcp.CommandFailed.class).cause().get().getClass().getSimpleName();
  }
}
