/**
 * The ingestion path of a monitoring service: senders over several protocols, load-balancer nodes
 * with a profile and a firewall, a canary whose results take the same path, alarms on the stored
 * results, and paged operators. Not modelled: measurement values, parsing and TLS. Each batch is
 * one request on its own connection.
 */
@NullMarked
package dev.cascade.models.ingestion;

import org.jspecify.annotations.NullMarked;
