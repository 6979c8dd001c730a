package dev.cascade.models.docker;

import dev.cascade.models.machine.Program;
import dev.cascade.node.Address;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A container image.
 *
 * @param program returns the program to run for a container name
 * @param registry where it is pulled from
 * @param idleLine mean interval between the program's idle log lines; null if it logs none
 */
public record Image(
    Function<String, Program> program, Address registry, @Nullable Duration idleLine) {}
