package dev.cascade.models.docker;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.systemd.FatalWrite;
import dev.cascade.models.systemd.Restart;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import java.time.Duration;

/** A Docker daemon; its defaults are those of 1.9 and 1.10. */
public record DockerConfig(
    @JsonProperty(defaultValue = "client")
        @JsonPropertyDescription(
            "Process that removes a container of docker run --rm: the client up to 1.12, the daemon since 1.13.")
        RemoveBy removeBy,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the daemon ignores SIGPIPE, as it does since 1.12. The client never does.")
        boolean ignoresSigpipe,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether containers outlive their daemon, and the next one takes them over. Docker has"
                + " this option since 1.12.")
        boolean liveRestore,
    @Guess("a daemon that reads its graph")
        @JsonProperty(defaultValue = "2s")
        @JsonPropertyDescription(
            "Time from the daemon's start until it serves, without containers.")
        Duration load,
    @Guess("a container's file system that is mounted")
        @JsonProperty(defaultValue = "100ms")
        @JsonPropertyDescription("Time that each container adds to the daemon's start.")
        Duration loadContainer,
    @Guess("half of 0.5 s for a start")
        @JsonProperty(defaultValue = "250ms")
        @JsonPropertyDescription("Time that the daemon takes to create a container.")
        Duration create,
    @Guess("half of 0.5 s for a start")
        @JsonProperty(defaultValue = "250ms")
        @JsonPropertyDescription("Time that the daemon takes to start a container.")
        Duration run,
    @Guess("a file system that is unmounted")
        @JsonProperty(defaultValue = "200ms")
        @JsonPropertyDescription("Time that the daemon takes to remove a container.")
        Duration remove,
    @Guess("a call that changes nothing")
        @JsonProperty(defaultValue = "2ms")
        @JsonPropertyDescription(
            "CPU time of a call to the daemon that neither creates, starts nor removes a container.")
        Duration call,
    @Guess("JSON that is written to a file")
        @JsonProperty(defaultValue = "25us")
        @JsonPropertyDescription("CPU time of a line that a container writes.")
        Duration line,
    @Guess("JSON that is read again and sent on")
        @JsonProperty(defaultValue = "50us")
        @JsonPropertyDescription("CPU time of sending a container's line to one attached client.")
        Duration stream,
    @Guess("above the usual number of attached clients; twenty already slow a daemon")
        @JsonProperty(defaultValue = "100")
        @JsonPropertyDescription(
            "Limit of clients attached to one container. The daemon refuses more.")
        int streams,
    @Guess("0.02 lines a second")
        @JsonProperty(defaultValue = "50s")
        @JsonPropertyDescription(
            "Mean time between two lines that the daemon logs when nothing happens.")
        Duration idleLine,
    @JsonProperty(defaultValue = "3")
        @JsonPropertyDescription(
            "Number of an image's layers that the daemon pulls at once. The default is docker's.")
        int layersAtOnce,
    @JsonProperty(defaultValue = "5")
        @JsonPropertyDescription("Limit of attempts to pull a layer. The default is docker's.")
        int layerTries,
    @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription(
            "Delay before the second attempt to pull a layer. It grows by the same time with each further attempt, as in docker's xfer/download.go.")
        Duration layerPause,
    @Guess("docker's registry client has no apparent timeout")
        @JsonProperty(defaultValue = "5m")
        @JsonPropertyDescription("Timeout of a request to a registry.")
        Duration pullTimeout,
    @JsonProperty(defaultValue = "tenth")
        @JsonPropertyDescription(
            "Write to a broken standard output that kills the client, and a daemon that does not ignore SIGPIPE: the tenth up to 1.11, which is built with Go before 1.6, the first since 1.12.")
        FatalWrite fatalWrite,
    @JsonProperty(defaultValue = "no")
        @JsonPropertyDescription(
            "Restart= of the daemon's unit. Without a restart, the next connection to its socket starts it. CoreOS has on-failure since May 2017 (coreos-overlay, app-emulation/docker/files/docker.service).")
        Restart restart) {
  /** The process that removes an exited container that was run with --rm. */
  public enum RemoveBy {
    /** The client that ran it, if it is still alive and can reach the daemon. */
    CLIENT,
    /** The daemon. */
    DAEMON
  }

  public DockerConfig {
    Durations.requirePositive("load", load);
    Durations.requirePositive("idleLine", idleLine);
    Durations.requirePositive("layerPause", layerPause);
    Durations.requirePositive("pullTimeout", pullTimeout);
    if (layersAtOnce < 1 || layerTries < 1) {
      throw new IllegalArgumentException(
          "The layersAtOnce ("
              + layersAtOnce
              + ") and the layerTries ("
              + layerTries
              + ") must be at least 1: nothing would be pulled.");
    }
    if (streams < 1) {
      throw new IllegalArgumentException(
          "The streams (" + streams + ") must be at least 1: docker run attaches. Maybe 100?");
    }
  }
}
