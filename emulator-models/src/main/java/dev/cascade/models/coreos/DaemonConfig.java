package dev.cascade.models.coreos;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.systemd.FatalWrite;
import dev.cascade.models.systemd.Restart;
import dev.cascade.models.systemd.StartLimit;
import dev.cascade.models.systemd.UnitFile;
import dev.cascade.node.Guess;
import java.time.Duration;

/** The unit of a daemon that comes with the machine. */
public record DaemonConfig(
    @JsonProperty(defaultValue = "always")
        @JsonPropertyDescription(
            "Restart= of the unit: the exits after which systemd starts the daemon again. The default is that of CoreOS's units of etcd and fleet.")
        Restart restart,
    @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription(
            "RestartSec= of the unit: the delay from the daemon's end to its next start. The default is that of CoreOS's units of etcd and fleet.")
        Duration restartSec,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Start limit of the daemon. Beyond it systemd gives up.")
        StartLimit startLimit,
    @Guess("one line in two minutes")
        @JsonProperty(defaultValue = "2m")
        @JsonPropertyDescription(
            "Mean time between two lines that the daemon logs when nothing happens.")
        Duration idleLine,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the daemon handles or ignores SIGPIPE. Neither etcd nor fleet did in 2016.")
        boolean ignoresSigpipe,
    @JsonProperty(defaultValue = "tenth")
        @JsonPropertyDescription(
            "Write to a broken standard output that kills the daemon unless it ignores SIGPIPE: the tenth if it is built with Go before 1.6, the first since.")
        FatalWrite fatalWrite) {

  /** Applies these settings to a unit file. */
  UnitFile unit(UnitFile file) {
    return file.restart(restart, restartSec, startLimit)
        .logs(ignoresSigpipe ? UnitFile.Language.IGNORES_SIGPIPE : fatalWrite.language(), idleLine);
  }
}
