package dev.cascade.jvm.os;

/** Marks an unchecked exception that answers a system call. Any other one fails the run. */
public interface ErrorReturn {}
