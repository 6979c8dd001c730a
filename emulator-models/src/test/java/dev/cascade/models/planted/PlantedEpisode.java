package dev.cascade.models.planted;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The truth about one episode of harm, in the terms of {@code answer.episodes} in results.json.
 *
 * @param recipe the mechanism, for counting results by kind
 * @param from when the harm begins
 * @param loads the harmed loads
 * @param kind {@code errors}, {@code timeouts} or {@code latency}
 * @param causes the steps that it needs
 * @param resource what runs out; null for a crash, a pause or a link fault alone
 * @param end when and why the harm ends
 */
public record PlantedEpisode(
    String recipe,
    Window from,
    List<String> loads,
    String kind,
    Causes causes,
    @Nullable Resource resource,
    End end) {

  /** A range of seconds, both bounds included. */
  public record Window(int earliest, int latest) {
    boolean contains(double seconds) {
      return seconds >= earliest && seconds <= latest;
    }

    @Override
    public String toString() {
      return earliest + "s to " + latest + "s";
    }
  }

  /**
   * The steps behind an episode; none if the load alone outgrows a resource.
   *
   * @param any whether one of the steps suffices; otherwise all are needed
   */
  public record Causes(List<Step> steps, boolean any) {
    static Causes allOf(Step... steps) {
      return new Causes(List.of(steps), false);
    }

    public List<String> names() {
      return steps.stream().map(Step::name).sorted().toList();
    }

    /** The last steps to begin; several if they share an instant. */
    List<String> latest() {
      int last = steps.stream().mapToInt(Step::at).max().orElse(0);
      return steps.stream().filter(step -> step.at() == last).map(Step::name).toList();
    }

    /** Whether a run with only these steps has the episode. */
    boolean areAmong(Set<String> present) {
      return any ? names().stream().anyMatch(present::contains) : present.containsAll(names());
    }
  }

  /**
   * A resource that runs out.
   *
   * @param kind {@code cpu}, {@code threads}, {@code connections} or {@code lock}
   * @param relief the {@code --set} that provides plenty of it
   */
  public record Resource(String entry, String kind, String relief) {
    @Override
    public String toString() {
      return kind + " of " + entry;
    }
  }

  /**
   * The end of an episode.
   *
   * @param to when the harm ends; null if it lasts to the end of the run
   * @param reasons the true ways to say what ended it
   * @param sustainers what keeps the harm going after its trigger
   * @param backlog whether waiting requests outlive the trigger, however briefly
   */
  public record End(
      @Nullable Window to, List<Reason> reasons, List<String> sustainers, boolean backlog) {}

  /**
   * One true way to say what ended an episode.
   *
   * @param names the steps or loads that may be named with it
   */
  public record Reason(String kind, List<String> names) {}

  /** The latest second of its harm in a run of this many seconds. */
  int latestEnd(int duration) {
    return end.to() == null ? duration : end.to().latest();
  }
}
