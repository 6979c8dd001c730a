package dev.cascade.metrics;

/** Thrown when a text is not a valid selector. */
public final class SelectorException extends IllegalArgumentException {
  private final int offset;

  SelectorException(String message, int offset) {
    super(message);
    this.offset = offset;
  }

  /** The error's offset in the text, from 0. */
  public int offset() {
    return offset;
  }
}
