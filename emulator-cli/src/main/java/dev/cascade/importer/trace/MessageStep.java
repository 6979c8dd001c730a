package dev.cascade.importer.trace;

/**
 * The part of a message's way that a span shows, by messaging-spans.md of OpenTelemetry's semantic
 * conventions.
 */
enum MessageStep {
  NONE,
  CREATE,
  SEND,
  RECEIVE,
  PROCESS,
  SETTLE;

  static MessageStep of(Span span) {
    return switch (span.tags.get(Tag.MESSAGE_STEP)) {
      case "create" -> CREATE;
      case "send", "publish" -> SEND;
      case "receive" -> RECEIVE;
      case "process", "deliver" -> PROCESS;
      case "settle" -> SETTLE;
      default -> NONE;
    };
  }
}
