package dev.cascade.study.audit.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.study.audit.Company;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.system.CallSite;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("incident")
class CallPairTest {
  @Test
  void callOnABenchAsksNoNameServer() {
    String text =
        new Company(1, 1, 10)
            .text()
            .replace("timeout: 9s", "dns: {ttl: 1s, lookup: {server: auth}}");
    AuditedSystem system = AuditedSystem.of(Company.read(text));
    CallSite call = system.outline.calls.get(0);
    ChangedPart.Side side =
        new ChangedPart.Side(system, Objects.requireNonNull(system.outline.part(call.caller())));
    CallPair pair =
        new CallPair(new ChangedPart(side, side, new Differences(system, system)), call, call);
    assertThat(pair.endpoint(side, "/", Map.of())).contains("dns: {ttl: 1s}");
  }
}
