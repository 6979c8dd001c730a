package dev.cascade.models.service;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallList;
import dev.cascade.models.limit.Take;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Further settings of a job. */
@RecordBuilder
record JobExtras(
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Path that each run then asks of its own server, so that it has the costs and calls of that endpoint; none if absent.")
        @Nullable String path,
    @Means(Meaning.CALLS)
        @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Calls that a run makes in turn after its cpu and hold time. They share named connection pools with the endpoints.")
        List<Call> calls,
    @JsonPropertyDescription(Handler.TAKES) List<Take> takes,
    @JsonPropertyDescription(
            "Name of the connectionPool of which a run holds one connection from its first call to its last; each call has its own connection if absent.")
        @Nullable String transaction,
    @JsonPropertyDescription(
            "Time from the server's start to the first run; if absent, inStep decides.")
        @Nullable Duration initialDelay) {
  JobExtras {
    if (initialDelay != null) {
      Durations.requirePositive("initialDelay", initialDelay);
    }
    takes = List.copyOf(takes);
    calls = List.copyOf(calls);
    new CallList(calls).checkFlow();
    if (transaction != null) {
      new CallList(calls).requireHeld(transaction);
    }
  }
}
