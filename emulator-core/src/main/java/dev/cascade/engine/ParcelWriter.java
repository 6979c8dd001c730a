package dev.cascade.engine;

import dev.cascade.engine.census.Lineage;
import dev.cascade.engine.wire.ValueWriter;
import dev.cascade.mesh.OutBytes;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Serializes one shard's parcels for a shard of another JVM, where a {@link ParcelReader} reads
 * them. A {@link ValueWriter} writes their addresses and payloads.
 */
@SuppressWarnings("EnumOrdinal") // read by the same version of this code
public final class ParcelWriter {
  /** Nothing was sent. */
  public static final byte[] NOTHING = new byte[0];

  /** Type tags for parcels that are not messages. */
  static final int NOTICE = 100;

  static final int FLEET_CHANGE = 101;

  private final OutBytes out = new OutBytes();
  private final ValueWriter values = new ValueWriter(out);

  public byte[] write(List<Parcel> parcels) {
    try {
      for (Parcel parcel : parcels) {
        parcel(parcel);
      }
    } catch (RuntimeException failed) {
      values.discard();
      throw failed;
    }
    return out.take();
  }

  private void parcel(Parcel parcel) {
    values.begin();
    if (parcel instanceof Message message) {
      out.number(message.kind.ordinal());
      key(message);
      message(message);
      values.message((WireMessage) message.payload);
    } else if (parcel instanceof Notice notice) {
      out.number(NOTICE);
      key(notice);
      notice(notice);
    } else if (parcel instanceof FleetChange.Copy copy) {
      out.number(FLEET_CHANGE);
      key(copy);
      out.fixed(copy.causeHost());
      out.number(copy.causeTurn());
      out.bytes(Values.write(copy.change(), FleetChange.class));
      Lineage.write(copy.lineage, out);
    } else {
      throw new IllegalStateException("This parcel cannot cross JVMs: " + parcel);
    }
  }

  private void key(Parcel parcel) {
    out.number(parcel.timeNanos());
    out.fixed(parcel.tie());
    out.fixed(parcel.origin());
    out.number(parcel.sequence());
  }

  private void message(Message message) {
    values.address(message.from);
    values.address(message.to);
    connection(message.connection);
    out.fixed(message.causeHost);
    out.number(message.causeTurn);
    out.fixed(message.wireHash);
    out.number(message.resent);
    if (message.kind == Message.Kind.ORDERED) {
      out.number(message.position);
    }
    Lineage.write(message.lineage, out);
    bill(message.bill);
  }

  private void notice(Notice notice) {
    connection(notice.replyTo());
    out.number(notice.kind().ordinal());
    Lineage.write(notice.lineage, out);
    Message cause = notice.cause();
    out.number(cause == null ? 0 : 1 + cause.kind.ordinal());
    if (cause != null) {
      message(cause); // its payload is never read
    }
  }

  private void connection(@Nullable ReplyTo connection) {
    values.address(connection == null ? null : connection.client());
    if (connection != null) {
      out.number(connection.connection());
    }
  }

  private void bill(@Nullable Bill bill) {
    out.number(bill == null ? 0 : bill.closed ? 1 : bill.isProbe ? 3 : 2);
    if (bill != null) {
      line(bill);
      out.number(bill.turn);
      out.number(bill.closesAtNanos);
      out.number(bill.others().size());
      bill.others().forEach(this::line);
      segment(bill.segment);
    }
  }

  private void segment(@Nullable Segment segment) {
    out.number(segment == null ? 0 : 1 + segment.kind().ordinal());
    if (segment != null) {
      out.fixed(Double.doubleToLongBits(segment.synAckLoss()));
      out.number(segment.ahead());
    }
  }

  private void line(Bill bill) {
    out.number(bill.cause.purpose().ordinal());
    values.text(bill.cause.origin());
    out.number(bill.messages);
    out.number(bill.cpuNanos);
  }
}
