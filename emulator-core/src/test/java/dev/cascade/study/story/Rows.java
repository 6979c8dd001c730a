package dev.cascade.study.story;

import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.Meaning;
import dev.cascade.engine.check.Protocol;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.engine.story.RunningStory.Phase;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import java.util.List;

/** Makes the writes and rows of a shop that talks to a database. */
final class Rows {
  static final HostInfo SHOP = new HostInfo("shop-1", "a", "shop", "", List.of());
  static final HostInfo DB = new HostInfo("db-1", "a", "db", "", List.of());
  static final StoryRow.Setting ACTING = new StoryRow.Setting(Phase.ACTING, 1, 0, false, false);

  private Rows() {}

  /** The name is the first word of the bytes. Only a prepare is routine. */
  static SeenEffect write(
      double second,
      String connection,
      boolean isReply,
      String bytes,
      boolean isPart,
      MessageEffect... effects) {
    return write(second, connection, isReply, bytes, isPart, Protocol.OTHER, effects);
  }

  static SeenEffect write(
      double second,
      String connection,
      boolean isReply,
      String bytes,
      boolean isPart,
      Protocol protocol,
      MessageEffect... effects) {
    String name = bytes.split(" ", 2)[0];
    HostInfo sender = isReply ? DB : SHOP;
    TurnEffect.Stream stream =
        new TurnEffect.Stream(
            connection + isReply,
            connection,
            isReply,
            bytes,
            name.equals("prepare") ? TurnEffect.Naming.ROUTINE : TurnEffect.Naming.MESSAGE,
            isPart,
            new Meaning(List.of(effects), MessageOutcome.NONE, protocol, 0, null));
    TurnEffect effect =
        new TurnEffect(
            Cues.Kind.SEND,
            name,
            name,
            sender,
            Address.of(sender.name(), sender.entry()),
            isReply ? SHOP : DB,
            "",
            stream,
            "",
            false,
            false);
    return new SeenEffect(Math.round(second * 1e9), effect, List.of(), 0, "", null);
  }

  static StoryRow request(double second, String bytes, MessageEffect... effects) {
    return new StoryRow(write(second, "a", false, bytes, false, effects), ACTING, null);
  }
}
