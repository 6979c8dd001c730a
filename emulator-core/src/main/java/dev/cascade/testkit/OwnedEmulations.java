package dev.cascade.testkit;

import dev.cascade.run.Emulation;
import dev.cascade.run.MissedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The emulations that were made for one test or class. JUnit closes them when that is over. */
@SuppressWarnings("deprecation") // before 5.13, JUnit closes only a CloseableResource
final class OwnedEmulations implements AutoCloseable, ExtensionContext.Store.CloseableResource {
  private final List<Emulation> all = new ArrayList<>();
  private @Nullable Emulation first;
  private @Nullable Sharing offered;

  static OwnedEmulations of(ExtensionContext context) {
    // JUnit 5 has no computeIfAbsent.
    return Objects.requireNonNull(
        context
            .getStore(ExtensionContext.Namespace.create(OwnedEmulations.class))
            .getOrComputeIfAbsent(
                context.getUniqueId(), id -> new OwnedEmulations(), OwnedEmulations.class));
  }

  Emulation add(Emulation emulation) {
    all.add(emulation);
    return emulation;
  }

  /** The emulation of every first parameter. */
  Emulation first(Supplier<Emulation> factory) {
    if (first == null) {
      first = add(factory.get());
    }
    return first;
  }

  boolean hasFirst() {
    return first != null;
  }

  /** Lets the tests of this class share an emulation, if none is offered yet. */
  void offerToTests(Emulation emulation, boolean evenWithoutPorts) {
    if (offered == null) {
      offered = new Sharing(emulation, evenWithoutPorts);
    }
  }

  @Nullable Sharing offered() {
    return offered;
  }

  void warnOfUnmetFaults(ExtensionContext test) {
    all.forEach(emulation -> emulation.unmetFaults().forEach(fault -> warn(test, fault)));
  }

  /** Saves the runs of a failed test, unless an assertion of this kit already did. */
  void saveRunsIfFailed(ExtensionContext test) {
    Throwable thrown = test.getExecutionException().orElse(null);
    if (thrown != null && !(thrown instanceof FailedRun.Failure)) {
      all.stream()
          .filter(Emulation::isStarted)
          .map(emulation -> new FailedRun(emulation.giveUp(), RunningTest.name(test)))
          .forEach(run -> thrown.addSuppressed(run.failure("The run of the failed test:")));
    }
  }

  static void warn(ExtensionContext test, MissedFault fault) {
    String warning = fault.unmetWords();
    Warnings.print(RunningTest.name(test), warning);
    test.publishReportEntry("cascade.unmetFault", warning);
  }

  @Override
  public void close() {
    try (Emulation last = all.isEmpty() ? null : all.remove(all.size() - 1)) {
      if (last != null) {
        close(); // each is closed, even if another one throws
      }
    }
  }
}
