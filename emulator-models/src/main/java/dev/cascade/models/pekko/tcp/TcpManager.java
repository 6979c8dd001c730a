package dev.cascade.models.pekko.tcp;

import static dev.cascade.engine.agent.Redirect.everywhere;
import static dev.cascade.engine.agent.Redirect.within;

import dev.cascade.engine.agent.Redirect;
import dev.cascade.jvm.tcp.IpPort;
import dev.cascade.jvm.tcp.Kernel;
import dev.cascade.models.pekko.jvm.Jvm;
import dev.cascade.node.Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.Actor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Deploy;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.SupervisorStrategy;
import org.apache.pekko.actor.UntypedAbstractActor;
import org.apache.pekko.io.Tcp;
import scala.reflect.ClassTag;

/** Stands where Pekko's TcpManager would open a selector; it takes the same commands. */
public final class TcpManager extends UntypedAbstractActor {
  /** Artery's default port, which every node uses. */
  public static final int ARTERY_PORT = 17355;

  public static final List<Redirect> REDIRECTS =
      List.of(
          within(
              "org.apache.pekko.io.TcpExt",
              "org.apache.pekko.actor.ExtendedActorSystem",
              "systemActorOf",
              (call, all) -> {
                all[1] =
                    props(TcpManager.class, TcpManager::new)
                        .withDispatcher(((Props) all[1]).dispatcher());
                return call.proceed(all);
              }),
          everywhere(
              "java.net.InetAddress",
              "getLocalHost",
              (call, all) -> addressOf(Jvm.current().env().host().name())),
          everywhere(
              "java.net.InetAddress",
              "getByName",
              (call, all) -> isNode(all[0]) ? addressOf(all[0]) : call.proceed(all)),
          everywhere(
              "java.net.InetSocketAddress",
              "<init>\\(Ljava/lang/String",
              (call, all) ->
                  isNode(all[0])
                      ? new InetSocketAddress(addressOf(all[0]), (Integer) all[1])
                      : call.proceed(all)));

  private final Jvm jvm = Jvm.current();
  private final Kernel kernel = jvm.part(Kernel.class);

  /** Finds the process of a node by its host's name. */
  public interface Nodes {
    Optional<Address> find(String host);
  }

  private TcpManager() {}

  /** Empty if the address lies outside the emulation. */
  private Optional<Address> resolve(String host, int port) {
    return isLoopback(host) && kernel.isListening(port)
        ? Optional.of(kernel.self())
        : jvm.part(Nodes.class).find(host);
  }

  static boolean isLoopback(String host) {
    return host.equals("localhost") || host.equals("127.0.0.1");
  }

  private static boolean isNode(Object host) {
    return Jvm.current().part(Nodes.class).find(String.valueOf(host)).isPresent();
  }

  /** Nodes are told apart by their names alone. */
  private static InetAddress addressOf(Object host) throws UnknownHostException {
    return InetAddress.getByAddress(host.toString(), new byte[] {127, 0, 0, 1});
  }

  private static <T extends Actor> Props props(Class<T> type, Supplier<T> creator) {
    return Props.apply(creator::get, ClassTag.<T>apply(type)).withDeploy(Deploy.local());
  }

  /** Starts an actor beside the others, since connections outlive their listener. */
  <T extends Actor> void start(Class<T> type, Supplier<T> creator) {
    getContext().actorOf(props(type, creator).withDispatcher(getContext().props().dispatcher()));
  }

  @Override
  public SupervisorStrategy supervisorStrategy() {
    return SupervisorStrategy.stoppingStrategy();
  }

  @Override
  public void onReceive(Object message) {
    ActorRef commander = getSender();
    if (message instanceof Tcp.Bind bind) {
      start(TcpListener.class, () -> new TcpListener(this, bind, commander));
    } else if (message instanceof Tcp.Connect connect) {
      InetSocketAddress to = connect.remoteAddress();
      Address peer =
          resolve(to.getHostString(), to.getPort())
              .orElseThrow(
                  () ->
                      jvm.sentry()
                          .refuse(
                              ("%s connects to %s:%s, which is no emulated node. Replace that client by a stub"
                                      + " (docs/reference/test-kit/pekko-nodes.md), or give it a node's address, such as %s:%s.")
                                  .formatted(
                                      commander.path().toStringWithoutAddress(),
                                      to.getHostString(),
                                      to.getPort(),
                                      kernel.self().host(),
                                      ARTERY_PORT)));
      start(
          TcpConnection.class,
          () ->
              new TcpConnection(
                  kernel.connect(peer, IpPort.UNBOUND, new IpPort(IpPort.ANY, to.getPort())),
                  commander,
                  connect,
                  Kernel.EPHEMERAL_PORT,
                  connect.pullMode()));
    } else {
      unhandled(message);
    }
  }
}
