package io.quorate.openflow;

import static io.quorate.openflow.OpenFlowVersion.V10;

import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

record PortCodec(OpenFlowVersion version) {
  private static final int NAME_BYTES = 16;
  private static final int DOWN = 1;
  private static final int LINK_DOWN = 1;
  private static final int LIVE = 4;
  private static final int REST_10 = 16;
  private static final int REST_13 = 24;

  SwitchPort read(ByteBuf in) {
    int number;
    long mac;
    if (version == V10) {
      number = in.readUnsignedShort();
      mac = ByteBufs.readMac(in);
    } else {
      number = PortNumbers.narrow(in.readInt());
      mac = ByteBufs.readMac(in.skipBytes(4));
      in.skipBytes(2);
    }
    String name = ByteBufs.text(in, NAME_BYTES);
    int config = in.readInt();
    int state = in.readInt();
    in.skipBytes(version == V10 ? REST_10 : REST_13);
    boolean down = (config & DOWN) != 0;
    boolean linkDown = (state & LINK_DOWN) != 0;
    return new SwitchPort(number, name, mac, down, linkDown, version != V10 && (state & LIVE) != 0);
  }

  List<SwitchPort> readAll(ByteBuf in) {
    List<SwitchPort> ports = new ArrayList<>();
    while (in.isReadable()) {
      ports.add(read(in));
    }
    return ports;
  }
}
