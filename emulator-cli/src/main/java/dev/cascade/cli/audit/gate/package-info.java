/**
 * The two sides of an audit: imports the user's files, and reads old ones from git. Also reads the
 * accepted findings.
 */
@NullMarked
package dev.cascade.cli.audit.gate;

import org.jspecify.annotations.NullMarked;
