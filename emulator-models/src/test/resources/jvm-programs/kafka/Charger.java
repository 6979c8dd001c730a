import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Announces each request, and charges each delivery at a ledger. Its times are Kafka's defaults. */
public class Charger {
  public static void main(String[] servers) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", servers[0], "group.id", "g",
        "auto.offset.reset", "earliest", "enable.auto.commit", false);
    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    producer.partitionsFor("orders");
    HttpServer http = HttpServer.create(new InetSocketAddress(80), 0);
    http.createContext("/", exchange -> {
      producer.send(new ProducerRecord<>("orders", "o-1"));
      producer.flush();
      exchange.sendResponseHeaders(200, -1);
      exchange.close();
    });
    http.start();
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of("orders"));
    while (true) {
      for (var record : consumer.poll(Duration.ofSeconds(1))) {
        URI.create("http://ledger/add?charges").toURL().openStream().close();
        consumer.commitSync();
      }
    }
  }
}
