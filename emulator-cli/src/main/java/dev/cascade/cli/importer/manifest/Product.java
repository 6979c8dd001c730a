package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.Role;
import dev.cascade.cli.importer.draft.Service;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A database, cache or broker.
 *
 * @param words a pattern for its names in images, schemes of URLs and variables
 * @param port its usual port; 0 if other programs use that too
 */
record Product(String name, Role role, Pattern words, int port) {
  /** A database of an unknown make. */
  static final Product DATABASE = of("", Role.DATABASE, "db|database", 0);

  private static final List<Product> ALL =
      List.of(
          of(
              "postgres",
              Role.DATABASE,
              "postgres(ql)?[0-9]*|pg|pgsql|pghost|postgis|pgvector|pgvecto|pgautoupgrade"
                  + "|timescaledb|spilo",
              5432),
          of("mysql", Role.DATABASE, "mysql|mariadb|percona", 3306),
          of("mongodb", Role.DATABASE, "mongo(db)?", 27017),
          of("sqlserver", Role.DATABASE, "mssql|sqlserver", 1433),
          of("cockroachdb", Role.DATABASE, "cockroach(db)?", 26257),
          of("cassandra", Role.DATABASE, "cassandra|scylla(db)?", 9042),
          of("clickhouse", Role.DATABASE, "clickhouse", 8123),
          of("elasticsearch", Role.DATABASE, "elasticsearch|opensearch", 9200),
          of("dynamodb", Role.DATABASE, "dynamodb", 0),
          of("couchdb", Role.DATABASE, "couchdb", 5984),
          of("influxdb", Role.DATABASE, "influxdb", 0),
          of("neo4j", Role.DATABASE, "neo4j", 7687),
          of("solr", Role.DATABASE, "solr", 8983),
          of("meilisearch", Role.DATABASE, "meilisearch", 7700),
          of("qdrant", Role.DATABASE, "qdrant", 6333),
          of("weaviate", Role.DATABASE, "weaviate", 0),
          of("minio", Role.DATABASE, "minio", 0),
          of("etcd", Role.DATABASE, "etcd", 2379),
          of("zookeeper", Role.DATABASE, "zookeeper", 2181),
          of("redis", Role.CACHE, "rediss?|valkey|keydb|dragonfly(db)?", 6379),
          of("memcached", Role.CACHE, "memcached?", 11211),
          of("rabbitmq", Role.BROKER, "rabbitmq|amqps?", 5672),
          of("kafka", Role.BROKER, "kafka|redpanda", 9092),
          of("nats", Role.BROKER, "nats", 4222),
          of("activemq", Role.BROKER, "activemq|artemis", 61616),
          of("pulsar", Role.BROKER, "pulsar", 6650),
          of("mqtt", Role.BROKER, "mqtts?|mosquitto|emqx", 1883),
          DATABASE);

  /** Words that may follow a product's name in its own image, unlike exporter, ui or operator. */
  private static final Pattern EDITION =
      Pattern.compile(
          "server|stack|cluster|ha|alpine|photon|oss|community|enterprise|ce|local|repmgr|galera"
              + "|xtradb|native|streaming|management|classic|rs|db|debian|ubi[0-9]*|v?[0-9]+");

  private static final Pattern TELEMETRY =
      Pattern.compile(
          "jaeger|zipkin|otel|otlp|opentelemetry|prometheus|statsd|exporter|datadog|newrelic"
              + "|fluent-?(d|bit)|promtail|cadvisor|filebeat|alertmanager|pyroscope|kube-state");

  private static Product of(String name, Role role, String words, int port) {
    return new Product(name, role, Pattern.compile(words), port);
  }

  /** The product that an image runs, or that a name such as orders-redis stands for. */
  static @Nullable Product ofImage(String image) {
    String[] path = repository(image).split("/", -1);
    String last = path[path.length - 1];
    List<String> words =
        words(last.equals("server") && path.length > 1 ? path[path.length - 2] : last);
    Product unknown = null;
    for (int i = words.size() - 1; i >= 0; i--) {
      Product product = ofWords(words.subList(i, i + 1));
      if (DATABASE.equals(product)) {
        unknown = product;
      } else if (product != null) {
        return product;
      } else if (!EDITION.matcher(words.get(i)).matches()) {
        break;
      }
    }
    return unknown;
  }

  /** The product that one of these words names. */
  static @Nullable Product ofWords(List<String> words) {
    return ALL.stream()
        .filter(product -> words.stream().anyMatch(product.words.asMatchPredicate()))
        .findFirst()
        .orElse(null);
  }

  static @Nullable Product ofPort(int port) {
    return ALL.stream().filter(known -> port > 0 && known.port == port).findFirst().orElse(null);
  }

  /** Whether an image or a name is that of a tracer, or a collector of metrics or logs. */
  static boolean isTelemetry(String name) {
    // The word hotel must not count, nor a shop's own invoice-exporter by its name alone.
    String plain = repository(name).replace("hotel", "");
    boolean isOwnExporter =
        plain.endsWith("exporter") && ofWords(words(plain)) == null && !plain.contains("prom");
    String last = plain.substring(plain.lastIndexOf('/') + 1);
    return plain.startsWith("jaegertracing/")
        || plain.contains("/jaegertracing/")
        || plain.startsWith("prom/")
        || plain.contains("/prometheus/")
        || (TELEMETRY.matcher(last).find() && !isOwnExporter);
  }

  /** The lower-case words of a name in any style: DB_HOST, db.host, dbHost. */
  static List<String> words(String name) {
    String parted = name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    return Arrays.stream(parted.split("[^a-z0-9]+")).filter(word -> !word.isEmpty()).toList();
  }

  /** An image's name without tag and digest. */
  static String repository(String image) {
    String name = image.split("@", -1)[0].toLowerCase(Locale.ROOT);
    int colon = name.lastIndexOf(':');
    return colon > name.lastIndexOf('/') ? name.substring(0, colon) : name;
  }

  void applyTo(Service service) {
    service.role = role;
    service.product = name.isEmpty() ? null : name;
  }
}
