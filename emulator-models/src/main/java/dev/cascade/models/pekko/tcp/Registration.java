package dev.cascade.models.pekko.tcp;

import dev.cascade.models.pekko.jvm.Jvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channel;
import java.nio.channels.SelectionKey;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.io.ChannelRegistration;
import org.apache.pekko.io.SelectionHandler;
import scala.Function0;
import scala.runtime.BoxedUnit;

/** Tells an actor that its channel is ready, as Pekko's selector would from a thread of its own. */
final class Registration implements ChannelRegistration {
  /** A channel that calls {@link #changed} of its registration. */
  interface Selectable extends Channel {
    boolean isReady(int operation);

    void registered(Registration registration);
  }

  final ActorRef actor;
  private final Jvm jvm = Jvm.current();
  private final Selectable channel;
  private int interest;

  Registration(Object channel, int operations, ActorRef actor) {
    if (!(channel instanceof Selectable emulated)) {
      throw jvm.sentry().refuse("Pekko's UDP needs an isolated node. Maybe a stub?");
    }
    this.channel = emulated;
    this.actor = actor;
    emulated.registered(this);
    actor.tell(this, actor);
    enableInterest(operations);
  }

  /** Gives the JVM a turn; called outside its turns. */
  void changed() {
    jvm.turn(() -> enableInterest(0));
  }

  @Override
  public void enableInterest(int operations) {
    interest |= operations;
    select(SelectionKey.OP_ACCEPT, SelectionHandler.ChannelAcceptable$.MODULE$);
    select(SelectionKey.OP_CONNECT, SelectionHandler.ChannelConnectable$.MODULE$);
    select(SelectionKey.OP_WRITE, SelectionHandler.ChannelWritable$.MODULE$);
    select(SelectionKey.OP_READ, SelectionHandler.ChannelReadable$.MODULE$);
  }

  private void select(int operation, Object event) {
    if ((interest & operation) != 0 && channel.isOpen() && channel.isReady(operation)) {
      disableInterest(operation);
      actor.tell(event, ActorRef.noSender());
    }
  }

  @Override
  public void disableInterest(int operations) {
    interest &= ~operations;
  }

  @Override
  public void cancelAndClose(Function0<BoxedUnit> then) {
    try {
      channel.close();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    then.apply();
  }
}
