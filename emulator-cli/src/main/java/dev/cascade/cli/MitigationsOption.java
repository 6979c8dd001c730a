package dev.cascade.cli;

import dev.cascade.run.Shell;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Which mitigations are switched on. */
final class MitigationsOption {
  @Option(
      names = "--mitigation",
      split = ",",
      paramLabel = "NAME",
      completionCandidates = MitigationNames.class,
      description = "Switches a mitigation on; may be repeated.")
  List<String> names = new ArrayList<>();

  /** Returns the option as command-line text with a leading space; empty if absent. */
  String typed() {
    return typed(names);
  }

  /** Returns the option text for the given mitigations. */
  static String typed(List<String> names) {
    return names.isEmpty() ? "" : " --mitigation " + Shell.quoted(String.join(",", names));
  }
}
