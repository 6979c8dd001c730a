package dev.cascade.engine;

import dev.cascade.engine.host.Template;
import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.Env;
import dev.cascade.node.HostInfo;
import dev.cascade.node.HostSpec;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.SessionLimit;
import dev.cascade.node.internal.MovingName;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects what an entry declares, in one shard. */
public final class EntryPlacement {
  private final @Nullable Shard shard;
  private final Entry entry;
  private final List<HostInfo> hosts;

  /**
   * Creates a collector for a shard.
   *
   * @param shard null to collect only the hosts
   * @param hosts receives the initial hosts
   */
  public EntryPlacement(@Nullable Shard shard, Entry entry, List<HostInfo> hosts) {
    this.shard = shard;
    this.entry = entry;
    this.hosts = hosts;
  }

  /** Whether this is the initial release; later releases only change how hosts boot. */
  private boolean isFirst() {
    return entry.release().isEmpty();
  }

  /** Lets callers learn that each connection to the entry or to a service of it holds a slot. */
  public void sessions(String name, SessionLimit limit) {
    if (shard != null) {
      shard.directory().sessions(name, limit);
    }
  }

  /** Places a user's model in a search, where its real calls are emulated or refused. */
  public void watchingRealCalls(Runnable placing) {
    if (shard == null) {
      placing.run();
    } else {
      shard.guard().watchRealCalls(placing);
    }
  }

  /** Returns the placement for a model with this configuration. */
  public <C> Placement<C> with(C config) {
    return new View<>(() -> config);
  }

  /** Returns the placement for code without a model or configuration. */
  Placement<Void> without() {
    return new View<>(
        () -> {
          throw new IllegalStateException("The entry (" + entry.name() + ") has no configuration.");
        });
  }

  final class View<C> implements Placement<C> {
    private final java.util.function.Supplier<C> config;

    View(java.util.function.Supplier<C> config) {
      this.config = config;
    }

    void kernel(Function<Env<Object>, HostKernel> factory) {
      if (shard != null) {
        shard.machines().kernels.put(entry(), factory);
      }
    }

    void pods(Object setUp, Map<String, List<Address>> firstPods) {
      if (shard != null && isFirst()) {
        shard.machines().podSetUps.put(entry(), setUp);
        shard.machines().firstPods.putAll(firstPods);
      }
    }

    void aliases(List<String> names) {
      if (shard != null) {
        shard.machines().aliases.put(entry(), names);
      }
    }

    void movingName(String host) {
      if (shard != null && isFirst()) {
        shard.directory().point(entry(), new MovingName(host, 0, null));
      }
    }

    @Override
    public String entry() {
      return entry.name();
    }

    @Override
    public C config() {
      return config.get();
    }

    @Override
    public int replicas() {
      return entry.replicas();
    }

    @Override
    public List<String> zones() {
      return entry.zones();
    }

    @Override
    public void template(String name, HostSpec spec, Consumer<Boot> boot) {
      if (shard != null) {
        shard
            .machines()
            .templates()
            .put(entry.name(), name, entry.release(), new Template(spec, boot));
      }
    }

    @Override
    public void host(String name, String zone, String template) {
      host(name, zone, template, List.of());
    }

    @Override
    public void host(String name, String zone, String template, List<String> quorumZones) {
      if (isFirst()) {
        hosts.add(new HostInfo(name, zone, entry.name(), template, quorumZones));
      }
    }

    @Override
    public void serves(String template, String process) {
      if (shard != null && isFirst()) {
        shard.directory().serves(entry.name(), template, process);
      }
    }

    @Override
    public void serves(String template, String service, String process) {
      if (shard != null && isFirst()) {
        shard.directory().serves(Reference.name(entry.name(), service), template, process);
      }
    }

    @Override
    public void servesAt(String service, List<Address> addresses) {
      if (shard != null && isFirst()) {
        shard.directory().servesAt(Reference.name(entry.name(), service), addresses);
      }
    }

    @Override
    public void registry(String served, Address registry) {
      if (shard != null && isFirst()) {
        shard.directory().registry(served, registry);
      }
    }

    @Override
    public void beside(String other, Consumer<Boot> boot) {
      if (shard != null && isFirst()) {
        shard.machines().templates().beside(other, boot);
      }
    }
  }
}
