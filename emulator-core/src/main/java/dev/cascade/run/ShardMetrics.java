package dev.cascade.run;

import dev.cascade.engine.Instruments;
import dev.cascade.mesh.InBytes;
import dev.cascade.mesh.OutBytes;
import dev.cascade.metrics.MetricRegistry;
import dev.cascade.metrics.RegistryWire;
import dev.cascade.node.Metrics;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A metric registry for each shard of a run. Shards in other JVMs have a local mirror, which
 * receives their measurements at each tick.
 */
public final class ShardMetrics implements Instruments {
  private final UnaryOperator<Function<String, Metrics>> watching;
  private final long tickNanos;
  private String conditions = "";
  private final Map<Integer, RegistryWire> shards = new TreeMap<>();

  /** Creates the registries with a wrapper that can observe all metric updates. */
  public ShardMetrics(UnaryOperator<Function<String, Metrics>> watching, Duration tick) {
    this.watching = watching;
    this.tickNanos = tick.toNanos();
  }

  /** Keeps the times at which the gauges change that a scenario's conditions name. */
  public ShardMetrics timingGaugesOf(Scenario scenario) {
    List<String> all = new ArrayList<>();
    scenario
        .properties()
        .forEach(one -> all.add(one.expression() + " " + Objects.toString(one.when(), "")));
    scenario.timeline().entries().forEach(entry -> all.add(entry.expression()));
    Stream.ofNullable(scenario.steadyState())
        .flatMap(steady -> steady.probes().stream())
        .forEach(probe -> all.add(probe.expr()));
    for (MethodStep step : MetricVocabulary.steps(scenario)) {
      if (step.trigger() instanceof MethodStep.When when) {
        all.add(when.condition());
      }
    }
    conditions = String.join(" ", all);
    return this;
  }

  @Override
  public void useClock(int shard, LongSupplier nanos) {
    // A name that is only part of another is timed needlessly, which is cheaper than compiling.
    shard(shard).registry().timeGauges(conditions::contains, nanos);
  }

  /** All registries, in the order of the shards. */
  List<MetricRegistry> registries() {
    List<MetricRegistry> all = new ArrayList<>();
    shards.values().forEach(shard -> all.add(shard.registry()));
    return all;
  }

  private RegistryWire shard(int shard) {
    return shards.computeIfAbsent(shard, index -> new RegistryWire(new MetricRegistry()));
  }

  @Override
  public Function<String, Metrics> ofShard(int shard) {
    return watching.apply(shard(shard).registry()::forHost);
  }

  @Override
  public long nextSampleNanos(long afterNanos) {
    return (afterNanos / tickNanos + 1) * tickNanos;
  }

  @Override
  public void sample() {
    registries().forEach(MetricRegistry::sample);
  }

  @Override
  public void restart() {
    shards.clear();
  }

  @Override
  public byte[] take() {
    OutBytes out = new OutBytes();
    shards.forEach(
        (index, shard) -> {
          out.number(index);
          shard.write(out);
        });
    return out.take();
  }

  @Override
  public void put(byte[] measured) {
    InBytes in = new InBytes(measured);
    while (in.hasMore()) {
      shard((int) in.number()).read(in);
    }
  }

  @Override
  public void discard() {
    registries().forEach(MetricRegistry::drained);
  }
}
