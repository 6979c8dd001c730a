package dev.cascade.study.audit.remedy;

import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Part;
import java.util.List;

/**
 * A symptom with its place.
 *
 * @param parts those that are changed together; most symptoms have one
 * @param calls the calls that it is about, from the parts or towards them
 * @param isNamed whether the run named it; otherwise the system's structure only allows it
 */
record Clue(Symptom symptom, List<Part> parts, List<CallSite> calls, boolean isNamed) {
  boolean isCause() {
    return isNamed && symptom.isCause;
  }
}
