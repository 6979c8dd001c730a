package dev.cascade.trespass;

import org.apache.pekko.dispatch.Mailbox;

/** Uses Pekko internals outside the one package that may. */
final class UsesPekkosInternals {
  boolean isClosed(Mailbox mailbox) {
    return mailbox.isClosed();
  }
}
