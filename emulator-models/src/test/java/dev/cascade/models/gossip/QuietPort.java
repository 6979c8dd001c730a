package dev.cascade.models.gossip;

import dev.cascade.node.Address;

/** A port that drops all packets and ignores all reports; tests override some methods. */
class QuietPort implements Memberlist.Port {
  @Override
  public void send(Address to, Packet packet) {}

  @Override
  public void connect(Address to, long number, long timeoutNanos) {}

  @Override
  public void exchange(Address with) {}

  @Override
  public void learnt(News news) {}

  @Override
  public void suspected(Address member) {}

  @Override
  public void declared(Address member) {}

  @Override
  public void refuted() {}
}
