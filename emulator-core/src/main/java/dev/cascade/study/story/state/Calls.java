package dev.cascade.study.story.state;

import dev.cascade.engine.check.RunsStories;
import dev.cascade.engine.story.ReceivedCalls;
import dev.cascade.engine.story.Table;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpContentDecompressor;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns the changing HTTP calls that programs have received into rows. */
final class Calls {
  /** The methods that change nothing (RFC 9110, 9.2.1). */
  private static final List<String> SAFE = List.of("GET", "HEAD", "OPTIONS", "TRACE");

  /** AWS's JSON protocols send each action to one path, and some have equal bodies. */
  private static final String AWS_ACTION = "x-amz-target";

  /** The fields of HTTP itself, and of tracing. No server knows a repeated call by those. */
  private static final Pattern GENERAL =
      Pattern.compile(
          "(accept|content|proxy|sec|trace|x-forwarded).*|authorization|cache-control|connection"
              + "|cookie|date|expect|host|http2-settings|keep-alive|pragma|te|transfer-encoding"
              + "|upgrade|user-agent|"
              + AWS_ACTION);

  private static final int UNPACKED_BYTES_MAX = 32 << 20;

  private record Request(HttpRequest head, ByteArrayOutputStream body) {
    /** A proxy may add or remove a prefix. The path by which it reaches the service is its own. */
    boolean passesOn(Request own, boolean isToService) {
      return head.method().equals(own.head.method())
          && Objects.equals(
              head.headers().get(HttpHeaderNames.USER_AGENT),
              own.head.headers().get(HttpHeaderNames.USER_AGENT))
          && Arrays.equals(body.toByteArray(), own.body.toByteArray())
          && (isToService
              || head.uri().endsWith(own.head.uri())
              || own.head.uri().endsWith(head.uri()));
    }
  }

  /** A request that has reached a program. */
  private static final class Hop {
    final ReceivedCalls.Call call;
    final Request request;

    /** The one that its sender may have passed on. */
    final @Nullable Hop before;

    boolean isOfStory;
    boolean leadsToTested;
    private boolean isPassedOn;

    Hop(ReceivedCalls.Call call, Request request, @Nullable Hop before) {
      this.call = call;
      this.request = request;
      this.before = before;
      this.isOfStory = before == null ? RunsStories.isOwnHost(call.clientHost) : !before.isPassedOn;
      if (before != null) {
        before.isPassedOn = true;
      }
    }
  }

  /** The copies of the story's own requests among some calls, and the rows of all others. */
  record Sorted(List<Row> rows, Forwards forwards) {}

  private Calls() {}

  /**
   * The first copy that a program passes on of a story's request is no row. A further one is,
   * unless it leads to a tested program.
   *
   * @param isTested whether the program on a host gets faults, so that all its calls count
   */
  static Sorted sorted(List<ReceivedCalls.Call> calls, Predicate<String> isTested) {
    Map<String, List<Hop>> ofStory = new TreeMap<>();
    List<Hop> all = new ArrayList<>();
    for (ReceivedCalls.Call call : calls) {
      boolean isToService = isTested.test(call.server.name());
      for (Request request : changesIn(call.bytes())) {
        Hop before =
            ofStory.getOrDefault(call.clientHost, List.of()).reversed().stream()
                .filter(_ -> !isTested.test(call.clientHost))
                .filter(one -> request.passesOn(one.request, isToService))
                .min(Comparator.comparing(one -> one.isPassedOn))
                .orElse(null);
        Hop hop = new Hop(call, request, before);
        all.add(hop);
        if (before != null || hop.isOfStory) {
          ofStory.computeIfAbsent(call.server.name(), _ -> new ArrayList<>()).add(hop);
          for (Hop on = hop; isToService && on != null; on = on.before) {
            on.isOfStory = true;
            on.leadsToTested = true;
          }
        }
      }
    }
    List<Row> rows = new ArrayList<>();
    Forwards forwards = new Forwards();
    for (Hop hop : all) {
      if (!hop.isOfStory) {
        rows.add(rowOf(hop.call.server.entry(), hop.request, hop.call.status()));
      } else if (hop.before != null) {
        forwards.add(hop.before.call.server.entry(), hop.call.status(), hop.leadsToTested);
      }
    }
    return new Sorted(rows, forwards);
  }

  static List<Row> rowsOf(String server, byte[] bytes, int status) {
    return changesIn(bytes).stream().map(one -> rowOf(server, one, status)).toList();
  }

  private static List<Request> changesIn(byte[] bytes) {
    return requestsIn(bytes).stream()
        .filter(one -> !SAFE.contains(one.head.method().name()))
        .toList();
  }

  private static List<Request> requestsIn(byte[] bytes) {
    EmbeddedChannel channel =
        new EmbeddedChannel(
            new HttpRequestDecoder(bytes.length, bytes.length, bytes.length),
            new HttpContentDecompressor(UNPACKED_BYTES_MAX));
    List<Request> requests = new ArrayList<>();
    try {
      channel.writeInbound(Unpooled.wrappedBuffer(bytes));
    } catch (DecoderException brokenBody) {
      // the call still counts, with as much of its body as could be unpacked
    }
    for (Object part = channel.readInbound(); part != null; part = channel.readInbound()) {
      if (part instanceof HttpRequest head && head.decoderResult().isSuccess()) {
        requests.add(new Request(head, new ByteArrayOutputStream()));
      } else if (part instanceof HttpContent content && !requests.isEmpty()) {
        requests.getLast().body.writeBytes(ByteBufUtil.getBytes(content.content()));
      }
      ReferenceCountUtil.release(part);
    }
    channel.finishAndReleaseAll();
    return requests;
  }

  private static Row rowOf(String server, Request request, int status) {
    QueryStringDecoder target = new QueryStringDecoder(request.head.uri());
    Map<String, @Nullable String> fields = new LinkedHashMap<>();
    if (status >= 400) {
      fields.put("(refused)", String.valueOf(status));
    }
    addForm("query", target.rawQuery(), fields);
    String body = request.body.toString(StandardCharsets.UTF_8);
    String type = request.head.headers().get(HttpHeaderNames.CONTENT_TYPE, "");
    if (type.startsWith("application/x-www-form-urlencoded") && body.matches("[^{\\[][^=]*=.*")) {
      addForm("body", body, fields);
    } else if (!body.isEmpty()) {
      fields.put("body", body);
    }
    for (Map.Entry<String, String> header : request.head.headers()) {
      String name = header.getKey().toLowerCase(Locale.ROOT);
      if (!GENERAL.matcher(name).matches()) {
        fields.put(Row.HEADER + name, header.getValue());
      }
    }
    String name =
        request.head.method().name()
            + " "
            + target.rawPath()
            + request.head.headers().get(AWS_ACTION, "").replaceFirst("^(.*\\.)?(?=.)", " ");
    return Row.of(
        new Table.Head(
            server,
            Table.Unit.CALL,
            name,
            List.copyOf(fields.keySet()),
            List.of(),
            new TreeMap<>()),
        new ArrayList<>(fields.values()),
        1);
  }

  private static void addForm(String name, String form, Map<String, @Nullable String> fields) {
    try {
      new QueryStringDecoder(form, StandardCharsets.UTF_8, false, Integer.MAX_VALUE)
          .parameters()
          .forEach((key, values) -> fields.put(name + "." + key, String.join(",", values)));
    } catch (IllegalArgumentException wrongEscape) {
      fields.put(name, form);
    }
  }
}
