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
import org.agrona.collections.Long2ObjectHashMap;

/** The tallies of one shard, found by the addresses and subjects of single messages. */
public final class Tallies {
  /** The subject under which a host's further kinds are counted. */
  public static final String OTHERS = "*";

  /**
   * Kinds that a host tells apart. The limit is a host's, so that shards do not change the result.
   */
  private static final int KINDS_MAX = 2_048;

  /** Addresses whose places are remembered. */
  private static final int PLACES_MAX = 200_000;

  private static final Pattern NUMBER = Pattern.compile("[-@][0-9]+(?=$|\\.)");

  private final CensusPlan plan;
  private final Map<Sign, Tally> all = new LinkedHashMap<>();
  private final Map<Sign.Place, Known> known = new LinkedHashMap<>();
  private final Long2ObjectHashMap<Known> byAddress = new Long2ObjectHashMap<>();

  private record Known(Sign.Place place, long id) {}

  public Tallies(CensusPlan plan) {
    this.plan = plan;
  }

  /** The tallies that one host has used. */
  public static final class OfHost {
    private final Long2ObjectHashMap<Tally> used = new Long2ObjectHashMap<>();
  }

  /** The tally of a kind of message. */
  public Tally ofMessage(
      OfHost host, Sign.What what, Address from, Address to, String subject, Purpose purpose) {
    Known sender = known(from);
    Known receiver = known(to);
    long key =
        ((sender.id * 31 + receiver.id) * 31 + Hash64.mix(subject.hashCode())) * 127
            + what.ordinal() * 11L
            + purpose.ordinal();
    Tally tally = host.used.get(key);
    if (tally == null) {
      if (host.used.size() >= KINDS_MAX && !subject.equals(OTHERS)) {
        return ofMessage(host, what, from, to, OTHERS, purpose);
      }
      tally =
          of(
              new Sign(
                  what,
                  sender.place,
                  receiver.place,
                  subject.startsWith("/") ? subject : unnumbered(subject),
                  purpose,
                  ""));
      host.used.put(key, tally);
    }
    return tally;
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
    long id = sign.id();
    if (host.used.size() >= KINDS_MAX && !host.used.containsKey(id)) {
      return of(sign.as(what, Phrase.plain(name).words()));
    }
    Tally tally = of(sign);
    host.used.put(id, tally);
    return tally;
  }

  private Tally of(Sign sign) {
    return all.computeIfAbsent(sign, any -> new Tally(sign, plan.binNanos()));
  }

  private Known known(Address address) {
    Known one = byAddress.get(address.key());
    if (one == null) {
      if (byAddress.size() >= PLACES_MAX) {
        byAddress.clear();
      }
      one =
          known.computeIfAbsent(
              place(address.host(), address.process()), place -> new Known(place, place.id()));
      byAddress.put(address.key(), one);
    }
    return one;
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
