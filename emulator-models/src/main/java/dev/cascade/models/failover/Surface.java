package dev.cascade.models.failover;

import dev.cascade.node.Address;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The network endpoints that the automation calls.
 *
 * @param vips the endpoint of each virtual address, by name
 * @param provider the provider's API
 * @param pager the paging service; null if there is none
 */
record Surface(SortedMap<String, Address> vips, Address provider, @Nullable Address pager) {}
