package io.quorate.bench.check;

import io.quorate.check.history.Edn;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Makes histories of a key-value store whose clients take {@link Turns}. The shares are those of
 * Porcupine's {@code c50-ok}: 46 % gets, 5 % puts and 49 % appends. Each update has a text of its
 * own, and each key is empty at first.
 */
final class BusyAppenders extends Turns<BusyAppenders.Client> {
  private static final int OPERATIONS = 2_000;
  private static final int GETS_PERCENT = 46;
  private static final int PUTS_PERCENT = 5;
  private static final long SEED = 1;

  static final class Client extends Turns.Client {
    int updates;
    String f = "";
    int key;
    @Nullable String value;
  }

  private final StringBuilder edn = new StringBuilder();
  private final String[] texts;
  private int operations;
  private boolean wrongReadIsDue;

  private BusyAppenders(int keys, boolean hasWrongRead) {
    super(SEED);
    this.texts = new String[keys];
    this.wrongReadIsDue = hasWrongRead;
    Arrays.fill(texts, "");
  }

  /**
   * Returns EDN in the form of Porcupine's files. With {@code hasWrongRead}, one get in the middle
   * returns a text without its first update.
   */
  static String history(int clients, int keys, boolean hasWrongRead) {
    BusyAppenders made = new BusyAppenders(keys, hasWrongRead);
    made.run(clients);
    return made.edn.toString();
  }

  @Override
  Client newClient() {
    return new Client();
  }

  @Override
  boolean wantsMore() {
    return operations < OPERATIONS;
  }

  @Override
  void complete(Client client) {
    write(client, "ok");
  }

  @Override
  void invoke(Client client) {
    int draw = random.nextInt(100);
    client.f = draw < GETS_PERCENT ? "get" : draw < GETS_PERCENT + PUTS_PERCENT ? "put" : "append";
    client.key = random.nextInt(texts.length);
    client.value =
        draw < GETS_PERCENT ? null : "x " + client.process + " " + client.updates++ + " y";
    operations++;
    write(client, "invoke");
  }

  private void write(Client client, String type) {
    edn.append(
        String.format(
            Locale.ROOT,
            "{:process %s, :type :%s, :f :%s, :key \"%s\", :value %s}\n",
            client.process,
            type,
            client.f,
            client.key,
            Edn.print(client.value)));
  }

  @Override
  void takeEffect(Client client) {
    switch (client.f) {
      case "get" -> client.value = seen(texts[client.key]);
      case "put" -> texts[client.key] = String.valueOf(client.value);
      default -> texts[client.key] += client.value;
    }
  }

  private String seen(String text) {
    int second = text.indexOf('x', 1);
    if (!wrongReadIsDue || operations < OPERATIONS / 2 || second < 0) {
      return text;
    }
    wrongReadIsDue = false;
    return text.substring(second);
  }
}
