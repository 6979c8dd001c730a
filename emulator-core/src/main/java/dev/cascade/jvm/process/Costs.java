package dev.cascade.jvm.process;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.CostUse;
import dev.cascade.engine.check.CostUse.Kind;
import dev.cascade.engine.check.CostUse.Need;
import dev.cascade.jvm.os.Step;
import dev.cascade.jvm.process.WorkPieces.Sign;
import dev.cascade.node.Cost;
import dev.cascade.node.Metrics;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ForkJoinWorkerThread;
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
  private final CostUse use;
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
  public record Rule(String name, @Nullable Pattern threads, Cost cost, Metrics.Counter payments) {
    public Need need() {
      return new Need(threads == null ? Kind.CALL : Kind.THREAD, name);
    }
  }

  /** The debt and the CPU time of one thread. */
  final class Account {
    private final GuestThread thread;
    private final WorkPieces pieces = new WorkPieces();
    private @Nullable String name;
    private String namePattern = "";
    private List<Rule> ofName = List.of();
    private Cost debt = Cost.FREE;
    private CpuThreads.@Nullable Worker worker;
    private long paidNanos;
    private long leadNanos;
    private boolean isMounted;

    /** The first tasks of a pool's worker, 0 or 1; null for any other thread. */
    private @Nullable Integer firstTasks;

    /** The same for the worker that this thread is adding to a pool. */
    private @Nullable Integer firstTasksOfNext;

    private Account(GuestThread thread) {
      this.thread = thread;
    }

    /** A thread may rename itself at any time. */
    private List<Rule> threadRules() {
      String present = thread.thread().getName();
      if (!present.equals(name)) {
        name = present;
        namePattern = use.saw(present);
        ofName =
            rules.stream()
                .filter(rule -> rule.threads() != null && rule.threads().matcher(present).matches())
                .toList();
        ofName.forEach(rule -> use.meet(rule.need()));
      }
      return ofName;
    }

    private void owe(Rule rule, int times) {
      rule.payments().add(times);
      debt = debt.plus(new Cost(times * rule.cost().workNanos(), times * rule.cost().holdNanos()));
    }

    private void take(Sign sign, int count) {
      int begun = pieces.begunBy(sign, count);
      if (!Outside.get(this::threadRules).isEmpty()) {
        thread.systemRun(
            () -> {
              ofName.forEach(rule -> owe(rule, begun));
              if (pieces.repeats()) {
                use.meet(new Need(Kind.REPEATED_PAYMENT, namePattern));
              }
            });
        pay();
      }
    }

    /** Notes the end of a wait that was no payment. */
    void waited(long nanos) {
      if (hasThreadRules) {
        pieces.waited(nanos);
        if (pieces.hasUnpaidLoop() && !Outside.get(this::threadRules).isEmpty()) {
          Outside.run(() -> use.expect(new Need(Kind.REPEATED_PAYMENT, namePattern)));
        }
      }
    }

    boolean isPaying() {
      return !debt.isFree();
    }

    private void pay() {
      if (isPaying()) {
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
    this.use = ((LowLevel) jvm.env()).life().costs();
    this.earlierNanos = cpu.totalNanos();
    this.hasThreadRules = rules.stream().anyMatch(rule -> rule.threads() != null);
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
              use.meet(rule.need());
            }
          }
        });
    account.pay();
  }

  /** Lets the calling thread pay for the pieces of work that some signs begin. */
  public static void payFor(Sign sign, int count) {
    Account account = ofCallingThread();
    if (account != null) {
      account.take(sign, count);
    }
  }

  /** Returns null if no thread has a cost, or the process has ended. */
  private static @Nullable Account ofCallingThread() {
    GuestThread thread = GuestThread.current();
    Costs costs = thread.jvm().costs();
    return costs == null || !costs.hasThreadRules || thread.jvm().isDead()
        ? null
        : costs.accountOf(thread);
  }

  /** Notes that the calling thread adds a worker to a pool; null if it has done so. */
  public static void addsWorker(@Nullable Integer firstTasks) {
    Account account = ofCallingThread();
    if (account != null) {
      account.firstTasksOfNext = firstTasks;
    }
  }

  /** Notes that the calling thread has started another. */
  public void started(GuestThread child) {
    accountOf(child).firstTasks =
        child.thread() instanceof ForkJoinWorkerThread
            ? Integer.valueOf(0)
            : accountOf(GuestThread.current()).firstTasksOfNext;
  }

  /** A worker of the JDK's pools pays only for its tasks. */
  static void payForStart() {
    Account account = ofCallingThread();
    if (account != null && !Objects.equals(account.firstTasks, 0)) {
      account.take(account.firstTasks == null ? Sign.START : Sign.TASK, 1);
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
