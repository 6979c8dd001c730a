package dev.cascade.engine.dump;

import java.util.List;

/** All threads and open connections of one host's program, the oldest first. */
public record ProgramDump(
    String host, List<ThreadState> threads, List<ConnectionState> connections) {}
