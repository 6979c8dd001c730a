package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.Facility;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import java.util.List;

/** A host that reads the logs of gossip agents, for experiments. */
public final class LogModel implements Model<LogConfig> {
  private static final String PROCESS = "reader";

  private static final String TEMPLATE = "reader";

  @Override
  public String name() {
    return "gossip-log";
  }

  @Override
  public String summary() {
    return "Reads the logs of gossip agents, and measures failure detection time.";
  }

  @Override
  public Class<LogConfig> configType() {
    return LogConfig.class;
  }

  @Override
  public void place(Placement<LogConfig> placement) {
    List<String> pool = placement.config().pool();
    placement.template(TEMPLATE, HostSpec.cores(1), boot -> boot(boot, pool));
    placement.serves(TEMPLATE, PROCESS);
    placement.replicas(TEMPLATE);
  }

  private static void boot(Boot boot, List<String> pool) {
    List<Address> members = pool.stream().flatMap(entry -> boot.addresses(entry).stream()).toList();
    boot.start(PROCESS, LogReader.spec(members));
  }

  @Override
  public List<Reference> references(LogConfig config) {
    return config.pool().stream().map(entry -> Reference.to(entry, "gossip")).toList();
  }

  @Override
  public List<Facility> unused(String entry, LogConfig config, Surroundings others) {
    return List.of(Facility.values());
  }

  @Override
  public Offer offer(String entry, LogConfig config, Surroundings others) {
    return Offer.NOTHING.lenient();
  }

  @Override
  public List<MetricInfo> metrics() {
    return LogReader.METRICS;
  }
}
