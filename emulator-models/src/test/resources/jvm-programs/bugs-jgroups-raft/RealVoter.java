import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.util.Scanner;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/**
 * A member on the real loopback; takes its name, its port and all addresses. It writes each line of
 * its input that is not empty, and answers each line with its state.
 */
public class RealVoter {
  private static final String STACK =
      """
      <config>
        <TCP bind_addr="127.0.0.1" bind_port="%2$s" port_range="0" diag.enabled="false"/>
        <TCPPING initial_hosts="%3$s" port_range="0"/>
        <MERGE3 min_interval="300" max_interval="1000"/>
        <FD_ALL3 timeout="8000" interval="1000"/>
        <VERIFY_SUSPECT timeout="500"/>
        <pbcast.NAKACK2 xmit_interval="500" use_mcast_xmit="false"/>
        <UNICAST3 xmit_interval="500"/>
        <pbcast.STABLE/>
        <raft.NO_DUPES/>
        <pbcast.GMS print_local_addr="false"/>
        <raft.ELECTION vote_timeout="5000"/>
        <raft.RAFT members="a,b,c" raft_id="%1$s" log_dir="."/>
        <raft.REDIRECT/>
      </config>
      """;

  public static void main(String[] arguments) throws Exception {
    byte[] stack = STACK.formatted((Object[]) arguments).getBytes(UTF_8);
    JChannel channel = new JChannel(new ByteArrayInputStream(stack)).name(arguments[0]);
    var map = new ReplicatedStateMachine<String, String>(channel).timeout(2000);
    map.allowDirtyReads(true);
    channel.connect("voters");
    RAFT raft = channel.getProtocolStack().findProtocol(RAFT.class);
    ELECTION election = channel.getProtocolStack().findProtocol(ELECTION.class);
    for (Scanner input = new Scanner(System.in, UTF_8); input.hasNextLine(); ) {
      String value = input.nextLine();
      try {
        if (!value.isEmpty()) {
          map.put("key", value);
        }
      } catch (Exception failed) {
        System.out.print("failed ");
      }
      System.out.printf(
          "view=%s term=%d leads=%b votes=%b committed=%d value=%s%n",
          channel.getView().getMembers(),
          raft.currentTerm(),
          raft.isLeader(),
          election.isVotingThreadRunning(),
          raft.commitIndex(),
          map.get("key"));
    }
    System.exit(0);
  }
}
