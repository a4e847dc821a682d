package io.quorate.bench.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Clients that always have an operation pending: each invokes the next in the instant in which the
 * last one returned. In each step a client is drawn. Its operation takes effect, or, if it has,
 * returns. So a history is linearizable by construction.
 */
abstract class Turns<C extends Turns.Client> {

  static class Client {
    int process;
    boolean effective;
  }

  /** Its sequence is part of the Java platform, so a history can be made again anywhere. */
  final Random random;

  Turns(long seed) {
    this.random = new Random(seed);
  }

  abstract C newClient();

  abstract void invoke(C client);

  abstract void takeEffect(C client);

  abstract void complete(C client);

  /** True while more operations are to be invoked. */
  abstract boolean wantsMore();

  final void run(int clients) {
    List<C> busy = new ArrayList<>();
    for (int process = 0; process < clients; process++) {
      busy.add(newClient());
      busy.getLast().process = process;
      invoke(busy.getLast());
    }
    while (!busy.isEmpty()) {
      int drawn = random.nextInt(busy.size());
      C client = busy.get(drawn);
      client.effective = !client.effective;
      if (client.effective) {
        takeEffect(client);
        continue;
      }
      complete(client);
      if (wantsMore()) {
        invoke(client);
      } else {
        busy.remove(drawn);
      }
    }
  }
}
