import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A consumer of KafkaCase: the usual poll loop, which closes on SIGTERM. */
public class Billing {
  public static void main(String[] arguments) throws Exception {
    // Its search for a coordinator would create __consumer_offsets before Shop has placed it.
    Thread.sleep(Math.max(0, 8000 - System.currentTimeMillis() % 3_600_000));
    var closed = new CompletableFuture<Void>();
    var text = new StringDeserializer();
    try (var consumer = new KafkaConsumer<>(System.getProperties(), text, text)) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        consumer.wakeup();
        closed.join();
      }));
      consumer.subscribe(List.of("orders"));
      while (true) {
        for (var record : consumer.poll(Duration.ofSeconds(1))) {
          int id = Integer.parseInt(record.value().strip());
          if (id >= Integer.getInteger("slow.from") && id < Integer.getInteger("slow.until")) {
            Thread.sleep(Long.getLong("slow.ms"));
          }
          int generation = consumer.groupMetadata().generationId();
          System.out.println("processed " + id + " " + record.offset() + " " + generation);
        }
      }
    } catch (WakeupException sigterm) {
      System.out.println("closed");
    } finally {
      closed.complete(null);
    }
  }
}
