package dev.cascade.study.story;

import dev.cascade.engine.check.Cues;
import dev.cascade.study.story.StoryVerdict.Line;
import dev.cascade.study.story.state.EndStates;
import dev.cascade.text.Masking;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The lines of a story's result that say what its end states cover. */
final class StateLines {
  /** About two lines. */
  private static final int NAMES_MAX = 6;

  private StateLines() {}

  /** Takes the run without a fault. */
  static List<Line> of(EndStates states, StoryRun first, StoryTerms terms) {
    List<Line> lines = new ArrayList<>();
    lines.add(new Line("changes", states.seesChange() ? some(states.changed()) : "nothing"));
    if (!states.varying().isEmpty()) {
      lines.add(
          new Line("varies", "with the seed, and is taken for an id: " + some(states.varying())));
    }
    if (!terms.approvals().ignored().isEmpty()) {
      lines.add(new Line("ignored", Masking.shown(some(terms.approvals().ignored()))));
    }
    if (!states.idle().isEmpty()) {
      lines.add(new Line("idle calls", "are not compared: " + some(states.idle())));
    }
    unread(states, first)
        .forEach((name, why) -> lines.add(new Line("not read", name + ": " + why)));
    if (!states.laterRequestHasEffect()) {
      lines.add(
          new Line(
              "later",
              "No later request is sent, as it fails or has no effect even without a fault. So a worker that has stopped stays unseen. Maybe give the story one?"));
    }
    return lines;
  }

  private static String some(List<String> names) {
    return names.size() <= NAMES_MAX
        ? String.join(", ", names)
        : "%s, and %d more"
            .formatted(String.join(", ", names.subList(0, NAMES_MAX)), names.size() - NAMES_MAX);
  }

  /** The stores that have refused, and all else to which the steps may have written. */
  private static Map<String, String> unread(EndStates states, StoryRun first) {
    Map<String, String> all = new TreeMap<>(states.problems());
    for (StoryRow row : first.watch.steps().rows()) {
      SeenEffect seen = row.seen();
      String peer = seen.receiver().entry();
      if (seen.effect().kind() != Cues.Kind.SEND) {
        all.putIfAbsent("the files of " + peer, "only servers are read");
      } else if (Changes.mayChange(row) && !row.isOwn() && !states.stores().contains(peer)) {
        if (row.setting.isToModel()) {
          all.putIfAbsent(peer, "it is a model or a pod");
        } else if (!row.meaning().isHttp()) {
          all.putIfAbsent(peer, "it has TLS, another protocol or another port");
        }
      }
    }
    return all;
  }
}
