package io.quorate.testkit.example;

import io.quorate.spi.ServiceContext;
import io.quorate.spi.TimedService;
import java.net.InetSocketAddress;
import java.util.Optional;

/** A lock whose holder gets a secret token, and is told after 100 ms that it has expired. */
public class ExpiringLock implements TimedService {
  private ServiceContext context;
  private Optional<InetSocketAddress> holder = Optional.empty();

  @Override
  public void start(ServiceContext given) {
    context = given;
  }

  @Override
  public String answer(String request) {
    if (holder.isPresent()) {
      return "busy";
    }
    holder = Optional.of(context.client());
    context.wakeAt(context.nowMs() + 100);
    return "token " + context.random().nextLong();
  }

  @Override
  public void wake() {
    context.send(holder.orElseThrow(), "expired");
    holder = Optional.empty();
  }
}
