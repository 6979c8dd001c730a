package com.example;

import dev.cascade.history.Invocation;
import dev.cascade.models.jvm.Driver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/** Sends five numbers a second, and at the end looks for those that Kafka has confirmed. */
final class Writer {
  private static final TopicPartition PARTITION = new TopicPartition("numbers", 0);

  /** The result of reading the whole partition. */
  record Audit(int confirmed, int lost) {}

  /** Takes the producer's acks, and the bytes of each record's value. */
  public static void main(String[] arguments) throws InterruptedException {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers", "kafka-1:9092,kafka-2:9092,kafka-3:9092",
            "acks", arguments[0],
            "request.timeout.ms", 5000,
            "auto.offset.reset", "earliest");
    Driver.publish(audit(settings, write(settings, new byte[Integer.parseInt(arguments[1])])));
    Thread.sleep(Long.MAX_VALUE); // a state ends with its process
  }

  private static Set<Integer> write(Map<String, Object> settings, byte[] value)
      throws InterruptedException {
    Set<Integer> confirmed = new ConcurrentSkipListSet<>();
    try (var producer =
        new KafkaProducer<>(settings, new IntegerSerializer(), new ByteArraySerializer())) {
      for (int next = 0; !Driver.isEnding(); next++) {
        int number = next;
        Invocation<Object> send = Driver.invoke("send");
        producer.send(
            new ProducerRecord<>(PARTITION.topic(), number, value),
            (place, error) -> {
              if (error == null) {
                confirmed.add(number);
                send.ok();
              } else {
                send.unknown();
              }
            });
        Thread.sleep(200);
      }
    }
    return confirmed;
  }

  private static Audit audit(Map<String, Object> settings, Set<Integer> unread) {
    int confirmed = unread.size();
    try (var consumer =
        new KafkaConsumer<>(settings, new IntegerDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(List.of(PARTITION));
      // With acks=1 the last records are confirmed before a consumer may see them.
      for (boolean isQuiet = false; !isQuiet || consumer.currentLag(PARTITION).orElse(1) > 0; ) {
        var records = consumer.poll(Duration.ofSeconds(2));
        records.forEach(one -> unread.remove(one.key()));
        isQuiet = records.isEmpty();
      }
    }
    return new Audit(confirmed, unread.size());
  }
}
