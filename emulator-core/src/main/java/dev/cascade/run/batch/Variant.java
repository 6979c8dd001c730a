package dev.cascade.run.batch;

import dev.cascade.run.Emulation;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.patch.PatchFormat;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One form of a scenario, which a batch runs with each of its seeds.
 *
 * @param name its name in tables and progress messages
 * @param settings the {@code path=value} settings that derive it; empty if others do
 * @param emulation creates a new emulation for a seed; any thread may call it
 */
public record Variant(String name, List<String> settings, LongFunction<Emulation> emulation) {
  public Variant {
    settings = List.copyOf(settings);
  }

  /** A variant whose emulations come from a function of the seed. */
  public Variant(String name, LongFunction<Emulation> emulation) {
    this(name, List.of(), emulation);
  }

  /** An emulation with its mitigations and options; it is not started itself. */
  public static Variant of(String name, Emulation emulation) {
    return new Variant(name, emulation::withSeed);
  }

  /**
   * An emulation with other settings, as {@code --set} makes them.
   *
   * @throws ScenarioException if they make the scenario invalid, or one of them would not be run
   */
  public static Variant with(Emulation base, List<String> settings) {
    Derived derived = new Derived(() -> base.with(patch(settings)));
    derived.get();
    requireEffect(base, settings);
    return new Variant(String.join(" ", settings), settings, seed -> derived.get().withSeed(seed));
  }

  private static void requireEffect(Emulation base, List<String> settings) {
    Problems problems = new Problems();
    base.file()
        .overridden(settings, null, base.scenario().active())
        .forEach(lost -> problems.error(lost.location(), lost.message()));
    for (String setting : settings) {
      if (setting.matches("(spec\\.)?seed=.*")) {
        problems.error(
            PatchFormat.locationOf(setting),
            "The seeds of the study override this value. Maybe use --seeds?");
      }
    }
    problems.throwIfAny();
  }

  private static ScenarioPatch patch(List<String> settings) {
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (String setting : settings) {
      int equals = setting.indexOf('=');
      patch = patch.set(setting.substring(0, equals), setting.substring(equals + 1));
    }
    return patch;
  }

  /**
   * Reading a scenario takes longer than some runs, and a sweep has thousands of them: each is kept
   * while memory allows, and read again otherwise.
   */
  private static final class Derived {
    private final Supplier<Emulation> derivation;
    private SoftReference<@Nullable Emulation> kept = new SoftReference<>(null);

    Derived(Supplier<Emulation> derivation) {
      this.derivation = derivation;
    }

    synchronized Emulation get() {
      Emulation emulation = kept.get();
      if (emulation == null) {
        emulation = derivation.get();
        kept = new SoftReference<>(emulation);
      }
      return emulation;
    }
  }
}
