package io.quorate.sim.explore;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.ServiceHosts;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.driver.HostOutput;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MemoryFiles;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A switch that only keeps what the shipped classes send. It has no keeper. */
final class VoteSwitch implements HostOutput {
  static final int HOSTS = 3;

  private static final int NOTE_BYTES_MAX = 1_400;
  private static final HostKeeper NO_KEEPER =
      (HostKeeper)
          Proxy.newProxyInstance(
              HostKeeper.class.getClassLoader(),
              new Class<?>[] {HostKeeper.class},
              (_, method, _) -> {
                throw new AssertionError("the keeper is asked for " + method.getName());
              });

  final MemoryFiles files = new MemoryFiles();
  final Site site;
  final List<byte[]> toMembers = new ArrayList<>();
  final List<Note.Vote> votes = new ArrayList<>();
  final List<String> toClient = new ArrayList<>();

  private final long[] registers = new long[ServiceHosts.registers(HOSTS)];
  private long nowNs;

  VoteSwitch(Fabric fabric, String name, boolean isStepped) {
    HostSetup.Deterministic sources =
        new HostSetup.Deterministic(() -> 0, () -> new Step.Seed(0, 0), false, Revision.NEWEST);
    HostSetup setup =
        new HostSetup(
            HostSetup.LOG_BYTES_DEFAULT,
            RequestId.FIRST_TWO_BYTES,
            null,
            files,
            NO_KEEPER,
            isStepped ? sources : null,
            Upkeep.DEFAULT,
            false);
    this.site = new Site(fabric, name, setup, NOTE_BYTES_MAX, this);
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  void clear() {
    files.names().forEach(files::delete);
    List.of(toMembers, votes, toClient).forEach(List::clear);
    Arrays.fill(registers, 0);

    nowNs = 0;
  }

  void pass(int replyTimeouts) {
    nowNs += replyTimeouts * site.patienceNs;
  }

  @Override
  public long nowNs() {
    return nowNs;
  }

  @Override
  public void toEdge(Host client, long socket, long number, byte[] note) {
    if (Note.decode(note, HOSTS) instanceof Note.Vote vote) {
      votes.add(vote);
    }
  }

  @Override
  public void toMember(int node, byte[] note) {
    toMembers.add(note);
  }

  @Override
  public void toClient(byte[] frame) {
    toClient.add(text(Udp.payload(frame, Udp.at(frame))));
  }

  @Override
  public boolean propose(byte[] value) {
    throw new AssertionError("only the search orders values");
  }

  @Override
  public void order(byte[] frame) {
    throw new AssertionError("only the search orders requests");
  }

  @Override
  public boolean toHost(Host host, byte[] frame) {
    throw new AssertionError("only the search feeds servers");
  }

  @Override
  public void noted(HostEvent event) {}

  @Override
  public void count(Count what) {}

  @Override
  public long register(int index) {
    return registers[index];
  }

  @Override
  public void setRegister(int index, long value) {
    registers[index] = value;
  }
}
