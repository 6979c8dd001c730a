package dev.cascade.os.decode;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Reads the fields of a Kafka message in one version. Malformed ones cause an underflow. */
final class KafkaFields {
  private static final int UUID_BYTES = 16;

  final ByteBuffer bytes;
  final int version;
  private final boolean isFlexible;
  private final boolean hasTopicIds;

  KafkaFields(ByteBuffer bytes, KafkaApis.Layout layout, int version) {
    this.bytes = bytes;
    this.version = version;
    this.isFlexible = version >= layout.flexibleVersion;
    this.hasTopicIds = version >= layout.topicIdVersion;
  }

  void skip(long count) {
    if (count < 0 || count > bytes.remaining()) {
      throw new BufferUnderflowException();
    }
    bytes.position(bytes.position() + (int) count);
  }

  /** Skips fields that a version has added. */
  void skipSince(int firstVersion, int count) {
    skip(version >= firstVersion ? count : 0);
  }

  /** Reads the length of an array or of records; 0 for null. */
  int count() {
    return Math.max(0, isFlexible ? varint() - 1 : bytes.getInt());
  }

  String string() {
    int length = isFlexible ? count() : Math.max(0, bytes.getShort());
    skip(length);
    return StandardCharsets.UTF_8.decode(bytes.slice(bytes.position() - length, length)).toString();
  }

  void skipString() {
    var unused = string();
  }

  /** Returns a topic's name; empty if the message has only its id. */
  String topic() {
    skip(hasTopicIds ? UUID_BYTES : 0);
    return hasTopicIds ? "" : string();
  }

  void skipTopic() {
    var unused = topic();
  }

  /** Skips the tagged fields at the end of a structure. */
  void skipTags() {
    var unused = hasTag(0);
  }

  /** The same; returns whether this one is among them. */
  boolean hasTag(int tag) {
    boolean isFound = false;
    for (int left = isFlexible ? varint() : 0; left > 0; left--) {
      isFound |= varint() == tag;
      skip(varint());
    }
    return isFound;
  }

  /** Reads an array of structures. */
  void each(Runnable fields) {
    for (int left = count(); left > 0; left--) {
      fields.run();
      skipTags();
    }
  }

  /** Reads an array of topics, with an array of partitions in each. */
  void eachPartition(Runnable fields) {
    each(
        () -> {
          skipTopic();
          each(fields);
        });
  }

  private int varint() {
    int value = 0;
    for (int shift = 0; shift < Integer.SIZE; shift += 7) {
      byte next = bytes.get();
      value |= (next & 0x7f) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new BufferUnderflowException();
  }
}
