package io.quorate.fabric.export;

/**
 * The sampling rate of records that do not state their own. Exporters send it in options records,
 * often minutes apart, so it may become known after the records; it then holds for them too.
 */
public interface Rate {
  /** The rate of a sample that states an impossible one. */
  Rate UNKNOWN =
      new Rate() {
        @Override
        public double oneIn() {
          return 1;
        }

        @Override
        public Basis basis() {
          return Basis.UNKNOWN;
        }
      };

  /** What a rate rests on. */
  enum Basis {
    /** An options record gives it. */
    STATED,
    /** Nothing suggests that the exporter samples. */
    ASSUMED,
    /** The exporter samples, but has not said at which rate. */
    UNKNOWN
  }

  /** The inverse of the sampling probability; 1 unless it is {@link Basis#STATED}. */
  double oneIn();

  Basis basis();
}
