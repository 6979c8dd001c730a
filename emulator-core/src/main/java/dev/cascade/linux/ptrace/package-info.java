/** Controls real processes of Linux on x86-64, one system call at a time; no API. */
@NullMarked
package dev.cascade.linux.ptrace;

import org.jspecify.annotations.NullMarked;
