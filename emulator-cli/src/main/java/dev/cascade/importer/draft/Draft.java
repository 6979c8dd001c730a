package dev.cascade.importer.draft;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A system as far as some files describe it. */
public final class Draft {
  /**
   * A Kubernetes Service over several workloads.
   *
   * @param keys further settings of the cluster's services: subsets, weights and routes
   */
  public record Group(String name, List<String> members, Origin origin, Keys keys) {}

  /**
   * Requests from outside.
   *
   * @param target the name of a service or a group
   * @param path that of an operation, or null if the files only show that the target is exposed
   * @param perSecond the measured rate; null if it is unknown
   */
  public record Entry(
      String target, @Nullable String path, @Nullable Double perSecond, Origin origin) {}

  /**
   * Something that was left out or that the user should know.
   *
   * @param place a file and line, a file, or empty
   * @param text a sentence
   */
  public record Note(String place, String text, Kind kind) {
    /** The kinds of notes, the most important first. */
    public enum Kind {
      /** Which of several deployments was taken, or how to import another. */
      CHOICE,
      /** A mistake in the user's files. */
      DEFECT,
      /** A part, call or limit that is missing or assumed, and can change a result. */
      GAP,
      /** Anything else; only the file of notes has it. */
      DETAIL;

      @JsonValue
      String word() {
        return name().toLowerCase(Locale.ROOT);
      }
    }

    /** A detail, of a literal and parts that may be {@link Shown}. */
    public static Note of(String place, String format, Object... parts) {
      return of(Kind.DETAIL, place, format, parts);
    }

    /** The same for any kind. */
    public static Note of(Kind kind, String place, String format, Object... parts) {
      return new Note(Shown.printable(place), Shown.of(format, parts).toString(), kind);
    }
  }

  public final Map<String, Service> services = new LinkedHashMap<>();
  public final Map<String, Group> groups = new LinkedHashMap<>();
  public final List<Entry> entries = new ArrayList<>();

  /** The node ports, consoles and registries that are assumed to have no users. */
  public final List<Entry> unusedEntries = new ArrayList<>();

  /** The removed services: jobs that run once, and outside parts for which nobody has a client. */
  public final Set<String> leftOut = new LinkedHashSet<>();

  /**
   * Settings of all calls to a service or group, by its name: a mesh's timeout, retries and pools.
   */
  public final Map<String, Keys> callsTo = new LinkedHashMap<>();

  /** Settings of the scenario's network. */
  public final Keys network = new Keys();

  /** The word for the source of its operations, in notes: traces or metrics. */
  public String measuredBy = "traces";

  /** The ways in which the real system is known to fail and its scenario does not, as clauses. */
  public final Set<String> unemulatedFailures = new LinkedHashSet<>();

  /** The settings that are left out because their values are not valid. */
  public final Set<String> invalid = new LinkedHashSet<>();

  public final List<Note> notes = new ArrayList<>();

  /** The service of this name, which is added if it is new. */
  public Service service(String name) {
    return services.computeIfAbsent(name, Service::new);
  }

  /** The services behind a name: the members of a group, or the one service. */
  public List<Service> behind(String name) {
    Group group = groups.get(name);
    return (group == null ? List.of(name) : group.members())
        .stream().map(services::get).filter(Objects::nonNull).toList();
  }

  /** Adds a service, with a number after its name if that is taken. */
  public Service newService(String word) {
    String name = word;
    for (int i = 2; services.containsKey(name) || groups.containsKey(name); i++) {
      name = word + "-" + i;
    }
    return service(name);
  }

  /** Adds a note of a literal and parts that may be {@link Shown}. */
  public void note(String place, String format, Object... parts) {
    notes.add(Note.of(place, format, parts));
  }

  /** The same for a note that is more than a detail. */
  public void note(Note.Kind kind, String place, String format, Object... parts) {
    notes.add(Note.of(kind, place, format, parts));
  }
}
