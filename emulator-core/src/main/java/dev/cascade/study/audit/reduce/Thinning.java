package dev.cascade.study.audit.reduce;

import dev.cascade.node.Meaning;
import dev.cascade.node.Profile;
import dev.cascade.node.Rate;
import dev.cascade.node.Scaling;
import dev.cascade.node.Size;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Part;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Divides a system's load and its limits by one factor. By Little's law the same delay then fills
 * the same threads, pools and queues in the same time. Time-outs, probes and replicas stay.
 */
public final class Thinning {
  /** Round factors, which divide round limits. */
  private static final List<Integer> FACTORS =
      List.of(200, 100, 64, 50, 40, 32, 25, 20, 16, 12, 10, 8, 6, 5, 4, 3, 2);

  /** Our choices: the units that a limit keeps, and the share by which rounding may change it. */
  private static final int MIN_UNITS = 2;

  private static final double MAX_ROUNDING = 0.15;

  /** Guesses: the calls that a breaker still counts, and the keys that a cache keeps. */
  private static final int MIN_WINDOW = 3;

  private static final int MIN_KEYS = 100;

  /** Functions and thresholds whose value grows with the load. */
  private static final Pattern AMOUNT =
      Pattern.compile("\\b(gauge|rate|increase|total|count)\\s*\\(|\\b(count|value)\\s*[<>=!]");

  private static final Pattern TIME = Pattern.compile("(?<![\\w.])(?:[0-9.]+(?:[nmu]?s|m|h))+\\b");

  private final List<IntPredicate> bounds = new ArrayList<>();
  private final Map<String, IntFunction<String>> values = new LinkedHashMap<>();
  private boolean isUnfit;

  /** Reads a system whose document has no references. */
  public Thinning(AuditedSystem subject) {
    isUnfit =
        Stream.of(Section.PROPERTIES, Section.THRESHOLDS)
            .flatMap(section -> Stream.<Tree>ofNullable(subject.document().get(section)))
            .anyMatch(tree -> AMOUNT.matcher(YamlWriter.line(tree)).find());
    for (CallSite load : subject.outline.loads()) {
      isUnfit |=
          !load.call().isScalable()
              || !load.call().get(Key.EXECUTOR).text().endsWith("arrival-rate");
      add(load.call(), 1);
    }
    isUnfit |= subject.document().items(Section.LOAD).size() != subject.outline.loads().size();
    isUnfit |=
        subject.outline.clusters.stream()
            .anyMatch(one -> one.config().children().stream().anyMatch(Thinning::isUnfit));
    subject.outline.parts.values().forEach(this::add);
  }

  /** Whether a setting is in use that no factor keeps. */
  private static boolean isUnfit(Setting setting) {
    return setting.scaling() == Scaling.UNFIT
        && setting.isGiven()
        && !setting.text().equals("false");
  }

  /** The largest factor up to this one that leaves each limit enough units; 1 if there is none. */
  public int factor(double most) {
    return isUnfit
        ? 1
        : FACTORS.stream()
            .filter(factor -> factor <= most && bounds.stream().allMatch(one -> one.test(factor)))
            .findFirst()
            .orElse(1);
  }

  public ScenarioPatch by(int factor) {
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (Map.Entry<String, IntFunction<String>> value : values.entrySet()) {
      patch = patch.set(value.getKey(), value.getValue().apply(factor));
    }
    return patch;
  }

  private void add(Part part) {
    Setting config = part.config();
    isUnfit |=
        !config.isScalable()
            || Stream.of(part.outer(), config)
                .flatMap(Setting::descendants)
                .anyMatch(Thinning::isUnfit);
    // These threads only compute, so they are cores and no places for requests.
    boolean hasLoops = part.isCache() || config.get(Key.STYLE).text().equals("async");
    boolean isFixed =
        hasLoops || part.processes() > 1 || config.get(Key.CORES_PER_WORKER).isGiven();
    int cores = isFixed ? 1 : divideCores(part);
    String loops = hasLoops ? config.get(Key.THREADS).path : "";
    config.children().stream()
        .filter(one -> !one.path.equals(loops))
        .forEach(one -> add(one, cores));
    for (Profile.Limit limit : part.limits()) {
      Setting setting = limit.key() == null ? null : config.declared(limit.key());
      if (setting != null && limit.boundsRequests() && setting.text().isEmpty()) {
        addLimit(setting, limit.units() / limit.processes()); // its model computes the default
      }
    }
  }

  /**
   * Divides the cores of a host, and returns their number. Pods and containers keep theirs, since
   * their requests decide which nodes they fit on. So do servers with jobs, whose work is not
   * thinned.
   */
  private int divideCores(Part part) {
    Setting own = part.config().get(Key.CORES);
    int cores = (int) own.number(1);
    if (part.isPod()
        || part.config().get(Key.RESOURCES).isGiven()
        || !part.config().all(Meaning.JOBS).isEmpty()
        || cores < 2
        || part.slots() < (double) cores * part.replicas()) {
      return 1;
    }
    values.put(own.path, factor -> String.valueOf(cores / divisor(cores, factor)));
    return cores;
  }

  /** The largest divisor of the cores up to the factor. */
  private static int divisor(int cores, int factor) {
    int divisor = Math.min(cores, factor);
    while (cores % divisor != 0) {
      divisor--;
    }
    return divisor;
  }

  private void add(Setting setting, int cores) {
    Scaling rule = setting.scaling();
    if (rule == null) {
      setting.children().forEach(inner -> add(inner, cores));
      return;
    }
    long count = (long) setting.number(0);
    String text = setting.text();
    switch (rule) {
      case LIMIT -> addLimit(setting, count);
      case KEYS -> {
        addLimit(setting, count);
        bounds.add(factor -> count / factor >= MIN_KEYS);
      }
      case BUFFER -> values.put(setting.path, factor -> divided(count, factor, 1));
      case WINDOW -> values.put(setting.path, factor -> divided(count, factor, MIN_WINDOW));
      case RATE -> {
        isUnfit |= !text.matches(Rate.PATTERN);
        values.put(setting.path, factor -> rate(Rate.parse(text), factor));
      }
      case ROOM -> values.put(setting.path, factor -> Size.parse(text).bytes() / factor + "B");
      case BYTES -> values.put(setting.path, factor -> Size.parse(text).bytes() * factor + "B");
      case COST -> {
        if (!text.equals("0s")) {
          values.put(
              setting.path,
              factor -> longer(setting.written(), (double) factor / divisor(cores, factor)));
        }
      }
      case UNFIT -> isUnfit |= isUnfit(setting);
      case SAME -> {}
    }
  }

  private void addLimit(Setting setting, long units) {
    values.put(setting.path, factor -> divided(units, factor, 1));
    bounds.add(
        factor -> {
          double exact = (double) units / factor;
          return units == 0
              || (Math.round(exact) >= MIN_UNITS
                  && Math.abs(Math.round(exact) - exact) <= MAX_ROUNDING * exact);
        });
  }

  private static String divided(long count, int factor, int least) {
    return String.valueOf(Math.max(Math.min(count, least), Math.round((double) count / factor)));
  }

  private static String rate(Rate rate, int factor) {
    return BigDecimal.valueOf(rate.perSecond() / factor).round(new MathContext(6)).toPlainString()
        + "/s";
  }

  /** A distribution with all its times multiplied. */
  private static String longer(String distribution, double times) {
    return TIME.matcher(distribution)
        .replaceAll(
            time ->
                DurationText.format(
                    Duration.ofNanos(
                        Math.round(times * DurationText.parse(time.group()).toNanos()))));
  }
}
