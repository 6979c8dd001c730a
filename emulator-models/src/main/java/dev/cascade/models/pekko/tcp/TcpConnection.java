package dev.cascade.models.pekko.tcp;

import dev.cascade.jvm.tcp.Kernel;
import dev.cascade.jvm.tcp.Label;
import dev.cascade.jvm.tcp.Packet;
import dev.cascade.jvm.tcp.Socket;
import dev.cascade.models.pekko.jvm.Jvm;
import dev.cascade.models.pekko.link.Frames;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.Terminated;
import org.apache.pekko.actor.UntypedAbstractActor;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The application's end of a connection, which speaks the protocol of {@link Tcp}. */
final class TcpConnection extends UntypedAbstractActor {
  /** Says that a socket has changed. */
  enum Wake implements NoSerializationVerificationNeeded, DeadLetterSuppression {
    UP,
    CONNECT_TIMEOUT
  }

  private record Reply(ActorRef to, Object event) {}

  private final Jvm jvm = Jvm.current();
  private final Socket socket;
  private final ActorRef commander;
  private final Tcp.@Nullable Connect connect; // null for a server
  private final int localPort;
  private final int remotePort;
  private final boolean isPulled;

  /** Answers to the last write, until it fits into the socket's buffer. */
  private final List<Reply> whenWritten = new ArrayList<>();

  private Tcp.@Nullable Register registration;
  private @Nullable ActorRef awaitsClose;
  private boolean isAnnounced;
  private boolean isReading;
  private boolean hasToldPeerClosed;

  TcpConnection(
      Socket socket,
      ActorRef commander,
      Tcp.@Nullable Connect connect,
      int localPort,
      boolean isPulled) {
    this.socket = socket;
    this.commander = commander;
    this.connect = connect;
    this.localPort = localPort;
    this.remotePort = connect == null ? Kernel.EPHEMERAL_PORT : connect.remoteAddress().getPort();
    this.isPulled = isPulled;
    this.isReading = !isPulled;
  }

  @Override
  public void preStart() {
    ActorRef self = getSelf();
    getContext().watch(commander);
    socket.onChange(() -> jvm.turn(() -> self.tell(Wake.UP, self)));
    if (connect != null && connect.timeout().isDefined()) {
      jvm.timers()
          .after(connect.timeout().get().toNanos(), () -> self.tell(Wake.CONNECT_TIMEOUT, self));
    }
    report();
  }

  @Override
  public void onReceive(Object message) {
    if (message instanceof Terminated) {
      socket.abort();
      getContext().stop(getSelf());
    } else if (message instanceof Tcp.Abort$) {
      socket.abort();
      end(Tcp.Aborted$.MODULE$, getSender());
    } else if (message instanceof Tcp.Close$) {
      end(Tcp.Closed$.MODULE$, getSender());
    } else if (message == Wake.CONNECT_TIMEOUT && !socket.isConnected()) {
      failToConnect("Connect timeout expired");
    } else {
      obey(message);
      report();
    }
  }

  private void obey(Object command) {
    if (command instanceof Tcp.Register register) {
      registration = register;
      getContext().unwatch(commander);
      getContext().watch(register.handler());
    } else if (command instanceof Tcp.WriteCommand write) {
      if (socket.isFull()) {
        getSender().tell(new Tcp.CommandFailed(write), getSelf());
      } else {
        write(write);
      }
    } else if (command instanceof Tcp.ResumeWriting$) {
      whenWritten.add(new Reply(getSender(), Tcp.WritingResumed$.MODULE$));
    } else if (command instanceof Tcp.ResumeReading$ || command instanceof Tcp.SuspendReading$) {
      isReading = command instanceof Tcp.ResumeReading$;
    } else if (command instanceof Tcp.ConfirmedClose$) {
      awaitsClose = getSender();
      socket.shutdownOutput();
    }
  }

  private void write(Tcp.WriteCommand command) {
    if (command instanceof Tcp.CompoundWrite several) {
      write(several.head());
      write(several.tailCommand());
    } else if (command instanceof Tcp.Write write) {
      if (remotePort == TcpManager.ARTERY_PORT) {
        jvm.part(Frames.class)
            .split(
                write.data().toArray(),
                !socket.hasWritten(),
                (bytes, label) -> socket.write(Packet.Part.DATA, bytes, label));
      } else if (write.data().nonEmpty()) {
        socket.write(
            Packet.Part.DATA, write.data().decodeString(StandardCharsets.ISO_8859_1), Label.NONE);
      }
      if (write.wantsAck()) {
        whenWritten.add(new Reply(getSender(), write.ack()));
      }
    } else {
      throw jvm.sentry().refuse("An emulated socket cannot send a file. Maybe Tcp.Write?");
    }
  }

  private void report() {
    Socket.Failure failure = socket.error();
    String error = failure == null ? null : failure.message();
    if (!socket.isConnected()) {
      if (error != null) {
        failToConnect(error);
      }
      return;
    }
    if (!isAnnounced) {
      isAnnounced = true;
      commander.tell(
          new Tcp.Connected(
              InetSocketAddress.createUnresolved(socket.peer().host(), remotePort),
              new InetSocketAddress(InetAddress.getLoopbackAddress(), localPort)),
          getSelf());
    }
    if (!socket.isFull() && error == null) {
      whenWritten.forEach(reply -> reply.to().tell(reply.event(), getSelf()));
      whenWritten.clear();
    }
    if (registration != null) {
      read(registration, error);
    }
  }

  private void read(Tcp.Register reader, @Nullable String error) {
    if (isReading && socket.unreadBytes() > 0) {
      isReading = !isPulled;
      reader
          .handler()
          .tell(
              new Tcp.Received(ByteString.fromArrayUnsafe(socket.read(Integer.MAX_VALUE))),
              getSelf());
    }
    boolean isAtEnd = isReading && socket.hasGotFin();
    if (isAtEnd && awaitsClose != null) {
      end(Tcp.ConfirmedClosed$.MODULE$, awaitsClose);
    } else if (isAtEnd && !reader.keepOpenOnPeerClosed()) {
      end(Tcp.PeerClosed$.MODULE$, reader.handler());
    } else if (error != null && (isReading || !whenWritten.isEmpty())) {
      end(new Tcp.ErrorClosed(error), reader.handler());
    } else if (isAtEnd && !hasToldPeerClosed) {
      hasToldPeerClosed = true;
      reader.handler().tell(Tcp.PeerClosed$.MODULE$, getSelf());
    }
  }

  private void failToConnect(String reason) {
    end(
        new Tcp.CommandFailed(Objects.requireNonNull(connect))
            .withCause(new ConnectException(reason)),
        commander);
  }

  private void end(Object event, ActorRef asker) {
    asker.tell(event, getSelf());
    if (registration != null && !registration.handler().equals(asker)) {
      registration.handler().tell(event, getSelf());
    }
    getContext().stop(getSelf());
  }

  @Override
  public void postStop() {
    socket.close();
  }
}
