package dev.cascade.importer.draft;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Settings in the syntax of a scenario file, in order, each with its origin. Keys may have dots.
 */
public final class Keys {
  /**
   * A setting.
   *
   * @param value a String such as 250m or 5ms, a Number, a Boolean, or a List or an ordered Map of
   *     these. If it was read from a file, its other texts must be {@link Shown}
   */
  public record Setting(Object value, Origin origin) {
    public Setting {
      if (List.of(Origin.Kind.READ, Origin.Kind.DEFAULT).contains(origin.kind())
          && !origin.detail().isEmpty()) {
        Shown.require(value);
      }
    }
  }

  /**
   * The value of a guessed setting that has a name of its own.
   *
   * @param name under the configuration, without the prefix of guesses
   * @param alternatives the other values that real systems have
   * @param nameIn04 the name that release 0.4 gave the same setting
   */
  public record Guess(String name, Object value, List<Object> alternatives, String nameIn04) {
    public Guess(String name, Object value, List<Object> alternatives) {
      this(name, value, alternatives, name);
    }
  }

  private final Map<String, Setting> settings = new LinkedHashMap<>();

  private final Set<String> stated = new TreeSet<>();

  /** Sets a key, unless the owner has stated its value. */
  public Keys put(String key, Object value, Origin origin) {
    if (!isStated(key)) {
      settings.put(key, new Setting(value, origin));
    }
    return this;
  }

  /** Sets a key to the owner's value, which no other source replaces. */
  public void state(String key, Setting setting) {
    settings.put(key, setting);
    stated.add(key);
  }

  public boolean isStated(String key) {
    return stated.contains(key);
  }

  /** Takes the other's settings, except where these have one that is at least as trusted. */
  public Keys merge(Keys other) {
    other.settings.forEach(
        (key, setting) ->
            settings.merge(
                key,
                setting,
                (own, given) ->
                    isStated(key)
                            || (!other.isStated(key)
                                && own.origin().kind().compareTo(given.origin().kind()) <= 0)
                        ? own
                        : given));
    stated.addAll(other.stated);
    return this;
  }

  public @Nullable Setting get(String key) {
    return settings.get(key);
  }

  public @Nullable Setting remove(String key) {
    stated.remove(key);
    return settings.remove(key);
  }

  public Map<String, Setting> all() {
    return Collections.unmodifiableMap(settings);
  }

  /** An ordered map of keys and values that alternate; it leaves out keys whose value is null. */
  public static Map<String, Object> map(@Nullable Object... pairs) {
    Map<String, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      Object value = pairs[i + 1];
      if (value != null) {
        map.put(String.valueOf(pairs[i]), value);
      }
    }
    return map;
  }
}
