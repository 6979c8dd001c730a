package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

  private final Address self;
  private final ProtocolSettings protocol;
  private final View view;
  private final BroadcastQueue<News> broadcasts;
  private final Intents intents;
  private final Health health;
  private final Listener listener;
  private final Suspicions suspicions;
  private final MemberRow selfRow;

  private Belief me;
  private News latest;
  private boolean isLeaving;

  Members(
      Address self,
      ProtocolSettings protocol,
      View view,
      BroadcastQueue<News> broadcasts,
      Intents intents,
      Health health,
      Listener listener) {
    this.self = self;
    this.protocol = protocol;
    this.view = view;
    this.broadcasts = broadcasts;
    this.intents = intents;
    this.health = health;
    this.listener = listener;
    this.suspicions = new Suspicions(view.agent());
    this.selfRow = view.findOrAdd(self);
    this.me = new Belief(self, State.ALIVE, 1, 0);
    this.latest = new News(me, self, News.UNDATED);
  }

  /** Adds this agent to its own table and broadcasts that it is alive. */
  void start(long nowNanos) {
    announce(nowNanos);
  }

  /** Starts in an established pool, with all members known and alive. */
  void start(List<Address> pool, long nowNanos) {
    for (Address member : pool) {
      view.put(view.findOrAdd(member), new Belief(member, State.ALIVE, 1, 0), nowNanos);
    }
    view.jump();
  }

  /** Broadcasts a change of this member's metadata. */
  void changeMetadata(long nowNanos) {
    if (isLeaving) {
      return;
    }
    me = new Belief(self, State.ALIVE, me.incarnation() + 1, me.metadata() + 1);
    announce(nowNanos);
  }

  /** Broadcasts that this member leaves. */
  void leave(long nowNanos) {
    isLeaving = true;
    me = me.as(State.DEAD);
    announce(nowNanos);
  }

  private void announce(long nowNanos) {
    view.put(selfRow, me, nowNanos);
    latest = new News(me, self, nowNanos);
    spread(selfRow, latest);
  }

  /** Returns this member's latest announcement about itself. */
  News latest() {
    return latest;
  }

  /** Suspects a member that did not answer. */
  void suspect(Belief member, long nowNanos) {
    listener.suspected(member.member());
    hear(new News(member.as(State.SUSPECT), self, nowNanos), nowNanos);
  }

  /** Applies news from another agent. */
  void hear(News news, long nowNanos) {
    MemberRow row = view.find(news.member());
    if (row == null) {
      if (news.state() == State.ALIVE) {
        accept(news, view.findOrAdd(news.member()), null, nowNanos);
      }
    } else if (row == selfRow) {
      hearAboutMe(news, nowNanos);
    } else {
      hear(news, row, row.get(view.agent()), nowNanos);
    }
  }

  /**
   * Applies news about another member. An alive message about an unknown member is accepted,
   * however old.
   */
  private void hear(News news, MemberRow row, @Nullable Belief known, long nowNanos) {
    long incarnation = news.about().incarnation();
    switch (news.state()) {
      case ALIVE -> {
        if (known == null || incarnation > known.incarnation()) {
          suspicions.cancel(row);
          accept(news, row, known, nowNanos);
        }
      }
      case SUSPECT -> {
        if (known != null && incarnation >= known.incarnation()) {
          suspect(news, row, known, nowNanos);
        }
      }
      case DEAD -> {
        if (known != null && incarnation >= known.incarnation()) {
          suspicions.cancel(row);
          if (known.state() != State.DEAD) {
            accept(news, row, known, nowNanos);
          }
        }
      }
    }
  }

  private void hearAboutMe(News news, long nowNanos) {
    Belief about = news.about();
    boolean isOld = about.incarnation() < me.incarnation();
    if (isLeaving || isOld || about.equals(me)) {
      return;
    }
    health.worse(protocol.detector().adaptsProbes ? 1 : 0);
    me = new Belief(self, State.ALIVE, about.incarnation() + 1, me.metadata());
    announce(nowNanos);
    listener.refuted();
  }

  private void suspect(News news, MemberRow row, Belief known, long nowNanos) {
    if (known.state() == State.SUSPECT) {
      if (suspicions.confirm(row, news.from())) {
        spread(row, news);
      }
    } else if (known.state() == State.ALIVE) {
      accept(news, row, known, nowNanos);
      startSuspicion(news, row, nowNanos);
    }
  }

  private void startSuspicion(News news, MemberRow row, long nowNanos) {
    int members = view.size();
    long least =
        Scaling.suspicionNanos(protocol.suspicionMult(), members, protocol.probeIntervalNanos());
    suspicions.start(
        new Suspicion(
            row,
            news.from(),
            nowNanos,
            protocol.expectedConfirmations(members),
            least,
            protocol.suspicionMaxMult() * least));
  }

  private void accept(News news, MemberRow row, @Nullable Belief before, long nowNanos) {
    view.put(row, believed(news, before), nowNanos);
    spread(row, news.of(row.member));
    listener.learnt(news);
    MemberEvent.Kind kind = change(news, row, before, nowNanos);
    if (kind == MemberEvent.Kind.FAILED) {
      view.failed().add(row);
    } else if (news.state() == State.ALIVE) {
      if (before == null && view.failed().contains(row)) {
        listener.resurrected();
      }
      view.failed().remove(row);
    }
    if (kind != null) {
      listener.changed(kind, row.member);
    }
  }

  private void spread(MemberRow row, News news) {
    boolean hasMetadata = news.state() == State.ALIVE;
    broadcasts.add(row, news, Sizes.news(news, protocol.metadataBytes()), hasMetadata);
  }

  /** Applies a Serf intent. */
  void hear(Intent intent, long nowNanos) {
    left(intents.hear(intent, nowNanos));
  }

  private void left(@Nullable Address member) {
    if (member != null) {
      listener.changed(MemberEvent.Kind.LEFT, member);
    }
  }

  /** Returns the belief to store; only alive messages update a member's metadata. */
  private static Belief believed(News news, @Nullable Belief before) {
    Belief about = news.about();
    return before == null || news.state() == State.ALIVE || about.metadata() == before.metadata()
        ? about
        : new Belief(about.member(), about.state(), about.incarnation(), before.metadata());
  }

  /** The change of the member list that news brought; null if there is none. */
  private MemberEvent.@Nullable Kind change(
      News news, MemberRow row, @Nullable Belief before, long nowNanos) {
    return switch (news.state()) {
      case ALIVE -> {
        if (before == null || before.state() == State.DEAD) {
          intents.joined(row, nowNanos);
          yield MemberEvent.Kind.JOINED;
        }
        boolean isSame = before.metadata() == news.about().metadata();
        yield isSame ? null : MemberEvent.Kind.UPDATED;
      }
      case SUSPECT -> null;
      case DEAD ->
          intents.isLeft(row, news.isLeave()) ? MemberEvent.Kind.LEFT : MemberEvent.Kind.FAILED;
    };
  }

  /** Merges another agent's full table; its dead members are only marked as suspect. */
  void merge(List<Belief> table, long nowNanos) {
    for (Belief theirs : table) {
      MemberRow row = view.find(theirs.member());
      Belief mine = row == null ? null : row.get(view.agent());
      // An identical suspicion counts as a confirmation.
      if (mine == null || !mine.says(theirs) || theirs.state() == State.SUSPECT) {
        boolean isAlive = theirs.state() == State.ALIVE;
        Belief about = isAlive ? theirs : theirs.as(State.SUSPECT);
        hear(new News(about, isAlive ? theirs.member() : self, News.UNDATED), nowNanos);
      }
    }
  }

  /** Merges another agent's intents. */
  void mergeIntents(List<Intent> theirs, long nowNanos) {
    intents.merge(theirs, nowNanos).forEach(this::left);
  }

  /** When the next suspicion runs out; {@link Long#MAX_VALUE} if there is none. */
  long nextNanos() {
    return suspicions.nextNanos();
  }

  /** Declares members dead when their suspicion has timed out. */
  void due(long nowNanos) {
    MemberRow row = suspicions.takeDue(nowNanos);
    while (row != null) {
      Belief known = row.get(view.agent());
      if (known != null && known.state() == State.SUSPECT) {
        listener.declared(row.member);
        hear(new News(known.as(State.DEAD), self, nowNanos), nowNanos);
      }
      row = suspicions.takeDue(nowNanos);
    }
  }

  /** Cancels all suspicions. */
  void stop() {
    suspicions.clear();
  }
}
