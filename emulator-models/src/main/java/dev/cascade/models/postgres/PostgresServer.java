package dev.cascade.models.postgres;

import dev.cascade.linux.LinuxLaunch;
import dev.cascade.linux.kernel.Command;
import dev.cascade.models.linux.LinuxProcess;
import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.models.program.LifecycleRules;
import dev.cascade.models.program.Supervisor;
import dev.cascade.node.internal.MovingName;
import dev.cascade.os.net.HostNetwork;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs the server of one host, in the role that the entry's name gives it. */
final class PostgresServer extends LinuxProcess {
  private final Replication replication;
  private final Cluster cluster;

  /** The entry's name as it was when this host took its role; null without standbys. */
  private @Nullable MovingName known;

  PostgresServer(Supervisor supervisor, Replication replication, Cluster cluster) {
    super(supervisor, cluster.server("", Map.of()).entry().config());
    this.replication = replication;
    this.cluster = cluster;
  }

  @Override
  public String name() {
    return Cluster.SERVER;
  }

  @Override
  public void launch() {
    known = nameNow();
    boolean isPrimary = known == null || known.host().equals(host());
    LinuxProgram server =
        known == null
            ? cluster.server("", Map.of())
            : cluster.server(
                isPrimary ? "" : replication.follow(host(), known),
                replication.settings(host(), isPrimary));
    running =
        new LinuxLaunch(
            supervisor.env(), cluster.image(), Collections.emptyMap(), commandOf(server), this);
    if (supervisor.podAddress() != null) {
      running.runAsInit();
    }
    if (known != null && known.term() > 0 && isPrimary) {
      running.startBeside(commandOf(cluster.shell(Replication.PROMOTE)));
    }
  }

  private Command commandOf(LinuxProgram program) {
    return Cluster.on(host(), program).command(Collections.emptyMap());
  }

  @Override
  public boolean handle(Object message) {
    if (!(message instanceof Replication.Moved)) {
      return false;
    }
    MovingName name = Objects.requireNonNull(nameNow());
    if (running == null || known == null || known.term() == name.term()) {
      return true; // its next start takes the role
    } else if (name.host().equals(host())) {
      known = name;
      running.startBeside(commandOf(cluster.shell(Replication.PROMOTE)));
    } else {
      supervisor.terminate(); // its files may be ahead of the new primary's
    }
    return true;
  }

  @Override
  public LifecycleRules rules() {
    return new LifecycleRules() {
      @Override
      public void serves() {
        offerToTakeOver();
      }
    };
  }

  private void offerToTakeOver() {
    if (known != null && replication.primary(known.term() + 1).equals(host())) {
      HostNetwork.of(supervisor.env()).offerToTake(known);
    }
  }

  private @Nullable MovingName nameNow() {
    return replication.hosts() == 1
        ? null
        : HostNetwork.of(supervisor.env()).movingName(replication.entry());
  }

  private String host() {
    return supervisor.hostName();
  }
}
