package dev.cascade.models.validation;

import dev.cascade.run.Emulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Takes the same figures from real programs and from an emulation. */
interface Procedure {
  enum Kind {
    REQUESTS(new Requests()),
    RECORDS(new Records()),
    ELECTIONS(new Elections());

    @SuppressWarnings("ImmutableEnumChecker") // procedures have no state
    final Procedure procedure;

    Kind(Procedure procedure) {
      this.procedure = procedure;
    }
  }

  /** A run that says nothing, because the machine was too busy to keep the load's schedule. */
  final class TooBusy extends IOException {
    TooBusy(String message) {
      super(message);
    }
  }

  /** The programs that a case needs. */
  default List<Software> software(Setup setup) {
    return setup.programs().values().stream().map(Setup.Program::software).distinct().toList();
  }

  /** The names and versions of those programs, as they are installed. */
  default List<String> versions(Setup setup) throws IOException {
    List<String> versions = new ArrayList<>();
    for (Software software : software(setup)) {
      if (software != Software.BUSY) {
        versions.add(software.version());
      }
    }
    if (setup.application() != null) {
      versions.addAll(setup.application().versions());
    }
    return versions;
  }

  /** Starts the programs and does one run. The caller stops them. */
  Figures measure(Setup setup, Arrivals arrivals, Processes processes, long seed)
      throws IOException, InterruptedException;

  /** Runs an emulation that has not started. */
  Figures predict(Setup setup, Emulation emulation);

  /** The number of seeds that a prediction rests on. */
  default int seeds(Setup setup) {
    return setup.runs();
  }
}
