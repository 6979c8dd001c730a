package dev.cascade.os.decode;

import dev.cascade.engine.check.Meaning;
import dev.cascade.engine.check.Protocol;
import dev.cascade.jvm.decode.Decoder;
import dev.cascade.node.Caption.Role;
import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import dev.cascade.os.tcp.Label;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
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
    List<MessageEffect> effects = List.of();
    MessageOutcome outcome = MessageOutcome.NONE;
    int httpStatus;

    /** Whether the bytes of its message are a part of {@link Meaning#gist} as they stand. */
    boolean isLiteral;
  }

  /** Gathers a {@link Passage}. */
  private static final class Findings {
    final List<MessageEffect> effects = new ArrayList<>();
    final List<Integer> httpStatuses = new ArrayList<>();
    final StringBuilder gist = new StringBuilder();
    Label name = Names.HIDDEN;
    MessageOutcome outcome = MessageOutcome.NONE;
    int httpStatus;
    int httpRequestsBegun;
    int httpRequestsEnded;

    void addReply(MessageOutcome next, int status) {
      outcome = next.compareTo(outcome) > 0 ? next : outcome;
      httpStatus = Math.max(httpStatus, status);
    }
  }

  private final List<Supplier<Decoder>> own;
  private final Direction requests = new Direction();
  private final Direction replies = new Direction();

  /** The decoders that may know the protocol; null before the first bytes. */
  private @Nullable List<Decoder> candidates;

  /** The client's messages since the last reply that has a name. */
  private Label unanswered = Names.HIDDEN;

  private boolean isDecoded;
  private boolean isInHttpRequest;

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

  /** Takes the next bytes of a direction. */
  public Passage next(byte[] bytes, boolean isFromClient) {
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
    Findings found = new Findings();
    while (rest.hasRemaining() && !candidates.isEmpty()) {
      if (direction.leftBytes == 0) {
        Decoder.Message message = decode(candidates, rest, isFromClient);
        if (message == null) {
          direction.held = new byte[candidates.isEmpty() ? 0 : rest.remaining()];
          rest.get(direction.held);
          break;
        }
        begin(message, isFromClient, found);
      }
      int taken = (int) Math.min(direction.leftBytes, rest.remaining());
      if (direction.isLiteral) {
        found.gist.append(
            new String(rest.array(), rest.position(), taken, StandardCharsets.ISO_8859_1));
      }
      rest.position(rest.position() + taken);
      direction.leftBytes -= taken;
      found.name =
          found.name.followedBy(
              direction.leftBytes == 0 ? direction.current.ending(1) : direction.current.part());
      if (isFromClient) {
        followRequest(found);
      } else {
        found.addReply(direction.outcome, direction.httpStatus);
      }
    }
    return passageOf(found, isFromClient);
  }

  private void begin(Decoder.Message message, boolean isFromClient, Findings found) {
    Direction direction = isFromClient ? requests : replies;
    direction.current = Label.decoded(message.type(), message.text(), message.role());
    direction.leftBytes = message.sizeBytes();
    direction.effects =
        first() instanceof SqlDecoder sql ? sql.effects() : List.of(message.effect());
    direction.outcome = message.outcome();
    if (message.role() != Role.HIDDEN) {
      unanswered = isFromClient ? unanswered.followedBy(direction.current) : Names.HIDDEN;
    }
    if (first() instanceof PostgresDecoder postgres) {
      direction.isLiteral = postgres.gist().isEmpty();
      postgres.gist().ifPresent(found.gist::append);
    }
    HttpDecoder http = http();
    if (http != null && http.followsEarlyAnswer()) {
      found.httpRequestsEnded++;
      isInHttpRequest = false;
    } else if (http != null && !isFromClient) {
      direction.httpStatus = http.status();
      if (http.isAtFinalHead()) {
        found.httpStatuses.add(http.status());
      }
    }
  }

  private void followRequest(Findings found) {
    boolean isComplete = requests.leftBytes == 0;
    if (isComplete) {
      requests.effects.stream()
          .filter(one -> one != MessageEffect.NONE)
          .forEach(found.effects::add);
    }
    if (http() != null) {
      found.httpRequestsBegun += isInHttpRequest ? 0 : 1;
      isInHttpRequest = !isComplete || requests.current.type().equals(Label.PART);
      found.httpRequestsEnded += isInHttpRequest ? 0 : 1;
    }
  }

  private Passage passageOf(Findings found, boolean isFromClient) {
    HttpDecoder http = http();
    boolean isHttp = http != null && (isDecoded || HttpDecoder.hasRequestLine(requests.held));
    if (isHttp && isFromClient && requests.held.length > 0 && !isInHttpRequest) {
      isInHttpRequest = true;
      found.httpRequestsBegun++;
    } else if (http != null && !isFromClient && replies.held.length > 0 && http.awaitsChunk()) {
      found.addReply(replies.outcome, replies.httpStatus);
    }
    return new Passage(
        isDecoded ? found.name : null,
        isDecoded || isHttp
            ? new Meaning(
                found.effects,
                found.outcome,
                isHttp ? Protocol.HTTP : storeProtocol(),
                found.httpStatus,
                first() instanceof PostgresDecoder ? found.gist.toString() : null)
            : Meaning.UNKNOWN,
        found.httpRequestsBegun,
        found.httpRequestsEnded,
        found.httpStatuses);
  }

  private Protocol storeProtocol() {
    return switch (first()) {
      case PostgresDecoder _ -> Protocol.POSTGRES;
      case MySqlDecoder _ -> Protocol.MYSQL;
      case RedisDecoder _ -> Protocol.REDIS;
      case KafkaDecoder _ -> Protocol.KAFKA;
      case null, default -> Protocol.OTHER;
    };
  }

  /** Returns the first decoder that may know the protocol. */
  private @Nullable Decoder first() {
    return candidates == null || candidates.isEmpty() ? null : candidates.get(0);
  }

  private @Nullable HttpDecoder http() {
    return first() instanceof HttpDecoder http ? http : null;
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
