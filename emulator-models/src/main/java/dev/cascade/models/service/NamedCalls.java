package dev.cascade.models.service;

import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallList;
import dev.cascade.node.NumberedNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The handlers of a program, with a number for each unnamed call whose name an earlier one has. */
record NamedCalls(List<Endpoint> endpoints, List<Job> jobs) {
  static NamedCalls of(List<Endpoint> endpoints, List<Job> jobs) {
    List<String> written =
        ServerConfig.callsOf(ServerConfig.handlers(endpoints, jobs)).all().stream()
            .map(Call::name)
            .toList();
    if (written.stream().distinct().count() == written.size()) {
      return new NamedCalls(List.copyOf(endpoints), List.copyOf(jobs));
    }
    NumberedNames names = new NumberedNames(written);
    List<Endpoint> named = new ArrayList<>();
    endpoints.forEach(
        one -> named.add(EndpointCopy.of(one).calls(numbered(one.calls(), names)).build()));
    Map<Job, Job> known = new LinkedHashMap<>(); // equal jobs are one handler
    Function<Job, Job> rename = job -> known.computeIfAbsent(job, key -> numbered(job, names));
    List<Job> scheduled = jobs.stream().map(rename).toList();
    named.replaceAll(
        one ->
            one.leakedJob() == null
                ? one
                : EndpointCopy.of(one).leakedJob(rename.apply(one.leakedJob())).build());
    return new NamedCalls(List.copyOf(named), scheduled);
  }

  private static Job numbered(Job job, NumberedNames names) {
    List<Call> calls = numbered(job.calls(), names);
    return JobCopy.of(job).calls(calls).build();
  }

  private static List<Call> numbered(List<Call> calls, NumberedNames names) {
    // Equal names within one handler stay an error, as overlays select its calls by name.
    Map<String, String> own = new TreeMap<>();
    Function<Call, String> name =
        call ->
            call.name().equals(call.target())
                ? own.computeIfAbsent(call.name(), names::next)
                : call.name();
    return new CallList(calls).renamed(name);
  }
}
