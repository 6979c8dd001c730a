package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.fault.Target;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.IntOrPercent;
import dev.cascade.node.Operation;
import dev.cascade.node.Selection;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs a model's operator action against the engine.
 *
 * @param <C> the model's configuration
 */
final class EngineOperation<C> implements Operation<C> {
  private final Engine engine;
  private final Targets targets;
  private final String step;
  private final String entry;
  private final C config;
  private final Target target;
  private final List<HostInfo> hosts;

  EngineOperation(
      Engine engine, Targets targets, String step, String entry, Target target, C config) {
    this.engine = engine;
    this.targets = targets;
    this.step = step;
    this.entry = entry;
    this.config = config;
    this.target = target;
    this.hosts =
        targets.all(target, step).stream().filter(host -> host.entry().equals(entry)).toList();
  }

  @Override
  public long monotonicNanos() {
    return engine.nowNanos();
  }

  @Override
  public String entry() {
    return entry;
  }

  @Override
  public Optional<String> service() {
    return Optional.ofNullable(target.process());
  }

  @Override
  public Selection selection() {
    double value = target.value() == null ? 1 : target.value();
    IntOrPercent count =
        switch (target.mode()) {
          case ALL -> null;
          case ONE, FIXED -> IntOrPercent.of((int) value);
          case PERCENT -> new IntOrPercent(value / 100, true);
        };
    return new Selection(entry.equals(target.name()) ? null : target.name(), target.zones(), count);
  }

  @Override
  public C config() {
    return config;
  }

  @Override
  public List<HostInfo> hosts() {
    return hosts;
  }

  @Override
  public List<Address> programs(String process) {
    return targets.isWorkload(target)
        ? engine.running(targets.processes(target, step))
        : hosts().stream().map(host -> Address.of(host.name(), process)).toList();
  }

  @Override
  public RandomStream random() {
    return targets.random(step);
  }

  @Override
  public void launch(
      String template, String name, String zone, Duration delay, Map<String, String> arguments) {
    engine.launch(new HostInfo(name, zone, entry, template), arguments, delay);
  }

  @Override
  public void terminate(String name, Duration delay) {
    engine.terminate(name, delay);
  }

  @Override
  public void command(Address process, WireMessage command, Duration delay) {
    engine.command(process, command, delay);
  }
}
