/**
 * The program behind {@code SqlServer}; no API. It runs inside the emulation, and uses only the JDK
 * and the user's H2. H2's own PostgreSQL port is not used: it goes on after an error in a batch or
 * a transaction, and has neither {@code returning} nor UUIDs.
 */
@NullMarked
package dev.cascade.models.jvm.sql;

import org.jspecify.annotations.NullMarked;
