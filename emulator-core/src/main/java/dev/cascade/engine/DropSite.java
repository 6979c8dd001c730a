package dev.cascade.engine;

import java.util.regex.Pattern;

/** A kind of drop whose place is still in parts, so that counting one builds no text. */
record DropSite(String start, String joint, String end, String type, String reason) {
  /** The number of an instance, such as a pod, from 20 on: each below adds some ten series. */
  private static final Pattern HIGH_NUMBER =
      Pattern.compile("-([2-9][0-9]|[1-9][0-9]{2,})(?=$|[-/.])");

  static DropSite at(String place, Object payload, String reason) {
    return new DropSite(place, "", "", MessageType.nameOf(payload), reason);
  }

  static DropSite atProcess(String entry, String process, Object payload, String reason) {
    return new DropSite(entry, "/", process, MessageType.nameOf(payload), reason);
  }

  static DropSite onLink(String source, String target, Object payload, String reason) {
    return new DropSite(source, "->", target, MessageType.nameOf(payload), reason);
  }

  /**
   * The kind under which it is counted. Processes with high numbers share a place, so that the
   * kinds are bounded however many pods are replaced.
   */
  MessageCounts.Drop kind() {
    String place = start + joint + end;
    int slash = place.indexOf('/');
    if (slash >= 0) {
      place =
          place.substring(0, slash) + HIGH_NUMBER.matcher(place.substring(slash)).replaceAll("-*");
    }
    return new MessageCounts.Drop(place, type, reason);
  }
}
