package dev.cascade.run.method;

import dev.cascade.engine.Inspection;
import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.fault.Fault;
import dev.cascade.fault.ProgramFault;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import dev.cascade.search.FaultDraw;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Begins faults inside turns, for the steps with {@code afterEffects}, written or drawn. At the
 * effect, a crash halts its target, a pause freezes it, a reset or an outage meets the write, and a
 * fault of links holds messages back. The step itself is done one nanosecond later, while the
 * engine is paused, like any other.
 */
final class Interruptions implements Cues {
  /** Effects of one instant at which a fault can be drawn; a start of 1,000 hosts has fewer. */
  private static final int INSTANT_MAX = 10_000;

  /** Does a step that has begun inside a turn, perhaps before an effect. */
  interface Performer {
    void perform(MethodStep step, @Nullable TurnEffect before);
  }

  private final Scenario scenario;
  private final Inspection inspection;
  private final Agenda agenda;
  private final Performer performer;
  private final List<Waiting> waiting = new ArrayList<>();
  private final List<TurnEffect> ofInstant = new ArrayList<>();
  private @Nullable FaultDraw draw;
  private long instantNanos = -1;

  /** A step, and the effects that it still lets pass. */
  private static final class Waiting {
    private final MethodStep step;
    private final int place;
    private final long fromNanos;
    private final long untilNanos;
    private int left;

    Waiting(MethodStep step, int place, MethodStep.At at) {
      Duration length = faultOf(step).duration();
      this.step = step;
      this.place = place;
      this.fromNanos = at.time().toNanos();
      this.untilNanos = length == null ? Long.MAX_VALUE : fromNanos + length.toNanos();
      this.left = Objects.requireNonNull(at.afterEffects());
    }
  }

  Interruptions(Scenario scenario, Inspection inspection, Agenda agenda, Performer performer) {
    this.scenario = scenario;
    this.inspection = inspection;
    this.agenda = agenda;
    this.performer = performer;
  }

  /** Adds a written step. */
  void await(MethodStep step, int place, MethodStep.At at) {
    waiting.add(new Waiting(step, place, at));
    inspection.listen(this);
  }

  /** Passes all cues and effects to the drawing of faults. */
  void drawWith(FaultDraw newDraw) {
    draw = newDraw;
    inspection.listen(this);
  }

  /** The steps whose time has come, but not their effect. */
  List<MethodStep> unmet(long nowNanos) {
    return waiting.stream().filter(one -> one.fromNanos < nowNanos).map(one -> one.step).toList();
  }

  @Override
  public void on(
      long nowNanos, Kind kind, String label, Address process, @Nullable Address receiver) {
    if (draw != null) {
      draw.after(nowNanos, kind, label, process, receiver);
    }
  }

  @Override
  public void before(long nowNanos, TurnEffect effect) {
    for (Iterator<Waiting> each = waiting.iterator(); each.hasNext(); ) {
      Waiting one = each.next();
      boolean isOpen = one.fromNanos <= nowNanos && nowNanos < one.untilNanos;
      if (isOpen && effect.countsFor(faultOf(one.step)) && one.left-- == 0) {
        each.remove();
        begin(nowNanos, one.step, one.place, effect);
      }
    }
    if (instantNanos != nowNanos) {
      instantNanos = nowNanos;
      ofInstant.clear();
    }
    if (draw != null && ofInstant.size() < INSTANT_MAX) {
      MethodStep step = draw.before(nowNanos, effect, ofInstant, this::countSoFar);
      ofInstant.add(effect);
      if (step != null) {
        begin(nowNanos, step, placeOfLast(draw), effect);
      }
    }
  }

  /** Written, its step is done before this instant's turns, and so holds the same thread. */
  @Override
  public void atNewPlace(long nowNanos, HostInfo host, String place, boolean isOwn) {
    MethodStep step = draw == null ? null : draw.atNewPlace(nowNanos, host, place, isOwn);
    if (draw != null && step != null) {
      agenda.addStep(nowNanos + 1, placeOfLast(draw), () -> performer.perform(step, null));
      var unused =
          inspection
              .programFaults()
              .begin(step.name(), (ProgramFault) faultOf(step), List.of(host.name()), null);
    }
  }

  private int placeOfLast(FaultDraw from) {
    return scenario.method().size() + from.drawn().size() - 1;
  }

  private int countSoFar(DrawnFault drawn) {
    Fault fault = faultOf(drawn.step("", scenario));
    return (int) ofInstant.stream().filter(effect -> effect.countsFor(fault)).count();
  }

  void begin(long nowNanos, MethodStep step, int place, TurnEffect effect) {
    agenda.addStep(nowNanos + 1, place, () -> performer.perform(step, effect));
    if (faultOf(step) instanceof Fault.Crash crash) {
      inspection.halt(effect.host().name(), crash.target().process());
    } else if (faultOf(step) instanceof ProgramFault.Outage outage) {
      List<String> servers =
          inspection.hosts().stream()
              .filter(host -> outage.target().matches(host, Map.of()))
              .map(HostInfo::name)
              .toList();
      long untilNanos = ((MethodStep.At) step.trigger()).time().plus(outage.duration()).toNanos();
      var unused =
          inspection.programFaults().beginOutage(step.name(), outage, servers, untilNanos, effect);
    } else if (faultOf(step) instanceof ProgramFault fault) {
      var unused =
          inspection
              .programFaults()
              .begin(
                  step.name(),
                  fault,
                  List.of(effect.host().name()),
                  List.of(Objects.requireNonNull(effect.receiver()).name()));
    } else if (faultOf(step) instanceof Fault.Pause) {
      inspection.freeze(effect.host().name());
    } else {
      agenda.add(nowNanos + 1, inspection.holdMessages());
    }
  }

  private static Fault faultOf(MethodStep step) {
    return ((MethodStep.Inject) step.deed()).fault();
  }

  @Override
  public long pauseAtNanos() {
    return agenda.nextTimeNanos();
  }
}
