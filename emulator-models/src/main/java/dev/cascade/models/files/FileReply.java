package dev.cascade.models.files;

import dev.cascade.node.WireMessage;

/** The result of a system call. */
public sealed interface FileReply extends WireMessage {
  /** The handle of the opened file. */
  record Opened(long file) implements FileReply {}

  /** The bytes read. */
  record Bytes(String bytes) implements FileReply {}

  /** The call succeeded. */
  record Done() implements FileReply {}

  /** There is no such file. */
  record NoSuchFile() implements FileReply {}
}
