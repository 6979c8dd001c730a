package dev.cascade.jvm.story.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The committed messages of Kafka's topics. The versions of its requests are those that all brokers
 * from 1.0 to 4.x take (kafka.apache.org/protocol).
 */
final class KafkaStore implements Store {
  private static final int FETCH = 1;
  private static final int LIST_OFFSETS = 2;
  private static final int METADATA = 3;
  private static final int CONSUMER = -1;
  private static final long EARLIEST = -2;
  private static final byte READ_COMMITTED = 1;
  private static final int FETCH_BYTES = 1 << 20;

  private record Partition(String topic, int index) {}

  private record Broker(String host, int port, List<Partition> led) {}

  @Override
  public String kind() {
    return "KAFKA";
  }

  @Override
  public boolean isCluster() {
    return true;
  }

  @Override
  public void read(Wire wire, Tables tables) throws IOException {
    for (Broker broker : brokers(wire)) {
      if (!broker.led.isEmpty()) {
        try (Wire leader = new Wire(broker.host, new Wire.Login(broker.port, "", ""))) {
          for (Partition partition : broker.led) {
            read(leader, partition, tables);
          }
        }
      }
    }
  }

  private static List<Broker> brokers(Wire wire) throws IOException {
    ByteBuffer reply = ask(wire, METADATA, 4, request().putInt(-1).put((byte) 0));
    Map<Integer, Broker> brokers = new TreeMap<>();
    for (int left = reply.getInt(); left > 0; left--) {
      brokers.put(reply.getInt(), new Broker(textIn(reply), reply.getInt(), new ArrayList<>()));
      var _ = textIn(reply); // its rack
    }
    var _ = textIn(reply); // the cluster
    reply.getInt(); // its controller
    for (int topics = reply.getInt(); topics > 0; topics--) {
      requireNoError(reply);
      String topic = textIn(reply);
      boolean isInternal = reply.get() != 0;
      for (int left = reply.getInt(); left > 0; left--) {
        reply.getShort(); // an error may concern only a replica
        Partition partition = new Partition(topic, reply.getInt());
        Broker leader = brokers.get(reply.getInt());
        for (int list = 0; list < 2; list++) { // its replicas, and those in sync
          int bytes = 4 * reply.getInt();
          reply.position(reply.position() + bytes);
        }
        if (!isInternal && leader == null) {
          throw new IOException("a partition of %s has no leader".formatted(topic));
        } else if (!isInternal && leader != null) {
          leader.led.add(partition);
        }
      }
    }
    return List.copyOf(brokers.values());
  }

  private static void read(Wire wire, Partition partition, Tables tables) throws IOException {
    ByteBuffer start = request().putInt(CONSUMER).put(READ_COMMITTED);
    ByteBuffer reply = ask(wire, LIST_OFFSETS, 2, with(partition, start).putLong(EARLIEST));
    skipToAnswer(reply).getLong(); // its time
    long offset = reply.getLong();
    RecordBatches batches = new RecordBatches(partition.topic, tables);
    for (long end = Long.MAX_VALUE; offset < end; ) {
      ByteBuffer fetch =
          request().putInt(CONSUMER).putInt(0).putInt(0).putInt(FETCH_BYTES).put(READ_COMMITTED);
      reply = ask(wire, FETCH, 4, with(partition, fetch).putLong(offset).putInt(FETCH_BYTES));
      skipToAnswer(reply).getLong(); // the high watermark
      end = Math.min(end, reply.getLong());
      for (int left = reply.getInt(); left > 0; left--) {
        batches.aborted(reply.getLong(), reply.getLong());
      }
      reply.getInt(); // the size of the rest
      offset = batches.read(reply).orElse(end);
    }
  }

  private static ByteBuffer request() {
    return ByteBuffer.allocate(512); // the name of a topic has at most 249 bytes
  }

  private static ByteBuffer with(Partition partition, ByteBuffer request) {
    byte[] name = partition.topic.getBytes(StandardCharsets.UTF_8);
    return request
        .putInt(1)
        .putShort((short) name.length)
        .put(name)
        .putInt(1)
        .putInt(partition.index);
  }

  private static ByteBuffer skipToAnswer(ByteBuffer reply) throws IOException {
    reply.getInt();
    var _ = textIn(reply);
    reply.getLong(); // the number of partitions, and the only one
    requireNoError(reply);
    return reply;
  }

  private static void requireNoError(ByteBuffer reply) throws IOException {
    int error = reply.getShort();
    if (error != 0) {
      throw new IOException("it answers with the error " + error);
    }
  }

  private static String textIn(ByteBuffer reply) {
    return Wire.text(reply, Math.max(0, reply.getShort()));
  }

  /** Returns the reply after its correlation id and its throttle time. */
  private static ByteBuffer ask(Wire wire, int api, int version, ByteBuffer request)
      throws IOException {
    wire.out.writeInt(10 + request.position());
    wire.out.writeShort(api);
    wire.out.writeShort(version);
    wire.out.writeInt(0);
    wire.out.writeShort(0); // no client id
    wire.out.write(request.array(), request.arrayOffset(), request.position());
    wire.out.flush();
    return wire.next(wire.in.readInt()).position(8);
  }
}
