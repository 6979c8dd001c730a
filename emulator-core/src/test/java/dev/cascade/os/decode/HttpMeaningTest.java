package dev.cascade.os.decode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.check.Meaning;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class HttpMeaningTest {
  @ParameterizedTest
  @CsvSource({
    "GET /a, , [READS]",
    "HEAD /a, , [READS]",
    "OPTIONS *, , [READS]",
    "GET /actuator/health, , []",
    "POST /health, , [CHANGES]",
    "PUT /a, , [CHANGES]",
    "PATCH /a, , [CHANGES]",
    "DELETE /a, , [CHANGES]",
    "MKCOL /a, , [UNKNOWN]",
    "GET /?Action=SendMessage&a=b, , [CHANGES]",
    "GET /?Action=ListQueues, , [READS]",
    "POST /, AmazonSQS.ReceiveMessage, [CHANGES]",
    "POST /, AmazonSQS.GetQueueUrl, [READS]",
    "POST /, DynamoDB_20120810.Query, [READS]",
    "POST /, DynamoDB_20120810.TransactWriteItems, [CHANGES]",
    "POST /, DynamoDB_20120810.ExecuteStatement, [UNKNOWN]",
    "POST /, AWSStepFunctions.GetActivityTask, [UNKNOWN]"
  })
  void requestHasTheEffectOfItsMethodOrAction(String start, String action, String effects) {
    String head = start + " HTTP/1.1|" + (action == null ? "|" : "X-Amz-Target: " + action + "||");

    assertThat(new Conversation(List.of()).next(Writes.bytesOf(head), true).meaning().effects())
        .hasToString(effects);
  }

  static Stream<Writes> exchanges() {
    return Stream.of(
        Writes.of(
            "heads and bodies apart",
            ">POST /a HTTP/1.1|",
            "[] begins 1 ends 0",
            ">Content-Length: 2||",
            "[] begins 0 ends 0",
            ">ab",
            "[CHANGES] begins 0 ends 1",
            "<HTTP/1.1 503 No|",
            "NONE 0 []",
            "<Content-Length: 2||",
            "REFUSED 503 [503]",
            "<ab",
            "REFUSED 503 []",
            ">GE",
            "[] begins 1 ends 0",
            ">T /a HTTP/1.1||",
            "[READS] begins 0 ends 1",
            "<HTTP/1.1 200 OK||a",
            "OK 200 [200]",
            "<b",
            "OK 200 []"),
        Writes.of(
            "chunks",
            ">PUT /a HTTP/1.1|Transfer-Encoding: chunked||1|a|",
            "[] begins 1 ends 0",
            ">0||",
            "[CHANGES] begins 0 ends 1",
            "<HTTP/1.1 404 No|Transfer-Encoding: chunked||",
            "REFUSED 404 [404]",
            "<1",
            "REFUSED 404 []",
            "<|a|0||",
            "REFUSED 404 []"),
        Writes.of(
            "an interim reply",
            ">PUT /a HTTP/1.1|Expect: 100-continue|Content-Length: 1||",
            "[] begins 1 ends 0",
            "<HTTP/1.1 100 Continue||",
            "NONE 0 []",
            ">a",
            "[CHANGES] begins 0 ends 1",
            "<HTTP/1.1 204 OK||",
            "OK 204 [204]"),
        Writes.of(
            "a refused body that is sent, and one that is not",
            ">PUT /a HTTP/1.1|Expect: 100-continue|Content-Length: 1||",
            "[] begins 1 ends 0",
            "<HTTP/1.1 401 No|Content-Length: 0||",
            "REFUSED 401 [401]",
            ">a",
            "[] begins 0 ends 0",
            ">PUT /a HTTP/1.1|Expect: 100-continue|Transfer-Encoding: chunked||",
            "[] begins 1 ends 1",
            "<HTTP/1.1 401 No|Content-Length: 0||",
            "REFUSED 401 [401]",
            ">DELETE /a HTTP/1.1||",
            "[CHANGES] begins 1 ends 2"),
        Writes.of(
            "a pipeline",
            ">DELETE /a HTTP/1.1||GET /a HTTP/1.1||",
            "[CHANGES, READS] begins 2 ends 2",
            "<HTTP/1.1 409 No|Content-Length: 0||HTTP/1.1 204 OK||",
            "REFUSED 409 [409, 204]"));
  }

  @ParameterizedTest
  @MethodSource("exchanges")
  void eachWriteKnowsItsPlace(Writes writes) {
    Conversation conversation = new Conversation(List.of());
    for (Writes.Write write : writes.all()) {
      Passage passage = conversation.next(write.bytes(), write.isFromClient());
      Meaning meaning = passage.meaning();

      assertThat(meaning.isHttp()).isTrue();
      assertThat(
              write.isFromClient()
                  ? "%s begins %d ends %d"
                      .formatted(
                          meaning.effects(),
                          passage.httpRequestsBegun(),
                          passage.httpRequestsEnded())
                  : "%s %d %s"
                      .formatted(meaning.outcome(), meaning.httpStatus(), passage.httpStatuses()))
          .isEqualTo(write.expected());
    }
  }

  @ParameterizedTest
  @CsvSource({"GET", "hello|", "GET /a HTTP/2|"})
  void otherBytesAreUnknown(String text) {
    assertThat(new Conversation(List.of()).next(Writes.bytesOf(text), true).meaning())
        .isEqualTo(Meaning.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({
    "HTTP/1.1 500 No|Content-Length: 2||abHTTP, ab",
    "'HTTP/1.1 500 No|Content-Length: 2, 2||abHTTP', ab",
    "HTTP/1.1 500 No|Content-Length: 9||ab, ab",
    "HTTP/1.1 100 Continue||HTTP/1.1 500 No||ab, ab",
    "HTTP/1.1 500 No|transfer-encoding: Chunked||1|a|2;x|bc|0||, abc",
    "HTTP/1.1 500 No|Transfer-Encoding: chunked||1|a|ff|bc, abc",
    "HTTP/1.1 500 No|Content-Encoding: br||ab, ''",
    "HTTP/1.1 500 No|Content-Encoding: gzip||ab, ''",
    "HTTP/1.1 500 No|Content-Le, ''"
  })
  void bodyLacksItsFraming(String response, String body) {
    assertThat(Decoders.httpBodyOf(response.replace("|", "\r\n"))).isEqualTo(body);
  }

  @Test
  void gzipIsUndoneEvenIfCutShort() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream output = new GZIPOutputStream(packed)) {
      output.write("no café".getBytes(StandardCharsets.UTF_8));
    }
    String response =
        "HTTP/1.1 500 No\r\nContent-Encoding: gzip\r\n\r\n"
            + packed.toString(StandardCharsets.ISO_8859_1);

    assertThat(Decoders.httpBodyOf(response)).isEqualTo("no café");
    assertThat(Decoders.httpBodyOf(response.substring(0, response.length() - 5)))
        .isEqualTo("no café");
  }
}
