package dev.cascade.models.postgres;

import dev.cascade.linux.LinuxLaunch;
import dev.cascade.models.program.Guest;
import dev.cascade.models.program.Supervisor;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the server of one host. Its set-up lies in the image of the host's disk. */
final class PostgresServer implements Guest, LinuxLaunch.Observer {
  /** The fast shutdown, which is the STOPSIGNAL of PostgreSQL's Docker image. */
  private static final int SIGINT = 2;

  private final Supervisor supervisor;
  private final Supplier<Cluster> clusters;
  private @Nullable LinuxLaunch running;

  PostgresServer(Supervisor supervisor, Supplier<Cluster> clusters) {
    this.supervisor = supervisor;
    this.clusters = clusters;
  }

  @Override
  public String name() {
    return "postgres";
  }

  @Override
  public void launch() {
    Cluster cluster = clusters.get();
    running = new LinuxLaunch(supervisor.env(), cluster.image(), cluster.server(), this);
  }

  @Override
  public String stopSignal() {
    return "SIGINT";
  }

  @Override
  public void terminate() {
    Objects.requireNonNull(running).signal(SIGINT);
  }

  @Override
  public void kill() {
    if (running != null) {
      running.kill();
    }
  }

  @Override
  public void syncFiles() {
    Objects.requireNonNull(running).syncFiles();
  }

  @Override
  public void printed(String line) {
    supervisor.printed(line);
  }

  @Override
  public void listens(int port) {
    supervisor.listens(port);
  }

  @Override
  public void exited(int status) {
    supervisor.exited(status);
  }
}
