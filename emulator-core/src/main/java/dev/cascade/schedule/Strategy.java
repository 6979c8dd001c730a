package dev.cascade.schedule;

import java.util.Locale;

/** The method for ordering concurrent messages. */
public enum Strategy {
  /** Uses the latencies and ties drawn from the seed. */
  RANDOM,
  /** Orders message chains by priority, and lowers a few priorities during the run. */
  PCT,
  /** Uses the seed's latencies, but delays a few messages. */
  DELAY;

  /** Returns the name used in files and on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
