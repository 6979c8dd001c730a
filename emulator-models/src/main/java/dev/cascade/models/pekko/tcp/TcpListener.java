package dev.cascade.models.pekko.tcp;

import dev.cascade.jvm.tcp.Kernel;
import dev.cascade.jvm.tcp.Socket;
import dev.cascade.models.pekko.jvm.Jvm;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalInt;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Terminated;
import org.apache.pekko.actor.UntypedAbstractActor;
import org.apache.pekko.io.Tcp;
import org.slf4j.event.Level;

/** A bound port, which speaks the protocol of {@link Tcp}. */
final class TcpListener extends UntypedAbstractActor {
  private final Jvm jvm = Jvm.current();
  private final Kernel kernel = jvm.part(Kernel.class);
  private final Deque<Socket> backlog = new ArrayDeque<>();
  private final TcpManager manager;
  private final Tcp.Bind bind;
  private final OptionalInt port;
  private int wanted;

  TcpListener(TcpManager manager, Tcp.Bind bind, ActorRef commander) {
    this.manager = manager;
    this.bind = bind;
    this.wanted = bind.pullMode() ? 0 : Integer.MAX_VALUE;
    this.port =
        kernel.listen(bind.localAddress().getPort(), socket -> jvm.turn(() -> arrived(socket)));
    if (port.isPresent()) {
      getContext().watch(bind.handler());
      commander.tell(
          new Tcp.Bound(new InetSocketAddress(bind.localAddress().getAddress(), port.getAsInt())),
          getSelf());
    } else {
      commander.tell(
          new Tcp.CommandFailed(bind).withCause(new BindException("Address already in use")),
          getSelf());
      getContext().stop(getSelf());
    }
  }

  private void arrived(Socket socket) {
    if (TcpManager.isLoopback(bind.localAddress().getHostString())
        && !socket.peer().equals(kernel.self())) {
      jvm.observer()
          .logged(
              Level.ERROR,
              TcpListener.class.getName(),
              () ->
                  "%s reaches the port %s, which is bound to localhost. Between real hosts that would be refused."
                      .formatted(socket.peer().host(), port.getAsInt()),
              null);
    }
    if (backlog.size() > bind.backlog()) {
      socket.abort();
    } else {
      backlog.add(socket);
      getSelf().tell(TcpConnection.Wake.UP, getSelf());
    }
  }

  @Override
  public void onReceive(Object message) {
    if (message instanceof Tcp.ResumeAccepting resume) {
      wanted = resume.batchSize();
    } else if (message instanceof Tcp.Unbind$) {
      getSender().tell(Tcp.Unbound$.MODULE$, getSelf());
      getContext().stop(getSelf());
    } else if (message instanceof Terminated) {
      getContext().stop(getSelf());
    }
    for (; wanted > 0 && !backlog.isEmpty(); wanted--) {
      Socket socket = backlog.remove();
      manager.start(
          TcpConnection.class,
          () -> new TcpConnection(socket, bind.handler(), null, port.getAsInt(), bind.pullMode()));
    }
  }

  @Override
  public void postStop() {
    port.ifPresent(kernel::unlisten);
    backlog.forEach(Socket::abort);
  }
}
