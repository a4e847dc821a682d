package io.quorate.openflow;

import static io.quorate.openflow.OpenFlowVersion.V10;
import static io.quorate.openflow.OpenFlowVersion.V13;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.FlowSyntaxException;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.packet.Ipv4;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.projectfloodlight.openflow.protocol.OFFactories;
import org.projectfloodlight.openflow.protocol.OFMessage;
import org.projectfloodlight.openflow.protocol.OFVersion;

/** The codec against recordings of Open vSwitch and against another library. */
class CodecTest {

  /** Types of what a switch says in 1.3: hello, errors, echoes, features, … barriers. */
  private static final Set<Integer> ANSWERS = Set.of(0, 1, 3, 6, 10, 11, 12, 19, 21);

  private static NumberedMessage read(OpenFlowVersion version, byte[] bytes) {
    return new MessageCodec(version).read(Unpooled.wrappedBuffer(bytes));
  }

  private static byte[] write(OpenFlowVersion version, NumberedMessage envelope) {
    ByteBuf out = ByteBufs.buffer();
    new MessageCodec(version).write(out, envelope);
    byte[] bytes = new byte[out.readableBytes()];
    out.readBytes(bytes);
    return bytes;
  }

  private static List<byte[]> recordedSession() throws IOException {
    return Recordings.own("openflow-session.jsonl").stream()
        .map(line -> HexFormat.of().parseHex(line.get("hex") + ""))
        .toList();
  }

  @Test
  void whatASwitchSaidInARecordedSessionIsRead() throws IOException {
    int entries = 0;
    for (byte[] bytes : recordedSession()) {
      OpenFlowMessage message = read(V13, bytes).message();
      assertThat(message).isNotInstanceOf(OpenFlowMessage.Unknown.class);
      entries +=
          message instanceof OpenFlowMessage.StatisticsReply reply ? reply.entries().size() : 0;
    }
    assertThat(recordedSession()).map(bytes -> (int) bytes[1]).hasSameElementsAs(ANSWERS);
    assertThat(entries).as("five ports and a flow").isEqualTo(6);
  }

  /**
   * Counts of actions.
   *
   * @param sameBytes understood actions that we also write alike; the others have several spellings
   * @param kept actions that we do not have, and keep as they are
   */
  private record Decoded(int understood, int sameBytes, int kept) {}

  @Test
  void actionsAreUnderstoodAsOvsOfctlDoes() throws IOException {
    assertThat(decode(Recordings.own("action-wire.jsonl"))).isEqualTo(new Decoded(74, 70, 8));
  }

  @Tag("slow")
  @Test
  void actionsOfOpenVswitchsOwnTestsAreUnderstoodAsItDoes() throws IOException {
    List<Map<?, ?>> whole =
        Recordings.upstream("action-wire.jsonl").stream()
            .filter(one -> "actions".equals(one.get("kind")))
            .filter(one ->
                one.get("text") instanceof String text && !isCutShort(text, one.get("hex") + ""))
            .toList();

    assertThat(decode(whole)).isEqualTo(new Decoded(51, 44, 34));
  }

  private static Decoded decode(List<Map<?, ?>> cases) {
    int understood = 0;
    int sameBytes = 0;
    int kept = 0;
    for (Map<?, ?> one : cases) {
      String hex = one.get("hex") + "";
      String text = one.get("text") + "";
      OpenFlowVersion version = "OpenFlow10".equals(one.get("of")) ? V10 : V13;
      ByteBuf bytes = Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex));
      List<SwitchAction> actions = new ActionReader(version, false).read(bytes);
      boolean same = encoded(version, actions).equalsIgnoreCase(hex);
      // In a flow, the reader names a transport port without its protocol.
      Optional<List<Action>> meant =
          actions(text.replaceAll("set_field:(\\d+)->tcp_(src|dst)", "mod_tp_$2:$1"));
      List<Action> plain = ActionReader.plain(actions);
      if (plain == null || meant.isEmpty()) {
        assertThat(same).as(text).isTrue();
        kept++;
      } else {
        assertThat(plain).as(text).isEqualTo(meant.get());
        understood++;
        sameBytes += same ? 1 : 0;
      }
    }
    return new Decoded(understood, sameBytes, kept);
  }

  /** Of actions that fill several lines the recording has the last one. */
  private static boolean isCutShort(String text, String hex) {
    String head = hex.substring(0, 4);
    boolean nicira = head.equalsIgnoreCase("ffff") && hex.length() >= 8;
    int length = Integer.parseInt(hex.substring(4, 8), 16);
    boolean whole = length * 2 == hex.length();
    boolean several = text.startsWith("actions=ct(") || (text.contains("(") && !nicira);
    return !whole || several;
  }

  private static Optional<List<Action>> actions(String text) {
    try {
      return Optional.of(FlowSyntax.actions(text.substring("actions=".length()), Names.NONE));
    } catch (FlowSyntaxException e) {
      return Optional.empty();
    }
  }

  private static String encoded(OpenFlowVersion version, List<SwitchAction> actions) {
    ByteBuf out = ByteBufs.buffer();
    new ActionWriter(version, Ipv4.PROTOCOL_TCP).write(out, actions);
    return ByteBufs.hex(out);
  }

  @Tag("long")
  @Test
  void everyFlowThatWeCanReadComesBackFromTheWireAsItWas() throws IOException {
    int same = 0;
    int oldSame = 0;
    for (Map<?, ?> one : Recordings.upstream("flow-syntax.jsonl")) {
      Flow flow;
      try {
        flow = FlowSyntax.flow(one.get("input") + "", Names.NONE);
      } catch (FlowSyntaxException e) {
        continue;
      }
      SwitchFlow told = SwitchFlow.of(flow);
      SwitchFlow canonical = new NormalForm(V13).of(told);
      assertThat(new NormalForm(V13).of(canonical)).isEqualTo(canonical);
      assertThat(canonical.key()).isEqualTo(told.key());
      if (!flow.toString().contains("vlan")) {
        assertThat(canonical).isEqualTo(told);
        same++;
      }
      try {
        SwitchFlow old = new NormalForm(V10).of(told);
        assertThat(new NormalForm(V10).of(old)).isEqualTo(old);
        assertThat(old.key()).isEqualTo(told.key());
        oldSame++;
      } catch (InexpressibleException e) {
        assertThat(e).hasMessageContaining("1.0");
      }
    }
    assertThat(same).isGreaterThan(150);
    assertThat(oldSame).isGreaterThan(150);
  }

  @Test
  void anotherLibraryReadsWhatWeWriteAndWritesItTheSame() throws Exception {
    List<String> flows =
        List.of(
            "table=1,priority=7,in_port=3,dl_type=0x7a01,dl_dst=0e:00:00:00:00:01,actions=output:2",
            "udp,nw_src=10.0.0.0/8,tp_dst=53,actions=mod_nw_dst:10.0.0.1,mod_tp_dst:5,dec_ttl,IN_PORT",
            "arp,arp_op=1,arp_tpa=10.0.0.9,actions=flood",
            "dl_vlan=5,actions=pop_vlan,group:9",
            "metadata=0x5/0xff,actions=write_metadata:0x1/0xf,goto_table:3",
            "tcp,tp_src=80,actions=write_actions(set_field:81->tcp_src,output:1)");
    var reader = OFFactories.getFactory(OFVersion.OF_13).getReader();
    for (String text : flows) {
      SwitchFlow flow = SwitchFlow.of(FlowSyntax.flow(text, Names.NONE));
      OpenFlowMessage mod = Bundle.message(new Change.AddFlow(flow));
      byte[] ours = write(V13, new NumberedMessage(V13.wire(), 77, mod));
      OFMessage theirs = reader.readFrom(Unpooled.wrappedBuffer(ours));
      assertThat(theirs).as(text).isNotNull();
      ByteBuf again = Unpooled.buffer();
      theirs.writeTo(again);
      assertThat(parts(again)).as(text).isEqualTo(parts(Unpooled.wrappedBuffer(ours)));
    }
  }

  /** Of a change of a flow: what has a fixed place, then match and actions in any order. */
  private static List<Object> parts(ByteBuf mod) {
    String head = ByteBufs.hex(mod.readSlice(48));
    SwitchMatch match = new FlowCodec(V13).readMatch(mod);
    return List.of(head, match, new InstructionCodec(V13).read(mod));
  }

  @Test
  void theOtherLibraryReadsTheRecordedSessionToo() throws Exception {
    var reader = OFFactories.getFactory(OFVersion.OF_13).getReader();
    for (byte[] bytes : recordedSession()) {
      if (bytes[0] == V13.wire()) {
        OFMessage theirs = reader.readFrom(Unpooled.wrappedBuffer(bytes));
        assertThat(theirs.getXid()).isEqualTo(read(V13, bytes).xid());
      }
    }
  }

  @Test
  void whatVersion10CannotSayIsRefusedInOneLine() {
    for (String text :
        List.of(
            "actions=push_vlan:0x8100,output:1",
            "actions=write_actions(output:1)",
            "actions=clear_actions")) {
      SwitchFlow flow = SwitchFlow.of(FlowSyntax.flow(text, Names.NONE));
      assertThatThrownBy(() -> new NormalForm(V10).of(flow))
          .as(text)
          .isInstanceOf(InexpressibleException.class)
          .hasMessageContaining("1.0");
    }
    assertThatThrownBy(() ->
            new NormalForm(V13)
                .of(SwitchFlow.of(FlowSyntax.flow("actions=run_code:1", Names.NONE))))
        .hasMessageContaining("compile the flow first");
  }

  @Test
  void aLengthThatCannotBeEndsTheConnection() {
    OpenFlowConnection connection = new OpenFlowConnection(List.of(V13), message -> {});
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.freezeTime(); // On a busy machine, the silence would end the connection first.
    channel
        .pipeline()
        .addLast(Connector.handlers(connection, SwitchSettings.usual()))
        .fireChannelActive();
    channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {4, 0, 0, 7, 0, 0, 0, 0}));
    assertThat(connection.ended()).isCompleted();
    assertThat(connection.ended().join()).hasMessageContaining("has an invalid length of 7");
    assertThat(channel.isOpen()).isFalse();
    channel.finishAndReleaseAll();
  }
}
