package dev.cascade.analysis;

import dev.cascade.engine.census.Census;
import dev.cascade.engine.census.Census.Row;
import dev.cascade.engine.census.Sign;
import dev.cascade.engine.census.Sign.Place;
import dev.cascade.engine.census.Sign.What;
import dev.cascade.engine.census.Tallies;
import dev.cascade.node.Reference;
import dev.cascade.scenario.graph.SystemGraph;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A run's census, read by the nodes of its graph and by the routes of its messages. */
final class Flows {
  private final RunSeries run;
  private final Census census;
  private final List<Route> relays = new ArrayList<>();
  private final Map<Place, String> nodes = new LinkedHashMap<>();
  private final Map<Route, List<Row>> byRoute = new LinkedHashMap<>();
  private final Map<Place, List<Row>> inbound = new LinkedHashMap<>();
  private final Map<Place, List<Row>> outbound = new LinkedHashMap<>();

  /** The messages of one subject between two places, with their outcomes. */
  record Route(Place from, Place to, String subject) {
    static Route of(Sign sign) {
      return new Route(sign.at(), sign.other(), Tallies.unnumbered(sign.subject()));
    }
  }

  Flows(RunSeries run) {
    this.run = run;
    this.census = run.result().recording().census();
    for (Row row : census.rows()) {
      Sign sign = row.sign();
      node(sign.at());
      node(sign.other());
      byRoute.computeIfAbsent(Route.of(sign), any -> new ArrayList<>()).add(row);
      if (sign.what() == What.RELAYED) {
        relays.add(Route.of(sign));
      }
      if (List.of(What.SENT, What.ASKED, What.FORWARDED).contains(sign.what())) {
        inbound.computeIfAbsent(sign.other(), any -> new ArrayList<>()).add(row);
        outbound.computeIfAbsent(sign.at(), any -> new ArrayList<>()).add(row);
      }
    }
  }

  Census census() {
    return census;
  }

  /** The workload after which a process is named, or else its entry. */
  String node(Place place) {
    return nodes.computeIfAbsent(
        place,
        any -> {
          String program = place.process().split("\\.", -1)[0];
          return run.graph().nodes().stream()
              .filter(
                  node ->
                      !node.label().equals(node.name())
                          && (program.equals(node.label())
                              || program.equals("pod-" + node.label())))
              .max(Comparator.comparing(node -> Reference.owner(node.name()).equals(place.entry())))
              .map(SystemGraph.Node::name)
              .orElse(place.entry());
        });
  }

  List<Place> places(String node) {
    return nodes.entrySet().stream()
        .filter(one -> one.getValue().equals(node))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The name of a node in a line: a workload's has no cluster. */
  String label(String node) {
    String label = Objects.requireNonNullElse(Reference.service(node), node);
    return run.graph().nodes().stream().filter(one -> one.label().equals(label)).count() > 1
        ? node
        : label;
  }

  /** The name of the entry, workload or sidecar of a process. */
  String owner(Place place) {
    int sidecar = place.process().indexOf('.');
    return label(node(place))
        + (sidecar < 0 || node(place).equals(place.entry())
            ? ""
            : place.process().substring(sidecar));
  }

  /** As {@link #owner}, with the process unless that has most of its entry's messages. */
  String name(Place place) {
    long all = places(node(place)).stream().mapToLong(this::messages).sum();
    return !node(place).equals(place.entry()) || 2 * messages(place) > all
        ? owner(place)
        : place.entry() + "/" + place.process();
  }

  private long messages(Place place) {
    Window ever = new Window(0, Long.MAX_VALUE);
    return ever.count(into(place)) + ever.count(from(place));
  }

  List<Row> into(Place place) {
    return inbound.getOrDefault(place, List.of());
  }

  List<Row> into(String node) {
    return places(node).stream().flatMap(place -> into(place).stream()).toList();
  }

  List<Row> from(Place place) {
    return outbound.getOrDefault(place, List.of());
  }

  /** The rows of some sorts on the route of a sign. */
  List<Row> along(Sign sign, What... sorts) {
    return byRoute.getOrDefault(Route.of(sign), List.of()).stream()
        .filter(row -> List.of(sorts).contains(row.sign().what()))
        .toList();
  }

  /** The place that requests were sent to, and then those that they were passed on to. */
  List<Place> servers(Sign request, Window window) {
    String subject = Route.of(request).subject();
    List<Place> behind = new ArrayList<>(List.of(request.other()));
    for (int i = 0; i < behind.size(); i++) {
      for (Route relay : relays) {
        if (relay.from().equals(behind.get(i))
            && relay.subject().equals(subject)
            && !behind.contains(relay.to())) {
          behind.add(relay.to());
        }
      }
    }
    return Stream.concat(
            Stream.of(request.other()),
            from(request.at()).stream()
                .filter(
                    row ->
                        row.sign().what() == What.FORWARDED
                            && behind.contains(row.sign().other())
                            && row.sign().subject().equals(request.subject())
                            && window.count(List.of(row)) > 0)
                .map(row -> row.sign().other()))
        .distinct()
        .toList();
  }

  /** The first attempts that a proxy passed on as these. */
  List<Row> askedFor(Sign forwarded, Window window) {
    return from(forwarded.at()).stream()
        .filter(
            row ->
                row.sign().what() == What.ASKED
                    && !row.sign().repeats()
                    && row.sign().subject().equals(forwarded.subject())
                    && servers(row.sign(), window).contains(forwarded.other()))
        .toList();
  }

  /** The places that a place asks, or gets messages from. */
  List<Place> peers(Place place) {
    return Stream.concat(
            into(place).stream().map(row -> row.sign().at()),
            from(place).stream()
                .filter(row -> row.sign().what() != What.SENT)
                .map(row -> row.sign().other()))
        .distinct()
        .toList();
  }
}
