package dev.cascade.os.decode;

import dev.cascade.jvm.decode.Decoder;
import dev.cascade.node.Caption.Role;
import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import dev.cascade.os.decode.KafkaApis.Layout;
import dev.cascade.os.tcp.Label;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Names Kafka's requests by their API keys, and replies by their correlation ids. */
final class KafkaDecoder implements Decoder {
  /** The default of socket.request.max.bytes. */
  private static final int REQUEST_BYTES_MAX = 100 << 20;

  /** Size, API key, version, correlation id and the length of the client's id. */
  private static final int HEADER_BYTES = 14;

  /** A bound for API keys and versions; a guess, with room for later releases. */
  private static final int NUMBER_MAX = 255;

  private static final int REPLICA_STATE_TAG = 1;
  private static final Label REPLICA_FETCH = Names.plain("replica Fetch", Role.FOLDED);

  /** A request, with a layout if its reply is to be read. */
  private record Request(
      Label name, String detail, @Nullable Layout layout, int version, MessageEffect effect) {}

  private record Reply(Label name, boolean hasError) {}

  /** A Produce with acks=0 stays here until newer ones displace it. */
  private final Map<Integer, Request> open = new LinkedHashMap<>();

  private boolean isRecognized;

  @Override
  public @Nullable Message decode(ByteBuffer bytes, boolean isFromClient) {
    long size = Integer.BYTES + (long) bytes.getInt();
    if (size < (isFromClient ? HEADER_BYTES : 2 * Integer.BYTES)
        || (isFromClient && size > REQUEST_BYTES_MAX)) {
      return null;
    }
    bytes.limit((int) Math.min(size, bytes.limit()));
    return isFromClient ? request(bytes, size) : reply(bytes, size);
  }

  private @Nullable Message request(ByteBuffer bytes, long size) {
    int key = bytes.getChar();
    int version = bytes.getChar();
    int id = bytes.getInt();
    int clientBytes = bytes.getShort();
    if (key > NUMBER_MAX
        || version > NUMBER_MAX
        || clientBytes < -1
        || HEADER_BYTES + clientBytes > size) {
      return null;
    }
    boolean hasClientName = clientBytes > 0;
    for (int i = 0; i < clientBytes; i++) {
      hasClientName &= bytes.get() >= ' ';
    }
    // Clients begin with ApiVersions, but brokers need not. Zeros begin many other protocols.
    if (!isRecognized
        && key != KafkaApis.API_VERSIONS
        && !(hasClientName && version > 0 && KafkaApis.isKnown(key))) {
      return null;
    }
    Layout layout = Layout.of(key, version);
    MessageEffect effect =
        key == KafkaApis.INIT_PRODUCER_ID && lacksTransactionalId(bytes, version)
            ? MessageEffect.NONE
            : KafkaApis.effectOf(key);
    Request request = new Request(KafkaApis.nameOf(key), "", null, version, effect);
    if (layout != null) {
      try {
        request = requestBody(request.name(), layout, new KafkaFields(bytes, layout, version));
      } catch (BufferUnderflowException incomplete) {
        awaitRest(bytes, size, incomplete);
        if (!isRecognized) {
          return null;
        }
      }
    }
    isRecognized = true;
    Names.remember(open, id, request);
    return Names.request(size, Names.detailed(request.name(), request.detail()), request.effect());
  }

  /** With that id, InitProducerId fences an earlier producer. Version 2 has the compact null. */
  private static boolean lacksTransactionalId(ByteBuffer body, int version) {
    return body.remaining() >= Short.BYTES
        && body.getShort(body.position()) == (version < 2 ? -1 : 0);
  }

  /** Throws if more of the message can become visible. */
  private static void awaitRest(ByteBuffer bytes, long size, BufferUnderflowException incomplete) {
    if (bytes.limit() < Math.min(size, VISIBLE_BYTES)) {
      throw incomplete;
    }
  }

  private static Request requestBody(Label api, Layout layout, KafkaFields in) {
    in.skipTags();
    return switch (layout) {
      case PRODUCE -> {
        boolean isTransactional = !in.string().isEmpty(); // TransactionalId
        in.skip(6); // Acks, TimeoutMs
        yield new Request(
            withTopic(api, in.count(), in),
            "",
            layout,
            in.version,
            isTransactional ? MessageEffect.STAGES : MessageEffect.CHANGES);
      }
      case FETCH ->
          isReplica(in)
              ? new Request(REPLICA_FETCH, "", null, in.version, MessageEffect.READS)
              : new Request(api, "", layout, in.version, MessageEffect.READS);
      case OFFSET_COMMIT -> offsetCommit(api, in);
      case END_TXN -> {
        in.skipString(); // TransactionalId
        in.skip(10); // ProducerId, ProducerEpoch
        boolean commits = in.bytes.get() != 0;
        yield new Request(
            Names.on(api.type(), commits ? "commit" : "abort", api.role()),
            "",
            layout,
            in.version,
            commits ? MessageEffect.COMMITS : MessageEffect.ABORTS);
      }
    };
  }

  private static Label withTopic(Label api, int topics, KafkaFields in) {
    String first = topics == 0 ? "" : in.topic();
    Label name = Names.on(api.type(), first, api.role());
    return topics > 1 && !first.isEmpty()
        ? Label.decoded(name.type(), name.text() + " and " + (topics - 1) + " more", name.role())
        : name;
  }

  private static Request offsetCommit(Label api, KafkaFields in) {
    in.skipString(); // GroupId
    in.skip(4); // GenerationIdOrMemberEpoch
    in.skipString(); // MemberId
    if (in.version >= 7) {
      in.skipString(); // GroupInstanceId
    }
    in.skip(in.version <= 4 ? 8 : 0); // RetentionTimeMs
    int topics = in.count();
    Label name = withTopic(api, topics, in);
    String detail =
        topics == 1 && in.count() == 1 ? place(in.bytes.getInt(), in.bytes.getLong()) : "";
    return new Request(name, detail, Layout.OFFSET_COMMIT, in.version, MessageEffect.CHANGES);
  }

  private static boolean isReplica(KafkaFields in) {
    if (in.version <= 14) {
      return in.bytes.getInt() >= 0;
    }
    in.skip(21); // MaxWaitMs to SessionEpoch
    in.eachPartition(() -> in.skip(32)); // Partition to PartitionMaxBytes
    in.each(
        () -> {
          in.skipTopic(); // ForgottenTopicsData
          in.skip(4L * in.count());
        });
    in.skipString(); // RackId
    return in.hasTag(REPLICA_STATE_TAG);
  }

  private @Nullable Message reply(ByteBuffer bytes, long size) {
    int id = bytes.getInt();
    Request request = open.get(id);
    if (request == null) {
      return null;
    }
    Reply reply = new Reply(Names.reply(request.name(), "answered"), false);
    Layout layout = request.layout();
    if (layout != null) {
      try {
        reply =
            replyBody(request.name(), layout, new KafkaFields(bytes, layout, request.version()));
      } catch (BufferUnderflowException incomplete) {
        awaitRest(bytes, size, incomplete);
      }
    }
    open.remove(id);
    return Names.answer(
        size, reply.name(), reply.hasError() ? MessageOutcome.REFUSED : MessageOutcome.OK);
  }

  private static Reply replyBody(Label request, Layout layout, KafkaFields in) {
    in.skipTags();
    return switch (layout) {
      case PRODUCE -> produced(request, in);
      case FETCH -> fetched(in);
      case OFFSET_COMMIT -> {
        List<Short> codes = new ArrayList<>();
        in.skipSince(3, 4); // ThrottleTimeMs
        in.eachPartition(
            () -> {
              in.skip(4); // PartitionIndex
              codes.add(in.bytes.getShort());
            });
        yield outcome(request, codes, "");
      }
      case END_TXN -> {
        in.skip(4); // ThrottleTimeMs
        yield outcome(request, List.of(in.bytes.getShort()), "");
      }
    };
  }

  private static Reply produced(Label request, KafkaFields in) {
    List<Short> codes = new ArrayList<>();
    List<String> places = new ArrayList<>();
    in.eachPartition(
        () -> {
          int partition = in.bytes.getInt();
          codes.add(in.bytes.getShort());
          places.add(place(partition, in.bytes.getLong()));
          in.skip(8); // LogAppendTimeMs
          in.skipSince(5, 8); // LogStartOffset
          if (in.version >= 8) {
            in.each(
                () -> {
                  in.skip(4); // RecordErrors
                  in.skipString();
                });
            in.skipString(); // ErrorMessage
          }
        });
    return outcome(request, codes, places.size() == 1 ? places.get(0) : "");
  }

  /** Reads up to the first record batch, which begins with its offset. */
  private static Reply fetched(KafkaFields in) {
    in.skip(4); // ThrottleTimeMs
    short error = in.version >= 7 ? in.bytes.getShort() : 0;
    in.skipSince(7, 4); // SessionId
    for (int topics = in.count(); topics > 0; topics--) {
      String topic = in.topic();
      for (int partitions = in.count(); partitions > 0; partitions--) {
        int partition = in.bytes.getInt();
        short code = in.bytes.getShort();
        error = error == 0 ? code : error;
        in.skip(16); // HighWatermark, LastStableOffset
        in.skipSince(5, 8); // LogStartOffset
        in.each(() -> in.skip(16)); // AbortedTransactions
        in.skipSince(11, 4); // PreferredReadReplica
        if (in.count() > 0) {
          return new Reply(
              Names.detailed(
                  Names.reply(Names.on("Fetch", topic, Role.DRAWN), "done"),
                  place(partition, in.bytes.getLong())
                      + (topics > 1 || partitions > 1 ? ", ..." : "")),
              error != 0);
        }
        in.skipTags();
      }
      in.skipTags();
    }
    return error == 0
        ? new Reply(Names.plain("Fetch empty", Role.FOLDED), false)
        : outcome(Names.plain("Fetch", Role.ROUTINE), List.of(error), "");
  }

  private static Reply outcome(Label request, List<Short> codes, String detail) {
    List<Short> errors = codes.stream().filter(code -> code != 0).toList();
    Label name =
        errors.isEmpty()
            ? Names.detailed(Names.reply(request, "done"), detail)
            : Names.detailed(
                Names.reply(request, errors.size() < codes.size() ? "partly failed" : "failed"),
                KafkaApis.errorOf(errors.get(0)));
    return new Reply(name, !errors.isEmpty());
  }

  private static String place(int partition, long offset) {
    return "partition " + partition + ", offset " + offset;
  }
}
