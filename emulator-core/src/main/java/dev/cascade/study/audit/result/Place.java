package dev.cascade.study.audit.result;

/**
 * A place in the user's own files.
 *
 * @param file relative to the working directory, with slashes
 * @param line from 1
 */
public record Place(String file, int line) {}
