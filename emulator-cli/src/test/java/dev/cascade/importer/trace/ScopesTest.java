package dev.cascade.importer.trace;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.cascade.importer.draft.Service;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Traces name the libraries, the runtime and the command of a service (issue 47). */
@Tag("incident")
class ScopesTest {
  private static Service web(String... tags) {
    return new Spans().add(1, 0, "web", "SERVER", "home", 0, 9, tags).read().draft().service("web");
  }

  @Test
  void readsOtlpInAnyOrderOfKeys() {
    String otlp =
        """
        {'resourceSpans':[{'scopeSpans':[
          {'scope':{'name':'server-lib','version':'1'},'spans':[
            {'traceId':'1','spanId':'1','kind':2,'name':'POST /buy','startTimeUnixNano':'1000','endTimeUnixNano':'9000'}]},
          {'spans':[
            {'traceId':'1','spanId':'2','parentSpanId':'1','kind':3,'name':'GET','startTimeUnixNano':'2000','endTimeUnixNano':'5000',
             'attributes':[{'key':'server.address','value':{'stringValue':'tax'}}]}],'scope':{'name':'client-lib'}}],
         'resource':{'attributes':[
          {'key':'process.command_args','value':{'arrayValue':{'values':[{'stringValue':'serve'},{'stringValue':'-w 3'}]}}},
          {'key':'telemetry.sdk.language','value':{'stringValue':'python'}},
          {'key':'process.runtime.name','value':{'stringValue':'cpython'}},
          {'key':'service.name','value':{'stringValue':'web'}}]}}]}""";
    Service web =
        TraceFiles.read(List.of(Spans.input("t.json", Spans.json(otlp).getBytes(UTF_8))))
            .draft()
            .service("web");

    assertThat(web.scopes).containsExactly("server-lib");
    assertThat(web.callScopes).containsExactly(entry("tax", Set.of("client-lib")));
    assertThat(web.runtime).isEqualTo("cpython");
    assertThat(web.tracedCommand).containsExactly("serve", "-w", "3");
    assertThat(web.nonIdempotentPaths).containsExactly("/buy");
  }

  @Test
  void readsTheTagsOfOtherFormats() {
    Service web =
        web(
            "otel.library.name", "server-lib",
            "telemetry.sdk.language", "ruby",
            "process.command_args", "[\\\"serve\\\",\\\"-t\\\",\\\"5:5\\\"]");

    assertThat(web.scopes).containsExactly("server-lib");
    assertThat(web.runtime).isEqualTo("ruby");
    assertThat(web.tracedCommand).containsExactly("serve", "-t", "5:5");
  }

  @Test
  void cutsALongCommandBetweenWords() {
    assertThat(web("process.command_line", "123456 ".repeat(500)).tracedCommand)
        .hasSize(1000 / 7)
        .containsOnly("123456");
  }

  @Test
  void keepsABoundedNumberOfScopes() {
    Spans spans = new Spans().add(1, 0, "web", "SERVER", "home", 0, 9);
    for (int i = 0; i < 2 * Visits.MAX_SCOPES; i++) {
      spans.add(2 + i, 1, "web", "INTERNAL", "step", 1, 1, "otel.scope.name", "lib" + i);
    }

    assertThat(spans.read().draft().service("web").scopes).hasSize(Visits.MAX_SCOPES);
  }
}
