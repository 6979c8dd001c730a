package dev.cascade.models.machine;

import dev.cascade.node.WireMessage;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** A reply from the init system. */
public sealed interface UnitReply extends WireMessage {
  /** The job is queued; the unit's state later shows whether it succeeded. */
  record Queued() implements UnitReply {}

  /** There is no such unit file. */
  record NotFound() implements UnitReply {}

  /** All units by name. */
  record Units(SortedMap<String, UnitState> states) implements UnitReply {
    public Units {
      states = Collections.unmodifiableSortedMap(new TreeMap<>(states));
    }
  }
}
