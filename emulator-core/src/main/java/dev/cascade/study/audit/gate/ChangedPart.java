package dev.cascade.study.audit.gate;

import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Part;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The two versions of a part whose settings differ, and the challenges that these call for. */
public final class ChangedPart {
  /** One version, with the system around it. */
  public record Side(AuditedSystem system, Part part) {
    public Setting resources() {
      return (part.isPod() ? part.outer() : part.config()).get(Key.RESOURCES);
    }

    List<CallSite> callers() {
      return system.outline.calls.stream()
          .filter(site -> system.outline.callees(site).contains(part))
          .toList();
    }
  }

  /** A cut that leaves more than this share is modest: a rollout's default leaves as much. */
  static final double MODEST = 0.75;

  /** The multiple of a known use that is room enough: what two zones of three must bear. */
  public static final double ROOM = 1.5;

  static final String TOO_HIGH = "no run reaches a limit this high";

  private static final String UNTRIED = "no experiment reaches this limit";
  static final String TOO_CLOSE = "the two values are too close to tell apart";

  final Side old;
  final Side now;
  final Differences all;
  public final List<Challenge> challenges = new ArrayList<>();

  /** Why each change is not judged, unless a run objects to it. */
  public final Map<Difference, String> open = new LinkedHashMap<>();

  /** The changes that only raise its limits of CPU or memory. */
  public final Set<Difference> roomier = new LinkedHashSet<>();

  /** The tighter limits that leave room above a stated need; their benches try that need. */
  public final Set<Difference> aboveNeed = new LinkedHashSet<>();

  private final List<Difference> changes;

  public ChangedPart(Side old, Side now, Differences all) {
    this.old = old;
    this.now = now;
    this.all = all;
    this.changes =
        all.settings.stream().filter(one -> one.part().name().equals(now.part().name())).toList();
    changes.forEach(one -> open.put(one, UNTRIED));
  }

  String label() {
    return now.part().label();
  }

  /** A value above the new limit and below the old one, by half of the new at most; our choice. */
  static double between(double old, double now) {
    return Math.min(1.5 * now, (now + old) / 2);
  }

  /** Whether a cut is more than modest, and so gets an objection although no need is known. */
  static boolean isDeepCut(double old, double now) {
    return old > 0 && (float) (now / old) <= MODEST;
  }

  /** The changes of these keys. */
  List<Difference> changes(String keys) {
    return changes.stream().filter(one -> one.key().matches(keys)).toList();
  }

  /** The same, for the one who compares their limits: from now on they count as judged. */
  List<Difference> take(String keys) {
    List<Difference> taken = changes(keys);
    taken.forEach(one -> open.remove(one, UNTRIED));
    return taken;
  }

  void leaveOpen(List<Difference> some, String reason) {
    some.forEach(one -> open.put(one, reason));
  }

  /** Begins a challenge; its name and the labels of the parts make the id of its finding. */
  Draft challenge(String name, @Nullable String callee, List<Difference> causes, String title) {
    return new Draft(name + "/" + label() + (callee == null ? "" : "/" + callee), causes, title);
  }

  /** The same without a callee; the title has a place for the part's label. */
  Draft challenge(String name, List<Difference> causes, String title) {
    return challenge(name, null, causes, title.formatted(label()));
  }

  /** A challenge that lacks its experiment. */
  final class Draft {
    private final String id;
    private final List<Difference> causes;
    private final String title;
    private Challenge.@Nullable Rates rates;
    private boolean objects = true;

    private Draft(String id, List<Difference> causes, String title) {
      this.id = id;
      this.causes = causes;
      this.title = title;
    }

    Draft at(Challenge.Rates newRates) {
      rates = newRates;
      return this;
    }

    Draft objectingIf(boolean isFair) {
      objects = isFair;
      return this;
    }

    /** Adds it, with the same bench for both sides. */
    void add(String condition, Function<Side, Bench> bench, double seconds, Trigger... triggers) {
      challenges.add(
          new Challenge(
              id,
              title,
              causes,
              condition,
              bench.apply(old),
              bench.apply(now),
              List.of(triggers),
              (int) Math.ceil(seconds / Timetable.BUCKET) * Timetable.BUCKET,
              rates,
              objects));
    }
  }
}
