package dev.cascade.models.deployer;

import java.util.Locale;

/** Calls of a deployment, in this order. */
enum Step {
  /** Reads from Consul's catalog which nodes can run the instance. */
  FIND_BACKENDS,
  /** Asks Vault for the application's token. */
  CREATE_TOKEN,
  /** Writes the balancer's configuration into Consul's keys. */
  CONFIGURE_BALANCER,
  /** Starts the instance, which registers itself at its node's agent. */
  START_INSTANCE,
  /** Asks Consul until the instance is healthy there. */
  WAIT_HEALTHY;

  /** The failure reason in metrics and events. */
  final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');
}
