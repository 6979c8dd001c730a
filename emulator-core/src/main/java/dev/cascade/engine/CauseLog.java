package dev.cascade.engine;

import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Outcome;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.random.Hash64;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records the cause of every turn in a single-shard run. Used by {@code why}, which replays a run
 * with it. Ordinary runs have no such log and no overhead.
 */
public final class CauseLog {
  /**
   * Maximum number of turns kept, about 24 bytes each; longer runs keep the latest. Effects of
   * older turns then appear to have no cause, which {@link #forgotten} reveals.
   */
  public static final int TURNS_MAX = 8_000_000;

  /** Marks an unknown cause. */
  public static final int NONE = -1;

  /** Maximum size of each map of tracked requests or blocking turns. */
  private static final int KEPT_MAX = 200_000;

  /** Longer chains of calls are cut off. */
  private static final int DEPTH_MAX = 16;

  /** Limit on the requests scanned when searching for one that blocks another. */
  private static final int LOOKED_MAX = 1_000;

  /** A reply is overdue after this multiple of the mean response time for its kind. */
  private static final int OVERDUE = 10;

  private final List<Changes> watched;

  /** Creates a log that also reports recorded events, with their turns, to {@code watched}. */
  public CauseLog(List<Changes> watched) {
    this.watched = List.copyOf(watched);
  }

  /** The trigger of a turn. */
  public enum What {
    /** A process started, or a timer set during its start fired. */
    START,
    /** A step of the method. */
    STEP,
    /** A message from another actor of the same process, or from its own timer. */
    LOCAL,
    /** A host appeared. */
    LAUNCHED,
    /** A process recorded a state change as an event. */
    RECORDED,
    SENT,
    ASKED,
    ANSWERED,
    TIMED_OUT,
    REFUSED,
    RESET,
    /** Any work of a whole program, which mixes that of many messages; it has no known cause. */
    PROGRAM
  }

  /**
   * A category of similar turns.
   *
   * @param at the topology entry and process that had the turn
   * @param other the sender, client or called server; empty if none
   * @param subject the subject of the message or request
   * @param purpose the request's purpose; null if there is no request
   */
  public record Kind(
      What what, String at, String other, String subject, @Nullable Purpose purpose) {}

  /** A request under way. */
  private static final class Open {
    final String subject;
    final @Nullable Purpose purpose;
    final String asked;
    final Answers answers;
    final int begun;
    final long sinceNanos;
    @Nullable ReplyTo nested;
    @Nullable ProcessQueue server;
    int last = NONE;
    boolean over;

    Open(Kind answered, Answers answers, int begun, long sinceNanos) {
      this.subject = answered.subject();
      this.purpose = answered.purpose();
      this.asked = answered.other();
      this.answers = answers;
      this.begun = begun;
      this.sinceNanos = sinceNanos;
    }
  }

  /** Count and total response time of the replies of one kind. */
  private static final class Answers {
    long count;
    long nanos;

    boolean isOverdue(long waitedNanos) {
      return count > 0 && waitedNanos / OVERDUE > nanos / count;
    }
  }

  /** An outcome that has not been handled yet. */
  private record Ended(Kind kind, int cause, int behind, long nanos) {}

  /**
   * An event recorded in a turn.
   *
   * @param event the event's name
   */
  public record Recorded(int turn, String event) {}

  private static final class Numbers {
    int[] all = new int[16];

    void put(long place, int value) {
      int at = (int) place;
      if (at >= all.length) {
        int size = all.length;
        all = Arrays.copyOf(all, Math.max(at + 1, 2 * size));
      }
      all[at] = value + 1; // 0 for none
    }

    int get(long place) {
      return place >= 0 && place < all.length ? all[(int) place] - 1 : NONE;
    }
  }

  private final List<Kind> kinds = new ArrayList<>();
  private final Map<Kind, Integer> numbers = new LinkedHashMap<>();
  private final Map<Long, Numbers> byHost = new LinkedHashMap<>();
  private final Map<Long, String> names = new LinkedHashMap<>();
  private final Map<String, String> roles = new LinkedHashMap<>();
  private final Map<ProcessQueue, Integer> born = new LinkedHashMap<>();
  private final Map<ProcessQueue, Integer> latest = new LinkedHashMap<>(); // last turn
  private final Map<ProcessQueue, Integer> places = new LinkedHashMap<>();
  private final List<TreeMap<Integer, String>> recorded = new ArrayList<>(); // by place and turn
  private final Map<ReplyTo, Open> open = bounded();
  private final List<Map<ReplyTo, Open>> awaited = new ArrayList<>(); // by place of the client
  private final Map<Kind, Answers> answers = new LinkedHashMap<>();
  private final Map<Message, Ended> ended = new LinkedHashMap<>();
  private final Map<MessageCounts.Drop, long[]> drops = new TreeMap<>();
  private final List<String> steps = new ArrayList<>();
  private final Map<Integer, Integer> behind = bounded();

  private long[] times = new long[1 << 16];
  private int[] causes = new int[1 << 16];
  private int[] ofKind = new int[1 << 16];
  private int[] lasted = new int[1 << 16]; // request duration in microseconds; else 0
  private int[] ofPlace = new int[1 << 16]; // the turn's process
  private int count;

  private static <K, V> Map<K, V> bounded() {
    return new LinkedHashMap<>() {
      @Override
      protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > KEPT_MAX;
      }
    };
  }

  // ---- engine callbacks

  void step(String name, long nowNanos) {
    steps.add(name);
    put(0, steps.size(), NONE, NONE, new Kind(What.STEP, name, "", "", null), nowNanos, 0);
  }

  /** The method's turns are its steps: 0 before the first. */
  int stepTurn() {
    return steps.size();
  }

  /** Records a host launch, linking the host's first processes to the turn that requested it. */
  void launched(HostInfo host, long causeHost, long causeTurn, long nowNanos) {
    Kind kind = new Kind(What.LAUNCHED, host.entry(), "", "", null);
    put(Hash64.of(host.name()), 0, NONE, find(causeHost, causeTurn), kind, nowNanos, 0);
  }

  /** Records the turn that created a process as the cause of its first actions. */
  void born(ProcessQueue process, long causeHost, long causeTurn) {
    born.put(process, find(causeHost, causeTurn));
  }

  /** Records the start of a turn, which may start the process without handling a message. */
  void began(ProcessQueue process, long host, long turn) {
    alias(host, turn, born.getOrDefault(process, NONE));
  }

  /** Attributes a turn of a host's own actor to the turn that asked it to start a process. */
  void passedOn(long host, long turn, Message message) {
    alias(host, turn, find(message.causeHost, message.causeTurn));
  }

  private void alias(long host, long turn, int number) {
    if (number != NONE) {
      byHost.computeIfAbsent(host, key -> new Numbers()).put(turn, number);
    }
  }

  void handled(Shard shard, ProcessQueue process, Message message, long turn, long nowNanos) {
    HostRuntime host = process.host();
    if (host == null) {
      return;
    }
    Bill bill = message.bill;
    int cause = find(message.causeHost, message.causeTurn);
    Kind kind;
    long nanos = 0;
    Ended outcome = message.kind == Message.Kind.OUTCOME ? ended.remove(message) : null;
    boolean isOfProgram = shard.programHosts.contains(host.key());
    if (isOfProgram) {
      kind = new Kind(What.PROGRAM, role(process), "", "", null);
      cause = NONE;
      outcome = null;
    } else if (outcome != null) {
      kind = outcome.kind();
      cause = outcome.cause();
      nanos = outcome.nanos();
    } else if (message.kind == Message.Kind.TELL || message.from == null) {
      kind = new Kind(cause == NONE ? What.START : What.LOCAL, role(process), "", "", null);
    } else {
      boolean isRequest = message.kind == Message.Kind.REQUEST;
      kind =
          new Kind(
              isRequest ? What.ASKED : What.SENT,
              role(process),
              role(shard, message.from),
              subject(message.payload),
              isRequest && bill != null ? bill.cause.purpose() : null);
    }
    int number = put(host.key(), turn, place(process.top()), cause, kind, nowNanos, nanos);
    if (outcome != null && outcome.behind() != NONE && outcome.behind() != cause) {
      behind.put(number, outcome.behind());
    }
    ProcessQueue busy = isOfProgram ? null : process.waitedBehind();
    if (busy != null && latest.containsKey(busy)) {
      behind.putIfAbsent(received(number), latest.get(busy));
    }
    latest.put(process, number);
    ReplyTo connection = message.connection != null ? message.connection : connectionOf(bill);
    Open request = connection == null ? null : open.get(connection);
    if (request != null) {
      request.last = number;
      request.server = process.top();
    }
  }

  /** Follows local messages back to the turn in which the process received the work. */
  private int received(int turn) {
    int at = turn;
    while (kind(at).what() == What.LOCAL && cause(at) != NONE) {
      at = cause(at);
    }
    return at;
  }

  private int place(ProcessQueue process) {
    return places.computeIfAbsent(
        process,
        key -> {
          recorded.add(new TreeMap<>());
          awaited.add(bounded());
          return recorded.size() - 1;
        });
  }

  private static @Nullable ReplyTo connectionOf(@Nullable Bill bill) {
    return bill == null || bill.closed ? null : bill.connection;
  }

  void opened(
      Shard shard,
      ProcessQueue client,
      ReplyTo connection,
      Address server,
      Object request,
      Purpose purpose,
      @Nullable Bill served) {
    int begun = find(shard.causeHost(), shard.causeTurn());
    Kind answered =
        new Kind(What.ANSWERED, role(client), role(shard, server), subject(request), purpose);
    Answers like = answers.computeIfAbsent(answered, key -> new Answers());
    Open fresh = new Open(answered, like, begun, shard.nowNanos());
    open.put(connection, fresh);
    awaited.get(place(client.top())).put(connection, fresh);
    ReplyTo above = connectionOf(served);
    Open serving = above == null ? null : open.get(above);
    if (serving != null) {
      serving.nested = connection;
    }
  }

  /** Records a request's outcome, which the client will receive as {@code message}. */
  void ended(
      ReplyTo connection, Outcome outcome, ProcessQueue client, Message message, long nowNanos) {
    awaited.get(place(client.top())).remove(connection);
    Open request = open.get(connection);
    if (request == null) {
      return;
    }
    request.over = true;
    boolean isAnswer = outcome instanceof Outcome.Reply;
    if (isAnswer) {
      request.answers.count++;
      request.answers.nanos += nowNanos - request.sinceNanos;
    }
    What what =
        isAnswer
            ? What.ANSWERED
            : outcome instanceof Outcome.TimedOut
                ? What.TIMED_OUT
                : outcome instanceof Outcome.Refused ? What.REFUSED : What.RESET;
    int cause = isAnswer ? find(message.causeHost, message.causeTurn) : whereabouts(request);
    Kind kind = new Kind(what, role(client), request.asked, request.subject, request.purpose);
    int held = isAnswer ? NONE : whereabouts(holder(request));
    ended.put(message, new Ended(kind, cause, held, nowNanos - request.sinceNanos));
  }

  /** Returns the last turn that served the innermost nested request, else the turn that sent it. */
  private int whereabouts(@Nullable Open request) {
    if (request == null) {
      return NONE;
    }
    Open at = deepest(request);
    return at.last == NONE ? at.begun : at.last;
  }

  /**
   * Finds the request that blocks this one. Among the open requests that its server accepted
   * earlier, follows the oldest with a pending nested call, recursively; else returns the oldest.
   */
  private @Nullable Open holder(Open waiting) {
    Open at = deepest(waiting);
    Open found = oldest(at, false);
    for (int depth = 0; depth < DEPTH_MAX; depth++) {
      Open calling = oldest(at, true);
      if (calling == null) {
        return found;
      }
      at = deepest(calling);
      found = at;
    }
    return found;
  }

  private @Nullable Open oldest(Open waiting, boolean calling) {
    ProcessQueue server = waiting.server;
    HostRuntime host = server == null ? null : server.host();
    if (server == null || host == null) {
      return null;
    }
    int looked = 0;
    for (ReplyTo taken : host.connections().accepted(server)) {
      Open one = open.get(taken);
      if (one == waiting || looked++ > LOOKED_MAX) {
        return null; // later requests cannot block it
      }
      if (one != null && (!calling || isUnderWay(one.nested))) {
        return one;
      }
    }
    return null;
  }

  private boolean isUnderWay(@Nullable ReplyTo connection) {
    Open request = connection == null ? null : open.get(connection);
    return request != null && !request.over;
  }

  /** Returns the innermost pending nested request, or the request itself if it has none. */
  private Open deepest(Open request) {
    Open at = request;
    for (int depth = 0; depth < DEPTH_MAX && isUnderWay(at.nested); depth++) {
      at = Objects.requireNonNull(open.get(at.nested), "it is under way");
    }
    return at;
  }

  void dropped(MessageCounts.Drop drop, long nowNanos) {
    long[] seen = drops.computeIfAbsent(drop, key -> new long[] {0, nowNanos, nowNanos});
    seen[0]++;
    seen[2] = nowNanos;
  }

  /** A turn recorded an event. */
  void happened(String event, long host, long turn) {
    int number = find(host, turn);
    if (number != NONE) {
      watched.forEach(changes -> changes.happened(event, number));
    }
    int place = number == NONE ? NONE : placeOf(number);
    if (place != NONE) {
      recorded.get(place).put(number, event);
      What what = kind(number).what();
      if (what == What.LOCAL || what == What.START) {
        findOverdue(number, place);
      }
    }
  }

  /** Links a state change that a process found by its own timer to the answer that it waits for. */
  private void findOverdue(int turn, int place) {
    for (Open request : awaited.get(place).values()) {
      if (request.answers.isOverdue(timeNanos(turn) - request.sinceNanos)) {
        Open first = firstAsked(deepest(request));
        behind.put(turn, whereabouts(first == null ? request : first));
        return;
      }
    }
  }

  /**
   * Returns the server's open request that was sent first, if sent before this one: with a queue
   * and a thread pool, that request holds a thread. Acceptance order would mislead, because the
   * thread accepts a request again.
   */
  private @Nullable Open firstAsked(Open waiting) {
    ProcessQueue server = waiting.server;
    HostRuntime host = server == null ? null : server.host();
    if (server == null || host == null) {
      return null;
    }
    Open first = null;
    int looked = 0;
    for (ReplyTo taken : host.connections().accepted(server)) {
      Open one = open.get(taken);
      long before = first == null ? waiting.sinceNanos : first.sinceNanos;
      if (one != null && one.sinceNanos < before) {
        first = one;
      }
      if (looked++ > LOOKED_MAX) {
        break;
      }
    }
    return first;
  }

  /** Maps a host's turn number to this log's turn number, or {@link #NONE}. */
  int find(long host, long turn) {
    Numbers turns = byHost.get(host);
    return turns == null ? NONE : turns.get(turn);
  }

  private int put(
      long host, long turn, int place, int cause, Kind kind, long nowNanos, long lastedNanos) {
    int number = count++;
    if (number == times.length && times.length < TURNS_MAX) {
      int size = Math.min(TURNS_MAX, 2 * times.length);
      times = Arrays.copyOf(times, size);
      causes = Arrays.copyOf(causes, size);
      ofKind = Arrays.copyOf(ofKind, size);
      lasted = Arrays.copyOf(lasted, size);
      ofPlace = Arrays.copyOf(ofPlace, size);
    }
    int at = number % times.length;
    times[at] = nowNanos;
    causes[at] = cause;
    ofPlace[at] = place;
    lasted[at] = (int) Math.min(Integer.MAX_VALUE, lastedNanos / 1_000);
    ofKind[at] =
        numbers.computeIfAbsent(
            kind,
            key -> {
              kinds.add(key);
              return kinds.size() - 1;
            });
    byHost.computeIfAbsent(host, key -> new Numbers()).put(turn, number);
    return number;
  }

  // ---- names

  private String role(ProcessQueue process) {
    return roles.computeIfAbsent(process.top().place(), CauseLog::plain);
  }

  /** Returns the entry and process of an address, merging numbered instances such as pods. */
  private String role(Shard shard, Address address) {
    return names.computeIfAbsent(
        address.key(),
        key -> {
          var end = shard.directory().end(address.host());
          String entry = end == null ? address.host() : end.host().entry();
          String process = address.process();
          int child = process.indexOf('/');
          return plain(entry + "/" + (child < 0 ? process : process.substring(0, child)));
        });
  }

  static String plain(String place) {
    String one = place.replaceAll("-[0-9]+(?=$|/|-|\\.)", "-*");
    int slash = one.indexOf('/');
    boolean isTwice = slash > 0 && one.substring(slash + 1).equals(one.substring(0, slash));
    return isTwice ? one.substring(0, slash) : one;
  }

  static String subject(Object payload) {
    String said = payload instanceof WireMessage wire ? wire.subject() : "";
    return said.isEmpty() ? MessageType.nameOf(payload) : said;
  }

  // ---- reading

  /** Returns the number of turns logged. */
  public int count() {
    return count;
  }

  /** How many of the first turns are no longer known. */
  public int forgotten() {
    return Math.max(0, count - times.length);
  }

  /** When a turn was, in nanoseconds since the start. */
  public long timeNanos(int turn) {
    return times[turn % times.length];
  }

  /** The turn that caused it, or {@link #NONE}. */
  public int cause(int turn) {
    int cause = causes[turn % times.length];
    return cause < forgotten() ? NONE : cause;
  }

  /**
   * Returns the turn of the request that blocked this one, or {@link #NONE}. A turn that recorded
   * an event also has one if a reply was overdue.
   */
  public int behind(int turn) {
    int other = behind.getOrDefault(turn, NONE);
    return other < forgotten() ? NONE : other;
  }

  /** The process that had a turn, as a number from 0; or {@link #NONE}. */
  public int placeOf(int turn) {
    return ofPlace[turn % times.length];
  }

  /** Returns the last event that the turn's process recorded before the turn; null if none. */
  public @Nullable Recorded recordedBefore(int turn) {
    return recordedUntil(turn, turn - 1);
  }

  /**
   * Returns the last event that the turn's process recorded in or before the turn; null if none.
   */
  public @Nullable Recorded recordedBy(int turn) {
    return recordedUntil(turn, turn);
  }

  private @Nullable Recorded recordedUntil(int turn, int until) {
    int place = placeOf(turn);
    Map.Entry<Integer, String> last = place == NONE ? null : recorded.get(place).floorEntry(until);
    return last == null || last.getKey() < forgotten()
        ? null
        : new Recorded(last.getKey(), last.getValue());
  }

  /** Returns all retained events, with processes in no particular order. */
  public List<Recorded> recorded() {
    List<Recorded> all = new ArrayList<>();
    for (TreeMap<Integer, String> one : recorded) {
      one.tailMap(forgotten()).forEach((turn, event) -> all.add(new Recorded(turn, event)));
    }
    return all;
  }

  /**
   * Returns the duration of the request that ended in this turn, in microseconds; 0 if none did.
   */
  public int lastedMicros(int turn) {
    return lasted[turn % times.length];
  }

  /** Returns the turn's category. */
  public Kind kind(int turn) {
    return kinds.get(ofKind[turn % times.length]);
  }

  /** Steps of the method that were done so far. */
  public int stepsDone() {
    return steps.size();
  }

  /** Returns the count, first time and last time (in nanoseconds) of each kind of drop. */
  public Map<MessageCounts.Drop, long[]> drops() {
    return new TreeMap<>(drops);
  }
}
