package dev.cascade.cli.option;

import dev.cascade.cli.process.ChildJvm;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.text.Figures;
import dev.cascade.cluster.ClusterException;
import dev.cascade.cluster.ClusterSettings;
import dev.cascade.cluster.NodeAddress;
import dev.cascade.run.Jvms;
import dev.cascade.run.RunOptions;
import dev.cascade.run.remote.RunPool;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Other JVMs that take part: new ones on this machine, or those of a cluster. */
public final class JvmsOption {
  private static final Duration WAIT_FOR_NODES = Duration.ofMinutes(1);

  /** More than one machine can use; all JVMs start at the same time. */
  private static final int JVMS_MAX = 64;

  @Option(
      names = "--jvms",
      paramLabel = "N",
      description =
          "Starts N - 1 more JVMs on this machine and shares the work with them: the hosts of a"
              + " single run, or many runs, each done by one JVM.")
  private @Nullable Integer jvms;

  @Option(
      names = "--cluster",
      paramLabel = "HOST:PORT",
      description =
          "Shares the work in the same way with the nodes of this cluster; see ./cascade node"
              + " --help.")
  private @Nullable String cluster;

  @Option(
      names = "--await-nodes",
      defaultValue = "1",
      paramLabel = "N",
      description = "Waits up to a minute for N nodes, this process not counted; 1 by default.")
  private int awaitNodes = 1;

  @Option(
      names = "--bind",
      paramLabel = "HOST[:PORT]",
      description = "Address at which the cluster reaches this machine; 127.0.0.1 by default.")
  private @Nullable String bind;

  @Option(names = "--keys", paramLabel = "DIR", description = "Folder with the cluster's keys.")
  private @Nullable Path keys;

  /** Whether other JVMs were asked for. */
  boolean isGiven() {
    return jvms != null || cluster != null;
  }

  /** Whether other JVMs run on the cores of this machine. */
  boolean sharesCores() {
    return jvms != null && jvms > 1;
  }

  /**
   * Starts or joins the requested JVMs; null if none were requested. The caller must close them.
   */
  public @Nullable Jvms open(OutputOptions output) {
    if (jvms != null && cluster != null) {
      throw new UsageException("Either --jvms or --cluster, not both.");
    }
    if (cluster == null && (bind != null || keys != null)) {
      throw new UsageException("--bind and --keys go with --cluster.");
    }
    try {
      if (jvms != null) {
        if (jvms < 1 || jvms > JVMS_MAX) {
          throw new UsageException("--jvms (%d) must be 1 to %d.".formatted(jvms, JVMS_MAX));
        }
        return Jvms.start(jvms, ChildJvm.workerCommand(), line -> warn(line, output));
      }
      if (cluster != null && awaitNodes > 1) {
        tell("Waiting up to a minute for %s.".formatted(Figures.count(awaitNodes, "node")), output);
      }
      return cluster == null ? null : Jvms.join(settings(output), awaitNodes, WAIT_FOR_NODES);
    } catch (ClusterException wrong) {
      throw new UsageException(String.valueOf(wrong.getMessage()));
    }
  }

  /** Returns a run pool over this JVM and the requested ones. The caller must close it. */
  public RunPool pool(RunOptions options, OutputOptions output) {
    return RunPool.of(options, open(output), new Notices(output, cluster != null || sharesCores()));
  }

  /** Reports where runs were done, and events that delay them. */
  private record Notices(OutputOptions output, boolean hasOthers) implements RunPool.Listener {
    @Override
    public void onLost(int runs, String reason) {
      tell(
          runs == 0 ? reason : "%s Repeating %s.".formatted(reason, Figures.count(runs, "run")),
          output);
    }

    @Override
    public void onReturned(String scenario, String reason) {
      if (output.verbose) {
        tell("Running (%s) in this JVM only: %s".formatted(scenario, reason), output);
      }
    }

    @Override
    public void onClosed(int runsHere, int runsElsewhere) {
      if (hasOthers && runsHere + runsElsewhere > 0) {
        output.screen().eraseProgress();
        tell(
            "Other JVMs did %d of %s, spare ones included."
                .formatted(runsElsewhere, Figures.count(runsHere + runsElsewhere, "run")),
            output);
      }
    }
  }

  private ClusterSettings settings(OutputOptions output) {
    ClusterSettings settings =
        NodeAddress.bind(ClusterSettings.local(), "--bind", bind == null ? "127.0.0.1" : bind)
            .withSeed(NodeAddress.required("--cluster", String.valueOf(cluster)))
            .withKeys(keys);
    return settings.withNotices(line -> warn(line, output));
  }

  private static void tell(String line, OutputOptions output) {
    if (!output.quiet) {
      warn(line, output);
    }
  }

  /** Prints a line even with --quiet, which hides only progress. */
  private static void warn(String line, OutputOptions output) {
    output.screen().err().println(line);
    output.screen().err().flush();
  }
}
