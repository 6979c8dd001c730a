package dev.cascade.models.code;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLSession;

/** An emulated server's answer, as the JDK's client presents it. */
record Response<T>(HttpRequest request, int statusCode, HttpHeaders headers, T body)
    implements HttpResponse<T> {

  private record Info(int statusCode, HttpHeaders headers, HttpClient.Version version)
      implements ResponseInfo {}

  /** Passes an answer through a body handler. */
  static <T> CompletionStage<HttpResponse<T>> read(
      HttpRequest request, dev.cascade.models.http.HttpResponse answer, BodyHandler<T> handler) {
    byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
    Map<String, List<String>> fields = new TreeMap<>();
    answer.headers().forEach((name, value) -> fields.put(name, List.of(value)));
    fields.put("content-length", List.of(String.valueOf(body.length)));
    HttpHeaders headers = HttpHeaders.of(fields, (name, value) -> true);

    BodySubscriber<T> reader =
        handler.apply(new Info(answer.status(), headers, HttpClient.Version.HTTP_1_1));
    reader.onSubscribe(
        new Flow.Subscription() {
          private boolean isOver;

          @Override
          public void request(long items) {
            if (!isOver) {
              isOver = true;
              if (body.length > 0 && !request.method().equals("HEAD")) {
                reader.onNext(List.of(ByteBuffer.wrap(body)));
              }
              reader.onComplete();
            }
          }

          @Override
          public void cancel() {
            isOver = true;
          }
        });
    return reader
        .getBody()
        .thenApply(read -> new Response<>(request, answer.status(), headers, read));
  }

  @Override
  public URI uri() {
    return request.uri();
  }

  @Override
  public HttpClient.Version version() {
    return HttpClient.Version.HTTP_1_1;
  }

  @Override
  public Optional<HttpResponse<T>> previousResponse() {
    return Optional.empty();
  }

  @Override
  public Optional<SSLSession> sslSession() {
    return Optional.empty();
  }
}
