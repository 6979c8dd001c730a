package dev.cascade.models.validation;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The real side of a case, as its {@code real.yaml} has it. Times are seconds.
 *
 * @param procedure how the figures are taken; requests, if absent
 * @param trigger the start of the fault, from which recovery counts; no recovery is taken if absent
 * @param slow the duration beyond which a request counts as not recovered
 * @param runs the number of real runs; 5, if absent, and more where they scatter widely
 * @param alone whether the case needs the machine's cores for itself
 * @param values replacements for {@code $(name)} in the programs' settings, beside the programs'
 *     ports
 * @param application what starts after the programs; none, if absent
 * @param misses the figures that are known to lie outside the aims
 */
record Setup(
    Procedure.Kind procedure,
    double duration,
    double warmup,
    @Nullable Double trigger,
    double slow,
    int runs,
    boolean alone,
    Map<String, String> values,
    Map<String, Program> programs,
    @Nullable Application application,
    Map<String, Load> loads,
    List<Step> steps,
    List<String> misses) {

  Setup {
    procedure = Objects.requireNonNullElse(procedure, Procedure.Kind.REQUESTS);
    runs = runs == 0 ? 5 : runs;
    values = Objects.requireNonNullElse(values, Map.of());
    programs = Objects.requireNonNullElse(programs, Map.of());
    loads = Objects.requireNonNullElse(loads, Map.of());
    steps = Objects.requireNonNullElse(steps, List.of());
    misses = Objects.requireNonNullElse(misses, List.of());
    if (duration <= 0 || duration > 300) {
      throw new IllegalArgumentException("The duration (" + duration + ") must be 1 to 300 s.");
    }
  }

  /**
   * A program, or with {@code replicas} several, named NAME-1 and so on.
   *
   * @param options its command-line options or settings
   * @param config the text of a proxy's configuration
   * @param endpoints the paths of {@code app.py}
   * @param pinned whether it runs on the first core only
   */
  record Program(
      Software software,
      int replicas,
      Map<String, String> options,
      String config,
      Map<String, Object> endpoints,
      boolean pinned) {
    Program {
      options = Objects.requireNonNullElse(options, Map.of());
    }
  }

  /**
   * Requests for a {@code path} or with an {@code sql} text, each attempt on a new connection.
   *
   * @param at moments at which {@code burst} requests start; without any, the scenario's rate
   *     applies
   * @param every the interval of such moments, in place of their list
   * @param background whether the load only disturbs others, and has no figures
   */
  record Load(
      String target,
      @Nullable String path,
      @Nullable String sql,
      List<Double> at,
      double every,
      int burst,
      double timeout,
      int retries,
      boolean background) {
    Load {
      at = Objects.requireNonNullElse(at, List.of());
      burst = Math.max(1, burst);
    }
  }

  record Step(double at, Action action, String program) {}

  enum Action {
    KILL,
    START,
    FREEZE,
    THAW
  }
}
