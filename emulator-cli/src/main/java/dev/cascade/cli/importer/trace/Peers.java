package dev.cascade.cli.importer.trace;

import dev.cascade.cli.importer.draft.Draft;
import dev.cascade.cli.importer.draft.Role;
import dev.cascade.cli.importer.draft.Service;
import dev.cascade.cli.importer.draft.Shown;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the stores, brokers and other hosts that report no spans, from those of their callers. */
final class Peers {
  /** Hosts that are no store or broker; further ones become one service, as for a crawler. */
  static final int MAX_HOSTS = 30;

  private static final Pattern PRODUCT =
      Pattern.compile(
          "(?<![a-z])(postgres(?:ql)?|mysql|mariadb|mongo(?:db)?|cassandra|elasticsearch|dynamodb|redis|valkey|memcached?)(?![a-z])");
  private static final Pattern RPC = Pattern.compile("/?[\\w.]+/\\w+");
  private final Map<String, Service> traced;
  private final Set<String> deployed;
  private final Map<String, Service> untraced = new LinkedHashMap<>();
  private final Map<String, String> products = new LinkedHashMap<>();
  private final Map<String, Set<String>> answering = new LinkedHashMap<>();
  private final Set<String> namedByProduct = new TreeSet<>();

  private final Hosts hosts;
  private int otherHosts;

  Peers(Map<String, Service> traced, Set<String> deployed, Collection<List<Span>> traces) {
    this.hosts = new Hosts(traced, deployed, traces);
    this.deployed = deployed;
    this.traced = traced;
  }

  /** The database or cache that a span calls, if it shows one. */
  @Nullable Service store(Span span) {
    Tags tags = span.tags;
    String peer = peer(span);
    String product = storeProduct(span);
    if (product.isEmpty() && span.kind == Span.Kind.CLIENT && !isRequest(span)) {
      product = productIn(peer);
      // A service does not call itself without a request: Zipkin's SQL drivers name the schema.
      boolean isSchema = tags.get(Tag.PEER).equals(span.service) && productIn(span.name).isEmpty();
      if (product.isEmpty() && (isSchema || (!peer.isEmpty() && Operations.isSql(span.name)))) {
        product = "sql";
      }
    }
    if (product.isEmpty()
        && !isRequest(span)
        && !tags.has(Tag.BROKER)
        && !productIn(span.name).isEmpty()) {
      product = productIn(span.name);
      if (peer.isEmpty()) {
        peer = deployedStore(span.service, product);
        product = peer.isEmpty() ? "" : product;
      }
    }
    if (product.isEmpty()) {
      return null;
    }
    String kind = product.equals("sql") ? "db" : product;
    if (peer.isEmpty()) {
      peer = kind;
      namedByProduct.add(peer);
    }
    // A schema often has the name of a service.
    boolean isTaken =
        traced.containsKey(peer) && (peer.equals(span.service) || productIn(peer).isEmpty());
    return mark(service(isTaken ? peer + "-" + kind : peer), product);
  }

  /** The deployed store that is named after a caller or its product, or empty. */
  private String deployedStore(String caller, String product) {
    String stem = caller.replaceFirst("-service$", "");
    return Stream.of(caller + "-" + product, stem + "-" + product, product + "-" + stem, product)
        .filter(deployed::contains)
        .findFirst()
        .orElse("");
  }

  /** The product that a span's tags name; sql if they only show a statement, or else empty. */
  String storeProduct(Span span) {
    Tags tags = span.tags;
    if (tags.has(Tag.CASSANDRA)) {
      return "cassandra";
    }
    if (!tags.has(Tag.STORE) && !tags.has(Tag.STATEMENT)) {
      return "";
    }
    String system = tags.get(Tag.STORE).toLowerCase(Locale.ROOT);
    String known =
        productIn(
            system.isEmpty() || system.endsWith("sql")
                ? system + " " + tags.get(Tag.PEER)
                : system);
    return !known.isEmpty()
        ? known
        : system.isEmpty() || system.equals("other_sql")
            ? "sql"
            : hosts.allowed(Services.printable(tags.get(Tag.STORE)));
  }

  /** The known store that a text names as a word, or empty. */
  String productIn(String text) {
    return products.computeIfAbsent(
        text,
        unused -> {
          Matcher word = PRODUCT.matcher(text.toLowerCase(Locale.ROOT));
          String product = word.find() ? word.group(1) : "";
          return switch (product) {
            case "postgresql" -> "postgres";
            case "mongo" -> "mongodb";
            case "memcache" -> "memcached";
            case "valkey" -> "redis";
            case "mariadb" -> "mysql";
            default -> product;
          };
        });
  }

  /** Makes a service a store of this product. */
  Service mark(Service service, String product) {
    if (service.product == null) {
      service.role = List.of("redis", "memcached").contains(product) ? Role.CACHE : Role.DATABASE;
      service.product = product.equals("sql") ? null : product;
    }
    return service;
  }

  /**
   * The broker of a message, if its span names one. Its nodes have many names, so these are
   * aliases.
   */
  @Nullable Service broker(Span span) {
    String system = span.tags.get(Tag.BROKER).toLowerCase(Locale.ROOT);
    String peer = peer(span);
    boolean isMessage = span.kind == Span.Kind.PRODUCER || span.kind == Span.Kind.CONSUMER;
    if (system.isEmpty() && (!isMessage || !span.tags.has(Tag.PEER) || traced.containsKey(peer))) {
      return null;
    }
    String name =
        system.isEmpty() ? peer : hosts.allowed(Services.printable(span.tags.get(Tag.BROKER)));
    boolean isTaken = traced.containsKey(name) || name.equals(productIn(name));
    Service broker = service(isTaken ? name + "-broker" : name);
    broker.role = Role.BROKER;
    broker.product =
        !system.isEmpty() || List.of("kafka", "rabbitmq").contains(name) ? name : broker.product;
    if (!isTaken && !peer.isEmpty() && !peer.equals(name) && !traced.containsKey(peer)) {
      broker.aliases.add(peer);
    }
    return broker;
  }

  /** Learns that the host which a client span names leads to a service. */
  void answered(Span client, String service) {
    answering.computeIfAbsent(peer(client), unused -> new TreeSet<>()).add(service);
  }

  /** The service that a client span names, if it names another one than its own. */
  @Nullable Service server(Span span) {
    String peer = peer(span);
    if (peer.isEmpty() || peer.equals(span.service)) {
      return null;
    }
    Set<String> known = answering.get(peer);
    if (known != null && known.size() == 1 && !traced.containsKey(peer)) {
      return service(known.iterator().next());
    }
    boolean isNew = !traced.containsKey(peer) && !untraced.containsKey(peer);
    return service(isNew && ++otherHosts > MAX_HOSTS ? "other-hosts" : peer);
  }

  /** The name of the other side of a client span; empty if it has only an address. */
  String peer(Span span) {
    if (span.peer == null) {
      span.peer = hosts.of(span);
    }
    return span.peer;
  }

  /** Whether a span shows a request by HTTP or RPC. */
  static boolean isRequest(Span span) {
    return !span.tags.first(Tag.METHOD, Tag.URL, Tag.PATH, Tag.RPC_METHOD).isEmpty()
        || RPC.matcher(span.name).matches();
  }

  Service service(String name) {
    Service service = traced.get(name);
    if (service == null) {
      service = untraced.computeIfAbsent(name, Service::new);
      service.isExternal = true;
      service.aliases.addAll(hosts.aliasesOf(name));
    }
    return service;
  }

  /** Says which names are made up. */
  void report(Draft draft) {
    if (!namedByProduct.isEmpty()) {
      draft.note(
          Draft.Note.Kind.GAP,
          "",
          "The spans name no host for %s, so all callers of a product share one instance.",
          Shown.names(namedByProduct));
    }
    hosts.report(draft);
    if (otherHosts > MAX_HOSTS) {
      draft.note("", "Called hosts beyond the first %d are joined as other-hosts.", MAX_HOSTS);
    }
  }
}
