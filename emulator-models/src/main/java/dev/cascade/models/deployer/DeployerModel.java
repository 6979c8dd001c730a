package dev.cascade.models.deployer;

import dev.cascade.models.consul.ClientAgents;
import dev.cascade.models.consul.ConsulModel;
import dev.cascade.models.vault.VaultConfig;
import dev.cascade.models.vault.VaultModel;
import dev.cascade.node.Action;
import dev.cascade.node.Demand;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import java.util.List;

/** A deployment engine on a host of its own. */
public final class DeployerModel implements Model<DeployerConfig> {
  static final String PROCESS = "deployer";

  private static final String TEMPLATE = "deployer";

  @Override
  public String name() {
    return "deployer";
  }

  @Override
  public String summary() {
    return "A deployment engine that needs Consul and Vault for each new instance.";
  }

  @Override
  public Class<DeployerConfig> configType() {
    return DeployerConfig.class;
  }

  @Override
  public void place(Placement<DeployerConfig> placement) {
    if (placement.replicas() != 1) {
      throw new IllegalArgumentException(
          "The replicas (%d) of a deployer must be 1: each would deploy the same clusters."
              .formatted(placement.replicas()));
    }
    DeployerConfig config = placement.config();
    placement.template(
        TEMPLATE,
        HostSpec.cores(1),
        boot ->
            boot.start(
                PROCESS,
                Deployer.spec(
                    config, boot.addresses(config.consul()), boot.addresses(config.vault()))));
    placement.serves(TEMPLATE, PROCESS);
    placement.replicas(TEMPLATE);
  }

  @Override
  public List<Reference> references(DeployerConfig config) {
    return List.of(
        Reference.to(config.consul(), ConsulModel.NAME),
        Reference.to(config.vault(), VaultModel.NAME));
  }

  @Override
  public void check(String entry, DeployerConfig config, Surroundings others) {
    ClientAgents.checkServers(entry, config.consul(), others);
    boolean isThere = others.configs(VaultConfig.class).containsKey(config.vault());
    if (isThere && others.replicas(config.vault()) == 0) {
      others.problem(
          entry,
          config.vault(),
          "The entry (%s) has no servers, as its replicas are 0. Maybe 3?"
              .formatted(config.vault()));
    }
  }

  @Override
  public List<Demand> demands(DeployerConfig config, int replicas) {
    double tokens = config.rate().perSecond() * replicas;
    return List.of(
        new Demand(
            config.vault(), VaultModel.CREATE_TOKEN, tokens, tokens * config.calls().tries()));
  }

  @Override
  public List<Action<DeployerConfig, ?>> actions() {
    return List.of(new DeployAction());
  }

  @Override
  public List<Facility> unused(String entry, DeployerConfig config, Surroundings others) {
    return List.of(Facility.values());
  }

  @Override
  public Offer offer(String entry, DeployerConfig config, Surroundings others) {
    return Offer.NOTHING.lenient();
  }

  @Override
  public List<MetricInfo> metrics() {
    return DeployerMeter.METRICS;
  }

  @Override
  public List<EventInfo> events() {
    return DeployerMeter.EVENTS;
  }
}
