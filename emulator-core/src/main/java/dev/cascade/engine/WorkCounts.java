package dev.cascade.engine;

import dev.cascade.node.Purpose;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A run's work, by cause and outcome. Each handled message and each nanosecond of CPU time is
 * counted exactly once; {@link #total} adds them up.
 *
 * @param accounts work for finished requests, sorted by cause and outcome
 * @param own work outside any request: timers, gossip, control loops and the clients' own work
 * @param unfinished work for requests with no outcome yet
 * @param cpuNanosUsed CPU time as counted by the cores, in nanoseconds; equals the total except for
 *     rounding of less than a nanosecond per message
 */
public record WorkCounts(
    Map<Account, Amount> accounts, Amount own, Amount unfinished, long cpuNanosUsed) {

  /** Label of work whose outcome is not known yet. */
  public static final String UNFINISHED = "unfinished";

  /** Label of work outside any request. */
  public static final String OWN = "own";

  /** The outcome of the request for which work was done. */
  public enum End {
    /** The client was still waiting when the reply arrived. */
    ANSWERED,
    /** The client had given up, stopped, or been answered by another attempt. */
    GIVEN_UP,
    /** The request was shed: refused, or dropped by a full queue. */
    SHED,
    /** It was lost on its way, or died with the process that worked on it. */
    LOST;

    /** The word that the terminal, pages and files use. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * Why work was done.
   *
   * @param purpose the purpose of the request, or of its parent request
   * @param origin the topology entry that sent the first of these requests
   */
  public record Cause(Purpose purpose, String origin) implements Comparable<Cause> {
    private static final Comparator<Cause> ORDER =
        Comparator.comparing(Cause::purpose).thenComparing(Cause::origin);

    @Override
    public int compareTo(Cause other) {
      return ORDER.compare(this, other);
    }
  }

  /** One line of the ledger. */
  public record Account(Cause cause, End end) implements Comparable<Account> {
    private static final Comparator<Account> ORDER =
        Comparator.comparing(Account::cause).thenComparing(Account::end);

    @Override
    public int compareTo(Account other) {
      return ORDER.compare(this, other);
    }
  }

  /**
   * An amount of work.
   *
   * @param requests requests with this outcome, including nested ones
   * @param messages messages that actors handled
   * @param cpuNanos CPU time, in nanoseconds
   */
  public record Amount(long requests, long messages, long cpuNanos) {
    /** No work. */
    public static final Amount NONE = new Amount(0, 0, 0);

    private boolean isNegative() {
      return requests < 0 || messages < 0 || cpuNanos < 0;
    }

    private Amount less(Amount earlier) {
      return new Amount(
          requests - earlier.requests, messages - earlier.messages, cpuNanos - earlier.cpuNanos);
    }

    /** Returns the sum of both amounts. */
    public Amount plus(Amount other) {
      return new Amount(
          requests + other.requests, messages + other.messages, cpuNanos + other.cpuNanos);
    }
  }

  /**
   * Returns the work settled since an earlier snapshot, plus the work still open. Requests open at
   * that snapshot count in full: unfinished work is a level, and its difference would be negative
   * if more finished than began.
   */
  public WorkCounts less(WorkCounts earlier) {
    Map<Account, Amount> since = new TreeMap<>();
    accounts.forEach(
        (account, amount) ->
            since.put(account, amount.less(earlier.accounts.getOrDefault(account, Amount.NONE))));
    return new WorkCounts(
        since,
        own.less(earlier.own),
        unfinished,
        cpuNanosUsed - earlier.cpuNanosUsed + earlier.unfinished.cpuNanos());
  }

  /** Returns the sum of both counts. */
  WorkCounts plus(WorkCounts other) {
    Map<Account, Amount> all = new TreeMap<>(accounts);
    other.accounts.forEach((account, amount) -> all.merge(account, amount, Amount::plus));
    return new WorkCounts(
        all,
        own.plus(other.own),
        unfinished.plus(other.unfinished),
        cpuNanosUsed + other.cpuNanosUsed);
  }

  /** No work yet. */
  public static WorkCounts none() {
    return new WorkCounts(new TreeMap<>(), Amount.NONE, Amount.NONE, 0);
  }

  /** Whether more work was settled than done, which indicates an accounting bug. */
  public boolean isOverdrawn() {
    return unfinished.isNegative();
  }

  /** Returns the sum of all work. */
  public Amount total() {
    Amount sum = own.plus(unfinished);
    for (Amount amount : accounts.values()) {
      sum = sum.plus(amount);
    }
    return sum;
  }

  /** Returns the work for requests with the given outcome. */
  public Amount of(End end) {
    Amount sum = Amount.NONE;
    for (Map.Entry<Account, Amount> entry : accounts.entrySet()) {
      sum = entry.getKey().end() == end ? sum.plus(entry.getValue()) : sum;
    }
    return sum;
  }

  /** Returns the work for one purpose, over all outcomes. */
  public Amount of(Purpose purpose) {
    Amount sum = Amount.NONE;
    for (Map.Entry<Account, Amount> entry : accounts.entrySet()) {
      sum = entry.getKey().cause().purpose() == purpose ? sum.plus(entry.getValue()) : sum;
    }
    return sum;
  }
}
