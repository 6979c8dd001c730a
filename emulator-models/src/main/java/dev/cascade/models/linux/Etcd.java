package dev.cascade.models.linux;

import dev.cascade.models.program.ReadyWhen;
import dev.cascade.scenario.TopologyEntry;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of the installed etcd. It needs Linux on x86-64. Immutable.
 *
 * <pre>{@code
 * Etcd etcd = Etcd.cluster(3);
 * JvmProgram.of("app", 2).main(App.class).property("etcd", String.join(",", etcd.endpoints()));
 * }</pre>
 */
public final class Etcd {
  private static final String SERVER = "etcd";
  private static final ServerFinder FINDER =
      ServerFinder.of("CASCADE_ETCD", "sudo apt-get install etcd-server", SERVER);

  /** Its port opens before the cluster has a leader; this line comes afterwards. */
  private static final String READY = "ready to serve client requests";

  private static final List<String> FLAGS =
      List.of(
          "--name={host}",
          "--data-dir=/data/etcd",
          "--listen-client-urls=http://0.0.0.0:2379",
          "--advertise-client-urls=http://{host}:2379",
          "--listen-peer-urls=http://0.0.0.0:2380",
          "--initial-advertise-peer-urls=http://{host}:2380");

  private final String name;
  private final int hosts;
  private final List<String> settings;
  private final @Nullable String folder;

  private Etcd(String name, int hosts, List<String> settings, @Nullable String folder) {
    this.name = name;
    this.hosts = hosts;
    this.settings = settings;
    this.folder = folder;
  }

  /** An empty cluster named {@code etcd}, with etcd's defaults. */
  public static Etcd cluster(int hosts) {
    if (hosts < 1) {
      throw new IllegalArgumentException(
          "The number of hosts (%d) must be at least 1.".formatted(hosts));
    }
    return new Etcd("etcd", hosts, List.of(), null);
  }

  /**
   * Whether this machine has an etcd and can run it, for JUnit's
   * {@code @EnabledIf("dev.cascade.models.linux.Etcd#isAvailable")}.
   *
   * @throws IllegalArgumentException if {@code CASCADE_ETCD} names a folder without one
   */
  public static boolean isAvailable() {
    return FINDER.isAvailable();
  }

  /** Sets the name of its entry and hosts. */
  public Etcd named(String entry) {
    return new Etcd(entry, hosts, settings, folder);
  }

  /** Sets a flag of each member, by its name without the dashes, such as {@code pre-vote}. */
  public Etcd setting(String key, String value) {
    if (!key.matches("\\w[\\w-]*")) {
      throw new IllegalArgumentException(
          "The setting (%s) is no name of a flag. Maybe write it as in setting(\"pre-vote\", \"true\")?"
              .formatted(key));
    }
    return new Etcd(
        name,
        hosts,
        Stream.concat(settings.stream(), Stream.of("--" + key + "=" + value)).toList(),
        folder);
  }

  /** Uses the etcd in a folder that has {@code bin/etcd}. */
  public Etcd installedIn(String installation) {
    return new Etcd(name, hosts, settings, installation);
  }

  /** The members' URLs for clients, as {@code http://etcd-1:2379}. */
  public List<String> endpoints() {
    return hostNames().map(host -> "http://" + host + ":2379").toList();
  }

  private Stream<String> hostNames() {
    return IntStream.rangeClosed(1, hosts).mapToObj(number -> name + "-" + number);
  }

  /** The members as a program, for further settings such as their disks. */
  public LinuxProgram program() {
    String members =
        hostNames()
            .map("%1$s=http://%1$s:2380"::formatted)
            .collect(Collectors.joining(",", "--initial-cluster=", ""));
    return LinuxProgram.of(name, hosts)
        .software(FINDER.require(folder).toString())
        .command(
            SERVER,
            Stream.of(FLAGS, List.of(members), settings)
                .flatMap(List::stream)
                .toArray(String[]::new))
        .waitingFor(new ReadyWhen(null, READY, true));
  }

  /** See {@link LinuxProgram#entry}. */
  public TopologyEntry<LinuxConfig> entry(String... zones) {
    return program().entry(zones);
  }
}
