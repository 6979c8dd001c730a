package dev.cascade.engine;

import dev.cascade.engine.check.Identified;
import dev.cascade.engine.check.PublishedState;
import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.WireMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.internal.TimerSchedulerImpl;
import org.jspecify.annotations.Nullable;

/**
 * Records a run's recent messages, with their payloads and the turns that sent and handled them,
 * plus process events, published states, gauge values, timers, disk uses and log lines. Used to
 * draw the history of an event; ordinary runs have no tape.
 */
public final class Tape {
  /** Number of recent items kept per kind: a few minutes of a small scenario. */
  private static final int KEPT_MAX = 50_000;

  /** Characters that are kept of a value: 20 MB for all messages. */
  private static final int TEXT_MAX = 400;

  /** Turns that are followed back to a message; a guess. */
  private static final int LOCAL_STEPS_MAX = 200;

  /** Finds an identity hash or an actor's uid, which differ between JVMs. */
  private static final Pattern UNSTABLE =
      Pattern.compile("[.$\\[][\\w$/;]+@\\p{XDigit}{5,}|Actor\\[");

  /** Marks a time that is unknown or has not occurred yet. */
  public static final long NEVER = -1;

  /** A turn of a host. */
  public record Turn(long host, long number) {
    /** Stands for a turn that is not on the tape, such as the start of a process. */
    public static final Turn UNKNOWN = new Turn(0, -1);
  }

  /** A recorded message that crossed the network or loopback. */
  public static final class Taped {
    private final Address from;
    private final Address to;
    private final String type;
    private final String content;
    private final boolean isReply;
    private final Caption.Role role;
    private final long sentNanos;
    private final Turn cause;
    private final long order;
    private long arrivedNanos = NEVER;
    private long handledNanos = NEVER;
    private @Nullable Turn handled;
    private @Nullable String loss;
    private boolean isDuplicate;

    private Taped(
        Message message,
        Address from,
        @Nullable Caption caption,
        long nowNanos,
        Turn cause,
        long order) {
      this.order = order;
      this.from = from;
      this.to = message.to();
      this.type = caption != null ? caption.type() : MessageType.nameOf(message.payload);
      this.content = text(caption != null ? caption.text() : message.payload);
      this.role = caption != null ? caption.role() : Caption.Role.DRAWN;
      this.isReply = message.kind == Message.Kind.REPLY;
      this.sentNanos = nowNanos;
      this.cause = cause;
    }

    /** Returns the sender's address. */
    public Address from() {
      return from;
    }

    /** Returns the receiver's address. */
    public Address to() {
      return to;
    }

    public Caption.Role role() {
      return role;
    }

    /** The name of its type. */
    public String type() {
      return type;
    }

    /** Returns the payload as text, as it was sent. */
    public String content() {
      return content;
    }

    /** Returns the reason for which it was dropped; null if it was not. */
    public @Nullable String loss() {
      return loss;
    }

    /** Whether a fault has made it, as a copy of another message. */
    public boolean isDuplicate() {
      return isDuplicate;
    }

    /** When it was sent, in nanoseconds since the start. */
    public long sentNanos() {
      return sentNanos;
    }

    /** When it came to its host; {@link #NEVER} if it did not. */
    public long arrivedNanos() {
      return arrivedNanos;
    }

    /** When its actor handled it; {@link #NEVER} if it did not. */
    public long handledNanos() {
      return handledNanos;
    }

    /** Its place among all that the tape has recorded. */
    public long order() {
      return order;
    }

    /** The turn that sent it. */
    public Turn cause() {
      return cause;
    }

    /** The turn that handled it; null if none did. */
    public @Nullable Turn handled() {
      return handled;
    }
  }

  /** The kinds of values that processes report. */
  public enum Kind {
    EVENT,
    STATE,
    GAUGE,
    /** A timer that its actor has handled. */
    TIMER,
    /** A message that an actor got from its own host. */
    LOCAL,
    LOG,
    DISK
  }

  /**
   * A value that a process reported.
   *
   * @param who the process, or the host for a gauge
   * @param what an event with its fields, a state, or a gauge with its value
   * @param name name of the event, the state's type or the gauge
   * @param order its place among all that the tape has recorded
   */
  public record Shown(
      long timeNanos, String who, String what, Kind kind, String name, Turn turn, long order) {}

  private record Activity(String process, long timeNanos) {}

  private final Deque<Taped> messages = new ArrayDeque<>();
  private final Deque<Taped> folded = new ArrayDeque<>();
  private final Map<Object, Taped> originals = bounded();
  private final Deque<Shown> shown = new ArrayDeque<>();
  private final Deque<Shown> inputs = new ArrayDeque<>();
  private final Deque<Shown> diskUses = new ArrayDeque<>();
  private final Deque<Shown> log = new ArrayDeque<>();

  /** Hosts that run programs: their local messages and files are the emulator's own. */
  private final Set<Long> programHosts;

  private final Map<Message, Taped> underWay = bounded();
  private final Map<Turn, Taped> replies = bounded();
  private final Map<Turn, Taped> byHandled = bounded();
  private final Map<Turn, Turn> local = bounded();
  private final Map<Activity, List<Turn>> turns = bounded();
  private final TapedBytes bytes = new TapedBytes();
  private long endNanos = Long.MAX_VALUE;
  private long sent;
  private long recorded;

  /** Creates a tape that no engine writes. */
  public Tape() {
    this(new TreeSet<>());
  }

  Tape(Set<Long> programHosts) {
    this.programHosts = programHosts;
  }

  /** Ignores all that happens after a time, so that it does not displace what happened before. */
  public void endAt(long timeNanos) {
    endNanos = timeNanos;
  }

  boolean isOn(long nowNanos) {
    return nowNanos <= endNanos;
  }

  /** Returns a user's value as bounded text; a faulty {@code toString} must not change the run. */
  public static String text(Object value) {
    try {
      String text = value.toString();
      return text.length() <= TEXT_MAX
          ? text
          : text.substring(0, TEXT_MAX * 3 / 4)
              + "…"
              + text.substring(text.length() - TEXT_MAX / 4);
    } catch (RuntimeException | StackOverflowError faulty) {
      return MessageType.nameOf(value);
    }
  }

  /** The same, but only the type if the text would differ between JVMs. */
  static String stableText(Object value) {
    String text = text(value);
    return UNSTABLE.matcher(text).find() ? MessageType.nameOf(value) : text;
  }

  static <K, V> Map<K, V> bounded() {
    return new LinkedHashMap<>() {
      @Override
      protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > KEPT_MAX;
      }
    };
  }

  private static <T> void keep(Deque<T> all, T one) {
    if (all.size() == KEPT_MAX) {
      all.removeFirst();
    }
    all.addLast(one);
  }

  // ---- engine callbacks

  void sent(Message message, long nowNanos) {
    addMessage(message, nowNanos);
    if (message.payload instanceof DecodedBytes decoded) {
      Taped taped = underWay.get(message);
      bytes.add(decoded.slice(), taped != null && taped.role == Caption.Role.DRAWN ? taped : null);
    }
  }

  private void addMessage(Message message, long nowNanos) {
    Caption caption = message.payload instanceof WireMessage wire ? wire.caption() : null;
    if (message.from == null
        || underWay.containsKey(message)
        || (caption != null && caption.role() == Caption.Role.HIDDEN)) {
      return;
    }
    sent++;
    Turn cause = new Turn(message.causeHost, message.causeTurn);
    Taped taped = new Taped(message, message.from, caption, nowNanos, cause, recorded++);
    Taped original =
        caption == null || caption.identity() == null
            ? null
            : originals.putIfAbsent(List.of(taped.from, taped.to, caption.identity()), taped);
    if (original == null) {
      keep(taped.role == Caption.Role.FOLDED ? folded : messages, taped);
    } else {
      keep(
          folded,
          new Taped(message, message.from, Caption.folded("resent"), nowNanos, cause, taped.order));
    }
    underWay.put(message, original == null ? taped : original);
  }

  void arrived(Message message, long nowNanos) {
    Taped taped = underWay.get(message);
    if (taped != null && taped.handled == null) {
      taped.arrivedNanos = nowNanos;
      taped.loss = null; // a retransmission has made up for it

      if (taped.isReply) {
        replies.put(taped.cause, taped); // its outcome has the same cause
      }
    }
  }

  void lost(Message message, String reason) {
    Taped taped = underWay.remove(message);
    if (taped != null && taped.handled == null) {
      taped.loss = reason;
      replies.remove(taped.cause, taped);
    }
  }

  void handled(String process, Message message, Turn turn, long nowNanos) {
    turns.computeIfAbsent(new Activity(process, nowNanos), any -> new ArrayList<>(1)).add(turn);
    Turn cause = new Turn(message.causeHost, message.causeTurn);
    Taped taped = underWay.remove(message);
    if (taped == null && message.kind == Message.Kind.OUTCOME) {
      taped = replies.remove(cause);
    }
    if (taped == null) {
      local.put(turn, cause);
      if (message.kind == Message.Kind.TELL && !isInProgram(turn)) {
        addInput(process, message.payload, turn, nowNanos);
      }
      return;
    }
    if (taped.handled == null) {
      taped.handledNanos = nowNanos;
      taped.handled = turn;
      taped.loss = null;
    }
    if (taped.role != Caption.Role.FOLDED) {
      byHandled.put(turn, taped);
    }
  }

  private void addInput(String process, Object payload, Turn turn, long nowNanos) {
    Kind kind = payload instanceof TimerSchedulerImpl.TimerMsg ? Kind.TIMER : Kind.LOCAL;
    Object input =
        payload instanceof TimerSchedulerImpl.TimerMsg fired
            ? TimerNames.deliveredBy(fired)
            : MessageType.unwrap(payload);
    if (input != null) {
      String name = TimerNames.of(input);
      String what = (kind == Kind.TIMER ? "timer " : "local ") + stableText(input);
      keep(inputs, new Shown(nowNanos, process, what, kind, name, turn, recorded++));
    }
  }

  void noted(long nowNanos, String process, Kind kind, String line, Turn turn) {
    keep(
        kind == Kind.LOG ? log : diskUses,
        new Shown(nowNanos, process, text(line), kind, "", turn, recorded++));
  }

  void copied(Message original, Message copy, long nowNanos) {
    Taped first = underWay.get(original);
    if (first != null && copy.kind == Message.Kind.ORDERED) {
      underWay.put(copy, first); // only one of them is delivered
      return;
    }
    addMessage(copy, nowNanos);
    Taped second = underWay.get(copy);
    if (second != null && !second.equals(first)) {
      second.isDuplicate = true;
    }
  }

  void happened(RecordedEvent event, Turn turn) {
    StringBuilder what = new StringBuilder(event.name());
    event
        .fields()
        .forEach(
            (key, value) ->
                what.append(' ').append(key.equals(event.name()) ? "" : key + "=").append(value));
    keep(
        shown,
        new Shown(
            event.timeNanos(),
            event.process(),
            what.toString(),
            Kind.EVENT,
            event.name(),
            turn,
            recorded++));
  }

  void showed(long nowNanos, String host, String gauge, String value, Turn turn) {
    keep(
        shown, new Shown(nowNanos, host, gauge + "=" + value, Kind.GAUGE, gauge, turn, recorded++));
  }

  void published(PublishedState state, Turn turn) {
    if (state.value() instanceof Identified one) {
      bytes.addId(one.id());
    }
    keep(
        shown,
        new Shown(
            state.timeNanos(),
            state.process().toString(),
            text(state.value()),
            Kind.STATE,
            MessageType.nameOf(state.value()),
            turn,
            recorded++));
  }

  // ---- reading

  /** Returns the number of early messages that are no longer kept. */
  public long forgotten() {
    return sent - messages.size() - folded.size();
  }

  /** Returns the turns in which a process handled something at an instant, in order. */
  public List<Turn> turnsOf(String process, long timeNanos) {
    return List.copyOf(turns.getOrDefault(new Activity(process, timeNanos), List.of()));
  }

  /** All messages that are kept, in the order of their sending. */
  public List<Taped> messages() {
    return new ArrayList<>(messages);
  }

  /** Returns the messages, other than routine ones, whose bytes contain an id as text. */
  public List<Taped> carrying(String id) {
    return messages.stream().filter(bytes.carrying(id)).toList();
  }

  /** The messages that are only counted; they are not among {@link #messages}. */
  public List<Taped> folded() {
    return new ArrayList<>(folded);
  }

  /** Moves a message that was only counted to {@link #messages}, so that it can be drawn. */
  public void unfold(Taped message) {
    if (folded.remove(message)) {
      List<Taped> all = messages();
      all.add(message);
      all.sort(Comparator.comparingLong(Taped::order));
      messages.clear();
      messages.addAll(all);
    }
  }

  /** Returns the retained events and gauge values, in order. */
  public List<Shown> shown() {
    return new ArrayList<>(shown);
  }

  /** Returns the retained timers and local messages, in order. */
  public List<Shown> inputs() {
    return ofActors(inputs);
  }

  private List<Shown> ofActors(Deque<Shown> all) {
    return all.stream().filter(one -> !isInProgram(one.turn())).toList();
  }

  /** Returns the retained lines of programs, in order. */
  public List<Shown> log() {
    return new ArrayList<>(log);
  }

  /** Returns the retained reads, writes and syncs of actors, in order. */
  public List<Shown> diskUses() {
    return ofActors(diskUses);
  }

  /** Whether the earliest items of some kind are no longer kept. */
  public boolean isFull() {
    return Stream.of(messages, folded, shown, inputs, log, diskUses)
        .anyMatch(all -> all.size() == KEPT_MAX);
  }

  /** Whether some host runs a JVM program or a Pekko node. */
  public boolean hasPrograms() {
    return !programHosts.isEmpty();
  }

  /** Whether a turn is on such a host. */
  public boolean isInProgram(Turn turn) {
    return programHosts.contains(turn.host());
  }

  /**
   * The message that a turn handled; or the one that led to it on its own host, by a timer or a
   * child. Null if none is known, as in any program.
   */
  public @Nullable Taped behind(Turn turn) {
    Turn at = turn;
    for (int i = 0; i < LOCAL_STEPS_MAX && at != null && !isInProgram(at); i++) {
      Taped taped = byHandled.get(at);
      if (taped != null) {
        return taped;
      }
      at = local.get(at);
    }
    return null;
  }
}
