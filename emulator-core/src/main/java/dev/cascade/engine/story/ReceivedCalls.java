package dev.cascade.engine.story;

import dev.cascade.engine.check.RunsStories;
import dev.cascade.node.HostInfo;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The HTTP/1.x requests that programs have read from other programs, or from the story. */
public final class ReceivedCalls {
  /** With more, it is incomplete; a guess that leaves most of a run's heap. */
  private static final long BYTES_MAX = 32 << 20;

  private final List<Call> all = new ArrayList<>();
  private final Map<Object, Call> lastOfConnection = new LinkedHashMap<>();
  private boolean isOn;
  private long bytes;

  /** One request, or several that came at once. */
  public static final class Call {
    public final String clientHost;
    public final HostInfo server;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private int unfinished;
    private boolean isAccepted;
    private int status;

    private Call(String clientHost, HostInfo server) {
      this.clientHost = clientHost;
      this.server = server;
    }

    public byte[] bytes() {
      return bytes.toByteArray();
    }

    /** The status of its last response; 0 without one. */
    public int status() {
      return status;
    }
  }

  public void switchOn() {
    isOn = true;
  }

  /** Whether it wants the calls between two hosts. */
  public boolean counts(String client, String server) {
    return isOn && !client.equals(server) && !RunsStories.isOwnHost(server);
  }

  /** Takes bytes that a server has read, with the requests that begin and end in them. */
  public void read(
      Object connection, String clientHost, HostInfo server, byte[] part, int begun, int ended) {
    bytes += part.length;
    Call call = lastOfConnection.get(connection);
    if (isComplete() && begun > 0 && (call == null || call.unfinished <= 0)) {
      call = new Call(clientHost, server);
      all.add(call);
      lastOfConnection.put(connection, call);
    }
    if (isComplete() && call != null) {
      call.bytes.writeBytes(part);
      call.unfinished += begun - ended;
    }
  }

  /**
   * Takes a response. A server may accept a request without reading its body.
   *
   * @param isClientGone whether that body may have broken off
   */
  public void answered(Object connection, int status, boolean isClientGone) {
    Call call = lastOfConnection.get(connection);
    if (call != null) {
      call.status = status;
      call.isAccepted |= status < 400 && !isClientGone;
    }
  }

  public boolean isComplete() {
    return bytes <= BYTES_MAX;
  }

  public int count() {
    return all.size();
  }

  /** Returns those between two counts, without any that broke off. */
  public List<Call> between(int from, int until) {
    return all.subList(from, until).stream()
        .filter(call -> call.unfinished <= 0 || call.isAccepted)
        .toList();
  }
}
