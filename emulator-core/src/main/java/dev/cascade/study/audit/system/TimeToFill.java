package dev.cascade.study.audit.system;

import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Computes how long a part may take until slots or pools fill, by Little's law. */
public final class TimeToFill {
  private final Outline outline;
  private final Part part;
  private final double perSecond;

  private TimeToFill(Outline outline, Part part) {
    this.outline = outline;
    this.part = part;
    this.perSecond = outline.perSecond(part);
  }

  /**
   * The time for each request to a part that fills the tightest limit at or before it, in seconds;
   * infinite if none fills, or the loads do not tell its rate.
   *
   * @param callers the calls whose requests may pass the part
   */
  public static double seconds(Outline outline, Part part, List<CallSite> callers) {
    TimeToFill slack = new TimeToFill(outline, part);
    double least = part.slots() / slack.perSecond;
    for (Part caller : outline.parts.values()) {
      List<CallSite> own =
          callers.stream().filter(site -> site.caller().equals(caller.name())).toList();
      List<CallSite> ofRequests = own.stream().filter(site -> !site.isOfJob()).toList();
      least = Math.min(least, slack.toFill(caller.slots(), ofRequests));
      for (List<CallSite> sharing : byPool(own).values()) {
        double size =
            pool(sharing.get(0)).get(Key.MAX_CONNECTIONS).number(Double.POSITIVE_INFINITY);
        least =
            Math.min(least, slack.toFill(size * caller.replicas() * caller.processes(), sharing));
      }
    }
    return least;
  }

  private static Setting pool(CallSite site) {
    return site.call().get(Key.CONNECTION_POOL);
  }

  private static Map<String, List<CallSite>> byPool(List<CallSite> sites) {
    return sites.stream()
        .filter(site -> pool(site).isGiven())
        .collect(
            Collectors.groupingBy(
                site ->
                    pool(site).get(Key.NAME).isGiven()
                        ? pool(site).get(Key.NAME).text()
                        : site.call().path,
                LinkedHashMap::new,
                Collectors.toList()));
  }

  /** A limit does not fill if its calls give up earlier. */
  private double toFill(double limit, List<CallSite> sites) {
    double rate = Math.min(perSecond, outline.perSecond(sites, part));
    return rate > 0 && sites.stream().anyMatch(site -> site.longestSeconds() >= limit / rate)
        ? limit / rate
        : Double.POSITIVE_INFINITY;
  }
}
