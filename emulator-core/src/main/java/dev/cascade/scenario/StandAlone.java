package dev.cascade.scenario;

import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Kind;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.schedule.Schedule;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes a scenario variant as a self-contained file with the same behavior and expectations. Run
 * folders store this form.
 */
public final class StandAlone {
  private static final Location HERE = Location.of("the merged scenario");

  private StandAlone() {}

  /**
   * The document of a variant. If mitigations are active, they are already merged in, so the
   * mitigations section is dropped and their expectations become those of the base.
   */
  static String of(Mapping document, List<String> active) {
    if (active.isEmpty() || !(document.get("spec") instanceof Mapping spec)) {
      return YamlWriter.write(document);
    }
    Mapping alone = spec.without(List.of(Section.MITIGATIONS.key, Section.EXPECT.key));
    Tree expected =
        active.size() == 1 && spec.get(Section.EXPECT.key) instanceof Mapping table
            ? table.get(active.get(0))
            : null;
    if (expected != null) {
      Mapping base = Tree.emptyMapping(HERE).with(Scenario.BASE, HERE, expected);
      alone = alone.with(Section.EXPECT.key, HERE, base);
    }
    return YamlWriter.write(document.with("spec", HERE, alone));
  }

  /** The same file with another seed. */
  public static String seeded(String file, long seed) {
    return with(file, "seed", Scalar.of(HERE, Long.toString(seed), Kind.INTEGER));
  }

  /** The same file with another schedule, or none. */
  public static String scheduled(String file, @Nullable Schedule schedule) {
    Scalar value = schedule == null ? null : Scalar.of(HERE, schedule.toString(), Kind.TEXT);
    return with(file, "schedule", value);
  }

  /** The same file without a seed and a schedule. */
  static String template(String file) {
    return changed(file, spec -> spec.without(List.of("seed", "schedule")));
  }

  private static String with(String file, String key, @Nullable Scalar value) {
    return changed(
        file, spec -> value == null ? spec.without(List.of(key)) : spec.with(key, HERE, value));
  }

  private static String changed(String file, UnaryOperator<Mapping> change) {
    Tree tree = YamlParser.parse(new ScenarioSource(HERE.source(), file), new Problems());
    if (!(tree instanceof Mapping document && document.get("spec") instanceof Mapping spec)) {
      return file; // built in Java, and not yet written
    }
    return YamlWriter.write(document.with("spec", HERE, change.apply(spec)));
  }
}
