package dev.cascade.models.systemd;

import dev.cascade.models.machine.Program;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A unit's definition: its programs, dependencies and restart policy.
 *
 * @param name unit name, unique on the machine
 * @param process name of the main process on its host
 * @param kind label shared by similar units in metrics and events
 * @param before ExecStartPre= steps, run in order
 * @param main ExecStart=
 * @param restart Restart=
 * @param restartSec delay between an exit and the automatic restart
 * @param limit start limit before systemd gives up
 * @param requires units started before this one. Their explicit stops and all their restarts,
 *     automatic ones too, propagate to it; a mere exit does not
 * @param language reaction of its programs to a broken standard output
 * @param idleLine mean interval between log lines while idle; null for none
 * @param socket name of the listening process for socket activation; null if none
 * @param bindsTo required units that also stop this one when they exit by themselves
 */
@RecordBuilder
public record UnitFile(
    String name,
    String process,
    String kind,
    List<Step> before,
    Program main,
    Restart restart,
    Duration restartSec,
    StartLimit limit,
    List<String> requires,
    Language language,
    @Nullable Duration idleLine,
    @Nullable String socket,
    List<String> bindsTo) {
  /** systemd's DefaultRestartSec. */
  public static final Duration RESTART_SEC = Duration.ofMillis(100);

  /**
   * An ExecStartPre= command.
   *
   * @param name suffix of its process name
   * @param mayFail whether a failure is ignored, as with a minus before the command
   */
  public record Step(String name, Program program, boolean mayFail) {}

  /** A program's reaction to writing to a broken pipe. */
  public enum Language {
    /** It goes on: it handles or ignores SIGPIPE, as docker's daemon since 1.12. */
    IGNORES_SIGPIPE,
    /** A Go program before 1.6: the tenth failed write kills it with SIGPIPE. */
    GO_BEFORE_1_6,
    /**
     * A Go program since 1.6 that does not handle SIGPIPE: the first failed write kills it
     * (os/signal, "SIGPIPE"). That systemd ignores the signal for its services makes no difference.
     */
    GO_SINCE_1_6
  }

  public UnitFile {
    before = List.copyOf(before);
    requires = List.copyOf(requires);
    bindsTo = List.copyOf(bindsTo);
  }

  /** All units that are started before it. */
  List<String> needs() {
    return Stream.concat(requires.stream(), bindsTo.stream()).distinct().toList();
  }

  /** A unit of one program that is not started again. */
  public static UnitFile of(String name, Program main) {
    return new UnitFile(
        name,
        name,
        name,
        List.of(),
        main,
        Restart.NO,
        RESTART_SEC,
        StartLimit.DEFAULT,
        List.of(),
        Language.IGNORES_SIGPIPE,
        null,
        null,
        List.of());
  }

  /** Returns a copy with the given restart policy. */
  public UnitFile restart(Restart newRestart, Duration newRestartSec, StartLimit newLimit) {
    return UnitFileCopy.of(this)
        .restart(newRestart)
        .restartSec(newRestartSec)
        .limit(newLimit)
        .build();
  }

  /** Returns a copy with the given SIGPIPE behavior and idle logging interval. */
  public UnitFile logs(Language newLanguage, @Nullable Duration newIdleLine) {
    return UnitFileCopy.of(this).language(newLanguage).idleLine(newIdleLine).build();
  }

  /** Returns a copy with the given Requires= dependencies. */
  public UnitFile requires(List<String> newRequires) {
    return UnitFileCopy.of(this).requires(newRequires).build();
  }

  /** Returns a copy with the given BindsTo= dependencies. */
  public UnitFile bindsTo(List<String> newBindsTo) {
    return UnitFileCopy.of(this).bindsTo(newBindsTo).build();
  }

  /** Returns a copy with the given ExecStartPre= steps. */
  public UnitFile before(List<Step> newBefore) {
    return UnitFileCopy.of(this).before(newBefore).build();
  }

  /** Returns a copy with socket activation. */
  public UnitFile socket(String newSocket) {
    return UnitFileCopy.of(this).socket(newSocket).build();
  }

  /** Returns a copy with the given process name and kind. */
  public UnitFile process(String newProcess, String newKind) {
    return UnitFileCopy.of(this).process(newProcess).kind(newKind).build();
  }
}
