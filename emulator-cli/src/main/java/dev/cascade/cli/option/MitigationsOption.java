package dev.cascade.cli.option;

import dev.cascade.run.Shell;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Which mitigations are switched on. */
public final class MitigationsOption {
  @Option(
      names = "--mitigation",
      split = ",",
      paramLabel = "NAME",
      completionCandidates = MitigationNames.class,
      description = "Switches a mitigation on; may be repeated.")
  public List<String> names = new ArrayList<>();

  /** Returns the option as command-line text with a leading space; empty if absent. */
  public String typed() {
    return typed(names);
  }

  /** Returns the option text for the given mitigations. */
  public static String typed(List<String> names) {
    return names.isEmpty() ? "" : " --mitigation " + Shell.quoted(String.join(",", names));
  }
}
