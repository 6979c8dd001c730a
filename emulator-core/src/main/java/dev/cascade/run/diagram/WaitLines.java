package dev.cascade.run.diagram;

import dev.cascade.engine.Inspection;
import dev.cascade.engine.Tape;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.dump.Awaited;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.engine.dump.EndedThread;
import dev.cascade.engine.dump.OpenCall;
import dev.cascade.engine.dump.ProgramDump;
import dev.cascade.engine.dump.ThreadState;
import dev.cascade.engine.dump.ThreadState.Frame;
import dev.cascade.random.DurationText;
import dev.cascade.text.Markup;
import dev.cascade.text.Wrapping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Describes the waiting threads and connections of a standstill. */
public final class WaitLines {
  /** Different stacks in a text, and further connections: about two screens. */
  private static final int SHOWN_MAX = 4;

  /** Different stacks of one host on a page: about 100 kB. */
  private static final int PAGE_STACKS_MAX = 50;

  /** Lines about the waits of running programs: two thirds of a screen. */
  private static final int LINES_MAX = 16;

  /** Frames of each thread in those lines; more leave room for fewer threads. */
  private static final int FRAMES_MAX = 3;

  private final Waits waits;

  private WaitLines(Waits waits) {
    this.waits = waits;
  }

  /**
   * Returns the waits and the lines of logs that may explain a violation; nothing if there are
   * none.
   */
  public static List<String> of(SpaceTime seen) {
    return new WaitLines(seen.waits()).lines();
  }

  /**
   * Returns a few lines on the threads and connections of some hosts that wait in the midst of
   * work, and on their workers that have ended; nothing if there are none. Call it between two
   * turns, or after a run has ended or failed and before it is closed. That changes no run.
   */
  public static List<String> of(Inspection inspection, Predicate<String> isShownHost) {
    List<ProgramLife> programs = inspection.allPrograms();
    List<ProgramDump> dumps = programs.stream().map(ProgramLife::dump).toList();
    WaitLines text =
        new WaitLines(new Waits(inspection.nowNanos(), dumps, List.of(), false, List.of()));
    List<List<List<String>>> hosts = new ArrayList<>();
    for (int i = 0; i < programs.size(); i++) {
      if (isShownHost.test(dumps.get(i).host())) {
        hosts.add(text.atWork(dumps.get(i), programs.get(i).endedThreads()));
      }
    }
    return text.inTurns(hosts);
  }

  /** Takes the paragraphs of all hosts in turn, so that none hides another. */
  private List<String> inTurns(List<List<List<String>>> hosts) {
    List<String> lines = new ArrayList<>();
    int left = hosts.stream().mapToInt(List::size).sum();
    for (int turn = 0; turn < LINES_MAX; turn++) {
      for (List<List<String>> paragraphs : hosts) {
        if (turn < paragraphs.size()
            && lines.size() + paragraphs.get(turn).size() + (left > 1 ? 1 : 0) < LINES_MAX) {
          lines.addAll(paragraphs.get(turn));
          left--;
        }
      }
    }
    if (left > 0) {
      lines.add("  (not listed: %d)".formatted(left));
    }
    if (!lines.isEmpty()) {
      lines.add(0, "Waiting at %s:".formatted(instant(waits.timeNanos())));
    }
    return lines.stream().map(WaitLines::clipped).toList();
  }

  private static String clipped(String line) {
    return line.length() <= Wrapping.COLUMNS ? line : line.substring(0, Wrapping.COLUMNS - 1) + "…";
  }

  /** Returns the paragraphs of one program, the likeliest cause first. */
  private List<List<String>> atWork(ProgramDump program, List<EndedThread> ended) {
    WaitsAtWork picked = new WaitsAtWork(waits, program);
    List<List<String>> paragraphs = new ArrayList<>();
    ended.stream()
        .filter(one -> program.threads().stream().noneMatch(live -> live.name().equals(one.name())))
        .forEach(one -> paragraphs.add(paragraph(program.host() + ": " + words(one))));
    for (List<ThreadState> alike : Story.grouped(picked.threads().stream(), WaitLines::likeness)) {
      ThreadState first = alike.get(0);
      List<String> lines =
          paragraph(
              words(first, WaitsAtWork.awaitsPermit(first) ? "a permit" : awaited(first))
                  + picked.requestOf(first).map(WaitLines::unanswered).orElse("")
                  + more(alike));
      StackLines.own(first.stack(), FRAMES_MAX).forEach(line -> lines.add("      " + line));
      paragraphs.add(lines);
    }
    for (List<ConnectionState> alike :
        Story.grouped(
            picked.connections().stream(), one -> List.of(peer(one), one.phase(), one.request()))) {
      paragraphs.add(paragraph(words(alike.get(0)) + more(alike)));
    }
    for (List<ConnectionState> alike :
        Story.grouped(picked.restingConnections().stream(), WaitLines::peer)) {
      paragraphs.add(
          paragraph(
              "%s: idle connections to %s: %d, last used at %s."
                  .formatted(
                      program.host(),
                      peer(alike.get(0)),
                      alike.size(),
                      instant(
                          alike.stream()
                              .mapToLong(ConnectionState::activeNanos)
                              .max()
                              .orElse(0)))));
    }
    return paragraphs;
  }

  private static List<String> paragraph(String text) {
    return new ArrayList<>(Wrapping.of("  " + text, 4));
  }

  private static String more(List<?> alike) {
    return alike.size() == 1 ? "" : " Likewise %d more.".formatted(alike.size() - 1);
  }

  private static String unanswered(ConnectionState one) {
    return one.request().isEmpty()
        ? ""
        : " It has not answered %s of %s.".formatted(Tape.text(one.request()), one.peer());
  }

  /** Returns the whole stacks of all threads, for a page that has {@link MessagesSvg#STYLE}. */
  public static String allThreadsHtml(SpaceTime seen) {
    return new WaitLines(seen.waits()).html();
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>(threads(waits.stuck(), SHOWN_MAX, StackLines::brief));
    for (ConnectionState one : waits.stalled().stream().limit(SHOWN_MAX).toList()) {
      lines.addAll(
          Wrapping.of(
              "  %s: connection to %s.%s".formatted(one.host(), peer(one), details(one)), 4));
    }
    if (waits.stalled().size() > SHOWN_MAX) {
      lines.add("  (connections not listed: %d)".formatted(waits.stalled().size() - SHOWN_MAX));
    }
    if (!lines.isEmpty()) {
      lines.add(0, "Waiting at %s:".formatted(instant(waits.timeNanos())));
    }
    lines.addAll(waits.logged());
    return lines;
  }

  private String html() {
    Markup html = new Markup();
    for (ProgramDump program : waits.programs()) {
      html.open("details", "class", "transcript")
          .element(
              "summary",
              "All threads of %s at %s (%d)"
                  .formatted(program.host(), instant(waits.timeNanos()), program.threads().size()))
          .element(
              "pre",
              String.join("\n", threads(program.threads(), PAGE_STACKS_MAX, StackLines::whole)),
              "class",
              "wide")
          .close("details");
    }
    return html.toString();
  }

  private List<String> threads(
      List<ThreadState> all, int stacksMax, Function<List<Frame>, List<String>> stack) {
    List<String> lines = new ArrayList<>();
    int left = all.size();
    for (List<ThreadState> alike :
        Story.grouped(all.stream(), WaitLines::likeness).stream().limit(stacksMax).toList()) {
      lines.addAll(Wrapping.of("  " + words(alike.get(0), awaited(alike.get(0))), 4));
      stack.apply(alike.get(0).stack()).forEach(line -> lines.add("      " + line));
      if (alike.size() > 1) {
        lines.addAll(
            Wrapping.of("    With the same stack: " + names(alike.subList(1, alike.size())), 6));
      }
      left -= alike.size();
    }
    if (left > 0) {
      lines.add("  (threads not listed: %d)".formatted(left));
    }
    return lines;
  }

  private static Object likeness(ThreadState one) {
    return List.of(
        one.host(),
        one.stack(),
        one.connection().<Object>map(ConnectionState::peer).orElse(one.awaited()));
  }

  private static String names(List<ThreadState> all) {
    return all.stream()
            .limit(SHOWN_MAX)
            .map(one -> "%s since %s".formatted(quoted(one.name()), instant(one.sinceNanos())))
            .collect(Collectors.joining(", "))
        + (all.size() > SHOWN_MAX ? ", and %d more.".formatted(all.size() - SHOWN_MAX) : ".");
  }

  private static String words(EndedThread thread) {
    String exception = thread.exception();
    return "thread %s has ended at %s%s."
        .formatted(
            quoted(thread.name()),
            instant(thread.timeNanos()),
            exception == null ? "" : ", with " + exception.split("[:\\n]", 2)[0]);
  }

  private String words(ConnectionState one) {
    return "%s: connection %s %s.%s%s%s"
        .formatted(
            one.host(),
            one.isServer() ? "from" : "to",
            peer(one),
            one.request().isEmpty() ? "" : " %s has no answer.".formatted(Tape.text(one.request())),
            one.unreadBytes() == 0 ? "" : " Unread bytes: %d.".formatted(one.unreadBytes()),
            details(one));
  }

  private String words(ThreadState thread, String awaited) {
    OpenCall call = thread.call();
    return "%s: thread %s waits for %s since %s (%s).%s%s"
        .formatted(
            thread.host(),
            quoted(thread.name()),
            awaited,
            instant(thread.sinceNanos()),
            thread.untilNanos() == Long.MAX_VALUE
                ? "untimed wait"
                : "timed wait, until " + instant(thread.untilNanos()),
            call == null
                ? ""
                : " Its operation (%s) began at %s%s."
                    .formatted(
                        Tape.text(call.operation().operation()),
                        instant(call.operation().invoked().timeNanos()),
                        nextWrites(thread, call)),
            thread.connection().map(this::details).orElse(""));
  }

  /** A client with threads of its own hides the connection from its caller. */
  private static String nextWrites(ThreadState thread, OpenCall call) {
    return call.peers().isEmpty() || thread.connection().isPresent() || thread.awaited().isLock()
        ? ""
        : ", and %s then wrote to %s"
            .formatted(
                thread.host(),
                call.peers().stream().limit(SHOWN_MAX).collect(Collectors.joining(" and ")));
  }

  private String awaited(ThreadState thread) {
    if (thread.awaited() instanceof Awaited.Peer peer) {
      return peer(peer.connection());
    } else if (thread.awaited() instanceof Awaited.Lock lock) {
      return "a lock (%s, held by %s%s)"
          .formatted(
              StackLines.withoutPackage(lock.className()),
              quoted(lock.ownerName()),
              waits.awaitedBy(thread).isEmpty() ? ", which has ended" : "");
    } else if (thread.awaited() instanceof Awaited.SharedLock lock) {
      return "a lock (%s, which does not record its holders)"
          .formatted(StackLines.withoutPackage(lock.className()));
    }
    return switch ((Awaited.Other) thread.awaited()) {
      case FUTURE -> "a future";
      case SIGNAL -> "another thread";
      case WAKE_UP -> "its wake-up";
      case SYSTEM -> "I/O or the CPU";
    };
  }

  private static String peer(ConnectionState one) {
    return one.isServer() ? "its client " + one.peer() : one.peer() + ":" + one.peerPort();
  }

  private String details(ConnectionState one) {
    String time = instant(one.activeNanos());
    return switch (one.phase()) {
          case CONNECTING -> " The connect of " + time + " has no answer.";
          case UNUSED -> " No data has come since the connect at " + time + ".";
          case SENT -> " No data has come since the last write, at " + time + ".";
          case FULL -> " The send buffer is full.";
          case RECEIVED -> " The connection was last used at " + time + ".";
        }
        + retransmission(one)
        + waits.otherEnd(one).map(WaitLines::retransmission).orElse("")
        + (waits.isOrphan(one)
            ? " The program on %s does not have this connection open.".formatted(one.peer())
            : "");
  }

  private static String retransmission(ConnectionState one) {
    ConnectionState.Retransmission last = one.retransmission();
    return last == null
        ? ""
        : " Data from %s waits for TCP's next retransmission, number %d, at %s."
            .formatted(one.host(), last.count() + 1, instant(last.nextNanos()));
  }

  private static String quoted(String name) {
    return '"' + Tape.text(name) + '"';
  }

  private static String instant(long nanos) {
    return DurationText.instant(Duration.ofNanos(nanos));
  }
}
