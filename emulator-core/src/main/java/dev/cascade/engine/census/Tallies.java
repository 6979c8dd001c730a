package dev.cascade.engine.census;

import dev.cascade.node.Address;
import dev.cascade.node.Phrase;
import dev.cascade.node.Purpose;
import dev.cascade.random.Hash64;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/** The tallies of one shard, found by the addresses and subjects of single messages. */
public final class Tallies {
  /** The subject under which a host's further kinds are counted. */
  public static final String OTHERS = "*";

  /**
   * Kinds of message, and of event, that a host tells apart. The limit is a host's, so that shards
   * do not change the result.
   */
  private static final int KINDS_MAX = 1_024;

  /** Addresses whose places are remembered. */
  private static final int PLACES_MAX = 200_000;

  private static final Pattern NUMBER = Pattern.compile("[-@][0-9]+(?=$|\\.)");

  private static final Pattern KEY = Pattern.compile("/[0-9]+(?=$|/)");

  private final CensusPlan plan;
  private final Map<Sign, Tally> all = new LinkedHashMap<>();
  private final Long2ObjectHashMap<Sign.Place> places = new Long2ObjectHashMap<>();

  /** The place for each address's key. It is sparse, so that most look-ups need one probe. */
  private final Long2LongHashMap placeIds = new Long2LongHashMap(64, 0.4f, 0);

  // Replicas have the same entries in their tables, and with many hosts each look-up in one misses
  // the CPU's caches. So the first entry for each slot is copied here, and a host needs only a bit.
  private final long[] sharedKeys = new long[Long.SIZE];
  private final @Nullable Used[] shared = new Used[Long.SIZE];

  /** A key has only the subject's hash code, which "/Aa" shares with "/BB". */
  private record Used(String subject, Tally tally) {}

  public Tallies(CensusPlan plan) {
    this.plan = plan;
  }

  /** The tallies that one host has used. */
  public static final class OfHost {
    private final Long2ObjectHashMap<Used> recent = new Long2ObjectHashMap<>();
    private final LongHashSet messages = new LongHashSet();
    private final LongHashSet events = new LongHashSet();
    private long sharedSlots; // a bit for each shared entry that is also in recent
    private long senderKey;
    private long senderPlace;

    /** Loads this object into the CPU's cache; the result has no meaning. */
    public long prefetch() {
      return senderKey;
    }
  }

  /** The tally of a kind of message. */
  @SuppressWarnings("EnumOrdinal") // only in the key of a cache
  public Tally ofMessage(
      OfHost host, Sign.What what, Address from, Address to, String subject, Purpose purpose) {
    if (host.senderKey != from.key()) {
      host.senderKey = from.key();
      host.senderPlace = placeId(from);
    }
    long receiver = placeId(to);
    long key =
        ((host.senderPlace * 31 + receiver) * 31 + Hash64.mix(subject.hashCode())) * 127
            + what.ordinal() * 11L
            + purpose.ordinal();
    int slot = (int) (key & (Long.SIZE - 1));
    boolean isShared = sharedKeys[slot] == key && (host.sharedSlots & (1L << slot)) != 0;
    Used used = isShared ? shared[slot] : host.recent.get(key);
    if (used != null && used.subject().equals(subject)) {
      return used.tally();
    }
    Tally tally =
        admitted(host, what, places.get(host.senderPlace), places.get(receiver), subject, purpose);
    if (used == null) {
      remember(host, key, slot, new Used(subject, tally));
    }
    return tally;
  }

  private Tally admitted(
      OfHost host,
      Sign.What what,
      Sign.Place from,
      Sign.Place to,
      String subject,
      Purpose purpose) {
    String kind =
        KEY.matcher(subject.startsWith("/") ? subject : unnumbered(subject))
            .replaceAll("/" + OTHERS);
    Sign sign = new Sign(what, from, to, kind, purpose, "");
    return of(admits(host.messages, sign) ? sign : new Sign(what, from, to, OTHERS, purpose, ""));
  }

  private void remember(OfHost host, long key, int slot, Used used) {
    if (host.recent.size() >= KINDS_MAX) {
      host.recent.clear();
      host.sharedSlots = 0;
    }
    host.recent.put(key, used);
    if (shared[slot] == null) {
      sharedKeys[slot] = key;
      shared[slot] = used;
    }
    if (sharedKeys[slot] == key && used.equals(shared[slot])) {
      host.sharedSlots |= 1L << slot;
    }
  }

  /**
   * The tally of an event, or of the end of a process.
   *
   * @param process its address as text, or the name of the host
   */
  public Tally ofEvent(OfHost host, Sign.What what, String process, String name, String words) {
    int slash = process.indexOf('/');
    Sign.Place place =
        slash < 0
            ? place(process, "")
            : place(process.substring(0, slash), process.substring(slash + 1));
    Sign sign = new Sign(what, place, place, name, Purpose.REQUEST, words);
    return of(admits(host.events, sign) ? sign : sign.as(what, Phrase.plain(name).words()));
  }

  private static boolean admits(LongHashSet kinds, Sign sign) {
    long id = sign.id();
    return kinds.contains(id) || (kinds.size() < KINDS_MAX && kinds.add(id));
  }

  private Tally of(Sign sign) {
    return all.computeIfAbsent(sign, any -> new Tally(sign, plan.binNanos()));
  }

  private long placeId(Address address) {
    long id = placeIds.get(address.key());
    return id == placeIds.missingValue() ? locate(address) : id;
  }

  private long locate(Address address) {
    if (placeIds.size() >= PLACES_MAX) {
      placeIds.clear();
    }
    Sign.Place place = place(address.host(), address.process());
    long id = place.id();
    places.putIfAbsent(id, place);
    placeIds.put(address.key(), id);
    return id;
  }

  private Sign.Place place(String host, String process) {
    String entry = host;
    while (!plan.entries().contains(entry) && entry.contains("-")) {
      entry = entry.substring(0, entry.lastIndexOf('-'));
    }
    int child = process.indexOf('/');
    return new Sign.Place(entry, unnumbered(child < 0 ? process : process.substring(0, child)));
  }

  /** A name without the number of its instance: {@code web.proxy} for {@code web-17.proxy}. */
  public static String unnumbered(String name) {
    return NUMBER.matcher(name).replaceAll("");
  }

  /** All counts so far. */
  public Census census() {
    List<Census.Row> rows = new ArrayList<>();
    all.values().forEach(tally -> tally.addTo(rows));
    return new Census(plan.binNanos(), rows);
  }
}
