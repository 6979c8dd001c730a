package dev.cascade.os.decode;

import dev.cascade.engine.check.Patterns;
import dev.cascade.jvm.decode.Decoder;
import dev.cascade.node.Caption;
import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import dev.cascade.os.tcp.Label;
import java.util.List;
import java.util.Map;

/** The parts of naming that the built-in decoders share. */
final class Names {
  /** Labels bytes that only accompany a named message. */
  static final Label HIDDEN = Label.decoded(Label.PART, Label.PART, Caption.Role.HIDDEN);

  /** Open requests or prepared statements of a connection; a guess, far above clients' defaults. */
  static final int REMEMBERED_MAX = 4096;

  private Names() {}

  static Label plain(String name, Caption.Role role) {
    return Label.decoded(name, name, role);
  }

  /** Names an action on a table or topic. The type lacks the numbers in that name. */
  static Label on(String action, String target, Caption.Role role) {
    return target.isEmpty()
        ? plain(action, role)
        : Label.decoded(
            action + " " + Patterns.withoutIds(target, "*"), action + " " + target, role);
  }

  static Label reply(Label request, String outcome) {
    return Label.decoded(
        request.type() + " " + outcome, request.text() + " " + outcome, request.role());
  }

  /** Adds values to the text alone. */
  static Label detailed(Label name, String detail) {
    return detail.isEmpty()
        ? name
        : Label.decoded(name.type(), name.text() + ": " + detail, name.role());
  }

  static Decoder.Message message(long sizeBytes, Label name) {
    return new Decoder.Message(sizeBytes, name.type(), name.text(), name.role());
  }

  static Decoder.Message request(long sizeBytes, Label name, MessageEffect effect) {
    return new Decoder.Message(
        sizeBytes, name.type(), name.text(), name.role(), effect, MessageOutcome.NONE);
  }

  static Decoder.Message answer(long sizeBytes, Label name, MessageOutcome outcome) {
    return new Decoder.Message(
        sizeBytes, name.type(), name.text(), name.role(), MessageEffect.NONE, outcome);
  }

  static List<String> words(String text) {
    return List.of(text.strip().split("\\s+"));
  }

  /** Adds an entry to a map in insertion order, and forgets the oldest of too many. */
  static <K, V> void remember(Map<K, V> all, K key, V value) {
    all.put(key, value);
    if (all.size() > REMEMBERED_MAX) {
      all.remove(all.keySet().iterator().next());
    }
  }
}
