package io.quorate.fabric.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.pipeline.PipelineFile;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Damaged frames, settings and store files are ignored or refused; nothing crashes. */
final class DamagedInputProperties {

  private static byte[] damage(byte[] clean, Random random) {
    byte[] bytes = clean.clone();
    for (int n = random.nextInt(4); n > 0; n--) {
      int at = random.nextInt(random.nextBoolean() ? bytes.length : Math.min(bytes.length, 64));
      bytes[random.nextBoolean() ? at : bytes.length - 1 - at] =
          (byte) random.nextInt(random.nextBoolean() ? 256 : 64);
    }
    return random.nextInt(8) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
  }

  private static byte[] dhcp(Random random) {
    return Dhcp.of(1 + random.nextInt(8), 1, 1 + random.nextInt(4))
        .with(Dhcp.REQUESTED_ADDRESS, 0x0a000164 + random.nextInt(4))
        .with(Dhcp.SERVER_ID, 0x0a000101)
        .withBytes(52, new byte[] {(byte) random.nextInt(4)})
        .encode();
  }

  @Property(tries = 2000, seed = "1")
  void aDhcpMessageThatDecodesSurvivesEncoding(@ForAll long seed) {
    Random random = new Random(seed);
    byte[] clean = dhcp(random);
    Dhcp message =
        Objects.requireNonNullElse(Dhcp.decode(damage(clean, random)), Dhcp.decode(clean));
    assertThat(Objects.requireNonNull(Dhcp.decode(message.encode())).encode())
        .isEqualTo(message.encode());
  }

  @Property(tries = 4, seed = "2")
  void noPacketInMakesAnAppFail(@ForAll long seed) {
    Random random = new Random(seed);
    TestNetwork net = new TestNetwork(TestNetwork.CAMPUS);
    int answers = 0;
    for (int i = 0; i < 1000; i++) {
      List<byte[]> frames =
          List.of(
              Udp.frame(MacAddress.BROADCAST, 2, 0, -1, 68, 67, dhcp(random)),
              net.udp(
                  "a1",
                  TestNetwork.ROUTER,
                  "10.0." + random.nextInt(3) + "." + random.nextInt(4),
                  9),
              Icmp.echoRequest(
                  TestNetwork.ROUTER, 2, net.ip("a1"), random.nextInt(), 1, 1, new byte[900]),
              Arp.reply(2, net.ip("10.0.1.2"), TestNetwork.ROUTER, 1));
      Output output =
          net.controller.packetIn(
              "A",
              random.nextInt(7),
              random.nextBoolean() ? 12 : 20,
              damage(frames.get(i % 4), random),
              i * 400_000_000L);
      assertThat(output.problems()).isEmpty();
      answers += output.packetOuts().size();
    }
    assertThat(answers).isPositive();
  }

  @Property(tries = 150, seed = "3")
  void aDamagedSettingIsReadOrRefusedInPlainWords(@ForAll long seed) {
    Random random = new Random(seed);
    StringBuilder text =
        new StringBuilder(TestNetwork.CAMPUS.substring(TestNetwork.CAMPUS.indexOf("pipeline:")));
    int[] digits =
        IntStream.range(0, text.length())
            .filter(at -> Character.isDigit(text.charAt(at)))
            .toArray();
    int at = digits[random.nextInt(digits.length)];
    List<String> typos = List.of("", "0", "99999999999", "-", ".", "/", ":", " ", "x", "[]");
    text.replace(at, at + random.nextInt(3), typos.get(random.nextInt(typos.size())));
    try {
      assertThat(
              SwitchApps.shipped()
                  .load(PipelineFile.parse(new TextFile("x.yaml", text.toString())))
                  .apps())
          .isNotEmpty();
    } catch (BadFile e) {
      assertThat(e.getMessage()).startsWith("x.yaml:").doesNotContain("Exception");
    }
  }

  @Property(tries = 500, seed = "4")
  void aDamagedStoreIsReadOrRefused(@ForAll long seed) {
    byte[] clean =
        DiskStore.format(List.of(new Store.Item("k\n", "é%", Long.MAX_VALUE)))
            .getBytes(StandardCharsets.ISO_8859_1);
    try {
      List<Store.Item> items =
          DiskStore.parse(
              "a.store", new String(damage(clean, new Random(seed)), StandardCharsets.ISO_8859_1));
      assertThat(DiskStore.parse("b.store", DiskStore.format(items))).isEqualTo(items);
    } catch (BadFile e) {
      assertThat(e.getMessage()).startsWith("a.store:");
    }
  }
}
