import com.typesafe.config.ConfigFactory;
import io.grpc.*;
import io.grpc.stub.ClientCalls;
import java.io.*;
import java.net.InetAddress;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;
import org.apache.pekko.actor.typed.*;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.*;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.*;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.javadsl.RestartSource;

/** Passes each order through gRPC into the journal, and from the read journal through Kafka. */
public class Orders {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final String SETTINGS =
      """
      pekko.actor.provider = cluster
      pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
      pekko.persistence.journal.plugin = jdbc-journal
      pekko.persistence.snapshot-store.plugin = jdbc-snapshot-store
      slick {
        profile = "slick.jdbc.PostgresProfile$"
        db { url = "%s", user = shop, driver = org.postgresql.Driver, numThreads = 2, maxConnections = 2 }
      }
      jdbc-journal.slick = ${slick}
      jdbc-snapshot-store.slick = ${slick}
      jdbc-read-journal.slick = ${slick}
      """;

  record Place(String item, ActorRef<String> replyTo) {}

  static class Book extends EventSourcedBehavior<Place, String, Integer> {
    Book(String host) {
      super(PersistenceId.ofUniqueId(host), SupervisorStrategy.restartWithBackoff(SECOND, SECOND, 0));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Place, String, Integer> commandHandler() {
      return (count, place) -> {
        String order = place.item() + "#" + count;
        return Effect().persist(order).thenReply(place.replyTo(), next -> order);
      };
    }

    @Override
    public EventHandler<Integer, String> eventHandler() {
      return (count, order) -> count + 1;
    }

    @Override
    public Set<String> tagsFor(String order) {
      return Set.of(persistenceId().id());
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(4, 1);
    }
  }

  static class Text implements MethodDescriptor.Marshaller<String> {
    @Override
    public InputStream stream(String text) {
      return new ByteArrayInputStream(text.getBytes());
    }

    @Override
    public String parse(InputStream in) {
      return new Scanner(in).next();
    }
  }

  /** Takes the addresses of the database, of Kafka and of the gRPC server. */
  public static void main(String[] servers) throws Exception {
    String host = InetAddress.getLocalHost().getHostName();
    var config = ConfigFactory.load(ConfigFactory.parseString(SETTINGS.formatted(servers[0])));
    ActorSystem<Place> system = ActorSystem.create(new Book(host), "orders", config);
    Map<String, Object> kafka = Map.of("bootstrap.servers", servers[1], "auto.offset.reset", "earliest");
    publish(system, host, kafka);
    new Thread(() -> consume(host, kafka)).start();
    place(system, host, ManagedChannelBuilder.forTarget(servers[2]).usePlaintext().build());
  }

  private static void place(ActorSystem<Place> system, String host, Channel channel) throws InterruptedException {
    var echo =
        MethodDescriptor.newBuilder(new Text(), new Text())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("echo/echo")
            .build();
    while (true) {
      try {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.SECONDS);
        String item = ClientCalls.blockingUnaryCall(channel, echo, options, host);
        CompletionStage<String> order = AskPattern.ask(system, replyTo -> new Place(item, replyTo), SECOND, system.scheduler());
        System.out.println("placed " + order.toCompletableFuture().get());
      } catch (StatusRuntimeException | ExecutionException failed) {
        System.out.println(failed);
      }
      Thread.sleep(1000);
    }
  }

  private static void publish(ActorSystem<?> system, String host, Map<String, Object> kafka) {
    var producer = new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer());
    var journal = PersistenceQuery.get(system).getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier());
    RestartSource.withBackoff(RestartSettings.create(SECOND, SECOND, 0), () -> journal.eventsByTag(host, Offset.noOffset()))
        .runForeach(stored -> producer.send(new ProducerRecord<>(host, (String) stored.event())), system);
  }

  private static void consume(String host, Map<String, Object> kafka) {
    var consumer = new KafkaConsumer<>(kafka, new StringDeserializer(), new StringDeserializer());
    consumer.assign(List.of(new TopicPartition(host, 0)));
    while (true) {
      consumer.poll(SECOND).forEach(read -> System.out.println("consumed " + read.value()));
    }
  }
}
