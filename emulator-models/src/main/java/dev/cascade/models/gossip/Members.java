package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import java.util.List;

/** Applies news to an agent's beliefs about all members (state.go). */
final class Members {
  /** Receives changes of member state. */
  interface Listener {
    /** News changed a belief. */
    void learnt(News news);

    /** A member joined, failed, left or has new metadata. */
    default void changed(MemberEvent.Kind kind, Address member) {}

    /** A member that had failed and was forgotten counts as alive again. */
    default void resurrected() {}

    /** A member did not answer this agent's probe. */
    void suspected(Address member);

    /** This agent's suspicion of a member timed out, and it declares the member dead. */
    void declared(Address member);

    /** This agent refuted news that it is suspect or dead. */
    void refuted();
  }

  private final ProtocolSettings protocol;
  private final View view;
  private final Cells cells;
  private final Seen seen;
  private final Updates updates;
  private final BroadcastQueue broadcasts;
  private final Intents intents;
  private final Health health;
  private final Effort effort;
  private final Listener listener;
  private final Suspicions suspicions;
  private final int self;

  private News latest;
  private boolean isLeaving;

  @SuppressWarnings("unused") // so that the compiler keeps the reads ahead
  private long touched;

  Members(
      ProtocolSettings protocol,
      View view,
      BroadcastQueue broadcasts,
      Intents intents,
      Health health,
      Effort effort,
      Listener listener) {
    this.protocol = protocol;
    this.view = view;
    this.cells = view.cells;
    this.seen = view.seen;
    this.updates = view.roster.updates;
    this.broadcasts = broadcasts;
    this.intents = intents;
    this.health = health;
    this.effort = effort;
    this.listener = listener;
    this.suspicions = new Suspicions(protocol, cells);
    this.self = view.self;
    Address me = view.roster.address(self);
    this.latest = new News(new Belief(me, State.ALIVE, 1, 0), me, News.UNDATED);
  }

  /** Adds this agent to its own table and broadcasts that it is alive. */
  void start(long nowNanos) {
    announce(latest.about(), nowNanos);
  }

  /** Starts in an established pool, with all members known and alive. */
  void start(List<Address> pool, long nowNanos) {
    int rank = Rank.of(latest.about());
    for (int member : pool.stream().mapToInt(view.roster::number).toArray()) {
      view.put(member, rank, nowNanos);
    }
    view.jump();
  }

  /** Broadcasts a change of this member's metadata. */
  void changeMetadata(long nowNanos) {
    if (!isLeaving) {
      Belief me = latest.about();
      announce(
          new Belief(me.member(), State.ALIVE, me.incarnation() + 1, me.metadata() + 1), nowNanos);
    }
  }

  /** Broadcasts that this member leaves. */
  void leave(long nowNanos) {
    isLeaving = true;
    announce(latest.about().as(State.DEAD), nowNanos);
  }

  private void announce(Belief me, long nowNanos) {
    latest = new News(me, me.member(), nowNanos);
    view.put(self, Rank.of(me), nowNanos);
    cells.metadata(self, me.metadata());
    spread(updates.of(latest));
  }

  /** Returns this member's latest announcement about itself. */
  News latest() {
    return latest;
  }

  /** Suspects a member that did not answer. */
  void suspect(Belief member, long nowNanos) {
    listener.suspected(member.member());
    hear(new News(member.as(State.SUSPECT), latest.from(), nowNanos), nowNanos);
  }

  /** Applies news that did not come in a packet. */
  void hear(News news, long nowNanos) {
    apply(updates.of(news), nowNanos);
  }

  /** Applies the rumors of a packet, after a pass that overlaps their cache misses. */
  void hear(Update[] rumors, long nowNanos) {
    long sum = 0;
    for (Update rumor : rumors) {
      if (rumor.home == updates && !seen.contains(rumor)) {
        sum += cells.rank(rumor.member) + cells.positions.get(rumor.member);
      }
    }
    touched += sum;
    for (Update rumor : rumors) {
      hear(rumor, nowNanos);
    }
  }

  /** Applies a rumor of a packet. */
  void hear(Update received, long nowNanos) {
    Update update = updates.own(received);
    if (update.isIntent) {
      if (!seen.contains(update) && intents.hear(update, nowNanos)) {
        effort.newIntents++;
      } else {
        effort.staleIntents++;
      }
    } else if (!seen.contains(update) && applyAndRemember(update, nowNanos)) {
      effort.newNews++;
    } else {
      effort.staleNews++;
    }
  }

  /**
   * An incarnation only rises until its member is forgotten. News that are not ahead of it are
   * therefore stale from their second arrival on.
   */
  private boolean applyAndRemember(Update news, long nowNanos) {
    boolean isNew = apply(news, nowNanos);
    int known = cells.rank(news.member);
    boolean isReached = Rank.incarnation(known) >= Rank.incarnation(news.value);
    if (news.member != self && known != Rank.UNKNOWN && isReached) {
      seen.add(news);
    }
    return isNew;
  }

  /** Applies news; returns whether they were passed on or refuted. */
  private boolean apply(Update news, long nowNanos) {
    if (news.member == self) {
      return refute(news.news().about(), nowNanos);
    }
    int known = cells.rank(news.member);
    if (!matters(news.value, known)) {
      return false;
    }
    boolean isSuspicion = Rank.is(news.value, Rank.SUSPECT);
    if (Rank.is(known, Rank.SUSPECT)) {
      if (isSuspicion) {
        return confirm(news);
      }
      suspicions.cancel(news.member);
    }
    accept(news, known, nowNanos);
    if (isSuspicion) {
      suspicions.start(news.member, news.from, view.size(), nowNanos);
    }
    return true;
  }

  /**
   * Whether news of a rank may change what is known about another member. An alive message about an
   * unknown member does, however old.
   */
  private static boolean matters(int rank, int known) {
    return Rank.is(rank, Rank.ALIVE) ? rank > known : Rank.isLiving(known) && rank >= known;
  }

  private boolean refute(Belief about, long nowNanos) {
    Belief me = latest.about();
    if (isLeaving || about.incarnation() < me.incarnation() || about.equals(me)) {
      return false;
    }
    health.worse(protocol.detector().adaptsProbes ? 1 : 0);
    announce(
        new Belief(me.member(), State.ALIVE, about.incarnation() + 1, me.metadata()), nowNanos);
    listener.refuted();
    return true;
  }

  private boolean confirm(Update suspicion) {
    boolean isCounted = suspicions.confirm(suspicion.member, suspicion.from);
    if (isCounted) {
      spread(suspicion);
    }
    return isCounted;
  }

  private void accept(Update news, int before, long nowNanos) {
    view.put(news.member, news.value, nowNanos);
    spread(news);
    listener.learnt(news.news());
    if (news.isAlive) {
      acceptAlive(news, before, nowNanos);
    } else if (Rank.is(news.value, Rank.DEAD)) {
      boolean isLeft = intents.isLeft(news.member, news.from == news.member);
      if (!isLeft) {
        view.failed().add(news.member);
      }
      changed(isLeft ? MemberEvent.Kind.LEFT : MemberEvent.Kind.FAILED, news.member);
    }
  }

  /** Only alive messages update a member's metadata. */
  private void acceptAlive(Update news, int before, long nowNanos) {
    int member = news.member;
    boolean isUpdated = cells.metadata(member) != news.metadata;
    cells.metadata(member, news.metadata);
    if (!Rank.isLiving(before)) {
      intents.joined(member, nowNanos);
      if (before == Rank.UNKNOWN && view.failed().contains(member)) {
        listener.resurrected();
      }
      view.failed().remove(member);
      changed(MemberEvent.Kind.JOINED, member);
    } else if (isUpdated) {
      changed(MemberEvent.Kind.UPDATED, member);
    }
  }

  private void changed(MemberEvent.Kind kind, int member) {
    listener.changed(kind, view.roster.address(member));
  }

  private void spread(Update news) {
    effort.newsScanned += broadcasts.size();
    broadcasts.add(news);
  }

  /**
   * Merges a range of another agent's table. Its dead members are only marked as suspect, and its
   * intents are not passed on.
   */
  void merge(Entries table, int from, int to, long nowNanos) {
    int[] members = table.members(view.roster, from, to);
    for (int i = from; i < to; i++) {
      int member = members[i - from];
      if (i >= table.memberCount()) {
        intents.apply(member, table.value(i), nowNanos);
      } else {
        mergeMember(member, table.value(i), table.metadata(i), nowNanos);
      }
    }
  }

  private void mergeMember(int member, int theirs, int metadata, long nowNanos) {
    boolean isAlive = Rank.is(theirs, Rank.ALIVE);
    int rank = isAlive ? theirs : Rank.as(theirs, Rank.SUSPECT);
    if (member == self || matters(rank, cells.rank(member))) {
      apply(
          isAlive
              ? updates.undatedAlive(member, rank, metadata)
              : updates.news(member, rank, metadata, self, News.UNDATED),
          nowNanos);
    }
  }

  /** When the next suspicion runs out; {@link Long#MAX_VALUE} if there is none. */
  long nextNanos() {
    return suspicions.nextNanos();
  }

  /** Declares members dead when their suspicion has timed out. */
  void due(long nowNanos) {
    if (nextNanos() <= nowNanos) {
      for (int member : suspicions.due(nowNanos)) {
        listener.declared(view.roster.address(member));
        int rank = Rank.as(cells.rank(member), Rank.DEAD);
        apply(updates.news(member, rank, cells.metadata(member), self, nowNanos), nowNanos);
      }
    }
  }

  /** Cancels all suspicions. */
  void stop() {
    suspicions.clear();
  }
}
