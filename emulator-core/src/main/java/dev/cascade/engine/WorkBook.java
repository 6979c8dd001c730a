package dev.cascade.engine;

import dev.cascade.engine.WorkCounts.Account;
import dev.cascade.engine.WorkCounts.Amount;
import dev.cascade.engine.WorkCounts.Cause;
import dev.cascade.engine.WorkCounts.End;
import dev.cascade.engine.host.Cpu;
import dev.cascade.node.Purpose;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A shard's part of the {@link WorkCounts}. Messages outside any request add no overhead: their
 * count is derived as the remainder.
 */
final class WorkBook {
  private final Shard shard;
  private final Map<Cause, Map<End, long[]>> settled = new LinkedHashMap<>();
  private final Map<Purpose, Map<String, Cause>> causes = new LinkedHashMap<>();
  private long opened;
  private long ended;
  private long ownCpuNanos;
  private long chargedMessages;
  private long chargedCpuNanos;
  private long formerCpuNanos;

  WorkBook(Shard shard) {
    this.shard = shard;
  }

  // ---- requests

  /**
   * Returns a new request's cause; an ordinary nested request inherits its parent's.
   *
   * @param served the parent request's bill; null if there is none
   */
  Cause cause(Purpose purpose, HostRuntime sender, @Nullable Bill served) {
    if (purpose == Purpose.REQUEST && served != null) {
      return served.cause;
    }
    return causes
        .computeIfAbsent(purpose, key -> new LinkedHashMap<>())
        .computeIfAbsent(sender.info().entry(), entry -> new Cause(purpose, entry));
  }

  void opened() {
    opened++;
  }

  void ended(Cause cause, End end) {
    ended++;
    amounts(cause, end)[0]++;
  }

  // ---- work

  /** Charges a handled message to a request's bill, if it is still open. */
  void handled(Bill bill) {
    if (!bill.closed) {
      bill.messages++;
      chargedMessages++;
    }
  }

  /** Reverses the charge for a handled message that was later dropped. */
  void unhandled(@Nullable Bill bill) {
    if (bill != null && !bill.closed) {
      bill.messages--;
      chargedMessages--;
    }
  }

  /** Charges CPU time to an open bill, or else counts it as background work. */
  void worked(@Nullable Bill bill, long nanos) {
    if (bill == null || bill.closed) {
      ownCpuNanos += nanos;
    } else {
      bill.cpuNanos += nanos;
      chargedCpuNanos += nanos;
    }
  }

  /** Books a bill under its request's outcome and closes it. */
  void settle(@Nullable Bill bill, End end) {
    if (bill == null || bill.closed) {
      return;
    }
    add(bill, end);
    for (Bill other : bill.others()) {
      add(other, end);
    }
    bill.close();
  }

  /** Settles the bill of a dropped message that will not be retransmitted. */
  void fell(Message message, End end) {
    if (message.kind == Message.Kind.REQUEST || message.kind == Message.Kind.REPLY) {
      settle(message.bill, end);
    }
  }

  private void add(Bill bill, End end) {
    long[] amounts = amounts(bill.cause, end);
    amounts[1] += bill.messages;
    amounts[2] += bill.cpuNanos;
  }

  private long[] amounts(Cause cause, End end) {
    return settled
        .computeIfAbsent(cause, key -> new EnumMap<>(End.class))
        .computeIfAbsent(end, key -> new long[3]);
  }

  /** Saves the CPU time used before a reboot, which resets the host's counter. */
  void formerly(Cpu before) {
    formerCpuNanos += Math.round(before.usedNanos());
  }

  // ---- reading

  /** Returns this shard's counts, including work in progress. */
  WorkCounts counts() {
    Map<Account, Amount> accounts = new TreeMap<>();
    long[] left = {opened - ended, chargedMessages, chargedCpuNanos};
    settled.forEach(
        (cause, ends) -> {
          ends.forEach(
              (end, amounts) -> {
                left[1] -= amounts[1];
                left[2] -= amounts[2];
                Amount amount = new Amount(amounts[0], amounts[1], amounts[2]);
                accounts.put(new Account(cause, end), amount);
              });
        });
    long ownInService = 0;
    long used = formerCpuNanos;
    for (HostRuntime host : shard.machines().hosts().values()) {
      used += Math.round(host.cpu().usedNanos()); // rounded by host: the same for any shards
      for (ProcessQueue process : host.queues()) {
        long soFar = process.cpuNanosInService();
        boolean isOwn = process.servesNobody();
        ownInService += isOwn ? soFar : 0;
        left[2] += isOwn ? 0 : soFar;
      }
    }
    return new WorkCounts(
        accounts,
        new Amount(0, shard.ledger().handledSoFar() - chargedMessages, ownCpuNanos + ownInService),
        new Amount(left[0], left[1], left[2]),
        used);
  }
}
