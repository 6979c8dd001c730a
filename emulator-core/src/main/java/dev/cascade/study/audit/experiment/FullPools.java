package dev.cascade.study.audit.experiment;

import dev.cascade.node.Presets;
import dev.cascade.node.Profile;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Change;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import dev.cascade.study.audit.system.Phrases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Derives the experiments that fill the pools of a database's clients, where these add up to more
 * connections than it allows. The sum only chooses the experiment; its run decides.
 */
public final class FullPools {
  /** Time by which queries get longer; with more load, that fills the pools. */
  private static final double EXTRA_SECONDS = 2;

  /** Queries under way, as a multiple of the database's limit. */
  private static final double OVERLOAD = 2;

  /** Beyond this many queries a second, runs get long. */
  private static final double MAX_PER_SECOND = 500;

  /** Our choice: the share of a database's connections that pools may take; operators need some. */
  private static final double ROOM = 0.9;

  private final Outline outline;
  private final Part database;

  /** The connections that one replica of each client may open. */
  private final Map<Part, Double> clients = new LinkedHashMap<>();

  public FullPools(Outline outline, Part database) {
    this.outline = outline;
    this.database = database;
    for (Part client : outline.parts.values()) {
      Map<String, Double> pools = new TreeMap<>();
      for (CallSite site : outline.calls) {
        Setting pool = site.call().get(Key.CONNECTION_POOL);
        if (site.caller().equals(client.name())
            && pool.isGiven()
            && outline.callees(site).contains(database)) {
          pools.put(
              pool.get(Key.NAME).isGiven() ? pool.get(Key.NAME).text() : pool.path,
              pool.get(Key.MIN_IDLE).isGiven()
                  ? client.processes() * pool.get(Key.MAX_CONNECTIONS).number(0)
                  : Math.min(
                      atOnce(client),
                      client.processes() * pool.get(Key.MAX_CONNECTIONS).number(0)));
        }
      }
      double each = pools.values().stream().mapToDouble(size -> size).sum();
      // A client without a limit is no pool that somebody has sized.
      if (each > 0 && each < Presets.NO_LIMIT) {
        clients.put(client, each);
      }
    }
  }

  /** The work that one replica has under way at most; a server that gets no requests runs jobs. */
  private double atOnce(Part client) {
    return client.kind() == Profile.Kind.SERVER && !outline.isCalled(client)
        ? Math.max(1, client.config().get(Key.JOBS).items().size())
        : client.slots() / Math.max(1, client.replicas());
  }

  private static int surge(Part part) {
    Setting surge = part.outer().get(Key.ROLLING_UPDATE).get(Key.MAX_SURGE);
    if (!part.isPod() || part.outer().get(Key.KIND).text().equals("StatefulSet")) {
      return 0;
    }
    double given = surge.number(0);
    return (int)
        Math.ceil(
            surge.text().endsWith("%")
                ? part.mostReplicas() * given / 100
                : given < 1 ? part.mostReplicas() * given : given);
  }

  private double connections(boolean isRollingOut) {
    return clients.entrySet().stream()
        .mapToDouble(
            one ->
                one.getValue()
                    * (one.getKey().mostReplicas() + (isRollingOut ? surge(one.getKey()) : 0)))
        .sum();
  }

  private boolean needsRollout() {
    return connections(false) <= database.slots();
  }

  /** The sum in words. */
  public String words() {
    boolean isRollingOut = needsRollout();
    return "%s may open %.0f connections%s, and %s allows %.0f."
        .formatted(
            Phrases.list(
                clients.entrySet().stream()
                    .map(
                        one ->
                            "%s (%d × %.0f)"
                                .formatted(
                                    one.getKey().label(),
                                    one.getKey().mostReplicas()
                                        + (isRollingOut ? surge(one.getKey()) : 0),
                                    one.getValue()))
                    .toList()),
            connections(isRollingOut),
            isRollingOut ? " in a rollout" : "",
            database.label(),
            database.slots());
  }

  /** Pools that fit at the most pods of a rollout, or else a database that allows their sum. */
  public List<Change> changes() {
    double share = ROOM * database.slots() / connections(true);
    Change smaller = new Change("");
    for (CallSite site : outline.calls) {
      Part client = outline.parts.get(site.caller());
      Double each = clients.get(client);
      Setting pool = site.call().get(Key.CONNECTION_POOL);
      if (client != null
          && each != null
          && pool.isGiven()
          && outline.callees(site).contains(database)) {
        double own = Math.min(pool.get(Key.MAX_CONNECTIONS).number(0), each / client.processes());
        long size = Math.max(1, (long) (share * own));
        smaller.set(pool.get(Key.MAX_CONNECTIONS), size);
        if (pool.get(Key.MIN_IDLE).number(0) > size) {
          smaller.set(pool.get(Key.MIN_IDLE), size);
        }
      }
    }
    long allowed = (long) Math.ceil(connections(true) / ROOM);
    return List.of(
        new Change(
            "pools of %s connections in %s"
                .formatted(
                    Phrases.list(smaller.values().values().stream().distinct().toList()),
                    Phrases.labels(List.copyOf(clients.keySet()))),
            smaller.values()),
        new Change("%d connections in %s".formatted(allowed, database.label()))
            .set(database.config().get(Key.MAX_CONNECTIONS), allowed));
  }

  /** The experiment; empty if the pools fit, or no load can be raised to fill them. */
  Optional<Experiment> experiment(SingleExperiments loads) {
    double perSecond = outline.perSecond(database);
    if (connections(true) <= database.slots() || perSecond == 0 || !database.takesSlowdown()) {
      return Optional.empty();
    }
    double wanted =
        Math.max(perSecond, Math.min(MAX_PER_SECOND, OVERLOAD * database.slots() / EXTRA_SECONDS));
    List<Trigger> triggers = new ArrayList<>();
    triggers.add(
        new Trigger(
            "slow",
            database.name(),
            null,
            Map.of("extra", Timetable.text(OVERLOAD * database.slots() / wanted)),
            Timetable.FAULT));
    if (wanted > perSecond) {
      triggers.addAll(loads.load(wanted / perSecond, Timetable.FAULT, Map.of()).triggers());
    }
    for (Part client : clients.keySet()) {
      Setting least = client.outer().get(Key.HPA).get(Key.MIN_REPLICAS);
      if (client.mostReplicas() > client.replicas()) {
        triggers.add(
            RoutineOperations.release(client, Map.of(least, String.valueOf(client.mostReplicas())))
                .told("%s is at its %d pods".formatted(client.label(), client.mostReplicas())));
      }
      if (needsRollout() && surge(client) > 0) {
        triggers.add(new Trigger("rollout", client.name(), null, Map.of(), 0));
      }
    }
    return Optional.of(
        new Experiment(Experiment.Family.FULL_POOLS, List.of(database.name()), triggers));
  }
}
