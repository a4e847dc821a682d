package io.quorate.fabric;

import io.quorate.base.file.Entry;
import java.math.BigDecimal;
import java.util.List;

/** A place on the earth, in degrees north and east. */
public record Position(double latitude, double longitude) {

  /** The mean radius. */
  private static final double EARTH_KM = 6_371;

  /** False also for what is no number. */
  public boolean isOnEarth() {
    return Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180;
  }

  static Position read(Entry entry) {
    List<String> both =
        entry.list("a position, like [40.7, -74.0]").stream()
            .map(each -> each.text("degrees"))
            .filter(each -> each.matches("[-+]?\\d{1,3}(\\.\\d+)?"))
            .toList();
    if (both.size() == 2 && entry.list("a position").size() == 2) {
      Position read =
          new Position(Double.parseDouble(both.getFirst()), Double.parseDouble(both.getLast()));
      if (read.isOnEarth()) {
        return read;
      }
    }
    throw entry.bad("not a position", "write the latitude and the longitude, like [40.7, -74.0]");
  }

  /** The mean of some places, to about ten metres. It crosses the date line if that is nearer. */
  public static Position amid(List<Position> places) {
    double first = places.getFirst().longitude;
    double north = places.stream().mapToDouble(Position::latitude).sum() / places.size();
    double east =
        places.stream().mapToDouble(each -> Math.IEEEremainder(each.longitude - first, 360)).sum()
            / places.size();
    return new Position(
        Math.rint(north * 1e4) / 1e4, Math.rint(Math.IEEEremainder(first + east, 360) * 1e4) / 1e4);
  }

  /** The length of the great circle's arc, by the haversine formula. */
  public double kmTo(Position other) {
    double north = StrictMath.sin(Math.toRadians(other.latitude - latitude) / 2);
    double east = StrictMath.sin(Math.toRadians(other.longitude - longitude) / 2);
    double width =
        StrictMath.cos(Math.toRadians(latitude)) * StrictMath.cos(Math.toRadians(other.latitude));
    return 2
        * EARTH_KM
        * StrictMath.asin(Math.sqrt(Math.min(1, north * north + width * east * east)));
  }

  /** As a fabric file has it. */
  public String yaml() {
    return "[%s, %s]"
        .formatted(
            BigDecimal.valueOf(latitude).toPlainString(),
            BigDecimal.valueOf(longitude).toPlainString());
  }
}
