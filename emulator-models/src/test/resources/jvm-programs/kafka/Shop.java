import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The producer of KafkaCase. It places the replicas as the model does, and sends on a schedule. */
public class Shop {
  public static void main(String[] arguments) throws Exception {
    Properties settings = System.getProperties();
    var replicas = Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
    try (Admin admin = Admin.create(settings)) {
      var orders = new NewTopic("orders", replicas).configs(Map.of("min.insync.replicas", "2"));
      admin.createTopics(List.of(orders, new NewTopic("__consumer_offsets", replicas))).all().get();
    }
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < Integer.getInteger("records"); i++) {
        int id = i;
        long now = System.currentTimeMillis() % 3_600_000; // a run begins at a full hour
        Thread.sleep(Long.getLong("first.ms") + id * Long.getLong("interval.ms") - now);
        producer.send(
            new ProducerRecord<>("orders", id % replicas.size(), null, "%-1000d".formatted(id)),
            (place, error) -> System.out.println("answered " + id + " " + (error == null)));
      }
    }
  }
}
