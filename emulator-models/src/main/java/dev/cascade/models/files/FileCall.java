package dev.cascade.models.files;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;

/** A system call from a process to its host's file system, sent over loopback. */
public sealed interface FileCall extends WireRequest {
  /**
   * Opens a file by name. The handle keeps referring to the same file even if the file is renamed
   * or replaced.
   *
   * @param create whether to create an empty file if none exists
   */
  record Open(String path, boolean create, ReplyTo replyTo) implements FileCall {}

  /** Closes a file. */
  record Close(long file, ReplyTo replyTo) implements FileCall {}

  /**
   * Reads up to {@code length} bytes at an offset; fewer near the end of the file, none past it.
   */
  record Read(long file, int offset, int length, ReplyTo replyTo) implements FileCall {}

  /** Writes bytes at an offset, overwriting existing data; a gap before them reads as NULs. */
  record Write(long file, int offset, String bytes, ReplyTo replyTo) implements FileCall {}

  /** Makes a file empty. */
  record Truncate(long file, ReplyTo replyTo) implements FileCall {}

  /** Renames a file atomically, unlinking any file that had the new name. */
  record Rename(String from, String to, ReplyTo replyTo) implements FileCall {}

  /**
   * Waits for and acquires an advisory lock on a path. Processes that do not ask for the lock can
   * still read and write.
   *
   * @param exclusive true for an exclusive lock, false for a shared one
   */
  record Lock(String path, boolean exclusive, ReplyTo replyTo) implements FileCall {}

  /** Releases a lock, or cancels the wait for it. */
  record Unlock(String path, ReplyTo replyTo) implements FileCall {}
}
