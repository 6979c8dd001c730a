package dev.cascade.engine;

import dev.cascade.engine.census.Lineage;
import dev.cascade.engine.wire.ValueReader;
import dev.cascade.mesh.InBytes;
import dev.cascade.node.Address;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link ParcelWriter} of another JVM wrote. */
public final class ParcelReader {
  private static final Message.Kind[] KINDS = Message.Kind.values();
  private static final Notice.Kind[] NOTICES = Notice.Kind.values();
  private static final Segment.Kind[] SEGMENTS = Segment.Kind.values();
  private static final Purpose[] PURPOSES = Purpose.values();

  /** Placeholder payload for messages where only the metadata matters. */
  private static final Object SAID = "a message";

  private final ValueReader values = new ValueReader();
  private InBytes in = new InBytes(ParcelWriter.NOTHING);

  public List<Parcel> read(byte[] bytes) {
    if (bytes.length == 0) {
      return List.of();
    }
    in = new InBytes(bytes);
    List<Parcel> parcels = new ArrayList<>();
    while (in.hasMore()) {
      parcels.add(parcel());
    }
    return parcels;
  }

  private Parcel parcel() {
    values.begin(in);
    int what = (int) in.number();
    long time = in.number();
    long tie = in.fixed();
    long origin = in.fixed();
    long sequence = in.number();
    Parcel parcel =
        what == ParcelWriter.NOTICE
            ? notice()
            : what == ParcelWriter.FLEET_CHANGE ? fleetChange() : message(KINDS[what], true);
    parcel.key(time, tie, origin, sequence);
    return parcel;
  }

  private Parcel fleetChange() {
    long causeHost = in.fixed();
    long causeTurn = in.number();
    return new FleetChange.Copy(
        Values.read(in.bytes(), FleetChange.class), causeHost, causeTurn, Lineage.read(in));
  }

  private Notice notice() {
    ReplyTo connection = connection();
    if (connection == null) {
      throw new IllegalArgumentException("A notice names no connection.");
    }
    Notice.Kind kind = NOTICES[(int) in.number()];
    Lineage lineage = Lineage.read(in);
    int cause = (int) in.number();
    Notice notice =
        new Notice(connection, kind, cause == 0 ? null : message(KINDS[cause - 1], false));
    notice.lineage = lineage;
    return notice;
  }

  private Message message(Message.Kind kind, boolean withPayload) {
    Address from = values.address();
    Address to = values.address();
    ReplyTo connection = connection();
    long causeHost = in.fixed();
    long causeTurn = in.number();
    long wireHash = in.fixed();
    int resent = (int) in.number();
    long position = kind == Message.Kind.ORDERED ? in.number() : 0;
    Lineage lineage = Lineage.read(in);
    Bill bill = bill();
    Object payload = withPayload ? values.message() : SAID;
    Message message = new Message(kind, payload, from, to, connection, causeHost, causeTurn);
    message.wireHash = wireHash;
    message.resent = resent;
    message.position = position;
    message.bill = bill;
    message.lineage = lineage;
    return message;
  }

  private @Nullable ReplyTo connection() {
    Address client = values.address();
    return client == null ? null : new ReplyTo(client, in.number());
  }

  private @Nullable Bill bill() {
    int state = (int) in.number();
    if (state == 0) {
      return null;
    }
    Bill bill = line();
    bill.closed = state == 1;
    bill.isProbe = state == 3;
    bill.turn = in.number();
    bill.closesAtNanos = in.number();
    for (long others = in.number(); others > 0; others--) {
      bill.others(line());
    }
    int segment = (int) in.number();
    if (segment > 0) {
      double synAckLoss = Double.longBitsToDouble(in.fixed());
      bill.segment = new Segment(SEGMENTS[segment - 1], synAckLoss, (int) in.number());
    }
    return bill;
  }

  private Bill line() {
    Purpose purpose = PURPOSES[(int) in.number()];
    Bill bill = new Bill(new WorkCounts.Cause(purpose, values.text()));
    bill.messages = in.number();
    bill.cpuNanos = in.number();
    return bill;
  }
}
