package dev.cascade.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cluster.Envelope.Chunk;
import dev.cascade.mesh.MeshBrokenException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Two ends of a lane, joined without a network. */
class LaneTest {
  private final List<Chunk> sent = new ArrayList<>();
  private final Lane receiver = new Lane("sender", wire(chunk -> {}, this::read));
  private final Lane sender = new Lane("receiver", wire(sent::add, chunks -> {}));

  private void read(long chunks) {
    sender.readByPeer(chunks);
  }

  @Test
  void aChunkCountsAsSentOnlyWhenItIsOnTheWire() {
    List<Long> counts = new ArrayList<>();
    Lane[] lane = new Lane[1];
    lane[0] = new Lane("peer", wire(chunk -> counts.add(lane[0].sent()), chunks -> {}));

    lane[0].send(new byte[3 * Lane.CHUNK_BYTES]);

    assertThat(counts).containsExactly(0L, 1L, 2L);
    assertThat(lane[0].sent()).isEqualTo(3);
  }

  private static Lane.Wire wire(
      java.util.function.Consumer<Chunk> onChunk, java.util.function.LongConsumer onRead) {
    return new Lane.Wire() {
      @Override
      public void chunk(long number, boolean isLast, Slice bytes) {
        onChunk.accept(new Chunk(1, 0, number, isLast, bytes));
      }

      @Override
      public void read(long chunks) {
        onRead.accept(chunks);
      }
    };
  }

  @Test
  void messagesArriveWholeAndInOrder() {
    byte[] large = new byte[3 * Lane.CHUNK_BYTES + 1];
    large[large.length - 1] = 7;
    sender.send(large);
    sender.send(new byte[0]);
    assertThat(sent).hasSize(5).allMatch(receiver::arrived);
    assertThat(receiver.receive()).isEqualTo(large);
    assertThat(receiver.receive()).isEmpty();
  }

  @Test
  void aLostChunkIsNoticedByTheNextOneAndByTheCount() {
    sender.send(new byte[1]);
    sender.send(new byte[1]);
    assertThat(receiver.hasReceived(sender.sent())).isFalse();
    assertThat(receiver.arrived(sent.get(1))).isFalse();
  }

  @Test
  void aSenderWaitsUntilMessagesAreRead() throws InterruptedException {
    AtomicBoolean returned = new AtomicBoolean();
    for (int i = 0; i < Lane.CHUNKS_MAX; i++) {
      sender.send(new byte[1]);
    }
    Thread blocked =
        new Thread(
            () -> {
              sender.send(new byte[1]);
              returned.set(true);
            });
    blocked.start();
    while (blocked.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
    assertThat(returned).isFalse();
    sent.forEach(receiver::arrived);
    for (int i = 0; i < Lane.CHUNKS_MAX; i++) {
      receiver.receive();
    }
    blocked.join();
    assertThat(returned).isTrue();
  }

  @Test
  void whatAFinishedMemberHasSentCanStillBeRead() {
    sender.send(new byte[] {1});
    receiver.arrived(sent.get(0));
    receiver.peerHasFinished();
    assertThat(receiver.receive()).containsExactly(1);
    assertThatThrownBy(receiver::receive)
        .hasMessage("sender has ended its work and sends nothing more.");
    receiver.send(new byte[1]); // never read, and not an error
  }

  @Test
  void anEndedLaneGivesTheReasonEvenIfMessagesAreLeft() {
    sender.send(new byte[1]);
    receiver.arrived(sent.get(0));
    receiver.end("It was cut.");
    assertThatThrownBy(receiver::receive)
        .isInstanceOf(MeshBrokenException.class)
        .hasMessage("It was cut.");
  }
}
