package dev.cascade.os.trespass;

import dev.cascade.jvm.process.GuestThread;

/** A part of the operating system that depends on one kind of program. */
interface UsesAJvmThread {
  GuestThread thread();
}
