/**
 * fleet: a scheduler that spreads systemd units over machines and keeps its state in etcd. Each
 * fleetd keeps its machine's key alive, runs its assigned units, and can become the engine that
 * assigns units to machines. Not modelled: unit files (every machine has them, identified by name),
 * the states that agents publish, the target state "loaded", templates, and fleetctl's remote
 * commands. A machine's id is its host name.
 */
@NullMarked
package dev.cascade.models.fleet;

import org.jspecify.annotations.NullMarked;
