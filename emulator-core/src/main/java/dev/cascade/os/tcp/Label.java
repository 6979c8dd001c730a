package dev.cascade.os.tcp;

import dev.cascade.node.Caption;
import org.jspecify.annotations.Nullable;

/**
 * Describes bytes for diagrams and the fault search; the receiver does not read it.
 *
 * @param type the same for all messages of a kind; empty if that is unknown
 * @param isDecoded whether a decoder has named a program's bytes
 * @param ends the number of decoded messages that end in these bytes
 */
public record Label(String type, String text, Caption.Role role, boolean isDecoded, int ends) {
  public static final Label NONE = new Label("", "data", Caption.Role.DRAWN);

  /** The type of bytes that do not complete a message. */
  public static final String PART = "part";

  /** Characters of a decoded name; two lines of a failure's text. */
  private static final int TEXT_MAX = 120;

  public Label(String type, String text, Caption.Role role) {
    this(type, text, role, false, 0);
  }

  /** Returns a decoder's name as one short line. */
  public static Label decoded(String type, String text, Caption.Role role) {
    return new Label(line(type), line(text), role, true, 0);
  }

  private static String line(String text) {
    StringBuilder line = new StringBuilder();
    int at = 0;
    while (at < text.length() && at < TEXT_MAX) {
      int next = text.codePointAt(at);
      line.appendCodePoint(Character.isISOControl(next) ? ' ' : next);
      at += Character.charCount(next);
    }
    return at < text.length() ? line + "..." : line.toString();
  }

  /** Labels the bytes before a decoded message's last ones, so that it is counted once. */
  public Label part() {
    if (type.equals(PART)) {
      return ending(0);
    }
    boolean isShown = role == Caption.Role.DRAWN || role == Caption.Role.ROUTINE;
    return decoded(PART, "part of " + text, isShown ? Caption.Role.ROUTINE : Caption.Role.HIDDEN);
  }

  /** Whether later bytes complete the message, and carry its name. */
  public boolean isUnfinished() {
    return isDecoded && (type.equals(PART) || role == Caption.Role.HIDDEN);
  }

  /** Labels messages that travel together: by the most visible ones, and the last one's type. */
  public Label followedBy(Label next) {
    return nameWith(next).ending(ends + next.ends);
  }

  /** Returns the same name for bytes in which so many messages end. */
  public Label ending(int messages) {
    return messages == ends ? this : new Label(type, text, role, isDecoded, messages);
  }

  private Label nameWith(Label next) {
    if (role != next.role) {
      return role.compareTo(next.role) < 0 ? this : next;
    } else if (!next.isDecoded || next.type.equals(PART)) {
      return this;
    }
    return !isDecoded || type.equals(PART)
        ? next
        : decoded(next.type, text + "; " + next.text, role);
  }

  /** Each sort of cue attracts about as many faults, so all routine messages share one. */
  @Nullable String cue() {
    if (!isDecoded) {
      return null;
    }
    return role == Caption.Role.DRAWN ? type : "routine traffic";
  }

  Caption caption(@Nullable Object identity) {
    return new Caption(role, type.isEmpty() ? text : type, text, identity);
  }
}
