/**
 * A database with connections, queries of several kinds, row locks, replicas that apply the
 * primary's changes later, and failover. It leaves out transactions of several statements and with
 * them deadlocks, isolation, plans and pages.
 */
@NullMarked
package dev.cascade.models.database;

import org.jspecify.annotations.NullMarked;
