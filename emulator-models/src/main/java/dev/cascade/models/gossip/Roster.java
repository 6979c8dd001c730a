package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Numbers the members that the agents of a shard have heard of, so that their tables can be arrays.
 * The numbers differ between rosters: no order, choice or message depends on them.
 */
final class Roster {
  /** The number of a member that nobody here has heard of. */
  static final int NOBODY = -1;

  final Sizes sizes;
  final Updates updates;

  /** Working space for the one packet that is being filled. */
  final Cargo cargo = new Cargo();

  private final Map<Address, Integer> numbers = new LinkedHashMap<>();
  private final Map<Roster, int[]> translations = new LinkedHashMap<>();
  private Address[] addresses = new Address[8];
  private int[] nameLengths = new int[8];

  Roster(ProtocolSettings protocol) {
    this(protocol, Marks.WINDOW);
  }

  /** Creates a roster whose agents remember this many facts as {@link Seen}. */
  Roster(ProtocolSettings protocol, int window) {
    this.sizes = Sizes.of(protocol);
    this.updates = new Updates(this, new Marks(window));
  }

  int size() {
    return numbers.size();
  }

  /** Returns a member's number, or {@link #NOBODY}. */
  int find(Address member) {
    return numbers.getOrDefault(member, NOBODY);
  }

  /** Returns a member's number; a new member gets the next one. */
  int number(Address member) {
    int number = find(member);
    if (number == NOBODY) {
      number = size();
      if (number == addresses.length) {
        addresses = Arrays.copyOf(addresses, 2 * number);
        nameLengths = Arrays.copyOf(nameLengths, 2 * number);
      }
      numbers.put(member, number);
      addresses[number] = member;
      nameLengths[number] = sizes.nameLength(member);
    }
    return number;
  }

  Address address(int member) {
    return addresses[member];
  }

  /** The addresses by number. Those that exist now never change, so other shards may read them. */
  Address[] addresses() {
    return addresses;
  }

  int nameLength(int member) {
    return nameLengths[member];
  }

  /**
   * Returns a cache that gives this roster's number plus one for each number of another roster; the
   * caller fills in what is still 0.
   */
  int[] translation(Roster other, int length) {
    int[] known = translations.getOrDefault(other, new int[0]);
    if (known.length < length) {
      known = Arrays.copyOf(known, length);
      translations.put(other, known);
    }
    return known;
  }
}
