package dev.cascade.models.linux;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.ProgramSettings;
import dev.cascade.models.program.HostFileTexts;
import dev.cascade.models.program.Lifecycle;
import dev.cascade.models.program.Lists;
import dev.cascade.models.program.ProgramConfig;
import dev.cascade.models.program.ReadyWhen;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.Guess;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The settings of a Linux program. */
@RecordBuilder
public record LinuxConfig(
    @JsonPropertyDescription(
            "Container image that is the program's root: a name such as postgres:17, oci:FOLDER:NAME or docker-archive:FILE. If absent, it runs on this machine's software.")
        @Nullable String image,
    @JsonPropertyDescription("Further settings of a program from an image.")
        @Nullable ContainerConfig container,
    @JsonPropertyDescription(
            "Program and its arguments. Here, in the scripts and in the two maps, {host} and {number} stand for the name and number of the host or pod, and {ip} for a pod's address.")
        List<String> command,
    @JsonPropertyDescription("Text for /bin/sh, in place of a command.") @Nullable String script,
    @JsonPropertyDescription(
            "Folder with your own code, which the program sees as /app and can only read.")
        @Nullable String app,
    @JsonPropertyDescription(
            "Installations outside /usr, such as an environment of conda. They keep their paths, and their bin is on the PATH.")
        List<String> software,
    @JsonPropertyDescription(
            "Absolute folder from which relative paths of app and software start. If absent, that of the scenario's file.")
        @Nullable String relativeTo,
    @JsonPropertyDescription(
            "Text for /bin/sh that prepares a new host. It runs before the emulation, without a network, and its files are synced.")
        @Nullable String setUp,
    @JsonPropertyDescription("Environment variables, beside HOME, HOSTNAME, LANG, PATH and TZ.")
        Map<String, String> environment,
    @JsonPropertyDescription(
            "Texts of the files that a new host has, by their paths. Relative ones start at /data.")
        Map<String, String> files,
    @JsonPropertyDescription(
            "Port at which the program takes HTTP/1.1 from loads, balancers and calls. If absent, they cannot target it.")
        @Nullable Integer httpPort,
    @JsonPropertyDescription("Cores that the program is told of, which size its pools.")
        @JsonProperty(defaultValue = "2")
        int cores,
    @JsonPropertyDescription(DiskSpace.DESCRIPTION) @Nullable DiskSpace diskSpace,
    @JsonPropertyDescription(
            "Time from an exit with an error, or in a rolling restart, until the next start.")
        @Guess("the start of a container")
        @JsonProperty(defaultValue = "5s")
        Duration restartAfter,
    @JsonPropertyDescription(
            "Sign that the program serves. Drawn faults, loads, and programs without such a sign wait for the first one. If absent, the httpPort is the sign.")
        @Nullable ReadyWhen readyWhen,
    @JsonPropertyDescription(
            "Time from that sign, or else from a start, until the host counts as ready. If absent, as for a JVM program.")
        @Nullable Duration readyAfter,
    @JsonPropertyDescription(
            "Signal that asks the program to end. If absent, that of its image, or sigterm.")
        @Nullable StopSignal stopSignal,
    @JsonPropertyDescription(
            "Time from that signal until SIGKILL; the default is that of Kubernetes.")
        @JsonProperty(defaultValue = "30s")
        Duration grace,
    @JsonPropertyDescription(
            "Entries of programs whose hosts must all be ready before this program's first start.")
        List<String> dependsOn,
    @JsonPropertyDescription(
            "Makes it a client, which runs again and again until the run is ending. Each round is an operation: the status 0 confirms it, 75 leaves its outcome unknown, and others fail the run.")
        @Nullable Client client,
    @JsonPropertyDescription(
            "Whether the program starts only near the end of the run, when all is quiet, to examine the system. It fails the run by its status.")
        @JsonProperty(defaultValue = "false")
        boolean lastCheck,
    @JsonPropertyDescription("Whether the log shows each system call, as strace does.")
        @JsonProperty(defaultValue = "false")
        boolean logCalls)
    implements ProgramSettings, ProgramConfig {

  /** More cores than any machine has would only enlarge pools. */
  private static final int CORES_MAX = 1024;

  /** The signals that images name as their STOPSIGNAL, with their numbers on x86-64. */
  public enum StopSignal {
    SIGHUP(1),
    SIGINT(2),
    SIGQUIT(3),
    SIGUSR1(10),
    SIGUSR2(12),
    SIGTERM(15),
    SIGWINCH(28);

    final int number;

    StopSignal(int number) {
      this.number = number;
    }

    /**
     * Reads a signal as Docker does: SIGTERM, TERM or 15.
     *
     * @throws IllegalArgumentException if it is none of these
     */
    public static StopSignal named(String text) {
      String name = text.toUpperCase(Locale.ROOT);
      return Stream.of(values())
          .filter(
              one -> List.of(one.name(), one.name().substring(3), "" + one.number).contains(name))
          .findFirst()
          .orElseThrow(
              () ->
                  new IllegalArgumentException(
                      "The stop signal (%s) is not emulated. Maybe set SIGTERM in its place?"
                          .formatted(text)));
    }
  }

  /** The rounds of a client. */
  public record Client(
      @JsonPropertyDescription("Time from the end of a round until the next.")
          @JsonProperty(defaultValue = "1s")
          Duration pause) {
    public Client {
      if (pause.toNanos() <= 0) {
        throw new IllegalArgumentException("The pause must be longer than zero.");
      }
    }
  }

  public LinuxConfig {
    command = List.copyOf(command);
    software = List.copyOf(software);
    environment = Collections.unmodifiableMap(new TreeMap<>(environment));
    files = Collections.unmodifiableMap(new TreeMap<>(files));
    dependsOn = List.copyOf(dependsOn);
    if (!command.isEmpty() && script != null) {
      throw new IllegalArgumentException("A program has either a command or a script, not both.");
    }
    if (image == null ? container != null : app != null || !software.isEmpty() || setUp != null) {
      throw new IllegalArgumentException(
          image == null
              ? "The settings under container need an image."
              : "A program from an image has no app, software or setUp. Maybe mount a folder, or add a job?");
    }
    if (script != null && script.isBlank()) {
      throw new IllegalArgumentException(
          "The script is empty, so it would always succeed. Maybe its text is missing?");
    }
    if (httpPort != null && (httpPort < 1 || httpPort > 65_535)) {
      throw new IllegalArgumentException(
          "The httpPort (%s) must be from 1 to 65535. Maybe 8080?".formatted(httpPort));
    }
    if (cores < 1 || cores > CORES_MAX) {
      throw new IllegalArgumentException(
          "The cores (%s) must be from 1 to %d.".formatted(cores, CORES_MAX));
    }
    if (Stream.of(restartAfter, readyAfter, grace)
        .anyMatch(time -> time != null && time.toNanos() <= 0)) {
      throw new IllegalArgumentException(
          "The restartAfter, readyAfter and grace must be longer than zero.");
    }
    if ((lastCheck || client != null)
        && (readyWhen != null || readyAfter != null || httpPort != null)) {
      throw new IllegalArgumentException(
          "Nothing waits for a client or a last check. Maybe leave out its readyWhen, readyAfter and httpPort?");
    }
    if (lastCheck && (client != null || !dependsOn.isEmpty())) {
      throw new IllegalArgumentException(
          "A last check runs once, at a fixed time. Maybe leave out its client and dependsOn?");
    }
    for (String name : environment.keySet()) {
      if (name.isEmpty() || name.contains("=")) {
        throw new IllegalArgumentException(
            "The name of a variable (%s) must not be empty, or hold a =.".formatted(name));
      }
    }
    if (Stream.of(
            command.stream(),
            Stream.of(script, setUp),
            environment.keySet().stream(),
            environment.values().stream())
        .flatMap(texts -> texts)
        .anyMatch(text -> text != null && text.indexOf(0) >= 0)) {
      throw new IllegalArgumentException(
          "No argument, script or variable can hold the character U+0000.");
    }
    HostFileTexts.check(files.keySet());
  }

  /** Returns the settings of its supervisor. No API. */
  @Override
  public Lifecycle lifecycle() {
    ReadyWhen sign =
        readyWhen != null || httpPort == null ? readyWhen : new ReadyWhen(httpPort, null, false);
    return new Lifecycle(
        sign,
        readyAfter,
        restartAfter,
        grace,
        dependsOn,
        lastCheck,
        image == null || client != null || lastCheck
            ? null
            : new Lifecycle.OfImage(ofImage().startsAfter(), ofImage().restart(), ofImage().job()));
  }

  /** The names of its hosts beside those of its entry. No API. */
  public List<String> otherNames() {
    return Lists.plus(ofImage().aliases(), Stream.ofNullable(ofImage().hostname()).toList());
  }

  ContainerConfig ofImage() {
    return container == null ? ContainerConfig.DEFAULT : container;
  }

  StopSignal stopSignalOrUsual() {
    return stopSignal == null ? StopSignal.SIGTERM : stopSignal;
  }
}
