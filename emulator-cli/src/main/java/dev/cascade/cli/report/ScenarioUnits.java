package dev.cascade.cli.report;

import dev.cascade.property.SteadyState;
import dev.cascade.property.Vocabulary;
import dev.cascade.property.analysis.Claim.Unit;
import dev.cascade.property.analysis.Units;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.Scenario;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the values of a scenario's expressions with their units, for terminal and pages alike. */
public final class ScenarioUnits {

  private final Units units;
  private final Map<String, String> measurements;
  private final List<SteadyState.Probe> probes;

  private ScenarioUnits(Vocabulary vocabulary, @Nullable Scenario scenario) {
    SteadyState steady = scenario == null ? null : scenario.steadyState();
    this.units = new Units(vocabulary);
    this.measurements = scenario == null ? Map.of() : scenario.measurements();
    this.probes = steady == null ? List.of() : steady.probes();
  }

  public static ScenarioUnits of(Scenario scenario) {
    return new ScenarioUnits(MetricVocabulary.vocabulary(scenario), scenario);
  }

  /** For a run whose scenario cannot be read: only the names of measurements give their units. */
  static ScenarioUnits of(Vocabulary vocabulary) {
    return new ScenarioUnits(vocabulary, null);
  }

  /** Writes the value that a property's expression compares with its bound. */
  public String judged(String expression, double value) {
    return write(units.of(expression), value);
  }

  /** Writes the value that a probe of the steady state compares with its bound. */
  public String probe(String name, double value) {
    return judged(
        probes.stream()
            .filter(probe -> probe.name().equals(name))
            .map(SteadyState.Probe::expr)
            .findFirst()
            .orElse("0"),
        value);
  }

  /** Writes a measurement in the unit of its expression, or else in the one that its name has. */
  public String measurement(String name, double value) {
    Unit unit = units.of(measurements.getOrDefault(name, "0"));
    if (unit == Unit.SHARE && name.contains("_per_")) {
      unit = Unit.NUMBER; // attempts_per_request is a factor, not a share
    }
    if (unit == Unit.NUMBER) {
      unit = MetricUnits.ofName(name);
    }
    return unit == Unit.NUMBER ? Amounts.plain(value) : write(unit, value);
  }

  private static String write(Unit unit, double value) {
    return Double.isFinite(value) ? unit.write(value) : Double.toString(value);
  }
}
