import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Produces ten records a second, and then reads them in a consumer group. */
public class Client {
  public static void main(String[] servers) throws Exception {
    long start = System.currentTimeMillis();
    Map<String, Object> settings =
        Map.of("bootstrap.servers", servers[0], "group.id", "g", "auto.offset.reset", "earliest");
    Thread.sleep(8000);
    try (Admin admin = Admin.create(settings)) {
      admin.createTopics(List.of(new NewTopic("t", 1, (short) 3))).all().get();
    }
    Set<String> unread = ConcurrentHashMap.newKeySet();
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; System.currentTimeMillis() < start + 95_000; i++) {
        String value = "v" + i;
        producer.send(
            new ProducerRecord<>("t", value),
            (place, error) -> {
              if (error == null) unread.add(value);
            });
        Thread.sleep(100);
      }
    }
    int confirmed = unread.size();
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("t"));
      while (System.currentTimeMillis() < start + 115_000) {
        consumer.poll(Duration.ofSeconds(1)).forEach(read -> unread.remove(read.value()));
      }
    }
    assert confirmed > 0 && unread.isEmpty() : "lost " + unread.size() + " of " + confirmed;
    System.out.println("served " + confirmed);
  }
}
