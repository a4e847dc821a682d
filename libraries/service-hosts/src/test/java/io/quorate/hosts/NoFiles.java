package io.quorate.hosts;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.FilesKeeper;
import io.quorate.hosts.driver.HostFiles;
import java.util.function.Consumer;

/** Restarts a rack's servers from their files, which hold nothing. */
record NoFiles(Rack rack, HostFiles files, Consumer<Runnable> later) implements FilesKeeper {
  @Override
  public void saveFiles(Host host, long socket, long point, String file, Consumer<String> done) {
    files.append(file, Rack.bytes("no files"));
    later.accept(() -> done.accept(""));
  }

  @Override
  public void checkFiles(long point, String file, Consumer<String> done) {
    later.accept(() -> done.accept(""));
  }

  @Override
  public void restartFrom(Host host, long point, String file, Consumer<Started> done) {
    rack.server(host.name()).restart();
    long socket = rack.server(host.name()).socket;
    later.accept(() -> done.accept(new Started(socket, "")));
  }
}
