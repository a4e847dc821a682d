package io.quorate.fabric.flow;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads meters: {@code meter=1,pktps,burst,bands=type=drop,rate=100,burst_size=20}. */
final class MeterSyntax {
  private static final Pattern BANDS = Pattern.compile("(?:^|[\\s,])bands?\\s*=");
  private static final int BANDS_MAX = 8;

  private MeterSyntax() {}

  static Meter read(String text) {
    Matcher split = BANDS.matcher(text);
    if (!split.find()) {
      throw new FlowSyntaxException(
          "'" + text.strip() + "' has no bands; end it with bands=type=drop,rate=…");
    }
    long id = 0;
    boolean burst = false;
    Meter.@Nullable Unit unit = null;
    for (KeyValue item : KeyValue.split(text.substring(0, split.start()))) {
      switch (item.key().toLowerCase(Locale.ROOT)) {
        case "meter" -> id = id(item.value());
        case "kbps" -> unit = Meter.Unit.KBPS;
        case "pktps" -> unit = Meter.Unit.PKTPS;
        case "burst" -> burst = true;
        case "stats" -> {
          // Accepted so that dumps can be read; these meters keep no statistics.
        }
        default -> throw new FlowSyntaxException("'" + item.text() + "' is not a meter setting");
      }
    }
    if (id == 0 || unit == null) {
      throw new FlowSyntaxException(
          "'" + text.strip() + "' is not a meter; write meter=N,pktps,bands=… or meter=N,kbps,…");
    }
    return new Meter(id, unit, bands(text.substring(split.end()), burst));
  }

  static long id(String text) {
    long id = FieldValue.number("a meter", text, 32);
    if (id == 0 || id > Meter.ID_MAX) {
      throw new FlowSyntaxException("'" + text + "': a meter id must be in 1..0xffff0000");
    }
    return id;
  }

  private static List<Meter.Band> bands(String text, boolean burst) {
    List<Meter.Band> bands = new ArrayList<>();
    for (KeyValue item : KeyValue.split(text)) {
      String key = item.key().toLowerCase(Locale.ROOT);
      if (key.equals("type")) {
        if (!item.value().equalsIgnoreCase("drop")) {
          throw new FlowSyntaxException(
              "'"
                  + item.text()
                  + "': only bands of type drop are supported, as in the userspace datapath");
        }
        bands.add(new Meter.Band(0, 0));
        continue;
      }
      if (bands.isEmpty()) {
        throw new FlowSyntaxException("'" + item.text() + "': a band must begin with type=drop");
      }
      Meter.Band last = bands.removeLast();
      long number = FieldValue.number(key, item.value(), 32);
      bands.add(
          switch (key) {
            case "rate" -> new Meter.Band(number, last.burst());
            case "burst_size" -> new Meter.Band(last.rate(), number);
            default -> throw new FlowSyntaxException("'" + item.text() + "' is not a band setting");
          });
    }
    if (bands.isEmpty() || bands.size() > BANDS_MAX) {
      throw new FlowSyntaxException("a meter must have 1 to " + BANDS_MAX + " bands");
    }
    for (Meter.Band band : bands) {
      if (band.rate() == 0 || (band.burst() != 0) != burst) {
        throw new FlowSyntaxException(
            "each band needs a rate, and a burst_size if and only if the meter has the flag"
                + " 'burst'");
      }
    }
    return bands;
  }
}
