package dev.cascade.study.audit.finding;

import dev.cascade.node.Profile;
import dev.cascade.scenario.Provenance;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.result.Question;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Flow;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import dev.cascade.study.audit.system.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells the owner's parts and known calls from those that import made up or assumed. */
public final class Knowledge {
  /** A whole name, which is no segment of a request's path. */
  private static final Pattern NAME = Pattern.compile("[\\w/-]+");

  final Outline outline;
  public final boolean isImported;
  private final Provenance provenance;

  public Knowledge(AuditedSystem subject) {
    Provenance given = subject.scenario().metadata().imported();
    this.outline = subject.outline;
    this.isImported = given != null;
    this.provenance = given != null ? given : new Provenance(Map.of(), List.of(), List.of());
  }

  /** The owner's name of the service that a part or a load belongs to. */
  public String service(String name) {
    return provenance.standIns().getOrDefault(CallSite.label(name), CallSite.label(name));
  }

  boolean isMadeUp(@Nullable Part part) {
    return part != null && provenance.standIns().containsKey(part.label());
  }

  /** Whether a part stands for one of the platform, such as its ingress controller. */
  public boolean isOfPlatform(@Nullable Part part) {
    return part != null && part.label().equals(provenance.standIns().get(part.label()));
  }

  public boolean lacksPaths(String name) {
    return provenance.assumedCalls().contains(service(name));
  }

  /** Whether it is an assumption which requests use a part. */
  public boolean isUseAssumed(String part) {
    List<String> vague =
        outline.flows().stream()
            .flatMap(flow -> outline.usedBy(flow).stream())
            .filter(this::lacksPaths)
            .toList();
    return (outline.areCallsGuessed() && !(isImported && vague.isEmpty()))
        || vague.stream()
            .anyMatch(caller -> !caller.equals(part) && outline.calledBy(caller).contains(part));
  }

  /** Whether a call on the victims' paths is known to be made, and to fail without the part. */
  public static boolean isNeedStated(ConfirmedOutage outage, Outline outline) {
    Part part = outage.part();
    return outage.isPlain()
        && part != null
        && outline.calls.stream()
            .filter(site -> outline.callees(site).contains(part) && !site.isOfJob())
            .filter(site -> !site.get(Key.SHARE).isGuess() && site.get(Key.SHARE).number(1) > 0)
            .filter(
                site ->
                    outage.victims().stream()
                        .map(outline::usedBy)
                        .anyMatch(used -> used.contains(site.caller())))
            .map(site -> site.get(Key.FALLBACK))
            .anyMatch(one -> one.isGiven() && !one.isGuess() && one.text().equals("false"));
  }

  /** Whether a fault may be paired: two meet only through amounts of work, which must be known. */
  public boolean allowsPairs(Experiment one) {
    return !outline.areCallsGuessed()
        && !(outline.isLoadGuessed() && !provenance.assumedCalls().isEmpty())
        && one.parts().stream().noneMatch(this::isUseAssumed);
  }

  /** Whether direct harm comes of import's nodes and load, or of a fault that spares the probes. */
  public boolean isTriggerAssumed(ConfirmedOutage outage) {
    Part part = outage.part();
    return outage.kind() == Kind.DIRECT
        && switch (outage.family()) {
          case LOST_ZONE, LOST_NODE -> true;
          case BURST -> outline.isLoadGuessed();
          case GRAY_REPLICA ->
              part != null
                  && noticesSlowness(part.outer().get(Key.READINESS))
                  && outage.smallest().experiment().triggers().get(0).addedSeconds() > 0;
          default -> false;
        };
  }

  private static boolean noticesSlowness(Setting probe) {
    return probe.get(Key.PATH).isGiven()
        && probe.get(Key.PERIOD).seconds(0) * probe.get(Key.FAILURE_THRESHOLD).number(1)
            < Timetable.FAULT;
  }

  /** Import's reasons to distrust the model, as sentences. */
  public List<String> incomplete() {
    return provenance.incomplete().stream()
        .map("The import is incomplete: %s."::formatted)
        .toList();
  }

  /** The facts that would make the audit worth more, as a sentence. */
  public Optional<String> wantedFacts() {
    List<String> wanted = new ArrayList<>();
    if (outline.isLoadGuessed()) {
      wanted.add("measured rates");
    }
    List<String> vague = provenance.assumedCalls();
    if (!vague.isEmpty()) {
      wanted.add(
          "the paths and calls of "
              + (vague.size() == 1 ? vague.get(0) : vague.size() + " services"));
    }
    if (outline.calls.stream().anyMatch(site -> site.isCall() && site.get(Key.TIMEOUT).isGuess())) {
      wanted.add("the timeouts in your code");
    }
    return Optional.of(
            "To learn more, state %s in %s.".formatted(Phrases.list(wanted), Question.FACTS_FILE))
        .filter(any -> isImported && !wanted.isEmpty());
  }

  /** A flow by its service and path. */
  String words(Flow flow, List<Flow> all) {
    if (!isImported || flow.hasMessages()) {
      return flow.words(all);
    }
    String service = service(flow.load());
    return lacksPaths(service) ? service : new Flow(service, flow.path()).words(all);
  }

  Stream<Flow> flowsOf(String load) {
    return outline.flows().stream().filter(flow -> flow.load().equals(load));
  }

  /** A text with the owner's names in place of import's. */
  public String renamed(String text) {
    return !isImported
        ? text
        : NAME.matcher(text).replaceAll(name -> Matcher.quoteReplacement(label(name.group())));
  }

  private String label(String name) {
    Part part = outline.parts.get(name);
    String label = part == null ? name : part.label();
    String service = provenance.standIns().get(label);
    if (service == null || service.equals(label)) {
      return outline.clusters.stream()
              .anyMatch(one -> name.matches(Pattern.quote(one.name()) + "-[0-9]+"))
          ? "a node"
          : label;
    }
    return switch (Optional.ofNullable(outline.part(label))
        .map(Part::kind)
        .orElse(Profile.Kind.LOAD)) {
      case LOAD -> "users";
      case PROXY -> "the load balancer";
      case WORKER -> service + "'s consumer";
      default -> service + "'s queue";
    };
  }

  /** Whether the code of a caller may treat a part's failure otherwise than the scenario does. */
  static boolean isNeedAssumed(Part part, Outline outline) {
    List<Setting> fallbacks =
        outline.calls.stream()
            .filter(site -> outline.callees(site).contains(part))
            .map(site -> site.get(Key.FALLBACK))
            .filter(Setting::isGiven)
            .toList();
    return fallbacks.stream().anyMatch(Setting::isGuess)
        && fallbacks.stream().allMatch(one -> one.isGuess() || one.text().equals("true"));
  }
}
