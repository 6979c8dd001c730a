package dev.cascade.scenario;

import dev.cascade.node.Model;
import java.util.List;

/**
 * The parts of a scenario with {@code enabled: false}. They do not run, but expressions may still
 * refer to them.
 *
 * @param models models of disabled entries and loads, so that their metrics and events are known
 * @param steps disabled method and rollback steps, whose events never occur
 */
record SwitchedOff(List<Model<?>> models, List<String> steps) {
  static final SwitchedOff NOTHING = new SwitchedOff(List.of(), List.of());

  SwitchedOff {
    models = List.copyOf(models);
    steps = List.copyOf(steps);
  }
}
