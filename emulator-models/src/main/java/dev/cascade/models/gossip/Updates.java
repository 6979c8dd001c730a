package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Makes the {@link Update}s of one roster. It keeps a few per member for reuse; all others are
 * garbage once no queue or packet holds them.
 */
final class Updates {
  private static final int COPIES_PER_MEMBER = 8;

  final Marks marks;

  private final Roster roster;

  /** The last alive message from a merged table, indexed by member. */
  private @Nullable Update[] undated = new @Nullable Update[0];

  /** Two for each member: the last belief that it lives, and the last that it is dead. */
  private @Nullable Belief[] beliefs = new @Nullable Belief[0];

  /** Own copies of other rosters' updates, by hash; a newer one takes the place of an older. */
  private @Nullable Update[] copies = new @Nullable Update[COPIES_PER_MEMBER];

  Updates(Roster roster, Marks marks) {
    this.roster = roster;
    this.marks = marks;
  }

  Update of(Rumor rumor) {
    int member = roster.number(rumor.member());
    return of(rumor, member, rumor instanceof News news ? roster.number(news.from()) : member);
  }

  private Update of(Rumor rumor, int member, int from) {
    int name = roster.nameLength(member);
    int bytes;
    if (rumor instanceof Intent) {
      bytes = Sizes.intent(name);
    } else if (rumor.isUrgent()) {
      bytes = roster.sizes.alive(name);
    } else {
      bytes = Sizes.accusation(name, roster.nameLength(from));
    }
    return new Update(rumor, this, member, from, bytes + Sizes.PART);
  }

  Update news(int member, int rank, int metadata, int from, long bornNanos) {
    Address origin = roster.address(from);
    return of(new News(belief(member, rank, metadata), origin, bornNanos), member, from);
  }

  /** Thousands of agents suspect a member, or declare it dead, each in news of its own. */
  private Belief belief(int member, int rank, int metadata) {
    int place = 2 * member + (Rank.is(rank, Rank.DEAD) ? 1 : 0);
    if (place >= beliefs.length) {
      beliefs = Arrays.copyOf(beliefs, 4 * roster.size());
    }
    Belief belief = beliefs[place];
    if (belief == null || Rank.of(belief) != rank || belief.metadata() != metadata) {
      belief = Belief.of(roster.address(member), rank, metadata);
      beliefs[place] = belief;
    }
    return belief;
  }

  /** Returns the alive message for an entry of a table; joiners queue thousands of the same. */
  Update undatedAlive(int member, int rank, int metadata) {
    if (member >= undated.length) {
      undated = Arrays.copyOf(undated, 2 * roster.size());
    }
    Update update = undated[member];
    if (update == null || update.value != rank || update.metadata != metadata) {
      update = news(member, rank, metadata, member, News.UNDATED);
      undated[member] = update;
    }
    return update;
  }

  /** Returns the same rumor with this roster's numbers. */
  Update own(Update update) {
    return update.home == this ? update : copy(update);
  }

  private Update copy(Update foreign) {
    if (copies.length < COPIES_PER_MEMBER * roster.size()) {
      copies = new @Nullable Update[2 * Integer.highestOneBit(COPIES_PER_MEMBER * roster.size())];
    }
    int place = foreign.hashCode() & (copies.length - 1);
    Update copy = copies[place];
    if (copy == null || !copy.equals(foreign)) {
      copy = of(foreign.rumor);
      copies[place] = copy;
    }
    return copy;
  }
}
