package dev.cascade.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.cascade.mesh.ValueMapper;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.schedule.Schedule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An emulation as a value, from which an {@link EmulationFactory} builds it again in another JVM of
 * the same version.
 *
 * @param name the scenario's name
 * @param text the scenario file as YAML, measured data included
 * @param isMerged whether the mitigations are merged into the text already
 * @param mitigations the active mitigations
 * @param seed the seed of the run
 * @param schedule how the run's schedule is explored; null if it is not
 * @param options how to run it
 * @param hash the hash of the scenario and its binaries, to check that the other JVM builds the
 *     same one
 * @param isBrief whether the result leaves out the recording
 */
public record RunTask(
    String name,
    String text,
    boolean isMerged,
    List<String> mitigations,
    long seed,
    @Nullable Schedule schedule,
    RunOptions options,
    String hash,
    boolean isBrief) {
  private static final ObjectMapper MAPPER = ValueMapper.plain();

  public RunTask {
    mitigations = List.copyOf(mitigations);
  }

  static RunTask of(
      Scenario scenario, @Nullable ScenarioFile file, RunOptions options, boolean isBrief) {
    return new RunTask(
        scenario.metadata().name(),
        file == null ? scenario.template() : file.text(),
        file == null,
        scenario.active(),
        scenario.timing().seed(),
        scenario.timing().schedule(),
        options,
        Design.hashWithBinaries(scenario),
        isBrief);
  }

  /** Reads what {@link #write} wrote. */
  public static RunTask read(byte[] bytes) {
    try {
      return MAPPER.readValue(bytes, RunTask.class);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** The task as bytes. */
  public byte[] write() {
    try {
      return MAPPER.writeValueAsBytes(this);
    } catch (JsonProcessingException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Builds the emulation from the file that {@link #text} was read as. */
  Emulation emulation(ScenarioFile file) {
    Emulation emulation =
        isMerged
            ? Emulation.of(file.scenario().merged(mitigations).seed(seed).schedule(schedule))
            : Emulation.of(file, mitigations, seed, schedule);
    String found = Design.hashWithBinaries(emulation.scenario());
    if (!found.equals(hash)) {
      throw new IllegalStateException(
          "The scenario (%s) differs in this JVM: its hash is %s, not %s. Maybe a model differs?"
              .formatted(name, found, hash));
    }
    return emulation.options(options);
  }
}
