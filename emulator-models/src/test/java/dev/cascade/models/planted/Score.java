package dev.cascade.models.planted;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.models.planted.PlantedEpisode.End;
import dev.cascade.models.planted.PlantedEpisode.Resource;
import dev.cascade.models.planted.PlantedEpisode.Window;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares an answer with the truth of a planted case.
 *
 * @param falseStatements what the answer says that is untrue
 * @param omissions what it leaves out: an episode, a proof, a sustainer, what ended an episode
 * @param missingResources episodes for which it names no resource, although one ran out
 * @param fullCause whether it has each episode once, with exactly its causes, proved, and no other
 */
public record Score(
    List<String> falseStatements, List<String> omissions, int missingResources, boolean fullCause) {

  /**
   * Scores an answer.
   *
   * @param answer the field {@code answer} of results.json
   */
  public static Score of(PlantedCase planted, JsonNode answer) {
    return new Marking(planted).mark(answer);
  }

  /** Collects the findings about one answer. */
  private static final class Marking {
    private final PlantedCase planted;
    private final List<String> untrue = new ArrayList<>();
    private final List<String> omitted = new ArrayList<>();
    private int missingResources;

    Marking(PlantedCase planted) {
      this.planted = planted;
    }

    Score mark(JsonNode answer) {
      List<JsonNode> stated = new ArrayList<>();
      answer.path("episodes").forEach(stated::add);
      boolean full = true;
      for (JsonNode episode : stated) {
        int count = overlapping(episode).size();
        if (count != 1) {
          full = false;
          untrue.add(period(episode) + (count == 0 ? " was not planted" : " merges episodes"));
        }
      }
      for (PlantedEpisode truth : planted.episodes()) {
        List<JsonNode> parts = stated.stream().filter(one -> overlaps(one, truth)).toList();
        String name = "the %s from %s".formatted(truth.recipe(), truth.from());
        if (parts.isEmpty()) {
          omitted.add(name + " is missing");
        } else if (parts.size() > 1) {
          untrue.add(name + " is split: " + parts.stream().map(Marking::period).toList());
        }
        boolean once = parts.size() == 1 && overlapping(parts.get(0)).size() == 1;
        if (once) {
          markHarm(name, truth, parts.get(0));
          markResource(name, truth, parts.get(0).path("resource"));
          markEnd(name, truth.end(), parts.get(0));
          markChain(name, truth, parts.get(0).path("chain"));
          new ChainTruth(planted, truth)
              .falseFacts(parts.get(0))
              .forEach(fact -> untrue.add(name + ": false fact " + fact));
        }
        full &= once && markCauses(name, truth, parts.get(0));
      }
      markTrigger(answer.path("trigger").path("step"), stated);
      return new Score(List.copyOf(untrue), List.copyOf(omitted), missingResources, full);
    }

    private void markHarm(String name, PlantedEpisode truth, JsonNode stated) {
      require(truth.from().contains(from(stated)), name, "start", from(stated), truth.from());
      Window to = truth.end().to();
      boolean lasts = stated.path("lastsToEnd").asBoolean();
      require(lasts == (to == null), name, "lastsToEnd", lasts, to == null);
      if (to != null && !lasts) {
        require(to.contains(to(stated)), name, "end", to(stated), to);
      }
      List<String> loads = sorted(stated.path("loads"));
      require(loads.equals(truth.loads()), name, "loads", loads, truth.loads());
      String kind = stated.path("kind").asText();
      require(kind.equals(truth.kind()), name, "kind", kind, truth.kind());
    }

    /** Returns whether the causes are proved and right. */
    private boolean markCauses(String name, PlantedEpisode truth, JsonNode stated) {
      if (!stated.path("proved").asBoolean()) {
        omitted.add(name + " has only candidates");
        return false;
      }
      List<String> causes = sorted(stated.path("causes"));
      List<String> real = truth.causes().names();
      String needs = stated.path("needs").asText();
      String realNeeds = truth.causes().any() ? "any" : "all";
      // Of one step or none, all and any say the same.
      return require(causes.equals(real), name, "causes", causes, real)
          && require(real.size() < 2 || needs.equals(realNeeds), name, "needs", needs, realNeeds);
    }

    private void markResource(String name, PlantedEpisode truth, JsonNode stated) {
      Resource real = truth.resource();
      if (!stated.isObject()) {
        missingResources += real == null ? 0 : 1;
        return;
      }
      String named = stated.path("kind").asText() + " of " + stated.path("entry").asText();
      String expected = real == null ? "none" : real.toString();
      require(named.equals(expected), name, "resource", named, expected);
    }

    private void markChain(String name, PlantedEpisode truth, JsonNode stated) {
      ChainTruth real = new ChainTruth(planted, truth);
      real.falseLinks(stated).forEach(link -> untrue.add(name + ": false link " + link));
      if (stated.isArray() && !real.isReachedBy(stated)) {
        omitted.add(name + " has a chain that stops before its cause");
      }
    }

    private void markEnd(String name, End real, JsonNode stated) {
      List<String> sustainers = sorted(stated.path("sustainedBy"));
      for (String one : sustainers) {
        boolean right =
            real.sustainers().contains(one) || (real.backlog() && one.equals("backlog"));
        require(right, name, "sustainer", one, real.sustainers());
      }
      if (!sustainers.containsAll(real.sustainers())) {
        omitted.add(name + " is sustained by " + real.sustainers());
      }

      String kind = stated.path("end").path("kind").asText("unknown");
      JsonNode named = stated.path("end").path("name");
      if (kind.equals("unknown") && real.to() != null) {
        omitted.add(name + " has no reason for its end");
      } else if (real.to() == null) {
        require(kind.equals("none"), name, "reason for the end", kind, "none");
      } else {
        boolean right =
            real.reasons().stream()
                .filter(reason -> reason.kind().equals(kind))
                .anyMatch(reason -> !named.isTextual() || reason.names().contains(named.asText()));
        require(right, name, "reason for the end", kind + " " + named, real.reasons());
      }
    }

    /** Without a proof the trigger is a candidate, which may be any step. */
    private void markTrigger(JsonNode step, List<JsonNode> stated) {
      List<String> real;
      if (stated.isEmpty()) {
        real = List.of();
      } else if (stated.get(0).path("proved").asBoolean()
          && overlapping(stated.get(0)).size() == 1) {
        real = overlapping(stated.get(0)).get(0).causes().latest();
      } else {
        return;
      }
      boolean right = step.isTextual() ? real.contains(step.asText()) : real.isEmpty();
      require(right, "the answer", "trigger", step.asText("none"), real);
    }

    private boolean require(boolean right, String name, String what, Object said, Object real) {
      if (!right) {
        untrue.add("%s: %s %s, but planted %s".formatted(name, what, said, real));
      }
      return right;
    }

    private List<PlantedEpisode> overlapping(JsonNode stated) {
      return planted.episodes().stream().filter(truth -> overlaps(stated, truth)).toList();
    }

    private boolean overlaps(JsonNode stated, PlantedEpisode truth) {
      return from(stated) <= truth.latestEnd(planted.duration())
          && to(stated) >= truth.from().earliest();
    }

    private static double from(JsonNode stated) {
      return stated.path("from").asDouble();
    }

    private static double to(JsonNode stated) {
      return stated.path("to").asDouble(Double.POSITIVE_INFINITY);
    }

    private static String period(JsonNode stated) {
      return "the episode from %ss to %ss".formatted(from(stated), to(stated));
    }

    private static List<String> sorted(JsonNode array) {
      List<String> texts = new ArrayList<>();
      array.forEach(item -> texts.add(item.asText()));
      texts.sort(null);
      return texts;
    }
  }
}
