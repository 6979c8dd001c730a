package dev.cascade.os.decode;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Reads the body of an HTTP/1.x response that may be cut short. */
final class HttpBody {
  private static final Pattern END_OF_HEAD = Pattern.compile("\r?\n\r?\n");
  private static final Pattern INTERIM = Pattern.compile("HTTP/1\\.[01] 1");
  private static final Pattern CHUNK =
      Pattern.compile("(?:\r?\n)?(\\p{XDigit}{1,15})[ \t]*+(?:;[^\n]*+)?\r?\n");

  /** The most that is unpacked; a guess, far above what a failure's message shows. */
  private static final int UNPACKED_BYTES_MAX = 65_536;

  private HttpBody() {}

  static String of(String response) {
    Matcher end = END_OF_HEAD.matcher(response);
    for (int from = 0; end.find(); from = end.end()) {
      String head = response.substring(from, end.start());
      if (!INTERIM.matcher(head).lookingAt()) {
        return textOf(head, response.substring(end.end()));
      }
    }
    return "";
  }

  private static String textOf(String head, String rest) {
    String length = field(head, "content-length").replaceFirst("\\s*,.*", "");
    String body = rest;
    if (field(head, "transfer-encoding").matches("(?i).*chunked")) {
      body = withoutChunks(rest);
    } else if (length.matches("\\d{1,9}")) {
      body = rest.substring(0, Math.min(rest.length(), Integer.parseInt(length)));
    }
    byte[] bytes = body.getBytes(StandardCharsets.ISO_8859_1);
    String encoding = field(head, "content-encoding");
    if (encoding.matches("(?i)(?:x-)?gzip")) {
      bytes = unpacked(bytes);
    } else if (!encoding.matches("(?i)|identity")) {
      return "";
    }
    return field(head, "content-type").matches("(?i).*charset=\"?iso-8859-1\\b.*")
        ? new String(bytes, StandardCharsets.ISO_8859_1)
        : new String(bytes, StandardCharsets.UTF_8);
  }

  private static String field(String head, String name) {
    Matcher field = Pattern.compile("(?i)\n" + name + ":(.*)").matcher(head);
    return field.find() ? field.group(1).strip() : "";
  }

  private static String withoutChunks(String rest) {
    StringBuilder body = new StringBuilder();
    Matcher chunk = CHUNK.matcher(rest);
    while (chunk.lookingAt() && Long.parseLong(chunk.group(1), 16) > 0) {
      int end = (int) Math.min(rest.length(), chunk.end() + Long.parseLong(chunk.group(1), 16));
      body.append(rest, chunk.end(), end);
      chunk.region(end, rest.length());
    }
    return body.toString();
  }

  private static byte[] unpacked(byte[] packed) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    try (InputStream input = new GZIPInputStream(new ByteArrayInputStream(packed))) {
      for (int next = input.read();
          next >= 0 && all.size() < UNPACKED_BYTES_MAX;
          next = input.read()) {
        all.write(next);
      }
      return all.toByteArray();
    } catch (IOException cutShort) {
      return all.toByteArray();
    }
  }
}
