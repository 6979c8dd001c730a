package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.Role;
import dev.cascade.cli.importer.draft.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A workload or a compose service, with the settings that may name its calls. */
final class Program {
  private static final Pattern CLIENT =
      Pattern.compile("\\b(psql|pg_dump(all)?|mysqldump|mongodump|redis-cli|kafka-topics|mc)\\b");
  private static final Pattern SERVER =
      Pattern.compile("(redis|valkey)-server|mongod\\b|mysqld\\b|entrypoint|\\bserver\\b|/run\\b");
  private static final Pattern PROXY =
      Pattern.compile(
          "nginx|openresty|caddy|traefik|haproxy|envoy|httpd|varnish|kong|pgbouncer|pgpool|pgcat");

  /** Words of proxies that applications have in their names too. */
  private static final Pattern GO_BETWEEN = Pattern.compile("proxy|gateway");

  final Service service;
  final String namespace;
  final Node place;
  final List<Setting> settings = new ArrayList<>();

  /** Whether it collects traces, metrics or logs, and so is on no request's path. */
  boolean isTelemetry;

  /** Whether the files show that it accepts connections. */
  boolean listens;

  private boolean isProxy;

  Program(Service service, String namespace, Node place) {
    this.service = service;
    this.namespace = namespace;
    this.place = place;
  }

  /**
   * Finds the role by the image, or else by the port.
   *
   * @param ports those of the container, without those for metrics
   */
  void identify(String image, String command, List<Integer> ports) {
    String repository = Product.repository(image);
    listens |= !ports.isEmpty();
    isTelemetry = Product.isTelemetry(image);
    String name = repository.substring(repository.lastIndexOf('/') + 1);
    isProxy = PROXY.matcher(name).find();
    Product product = Product.ofImage(image);
    if ((product == null || product.equals(Product.DATABASE)) && ports.size() == 1) {
      Product byPort = Product.ofPort(ports.get(0));
      // Many programs happen to listen on a port such as 9092; the name must agree.
      boolean isStore = product != null || Product.ofImage(service.name) != null;
      product = byPort != null && isStore ? byPort : product;
    }
    boolean isClient =
        !listens && CLIENT.matcher(command).find() && !SERVER.matcher(command).find();
    if (product != null
        && !isClient
        && !isProxy
        && !GO_BETWEEN.matcher(name).find()
        && !isTelemetry) {
      product.applyTo(service);
    }
  }

  /** Whether its settings are its own. A proxy often gets the variables of its application. */
  boolean hasStack() {
    return !isProxy && !isTelemetry;
  }

  /** Whether it is a database, cache or broker. */
  boolean isStore() {
    return service.role != Role.SERVER && service.role != Role.WORKER;
  }

  /** Whether requests from outside that reach it belong to the system's load. */
  boolean takesLoad() {
    return !isStore() && !isTelemetry;
  }
}
