package dev.cascade.models.jvm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.cascade.models.http.Content;
import dev.cascade.models.http.Headers;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.ReplyTo;
import dev.cascade.port.HttpCodec;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts between the messages of programs and of models, so that a balancer loses nothing. */
final class HttpMessages {
  /** A request's query, with its question mark. Models route by the path alone. */
  private static final String QUERY = ":query";

  /** Marks a body that is not UTF-8, and has one character for each byte. */
  private static final String BINARY = ":binary";

  private HttpMessages() {}

  static HttpRequest toRequest(HttpCodec.Message message, ReplyTo replyTo, String client) {
    SortedMap<String, String> headers = new TreeMap<>(message.headers());
    String[] target = message.target().split("(?=\\?)", 2);
    headers.put(Headers.METHOD, message.method());
    if (target.length > 1) {
      headers.put(QUERY, target[1]);
    }
    if (!message.body().isEmpty()) {
      headers.put(Headers.BODY, toText(message.body(), headers));
    }
    long unknown = HttpRequest.UNKNOWN;
    return new HttpRequest(
        target[0],
        replyTo,
        unknown,
        unknown,
        unknown,
        Collections.unmodifiableSortedMap(headers),
        client);
  }

  static HttpResponse toResponse(HttpCodec.Message message) {
    SortedMap<String, String> headers = new TreeMap<>(message.headers());
    String text = toText(message.body(), headers);
    return new Content(headers, text).response(message.status(), message.body().length());
  }

  static HttpCodec.Message of(HttpRequest request, String host, boolean keepsAlive) {
    SortedMap<String, String> given = request.headers();
    SortedMap<String, String> headers = withoutPseudo(given);
    headers.putIfAbsent(Headers.HOST, host);
    return new HttpCodec.Message(
        given.getOrDefault(Headers.METHOD, "GET"),
        request.path() + given.getOrDefault(QUERY, ""),
        0,
        headers,
        toBytes(given.getOrDefault(Headers.BODY, ""), given),
        keepsAlive);
  }

  static HttpCodec.Message of(HttpResponse response, boolean keepsAlive) {
    SortedMap<String, String> given = response.headers();
    return new HttpCodec.Message(
        "",
        "",
        response.status(),
        withoutPseudo(given),
        toBytes(response.body(), given),
        keepsAlive);
  }

  private static SortedMap<String, String> withoutPseudo(SortedMap<String, String> given) {
    SortedMap<String, String> headers = new TreeMap<>(given);
    headers.keySet().removeIf(Headers::isPseudo);
    return headers;
  }

  /** Decodes a body, or else marks it as binary in its headers. */
  private static String toText(String bytes, Map<String, String> headers) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.getBytes(ISO_8859_1))).toString();
    } catch (CharacterCodingException binary) {
      headers.put(BINARY, "");
      return bytes;
    }
  }

  private static String toBytes(String text, Map<String, String> headers) {
    return headers.containsKey(BINARY) ? text : new String(text.getBytes(UTF_8), ISO_8859_1);
  }
}
