/**
 * Vault: servers that keep secrets in Consul, one of which is active while it holds a lock there.
 *
 * <p>It leaves out the contents of keys and tokens, policies, lease expiry, audit devices, the
 * cache of reads, seals other than key shares, and replication.
 */
@NullMarked
package dev.cascade.models.vault;

import org.jspecify.annotations.NullMarked;
