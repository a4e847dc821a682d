package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;

/** An ordinary UDP server on port 7000. It knows nothing of replication. */
public class SeatsServer {

  public static void main(String[] args) throws IOException {
    Seats seats = new Seats();
    try (DatagramSocket socket = new DatagramSocket(7000)) {
      while (true) {
        DatagramPacket packet = new DatagramPacket(new byte[1500], 1500);
        socket.receive(packet);
        String request = new String(packet.getData(), 0, packet.getLength(), UTF_8);
        packet.setData(seats.answer(request).getBytes(UTF_8));
        socket.send(packet);
      }
    }
  }
}
