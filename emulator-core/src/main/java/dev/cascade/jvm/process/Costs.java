package dev.cascade.jvm.process;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.ThreadNames;
import dev.cascade.jvm.os.Step;
import dev.cascade.node.Cost;
import dev.cascade.node.Metrics;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The costs of one JVM. A thread notes its debt and ends its turn. The engine then puts the work on
 * the CPU, waits out the blocked time, and lets the thread go on.
 */
public final class Costs {
  private final GuestJvm jvm;
  private final List<Rule> rules;
  private final CpuThreads cpu;
  private final CpuLoad load;
  private final ThreadNames names;
  private final long earlierNanos;
  private final boolean hasThreadRules;

  /** The JDK runs one virtual thread a core, and does not preempt it; the others wait here. */
  private final Deque<Account> unmounted = new ArrayDeque<>();

  private int mounted;

  /**
   * One cost.
   *
   * @param threads matches the names of threads; null if the name is a method's
   */
  public record Rule(String name, @Nullable Pattern threads, Cost cost, Metrics.Counter payments) {}

  /** The debt and the CPU time of one thread. */
  final class Account {
    private final GuestThread thread;
    private @Nullable String name;
    private List<Rule> ofName = List.of();
    private Cost debt = Cost.FREE;
    private CpuThreads.@Nullable Worker worker;
    private long paidNanos;
    private long leadNanos;
    private boolean runsTasks;
    private boolean isMounted;

    private Account(GuestThread thread) {
      this.thread = thread;
    }

    /** A thread may rename itself at any time. */
    private List<Rule> threadRules() {
      String present = thread.thread().getName();
      if (!present.equals(name)) {
        name = present;
        names.saw(present);
        ofName =
            rules.stream()
                .filter(rule -> rule.threads() != null && rule.threads().matcher(present).matches())
                .toList();
        ofName.forEach(rule -> names.matched(rule.name()));
      }
      return ofName;
    }

    private void owe(Rule rule, int times) {
      rule.payments().add(times);
      debt = debt.plus(new Cost(times * rule.cost().workNanos(), times * rule.cost().holdNanos()));
    }

    private void pay() {
      if (!debt.isFree()) {
        leadNanos = jvm.shownNanos() - jvm.nowNanos(); // no cost may look too short by nanoTime
        thread.isWoken = true; // neither an interrupt nor an unpark ends this wait
        thread.await(GuestThread.NEVER, Thread.State.RUNNABLE);
      }
    }

    void afterTurn() {
      if (jvm.isHalted()) {
        return;
      }
      if (debt.isFree()) {
        unmount();
      } else if (debt.workNanos() == 0) {
        block();
      } else if (isMounted || !Threads.isVirtual(thread.thread())) {
        work();
      } else {
        unmounted.add(this);
      }
      mountWaiting();
    }

    private void work() {
      load.addRunnable(1);
      worker =
          cpu.start(
              debt.workNanos(),
              () -> {
                load.addRunnable(-1);
                worker = null;
                paidNanos += debt.workNanos();
                block();
              });
    }

    private void block() {
      if (isMounted && debt.holdNanos() > 0) {
        unmount();
        jvm.env().alarm(new Step(Costs.this::mountWaiting)).ringAt(0); // this turn may be a child's
      }
      jvm.threads().continueAfter(thread, debt.holdNanos() + leadNanos);
      debt = Cost.FREE;
    }

    private void unmount() {
      mounted -= isMounted ? 1 : 0;
      isMounted = false;
    }
  }

  Costs(GuestJvm jvm, List<Rule> rules, CpuThreads cpu) {
    this.jvm = jvm;
    this.rules = rules;
    this.cpu = cpu;
    this.load = new CpuLoad(jvm);
    this.names = ((LowLevel) jvm.env()).life().threads();
    this.earlierNanos = cpu.totalNanos();
    List<String> patterns =
        rules.stream().filter(rule -> rule.threads() != null).map(Rule::name).toList();
    patterns.forEach(names::expect);
    this.hasThreadRules = !patterns.isEmpty();
  }

  private void mountWaiting() {
    while (mounted < jvm.launch().cores() && !unmounted.isEmpty() && !jvm.isHalted()) {
      Account next = unmounted.remove();
      mounted++;
      next.isMounted = true;
      next.work();
    }
  }

  private Account accountOf(GuestThread thread) {
    if (thread.account == null) {
      thread.account = new Account(thread);
    }
    return thread.account;
  }

  public void payForCall(GuestThread thread, String method) {
    Account account = accountOf(thread);
    thread.systemRun(
        () -> {
          for (Rule rule : rules) {
            if (rule.threads() == null && rule.name().equals(method)) {
              account.owe(rule, 1);
            }
          }
        });
    account.pay();
  }

  public void payForTask(GuestThread thread) {
    accountOf(thread).runsTasks = true;
    payAsThread(thread, 1);
  }

  /** A pool's thread pays only for its tasks, and not for what these take, such as a connection. */
  public void payForInput(GuestThread thread, int pieces) {
    if (!accountOf(thread).runsTasks) {
      payAsThread(thread, pieces);
    }
  }

  private void payAsThread(GuestThread thread, int times) {
    if (hasThreadRules) {
      Account account = accountOf(thread);
      thread.systemRun(() -> account.threadRules().forEach(rule -> account.owe(rule, times)));
      account.pay();
    }
  }

  public CpuLoad load() {
    return load;
  }

  /** The CPU time of the calling JVM. */
  public long cpuNanos() {
    return GuestThread.current().systemCall(cpu::totalNanos) - earlierNanos;
  }

  public static long cpuNanosOf(GuestThread thread) {
    Account account = thread.account;
    if (account == null) {
      return 0;
    }
    CpuThreads.Worker worker = account.worker;
    return account.paidNanos
        + (worker == null ? 0 : GuestThread.current().systemCall(worker::usedNanos));
  }
}
