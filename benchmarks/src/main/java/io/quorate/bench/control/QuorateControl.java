package io.quorate.bench.control;

import io.quorate.base.json.JsonText;
import io.quorate.bench.control.Cloud.Vm;
import io.quorate.operations.join.JoinOptions;
import io.quorate.operations.lab.SwitchLab;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The shipped command, which dials the switches' Unix sockets. */
final class QuorateControl implements NetworkController {

  private final SwitchLab lab;
  private final ControlProcess control;

  QuorateControl(SwitchLab lab) {
    this.lab = lab;
    this.control = new ControlProcess(RunFile.CONTROLLER.in(lab.group().directory()), List.of());
  }

  @Override
  public void prepare(Cloud cloud) throws IOException, InterruptedException {
    lab.switches()
        .forEach(each -> each.join(List.of(JoinOptions.Peer.parse("127.0.0.1", true)), null));
    control.launch("filling", "{dial: []}");
    control.fill(cloud, Map.of());
    control.close();
  }

  @Override
  public void start(int ports) throws IOException, InterruptedException {
    List<String> sockets =
        lab.switches().stream()
            .map(each -> "unix:" + each.runDirectory().resolve("db.sock"))
            .toList();
    control.launch("control", "{dial: %s}".formatted(JsonText.write(sockets)));
    control.awaitInstalled(sockets.size(), ports);
  }

  @Override
  public void add(Vm port) throws IOException, InterruptedException {
    control.add(port);
  }

  @Override
  public List<Long> processes() {
    return List.of(control.process().pid());
  }

  @Override
  public void close() {
    control.close();
  }
}
