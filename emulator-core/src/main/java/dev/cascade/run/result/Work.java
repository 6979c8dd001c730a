package dev.cascade.run.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.cascade.engine.WorkCounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The work ledger as it is saved: sums by the outcome of requests, then each account. */
public record Work(
    Amount total,
    Amount answered,
    @JsonProperty("given-up") Amount givenUp,
    Amount shed,
    Amount lost,
    Amount unfinished,
    Amount own,
    List<Account> accounts) {

  /** Requests, the messages that were handled for them, and CPU time. */
  public record Amount(long requests, long messages, @JsonProperty("cpuSeconds") Duration cpu) {
    static Amount of(WorkCounts.Amount amount) {
      return new Amount(amount.requests(), amount.messages(), Duration.ofNanos(amount.cpuNanos()));
    }
  }

  /**
   * The work for requests of one purpose, origin and outcome.
   *
   * @param from the entry that sent the first of these requests
   */
  public record Account(
      String purpose,
      String from,
      String end,
      long requests,
      long messages,
      @JsonProperty("cpuSeconds") Duration cpu) {
    public Amount amount() {
      return new Amount(requests, messages, cpu);
    }
  }

  public static Work of(WorkCounts work) {
    List<Account> accounts = new ArrayList<>();
    work.accounts()
        .forEach(
            (account, amount) ->
                accounts.add(
                    new Account(
                        account.cause().purpose().word(),
                        account.cause().origin(),
                        account.end().word(),
                        amount.requests(),
                        amount.messages(),
                        Duration.ofNanos(amount.cpuNanos()))));
    return new Work(
        Amount.of(work.total()),
        Amount.of(work.of(WorkCounts.End.ANSWERED)),
        Amount.of(work.of(WorkCounts.End.GIVEN_UP)),
        Amount.of(work.of(WorkCounts.End.SHED)),
        Amount.of(work.of(WorkCounts.End.LOST)),
        Amount.of(work.unfinished()),
        Amount.of(work.own()),
        List.copyOf(accounts));
  }
}
