package dev.cascade.models.manifest;

import static dev.cascade.models.manifest.Trees.put;

import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the Services of a Deployment as its keys, and warns of one that misses its program. */
final class ServiceReader {
  private final Reading reading;
  private final Mapping own;
  private final String name;

  /** The port at which the program takes the requests of models; 0 if it takes none. */
  private final int httpPort;

  /** The containers that run beside the program. */
  private final List<Node> sidecars;

  private Mapping keys;

  /** Creates a reader, given the user's keys and those of the containers. */
  ServiceReader(Reading reading, Mapping own, Mapping keys, List<Tree> sidecars) {
    this.reading = reading;
    this.own = own;
    this.name = Manifest.name(reading.deployment);
    this.httpPort = Node.of(keys).get("config", "httpPort").count(0);
    List<String> names = sidecars.stream().map(sidecar -> Node.of(sidecar).text("name")).toList();
    this.sidecars =
        reading.running().stream().filter(one -> names.contains(one.text("name"))).toList();
    this.keys = keys;
  }

  Mapping read(ServiceList others) {
    List<Node> all = reading.manifest.all("Service", reading.namespace());
    List<Node> selecting =
        new ArrayList<>(all.stream().filter(one -> selects(one, reading)).toList());
    Optional<Node> named = reading.manifest.find("Service", reading.namespace(), name);
    Optional<Node> amiss =
        named
            .or(
                () ->
                    all.stream()
                        .filter(one -> selecting.isEmpty() && isMeantForIt(one))
                        .findFirst())
            .filter(one -> !selecting.contains(one));
    boolean isSelected = amiss.isEmpty() || "true".equals(own.text("selected"));
    amiss.ifPresent(isSelected ? selecting::add : this::selectNothing);
    selecting.forEach(service -> add(service, others));
    if (isSelected && httpPort > 0 && own.get("targetPort") == null) {
      List<Node> virtual = selecting.stream().filter(one -> !isHeadless(one)).toList();
      portOfLoads(named.filter(virtual::contains).map(List::of).orElse(virtual), selecting)
          .ifPresent(this::follow);
    }
    return keys;
  }

  private static boolean selects(Node service, PodTemplate pods) {
    Node selector = service.get("spec", "selector");
    return !selector.entries().isEmpty() && pods.has(selector);
  }

  private static boolean isHeadless(Node service) {
    return service.get("spec", "clusterIP").is("None");
  }

  /** Whether a Service has the program's port as its target, and selects no Deployment. */
  private boolean isMeantForIt(Node service) {
    return httpPort > 0
        && !service.get("spec", "selector").entries().isEmpty()
        && tcpPorts(service).stream().anyMatch(port -> reading.portNumber(port) == httpPort)
        && reading.manifest.deployments().stream()
            .noneMatch(other -> selects(service, () -> other.peek().get("spec", "template")));
  }

  private static List<Node> tcpPorts(Node service) {
    return service.items("spec", "ports").stream().filter(ServiceReader::isTcp).toList();
  }

  private static boolean isTcp(Node port) {
    return port.text("protocol").matches("(TCP)?");
  }

  private void selectNothing(Node service) {
    Node selector = service.get("spec", "selector").or(service);
    set("selected", false, selector);
    reading.problems.notice(
        selector.location(),
        "The Service (%s) selects no pod of the Deployment (%s), so its connections are refused. Maybe mend its selector, or %s if the pods get further labels?"
            .formatted(Manifest.name(service), name, reading.wording.keys("selected: true")));
  }

  /**
   * Loads name no port. They take the one that leads to the program, unless that for HTTP leads
   * nowhere. Empty if they reach the program.
   */
  private Optional<Node> portOfLoads(List<Node> services, List<Node> selecting) {
    List<Node> ports = services.stream().flatMap(one -> tcpPorts(one).stream()).toList();
    List<Node> forHttp = ports.stream().filter(ServiceReader::isForHttp).toList();
    if (forHttp.stream().anyMatch(this::leadsToProgram)) {
      return Optional.empty();
    } else if (ports.stream().anyMatch(this::leadsToProgram)) {
      return forHttp.stream().filter(port -> !isTargetIn(reading.running(), port)).findFirst();
    }
    // Beside a Service for the program, another may be one for metrics.
    boolean isServed =
        selecting.stream().flatMap(one -> tcpPorts(one).stream()).anyMatch(this::leadsToProgram);
    return Stream.concat(
            forHttp.stream(), ports.stream().filter(port -> !isServed || !hasOwnPurpose(port)))
        .findFirst();
  }

  private boolean hasOwnPurpose(Node port) {
    return port.get("port").count(0) != httpPort && isTargetIn(reading.running(), port);
  }

  private static boolean isForHttp(Node port) {
    return port.text("name").equals("http") || port.text("port").equals("80");
  }

  private boolean leadsToProgram(Node port) {
    return targetOf(port) == httpPort;
  }

  private boolean isTargetIn(List<Node> containers, Node port) {
    return containers.stream()
        .flatMap(container -> container.items("ports").stream())
        .anyMatch(declared -> reading.portNumber(declared) == targetOf(port));
  }

  /** An unknown name has its own warning, and a sidecar may be the program's proxy. */
  private void follow(Node port) {
    set("targetPort", targetOf(port), port);
    if (targetOf(port) > 0 && !isTargetIn(sidecars, port)) {
      reading.problems.notice(
          port.location(),
          "The Service leads requests to the port (%s), but the httpPort of (%s) is %d. Maybe mend its targetPort, or %s to bypass it?"
              .formatted(
                  targetOf(port), name, httpPort, reading.wording.keys("targetPort: " + httpPort)));
    }
  }

  private int targetOf(Node port) {
    return Node.of(own).get("ports", port.text("port")).count(reading.portNumber(port));
  }

  private void add(Node service, ServiceList others) {
    service.items("spec", "ports").forEach(this::addPort);
    if (!Manifest.name(service).equals(name)) {
      others.add(service, name, isHeadless(service));
    } else if (isHeadless(service)) {
      set("headless", true, service.get("spec", "clusterIP"));
    } else if (service.get("spec", "externalTrafficPolicy").is("Local")) {
      set("externalTrafficPolicy", "local", service.get("spec", "externalTrafficPolicy"));
    }
    reading.omissions.addUnread(service);
  }

  private void addPort(Node port) {
    if (!isTcp(port)) {
      reading.omissions.add(
          "the %s port %s".formatted(port.text("protocol"), port.text("port")), port);
      return;
    }
    Mapping ports = Trees.below(keys, "ports");
    String number = String.valueOf(reading.number(port, "port").orElse(0));
    int target = reading.portNumber(port);
    String earlier = ports.text(number);
    if (target == 0) {
      reading.problems.notice(
          port.location(),
          "No container has the targetPort (%s) of the Service's port (%s), so its connections are refused. Maybe give that name to a containerPort?"
              .formatted(port.text("targetPort"), number));
    }
    if (earlier != null && !earlier.equals(String.valueOf(target))) {
      if (Trees.below(own, "ports").get(number) == null) {
        reading.refuse(
            port,
            "Two Services lead the port (%s) to different ports (%s and %s), but the services of a deployment share their ports here. Maybe %s?",
            number,
            earlier,
            target,
            reading.wording.keys("ports: {%s: %s}".formatted(number, earlier)));
      }
    } else if (!number.equals("0")) {
      set("ports", put(ports, number, target, port), port);
    }
  }

  private void set(String key, Object value, Node place) {
    keys = put(keys, key, value, place);
  }
}
