package dev.cascade.models.linux;

import dev.cascade.models.program.ReadyWhen;
import dev.cascade.scenario.TopologyEntry;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The installed Redis on the host {@code <name>-1}, perhaps with replicas and sentinels. It needs
 * Linux on x86-64. Immutable.
 *
 * <pre>{@code
 * Redis cache = Redis.named("cache").replicas(2).sentinels(3);
 * Scenario.named("shop").entry(cache.entry()).entry(cache.sentinelEntry());
 * }</pre>
 */
public final class Redis {
  private static final String SERVER = "redis-server";
  private static final ServerFinder FINDER =
      ServerFinder.of("CASCADE_REDIS", "sudo apt-get install redis-server", SERVER);
  private static final int PORT = 6379;
  private static final int SENTINEL_PORT = 26_379;

  /** Without the delay, replicas have their first copy before any fault. */
  private static final String SETTINGS =
      "bind 0.0.0.0\nprotected-mode no\nrepl-diskless-sync-delay 0\n";

  /** Each host keeps its file, into which a sentinel lets it write its new role. */
  private static final String SERVE =
      "[ {number} = 1 ] && exec redis-server /data/primary.conf; exec redis-server /data/replica.conf";

  /** Sentinels learn of each other by a message that each publishes every 2 s. */
  private static final Duration DISCOVERY = Duration.ofSeconds(3);

  private final String name;
  private final int replicas;
  private final int sentinels;
  private final String settings;
  private final String sentinelSettings;
  private final @Nullable String folder;

  private Redis(
      String name,
      int replicas,
      int sentinels,
      String settings,
      String sentinelSettings,
      @Nullable String folder) {
    if (replicas < 0 || sentinels < 0) {
      throw new IllegalArgumentException(
          "The numbers of replicas (%d) and sentinels (%d) must not be negative."
              .formatted(replicas, sentinels));
    }
    this.name = name;
    this.replicas = replicas;
    this.sentinels = sentinels;
    this.settings = settings;
    this.sentinelSettings = sentinelSettings;
    this.folder = folder;
  }

  /** One empty server with Redis's defaults, which keep snapshots but no log of commands. */
  public static Redis named(String name) {
    return new Redis(name, 0, 0, "", "", null);
  }

  /**
   * Whether this machine has a Redis and can run it, for JUnit's
   * {@code @EnabledIf("dev.cascade.models.linux.Redis#isAvailable")}.
   *
   * @throws IllegalArgumentException if {@code CASCADE_REDIS} names a folder without one
   */
  public static boolean isAvailable() {
    return FINDER.isAvailable();
  }

  /** Adds replicas, on the hosts from {@code <name>-2} on. */
  public Redis replicas(int count) {
    return new Redis(name, count, sentinels, settings, sentinelSettings, folder);
  }

  /** Adds sentinels, which know the primary by the entry's name. Most of them must agree. */
  public Redis sentinels(int count) {
    return new Redis(name, replicas, count, settings, sentinelSettings, folder);
  }

  /** Adds a line to each server's redis.conf. The value is written as it is given. */
  public Redis setting(String key, String value) {
    return new Redis(
        name, replicas, sentinels, settings + line(key, value), sentinelSettings, folder);
  }

  /** Sets what sentinels know of the primary, such as {@code down-after-milliseconds}. */
  public Redis sentinelSetting(String key, String value) {
    return new Redis(
        name,
        replicas,
        sentinels,
        settings,
        sentinelSettings + line("sentinel " + key + " " + name, value),
        folder);
  }

  private static String line(String key, String value) {
    if (key.isBlank() || (key + value).matches("(?s).*[\r\n].*")) {
      throw new IllegalArgumentException(
          "The setting (%s) needs a name, and must fit on one line.".formatted(key));
    }
    return key + " " + (value.isEmpty() ? "\"\"" : value) + "\n";
  }

  /** Uses the Redis in a folder that has {@code bin/redis-server}. */
  public Redis installedIn(String installation) {
    return new Redis(name, replicas, sentinels, settings, sentinelSettings, installation);
  }

  /** The host and port of the first primary, as {@code cache-1:6379}. */
  public String address() {
    return name + "-1:" + PORT;
  }

  /** The hosts and ports of the sentinels. */
  public List<String> sentinelAddresses() {
    return IntStream.rangeClosed(1, sentinels)
        .mapToObj(number -> name + "-sentinel-" + number + ":" + SENTINEL_PORT)
        .toList();
  }

  /** The servers as a program, for further settings such as their disks. */
  public LinuxProgram program() {
    return installed(LinuxProgram.of(name, 1 + replicas), PORT)
        .script(SERVE)
        .file("primary.conf", SETTINGS + settings)
        .file("replica.conf", SETTINGS + "replicaof " + name + "-1 " + PORT + "\n" + settings);
  }

  /** Returns the servers' entry, spread over these zones. */
  public TopologyEntry<LinuxConfig> entry(String... zones) {
    return program().entry(zones);
  }

  /** Returns the entry {@code <name>-sentinel}, which the scenario needs beside the servers'. */
  public TopologyEntry<LinuxConfig> sentinelEntry(String... zones) {
    if (sentinels == 0) {
      throw new IllegalStateException(
          "The Redis (%s) has no sentinel. Maybe call sentinels(3)?".formatted(name));
    }
    String monitor = "sentinel monitor %s %1$s-1 %s %s\n".formatted(name, PORT, sentinels / 2 + 1);
    return installed(LinuxProgram.of(name + "-sentinel", sentinels), SENTINEL_PORT)
        .command(SERVER, "/data/sentinel.conf", "--sentinel")
        .file(
            "sentinel.conf",
            "bind 0.0.0.0\nprotected-mode no\nsentinel resolve-hostnames yes\n"
                + monitor
                + sentinelSettings)
        .dependsOn(name)
        .readyAfter(DISCOVERY)
        .entry(zones);
  }

  private LinuxProgram installed(LinuxProgram program, int port) {
    return program
        .software(FINDER.require(folder).toString())
        .waitingFor(new ReadyWhen(port, null, true));
  }
}
