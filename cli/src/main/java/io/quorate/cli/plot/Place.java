package io.quorate.cli.plot;

/** A place on a sheet. Both coordinates run from 0 to 1, from the lower left corner. */
record Place(double x, double y) {

  Place plus(double right, double up) {
    return new Place(x + right, y + up);
  }
}
