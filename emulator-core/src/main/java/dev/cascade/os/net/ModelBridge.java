package dev.cascade.os.net;

import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.os.tcp.Kernel;
import java.util.Optional;

/** Translates between the sockets of a host's program and the messages of models, in its kernel. */
public interface ModelBridge {
  /** For a program that talks only to other programs. */
  ModelBridge NONE =
      new ModelBridge() {
        @Override
        public boolean takes(Object message) {
          return false;
        }

        @Override
        public boolean isClosedTo(Object request) {
          return false;
        }

        @Override
        public void handle(Object message) {
          throw new IllegalStateException("It has not taken " + message.getClass());
        }

        @Override
        public Optional<Address> serverOn(HostInfo host) {
          return Optional.empty();
        }

        @Override
        public void connect(Address server, Kernel.Pair pair) {
          throw new IllegalStateException("It knows no server at " + server);
        }
      };

  /** Whether a message that arrives at the host is for the bridge. */
  boolean takes(Object message);

  /** Whether it is a model's request that needs a new connection, and nobody listens. */
  boolean isClosedTo(Object request);

  void handle(Object message);

  /** Returns the modelled server on a host, if a program can talk to it. */
  Optional<Address> serverOn(HostInfo host);

  /** Takes the server's end of a connection that the program has begun. */
  void connect(Address server, Kernel.Pair pair);
}
