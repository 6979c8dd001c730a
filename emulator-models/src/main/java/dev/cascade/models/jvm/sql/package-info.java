/**
 * The program behind {@code SqlServer}; no API. It runs inside the emulation, and uses only the JDK
 * and the user's H2. docs/adr/0029 says why H2's own PostgreSQL port is not used.
 */
@NullMarked
package dev.cascade.models.jvm.sql;

import org.jspecify.annotations.NullMarked;
