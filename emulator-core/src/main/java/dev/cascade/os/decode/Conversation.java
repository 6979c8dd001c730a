package dev.cascade.os.decode;

import dev.cascade.jvm.decode.Decoder;
import dev.cascade.node.Caption.Role;
import dev.cascade.os.tcp.Label;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows both directions of a connection at one of its ends. The ends share nothing, so they may
 * be on different shards. It keeps less than {@link Decoder#VISIBLE_BYTES} for each direction.
 */
public final class Conversation {
  private static final byte[] NOTHING = {};

  private static final class Direction {
    /** The start of a message that has no name yet. */
    byte[] held = NOTHING;

    Label current = Names.HIDDEN;
    long leftBytes;
  }

  private final List<Supplier<Decoder>> own;
  private final Direction requests = new Direction();
  private final Direction replies = new Direction();

  /** The decoders that may know the protocol; null before the first bytes. */
  private @Nullable List<Decoder> candidates;

  /** The client's messages since the last reply that has a name. */
  private Label unanswered = Names.HIDDEN;

  private boolean isDecoded;

  /** Asks a user's decoders before the built-in ones. */
  public Conversation(List<Supplier<Decoder>> own) {
    this.own = own;
  }

  /** Whether a decoder has named all messages so far, and at least one. */
  public boolean isDecoded() {
    return isDecoded;
  }

  /** Names the client's messages since the last reply, if the protocol is known. */
  public Optional<String> openRequest() {
    return isDecoded && unanswered.role() != Role.HIDDEN
        ? Optional.of(unanswered.text())
        : Optional.empty();
  }

  /** Takes the next bytes of a direction, and returns their name; null if they are unknown. */
  public @Nullable Label next(byte[] bytes, boolean isFromClient) {
    if (candidates == null) {
      candidates = Decoders.create(own);
    }
    Direction direction = isFromClient ? requests : replies;
    ByteBuffer rest =
        direction.held.length == 0
            ? ByteBuffer.wrap(bytes)
            : ByteBuffer.allocate(direction.held.length + bytes.length)
                .put(direction.held)
                .put(bytes)
                .flip();
    direction.held = NOTHING;
    Label all = Names.HIDDEN;
    while (rest.hasRemaining() && !candidates.isEmpty()) {
      if (direction.leftBytes == 0) {
        Decoder.Message message = decode(candidates, rest, isFromClient);
        if (message == null) {
          direction.held = new byte[candidates.isEmpty() ? 0 : rest.remaining()];
          rest.get(direction.held);
          break;
        }
        direction.current = Label.decoded(message.type(), message.text(), message.role());
        direction.leftBytes = message.sizeBytes();
        if (message.role() != Role.HIDDEN) {
          unanswered = isFromClient ? unanswered.followedBy(direction.current) : Names.HIDDEN;
        }
      }
      int taken = (int) Math.min(direction.leftBytes, rest.remaining());
      rest.position(rest.position() + taken);
      direction.leftBytes -= taken;
      all = all.followedBy(direction.leftBytes == 0 ? direction.current : direction.current.part());
    }
    return isDecoded ? all : null;
  }

  /** Keeps the decoder that names the message, or else those that wait for more bytes. */
  private Decoder.@Nullable Message decode(
      List<Decoder> decoders, ByteBuffer rest, boolean isFromClient) {
    int visible = Math.min(rest.remaining(), Decoder.VISIBLE_BYTES);
    for (Iterator<Decoder> each = decoders.iterator(); each.hasNext(); ) {
      Decoder decoder = each.next();
      try {
        Decoder.Message message =
            decoder.decode(rest.slice(rest.position(), visible).asReadOnlyBuffer(), isFromClient);
        if (message != null) {
          decoders.clear();
          decoders.add(decoder);
          isDecoded = true;
          return message;
        }
        each.remove();
      } catch (BufferUnderflowException incomplete) {
        if (visible == Decoder.VISIBLE_BYTES) {
          each.remove();
        }
      } catch (Exception | AssertionError | LinkageError | StackOverflowError thrown) {
        throw Decoders.failure(
            decoder.getClass(),
            "on %d B from a %s.\nMaybe return null for bytes of another protocol?"
                .formatted(visible, isFromClient ? "client" : "server"),
            thrown);
      }
    }
    isDecoded &= !decoders.isEmpty();
    return null;
  }
}
