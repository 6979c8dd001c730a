package dev.cascade.importer.trace;

import static dev.cascade.importer.trace.Spans.json;
import static dev.cascade.importer.trace.Spans.trees;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.importer.draft.ImportException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All formats give the same visits, and damaged files give a message. */
@Tag("incident")
class TraceFilesTest {
  private static final String JAEGER =
      json(
          """
          {'traceID':'a1','spans':[
           {'traceID':'a1','spanID':'1','operationName':'GET /cart','references':[],'startTime':1000000,'duration':9000,
            'processID':'p1','tags':[{'key':'span.kind','type':'string','value':'server'}],'logs':[{'timestamp':1}]},
           {'traceID':'a1','spanID':'2','operationName':'load','startTime':1002000,'duration':5000,'processID':'p2',
            'references':[{'refType':'CHILD_OF','traceID':'a1','spanID':'1','span':{'spanID':'7','traceID':'a1'}}],
            'tags':[{'key':'error','type':'bool','value':true}]}],
           'processes':{'p1':{'serviceName':'web','tags':[]},'p2':{'serviceName':'cart','tags':null}}}""");

  private static final String OTLP_WEB =
      json(
          """
          {'resource':{'attributes':[{'key':'service.name','value':{'stringValue':'web'}}]},'scopeSpans':[{'scope':{'name':'x'},
           'spans':[{'traceId':'000000000000000000000000000000A1','spanId':'0000000000000001','parentSpanId':'',
           'name':'GET /cart','kind':2,'startTimeUnixNano':'1000000000','endTimeUnixNano':'1009000000','status':{}}]}]}""");

  private static final String OTLP_CART =
      json(
          """
          {'resource':{'attributes':[{'key':'service.name','value':{'stringValue':'cart'}}]},'instrumentationLibrarySpans':[{
           'spans':[{'traceId':'AAAAAAAAAAAAAAAAAAAAoQ==','spanId':'AAAAAAAAAAI=','parentSpanId':'AAAAAAAAAAE=','name':'load',
           'kind':'SPAN_KIND_SERVER','startTimeUnixNano':1002000000,'endTimeUnixNano':1.007e9,
           'status':{'code':'STATUS_CODE_ERROR','message':'hunter2'}}]}]}""");

  private static final String ZIPKIN =
      json(
          """
          [{'traceId':'a1','id':'1','kind':'SERVER','name':'get /cart','timestamp':1000000,'duration':9000,'localEndpoint':{'serviceName':'web'}},
           {'traceId':'a1','id':'2','parentId':'1','kind':'SERVER','name':'load','timestamp':1002000,'duration':5000,
            'localEndpoint':{'serviceName':'cart'},'tags':{'error':''}}]""");

  private static final List<String> FORMS =
      List.of(
          JAEGER,
          "{\"data\":[" + JAEGER + "],\"errors\":null}",
          "[" + JAEGER + "," + JAEGER + "]",
          "{\"batches\":[" + OTLP_WEB + "," + OTLP_CART + "]}",
          "{\"result\":{\"resourceSpans\":[" + OTLP_CART + "," + OTLP_WEB + "]}}",
          ZIPKIN,
          "[" + ZIPKIN + "]");

  private static Traces read(String... files) {
    return TraceFiles.read(
        Arrays.stream(files).map(text -> Spans.input("t.json", text.getBytes(UTF_8))).toList());
  }

  @Test
  void readsEachFormatWithKeysInAnyOrder() throws IOException {
    Traces expected = read(ZIPKIN);
    assertThat(trees(expected)).containsExactly("web/cart(cart/load!)");

    Random random = new Random(1);
    for (String form : FORMS) {
      assertThat(TraceFiles.recognises(form)).as(form).isTrue();
      for (int i = 0; i < 10; i++) {
        String text = shuffled(new ObjectMapper().readTree(form), random).toString();
        assertThat(read(text).requests()).as(text).isEqualTo(expected.requests());
      }
    }
  }

  private static JsonNode shuffled(JsonNode node, Random random) {
    node.forEach(child -> shuffled(child, random));
    if (node instanceof ObjectNode object) {
      List<Map.Entry<String, JsonNode>> fields = new ArrayList<>();
      object.properties().forEach(field -> fields.add(Map.entry(field.getKey(), field.getValue())));
      Collections.shuffle(fields, random);
      object.removeAll();
      fields.forEach(field -> object.set(field.getKey(), field.getValue()));
    }
    return node;
  }

  @Test
  void joinsATraceAcrossLinesAndFilesAndCountsItOnce() {
    String web = "{\"resourceSpans\":[" + OTLP_WEB + "]}\r\n";
    String cart = "{\"resourceSpans\":[" + OTLP_CART + "]}\r\n";

    assertThat(trees(read(cart + web))).containsExactly("web/cart(cart/load!)");
    assertThat(trees(read(cart, web, JAEGER))).containsExactly("web/cart(cart/load!)");
  }

  @Test
  void skipsLogsAmongTheSpansAndSaysSo() {
    String logs =
        json("{'resourceLogs':[{'scopeLogs':[{'logRecords':[{'traceId':'a1','spanId':'9'}]}]}]}\n");
    Traces traces = read(logs + logs + "{\"resourceSpans\":[" + OTLP_WEB + "]}");

    assertThat(TraceFiles.recognises(logs)).isTrue();
    assertThat(trees(traces)).containsExactly("web/cart");
    assertThat(Spans.notes(traces)).isEqualTo("JSON documents without spans were left out: 2.");
  }

  @Test
  void keepsTheProcessesOfEachJaegerTraceApart() {
    String other = JAEGER.replace("a1", "b2").replace("\"web\"", "\"app\"");

    assertThat(trees(read("{\"data\":[" + JAEGER + "," + other + "]}")))
        .containsExactly("web/cart(cart/load!)", "app/cart(cart/load!)");
  }

  @Test
  void readsByteOrderMarksAndUtf16() {
    for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
      Traces traces =
          TraceFiles.read(List.of(Spans.input("t.json", ("\uFEFF" + JAEGER).getBytes(charset))));
      assertThat(trees(traces)).containsExactly("web/cart(cart/load!)");
    }
  }

  @Test
  void doesNotRecogniseLogsOrManifests() {
    assertThat(
            List.of(
                json("{'traceId':'a1','spanId':'1','message':'hello'}"),
                json("{'kind':'List','items':[]}"),
                "traceId: 1",
                ""))
        .noneMatch(TraceFiles::recognises);
  }

  @Test
  void namesFileLineAndCauseWithoutQuotingTheFile() {
    assertRefused(
        JAEGER.substring(0, JAEGER.indexOf("load")), "t.json:4: The file ends in the middle");
    assertRefused(JAEGER + "\nhunter2", "t.json:8: This is not valid JSON");
    assertRefused(
        JAEGER.replace("1002000", "\"hunter2\""),
        "t.json:4: The value of startTime is not a number");
    assertRefused(json("[{'id':'hunter2'}]"), "t.json:1: The span that ends here has no trace id");
    assertRefused(json("[{'binaryAnnotations':[]}]"), "t.json:1: This is Zipkin's format v1");
    assertRefused(
        json("{'traces':[{'spanSet':{}}]}"), "t.json:1: This is a search result of Tempo");
    assertRefused(json("{'data':[],'total':0}"), "t.json: There are no spans");
    assertRefused("[".repeat(100_000), "t.json:1: The JSON is nested too deeply");
    assertRefused(
        "{\"x\":" + "[".repeat(100_000), "t.json:1: A value is too long or too deeply nested");
  }

  private static void assertRefused(String text, String message) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(ImportException.class)
        .hasMessageStartingWith(message)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void refusesEveryTruncatedFile() {
    for (String form : FORMS) {
      for (int length = 0; length < form.length(); length++) {
        String text = form.substring(0, length);
        assertThatThrownBy(() -> read(text)).as(text).isInstanceOf(ImportException.class);
      }
    }
  }

  @Test
  void readsOrRefusesDamagedFiles() {
    List<String> values =
        List.of(
            "null",
            "[]",
            "{}",
            "-1",
            "1e999",
            "9223372036854775807",
            "\"\"",
            "\"=\"",
            "[[1]]",
            "true");
    Random random = new Random(2);
    int readable = 0;
    for (int i = 0; i < 4000; i++) {
      String form = FORMS.get(i % FORMS.size());
      int at = random.nextInt(form.length());
      byte[] bytes =
          (form.substring(0, at)
                  + form.substring(at)
                      .replaceFirst(
                          ":(\"[^\"]*\"|\\d+)", ":" + values.get(random.nextInt(values.size()))))
              .getBytes(UTF_8);
      if (i % 3 == 0) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
      }
      try {
        readable +=
            TraceFiles.read(List.of(Spans.input("t.json", bytes))).requests().isEmpty() ? 0 : 1;
      } catch (ImportException e) {
        assertThat(e).hasMessageStartingWith("t.json");
      }
    }
    assertThat(readable).isPositive();
  }
}
