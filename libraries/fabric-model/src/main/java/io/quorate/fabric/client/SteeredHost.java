package io.quorate.fabric.client;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.WayToLeader;
import io.quorate.fabric.time.Agenda;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;

/** A host whose native requests to one group take the {@link WayToLeader}. */
record SteeredHost(ClientHost host, WayToLeader way, Agenda agenda) implements ClientHost {

  static SteeredHost of(ClientHost host, Directory directory, Agenda agenda) {
    String edge = directory.fabric().host(host.name()).attachedTo();
    return new SteeredHost(host, directory.wayToLeader(edge), agenda);
  }

  @Override
  public void open(long session, ReplyHandler handler) {
    host.open(
        session,
        new ReplyHandler() {
          @Override
          public void replied(Value result) {
            way.answered();
            handler.replied(result);
          }

          @Override
          public void refused(Message.Refusal refusal) {
            handler.refused(refusal);
          }
        });
  }

  @Override
  public void transmit(byte[] frame) {
    Ethernet.setDestination(frame, way.send(agenda.nowNs()));
    host.transmit(frame);
  }

  @Override
  public String name() {
    return host.name();
  }

  @Override
  public long mac() {
    return host.mac();
  }

  @Override
  public void listen(int port, DatagramHandler handler) {
    host.listen(port, handler);
  }

  @Override
  public boolean send(int sourcePort, int destinationIp, int destinationPort, byte[] payload) {
    return host.send(sourcePort, destinationIp, destinationPort, payload);
  }

  @Override
  public ClientStream connect(
      int destinationIp, int destinationPort, ClientStream.Handler handler) {
    return host.connect(destinationIp, destinationPort, handler);
  }
}
